package io.membership.discovery.internal.actuate;

import java.time.Duration;
import java.util.List;

import io.membership.catalog.HealthStatus;
import io.membership.catalog.internal.CatalogMetrics;
import io.membership.catalog.internal.CatalogMetrics.SyncKind;
import io.membership.catalog.internal.CatalogMetrics.SyncOutcome;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.spring.internal.spi.MeterRegistrar;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Binds the meters of service discovery. They read existing counters when a registry
 * asks.
 */
public final class ServiceMeters implements MeterBinder, AopInfrastructureBean {

	private static final MeterDefinition INSTANCES = MeterDefinition
		.gauge("membership.services.instances", null,
				"Service instances of all members in this member's catalog, by health.")
		.withTag("status", HealthStatus.class);

	private static final MeterDefinition SYNC_FAILURES = MeterDefinition.counter("membership.services.sync.failures",
			null, "Syncs of this member's services that failed because a catalog was unreachable or rejected a call.");

	private static final MeterDefinition FULL_SYNC_AGE = MeterDefinition.gauge("membership.services.full.sync.age",
			"seconds", "Time since a full sync of this member's services last succeeded; no value before the first.");

	private static final MeterDefinition OUT_OF_SYNC = MeterDefinition.gauge("membership.services.out.of.sync", null,
			"Services of this member whose current state a catalog does not hold yet, or that it still holds after "
					+ "they were deregistered.");

	private static final MeterDefinition OMITTED_INSTANCES = MeterDefinition.gauge("membership.services.omitted", null,
			"Instances that are missing from this member's catalog because it is full.");

	/** The meters that this class binds. */
	public static final List<MeterDefinition> DEFINITIONS = List.of(INSTANCES, SYNC_FAILURES, FULL_SYNC_AGE,
			OUT_OF_SYNC, OMITTED_INSTANCES);

	private static final double NANOS_PER_SECOND = 1e9;

	private final CatalogMetrics metrics;

	private final Tags commonTags;

	public ServiceMeters(CatalogMetrics metrics, Tags commonTags) {
		this.metrics = metrics;
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry meterRegistry) {
		MeterRegistrar registry = new MeterRegistrar(meterRegistry, this.commonTags);
		for (HealthStatus status : HealthStatus.values()) {
			registry.gauge(INSTANCES, MeterRegistrar.tag("status", status), this.metrics,
					(now) -> now.instanceCount(status));
		}
		registry.gauge(FULL_SYNC_AGE, Tags.empty(), this.metrics, ServiceMeters::fullSyncAgeSeconds);
		registry.gauge(OUT_OF_SYNC, Tags.empty(), this.metrics, CatalogMetrics::outOfSyncCount);
		registry.gauge(OMITTED_INSTANCES, Tags.empty(), this.metrics, CatalogMetrics::omittedInstanceCount);
		registry.counter(SYNC_FAILURES, Tags.empty(), this.metrics,
				(now) -> now.syncCount(SyncKind.FULL, SyncOutcome.FAILURE)
						+ now.syncCount(SyncKind.PARTIAL, SyncOutcome.FAILURE));
	}

	private static double fullSyncAgeSeconds(CatalogMetrics metrics) {
		Duration age = metrics.lastFullSyncAge();
		return (age != null) ? age.toNanos() / NANOS_PER_SECOND : Double.NaN;
	}

}
