package io.membership.catalog;

import java.time.Duration;

import io.membership.simulation.NodeFaults;
import io.membership.testing.SteadyLoad;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A steady stream of catalog changes, in virtual time. */
@Tag("ci")
class CatalogLoadTests {

	private static final int SERVICES = 50;

	private final CatalogCluster cluster = new CatalogCluster(1);

	private final SteadyLoad load = new SteadyLoad(this.cluster.world::now, this.cluster.world::advance, this::change);

	@Test
	void changesRecoverFromAStallWhileTheyKeepComing() {
		this.cluster.form(3);
		this.cluster.node(1).services.catalog()
			.subscribe((event) -> this.load.arrived(event.instance().service().port() - 1));
		NodeFaults receiver = this.cluster.node(1).member.faults();
		receiver.slow(Duration.ofMillis(10));
		// Not measured, because changes share segments: throughput grows with the load.
		double capacity = 120;
		this.load.assertRecovery(capacity, receiver::pause);
		this.load.assertRecovery(capacity, receiver::stickBlocking);
		this.cluster.awaitAgreement(5);
	}

	private void change(int number) {
		ServiceDefinition service = ServiceDefinition.of("s" + number % SERVICES, number + 1);
		this.cluster.node(0).services.local().register(ServiceRegistration.of(service));
	}

}
