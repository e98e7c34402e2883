package io.membership.remedies;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.membership.ClusterMember;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A remedy that takes the services of an unhealthy member out of rotation until the
 * member has been healthy for some time. The member drains itself as soon as it is
 * reachable, so a flapping member receives no traffic between failures. The last healthy
 * instance of a service stays in rotation; see {@link LocalServices#startDrain}.
 * <p>
 * Does not apply to members whose services are all critical, because they receive no
 * traffic anyway.
 *
 * @since 0.1.0
 */
public final class DrainRemedy implements Remedy {

	private static final Logger logger = LoggerFactory.getLogger(DrainRemedy.class);

	private final LocalServices services;

	private final ServiceCatalog catalog;

	/**
	 * Creates the remedy.
	 * @param services the services of the local member
	 * @param catalog the services of all members
	 */
	public DrainRemedy(LocalServices services, ServiceCatalog catalog) {
		this.services = services;
		this.catalog = catalog;
	}

	@Override
	public String name() {
		return "drain";
	}

	@Override
	public Set<RemedyStep> steps() {
		return Set.of(RemedyStep.ISOLATE, RemedyStep.UNDO);
	}

	@Override
	public boolean supports(ClusterMember member) {
		return !this.catalog.criticalMembers().contains(member.name());
	}

	@Override
	public void appliedLocally(boolean applied) {
		CompletableFuture<?> done = applied ? this.services.startDrain("drained by a remedy")
				: this.services.endDrain();
		done.whenComplete((result, failure) -> {
			if (failure != null) {
				logger.atWarn()
					.setCause(failure)
					.log("Failed to {} draining the local services for a remedy", applied ? "start" : "stop");
			}
		});
	}

}
