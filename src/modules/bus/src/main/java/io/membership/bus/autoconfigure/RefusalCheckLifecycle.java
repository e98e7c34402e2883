package io.membership.bus.autoconfigure;

import io.membership.internal.spi.ArrivalSteps;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;

/**
 * Fails the startup if the cluster refuses this member, which would miss all events and
 * serve stale cache entries. Does not wait for the search otherwise, because the bus has
 * no state to fetch.
 */
final class RefusalCheckLifecycle extends MembershipLifecycle {

	private final ClusterRuntime runtime;

	RefusalCheckLifecycle(ClusterRuntime runtime) {
		super(LifecyclePhases.MODULES);
		this.runtime = runtime;
	}

	@Override
	public void start() {
		if (this.runtime.waitsForJoin()) {
			this.runtime
				.awaitDuringStartup(this.runtime.cluster().memberlist().onArrival(ArrivalSteps::whenNotRefused));
		}
		super.start();
	}

}
