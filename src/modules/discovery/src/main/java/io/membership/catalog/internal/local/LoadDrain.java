package io.membership.catalog.internal.local;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

import io.membership.catalog.CatalogConfig.Drain;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CheckResult;
import io.membership.catalog.HealthStatus;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shifts load away from an overloaded member: while it is paused for much of the time or
 * has a poor health score, its services are set to warning or critical.
 * <p>
 * Overloaded time accumulates and healthy time is subtracted from it. A single pause
 * therefore has no effect, and a drained member resumes only after an equal period of
 * health.
 * <p>
 * Members decide independently, each after a random delay. A member that sees too few
 * other healthy instances returns its service to rotation and backs off, which resolves
 * simultaneous drains. A service becomes critical only after a period in warning, during
 * which callers can still use it. Confined to the event loop.
 */
public final class LoadDrain implements SyntheticChecks {

	private static final long TICK_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

	/** Maximum contribution of a single pause. */
	private static final long MAX_COUNTED_NANOS_PER_TICK = 2 * TICK_INTERVAL_NANOS;

	/**
	 * Time spent in warning before a service becomes critical, and the range of the
	 * random delay that staggers overloaded members.
	 */
	private static final long WARNING_STATUS_DURATION_NANOS = 5 * TICK_INTERVAL_NANOS;

	private static final long NEVER_NANOS = Long.MAX_VALUE / 2;

	private static final class DrainState {

		private long nextTransitionNanos;

		/** The status currently applied to the service, if any. */
		private @Nullable HealthStatus status;

		private Instant statusChangedAt = Instant.EPOCH;

		private DrainState(long nextTransitionNanos) {
			this.nextTransitionNanos = nextTransitionNanos;
		}

	}

	private static final Logger logger = LoggerFactory.getLogger(LoadDrain.class);

	private final Drain config;

	private final NodeRuntime runtime;

	private final LocalServiceState services;

	/**
	 * Returns the instances of a service on members that have neither failed nor left.
	 */
	private final Function<String, List<CatalogInstance>> instanceLookup;

	private final String localMemberName;

	private final IntSupplier healthScore;

	private final LongSupplier totalStallNanos;

	/** Progress of each of this member's services while it is overloaded. */
	private final Map<String, DrainState> drainStatesById = new HashMap<>();

	private long lastTickNanos;

	private long stallNanosAtLastTick;

	/** Overloaded time minus healthy time. */
	private long netOverloadNanos;

	private boolean overloaded;

	private boolean stopped;

	public LoadDrain(Drain config, NodeRuntime runtime, LocalServiceState services,
			Function<String, List<CatalogInstance>> instanceLookup, String localMemberName, IntSupplier healthScore,
			LongSupplier totalStallNanos) {
		this.config = config;
		this.runtime = runtime;
		this.services = services;
		this.instanceLookup = instanceLookup;
		this.localMemberName = localMemberName;
		this.healthScore = healthScore;
		this.totalStallNanos = totalStallNanos;
	}

	public void start() {
		this.lastTickNanos = this.runtime.nanoTime();
		this.stallNanosAtLastTick = this.totalStallNanos.getAsLong();
		this.runtime.schedule(TICK_INTERVAL_NANOS, this::onTick);
	}

	public void stop() {
		this.stopped = true;
	}

	private void onTick() {
		if (this.stopped) {
			return;
		}
		this.runtime.schedule(TICK_INTERVAL_NANOS, this::onTick);
		long now = this.runtime.nanoTime();
		if (this.config.enabled()) {
			updateOverloadState(now);
		}
		if (this.overloaded) {
			updateDrainStates(now);
		}
	}

	private void updateOverloadState(long now) {
		long elapsed = now - this.lastTickNanos;
		long stalled = this.totalStallNanos.getAsLong() - this.stallNanosAtLastTick;
		this.lastTickNanos = now;
		this.stallNanosAtLastTick += stalled;
		boolean unhealthy = stalled > this.config.stalled() * elapsed
				|| this.healthScore.getAsInt() >= this.config.healthScore();
		long counted = Math.min(elapsed, MAX_COUNTED_NANOS_PER_TICK);
		long after = this.config.after().toNanos();
		this.netOverloadNanos = Math.max(0, Math.min(after, this.netOverloadNanos + (unhealthy ? counted : -counted)));
		if (!this.overloaded && this.netOverloadNanos == after) {
			this.overloaded = true;
			logger.warn("This member is often paused, or its probes keep failing: traffic is shifted to other "
					+ "instances of its services until it recovers");
		}
		else if (this.overloaded && this.netOverloadNanos == 0) {
			this.overloaded = false;
			this.drainStatesById.clear();
			this.services.recomputeHealth();
			logger.info("This member is healthy again: its services are back in rotation");
		}
	}

	private void updateDrainStates(long now) {
		boolean changed = false;
		this.drainStatesById.keySet().removeIf((id) -> this.services.find(id) == null);
		for (LocalServiceState.RegisteredService service : this.services.allServices()) {
			DrainState state = this.drainStatesById.computeIfAbsent(service.id(),
					(id) -> new DrainState(now + this.runtime.random().nextLong(WARNING_STATUS_DURATION_NANOS)));
			if (!canOthersTakeOver(service.entry().service().name())) {
				if (state.status != null) {
					state.status = null;
					state.nextTransitionNanos = now + this.runtime.random().nextLong(2 * this.config.after().toNanos());
					changed = true;
				}
			}
			else if (now - state.nextTransitionNanos >= 0) {
				HealthStatus status = (state.status != null) ? this.config.status() : HealthStatus.WARNING;
				state.status = status;
				state.statusChangedAt = this.runtime.wallClock();
				state.nextTransitionNanos = (status == this.config.status()) ? now + NEVER_NANOS
						: now + WARNING_STATUS_DURATION_NANOS;
				changed = true;
			}
		}
		if (changed) {
			this.services.recomputeHealth();
		}
	}

	/**
	 * Returns whether the other members can take over: one of them has a healthy
	 * instance, and no more than a share of all instances is out of rotation.
	 */
	private boolean canOthersTakeOver(String name) {
		int own = 0;
		int healthy = 0;
		int unhealthy = 0;
		for (CatalogInstance instance : this.instanceLookup.apply(name)) {
			if (instance.member().equals(this.localMemberName)) {
				own++;
			}
			else if (instance.isPassing()) {
				healthy++;
			}
			else {
				unhealthy++;
			}
		}
		double maxOutOfRotation = Math.max(1, this.config.share() * (own + healthy + unhealthy));
		return healthy > 0 && own + unhealthy <= maxOutOfRotation;
	}

	@Override
	public List<CheckResult> resultsFor(String id) {
		DrainState state = this.drainStatesById.get(id);
		if (state == null || state.status == null) {
			return List.of();
		}
		return List.of(new CheckResult("_load", state.status, "unhealthy member", state.statusChangedAt));
	}

}
