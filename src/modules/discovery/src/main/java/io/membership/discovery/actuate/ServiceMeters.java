package io.membership.discovery.actuate;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.Internal;
import io.membership.catalog.CatalogMetrics;
import io.membership.catalog.CatalogMetrics.Counter;
import io.membership.catalog.CatalogMetrics.SyncKind;
import io.membership.catalog.CatalogMetrics.SyncOutcome;
import io.membership.catalog.HealthStatus;
import io.membership.spring.metrics.MeterDefinition;
import io.membership.spring.metrics.MeterRegistrar;
import io.membership.spring.metrics.MeterTag;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Binds the meters of service discovery. Gauges and counters read existing counters when
 * a registry asks; the syncers record the timers.
 */
@Internal
public final class ServiceMeters implements MeterBinder, AopInfrastructureBean {

	private static final MeterDefinition INSTANCES = MeterDefinition.of("membership.services.instances",
			Meter.Type.GAUGE, "instances", "Service instances of all members in this member's catalog, by health.",
			MeterTag.of("status", HealthStatus.class));

	private static final MeterDefinition SYNC = MeterDefinition.of("membership.services.sync", Meter.Type.TIMER,
			"seconds", "Syncs of this member's services with a catalog, by kind and outcome.",
			MeterTag.of("kind", SyncKind.class), MeterTag.of("outcome", SyncOutcome.class));

	private static final MeterDefinition FULL_SYNC_AGE = MeterDefinition.of("membership.services.full.sync.age",
			Meter.Type.GAUGE, "seconds",
			"Time since a full sync of this member's services last succeeded; no value before the first.");

	private static final MeterDefinition OUT_OF_SYNC = MeterDefinition.of("membership.services.out.of.sync",
			Meter.Type.GAUGE, null,
			"Services of this member whose current state a catalog does not hold yet, or that it still holds after "
					+ "they were deregistered.");

	private static final MeterDefinition OMITTED = MeterDefinition.of("membership.services.omitted", Meter.Type.GAUGE,
			null, "Instances that are missing from this member's catalog because it is full.");

	private static final MeterDefinition REPLICATION_BYTES = MeterDefinition.of("membership.services.replication.bytes",
			Meter.Type.COUNTER, "bytes", "Bytes sent and received to replicate the catalog, each transmission counted.",
			MeterTag.of("direction", "in", "out"));

	private static final MeterDefinition UNUSABLE = MeterDefinition.of("membership.services.unusable",
			Meter.Type.COUNTER, "instances",
			"Instances that were hidden from Spring Cloud because their name, host or port cannot be part of a URI.");

	private static final MeterDefinition REFUSALS = MeterDefinition.of("membership.services.refusals",
			Meter.Type.COUNTER, "refusals",
			"Updates of other members' services for which the limits left no room, so that a service is missing here.");

	/** The meters that this class binds. */
	public static final List<MeterDefinition> DEFINITIONS = List.of(INSTANCES, SYNC, FULL_SYNC_AGE, OUT_OF_SYNC,
			OMITTED, REPLICATION_BYTES, UNUSABLE, REFUSALS);

	private static final double NANOS_PER_SECOND = 1e9;

	private final CatalogMetrics metrics;

	private final Tags commonTags;

	private final List<Map<SyncKind, Map<SyncOutcome, Timer>>> timers = new CopyOnWriteArrayList<>();

	/**
	 * Creates the binder, and registers it as the receiver of sync measurements.
	 * @param metrics the counters of the catalog
	 * @param commonTags tags of every meter
	 */
	public ServiceMeters(CatalogMetrics metrics, Tags commonTags) {
		this.metrics = metrics;
		this.commonTags = commonTags;
		metrics.syncListener((backend, kind, outcome, duration) -> synced(kind, outcome, duration));
	}

	@Override
	public void bindTo(MeterRegistry meterRegistry) {
		MeterRegistrar registry = new MeterRegistrar(meterRegistry, this.commonTags);
		for (HealthStatus status : HealthStatus.values()) {
			registry.gauge(INSTANCES, Tags.of("status", MeterTag.valueOf(status)), this.metrics,
					(now) -> now.instances(status));
		}
		registry.gauge(FULL_SYNC_AGE, Tags.empty(), this.metrics, ServiceMeters::fullSyncAge);
		registry.gauge(OUT_OF_SYNC, Tags.empty(), this.metrics, CatalogMetrics::outOfSync);
		registry.gauge(OMITTED, Tags.empty(), this.metrics, CatalogMetrics::omitted);
		registry.counter(REPLICATION_BYTES, Tags.of("direction", "in"), this.metrics, CatalogMetrics::bytesReceived);
		registry.counter(REPLICATION_BYTES, Tags.of("direction", "out"), this.metrics, CatalogMetrics::bytesSent);
		registry.counter(UNUSABLE, Tags.empty(), this.metrics, (now) -> now.count(Counter.UNUSABLE));
		registry.counter(REFUSALS, Tags.empty(), this.metrics, (now) -> now.count(Counter.UPDATES_OVER_LIMIT));
		this.timers.add(timers(registry));
	}

	private static Map<SyncKind, Map<SyncOutcome, Timer>> timers(MeterRegistrar registry) {
		Map<SyncKind, Map<SyncOutcome, Timer>> byKind = new EnumMap<>(SyncKind.class);
		for (SyncKind kind : SyncKind.values()) {
			Map<SyncOutcome, Timer> byOutcome = new EnumMap<>(SyncOutcome.class);
			for (SyncOutcome outcome : SyncOutcome.values()) {
				byOutcome.put(outcome, registry.timer(SYNC,
						Tags.of("kind", MeterTag.valueOf(kind), "outcome", MeterTag.valueOf(outcome))));
			}
			byKind.put(kind, byOutcome);
		}
		return byKind;
	}

	private void synced(SyncKind kind, SyncOutcome outcome, Duration duration) {
		this.timers.forEach((bound) -> Objects.requireNonNull(Objects.requireNonNull(bound.get(kind)).get(outcome))
			.record(duration));
	}

	private static double fullSyncAge(CatalogMetrics metrics) {
		Duration age = metrics.lastFullSyncAge();
		return (age != null) ? age.toNanos() / NANOS_PER_SECOND : Double.NaN;
	}

}
