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
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes load off a member that is not well: while it is stalled for a good part of the
 * time, or has a bad health score, its services get a warning or become critical. The
 * same happens on {@linkplain #begin request}, for a member that others found sick.
 * <p>
 * The time in which the member is not well adds up, and time in which it is well counts
 * back. So a single pause changes nothing, and a member that drains its services does so
 * until it has been well for as long as it was not.
 * <p>
 * Members decide without a vote, each after a random time. A member that sees that too
 * few other instances are healthy takes its service back, and waits for longer. So two
 * members that drain a service at the same moment do not do so twice, and meanwhile
 * callers still use instances with a warning: services become critical only after one
 * that all members have seen. Event-loop only.
 */
public final class LoadDrain implements ImposedChecks {

	private static final long TICK_NANOS = Duration.ofSeconds(2).toNanos();

	/** A single pause counts no longer than this. */
	private static final long LONGEST_NANOS = 2 * TICK_NANOS;

	/**
	 * Time in which all members see a warning before it becomes critical, and within
	 * which members that become overloaded together take their turns.
	 */
	private static final long WARNING_NANOS = 5 * TICK_NANOS;

	private static final long NEVER_NANOS = Long.MAX_VALUE / 2;

	/** The next step for a service, and what the last one was. */
	private static final class Turn {

		private long next;

		/** The health that the service has now for this reason, if any. */
		private @Nullable HealthStatus status;

		private Instant since = Instant.EPOCH;

		private Turn(long next) {
			this.next = next;
		}

	}

	private static final Logger logger = LoggerFactory.getLogger(LoadDrain.class);

	private final Drain config;

	private final NodeRuntime runtime;

	private final LocalServiceState services;

	/** Returns all instances of a service. */
	private final Function<String, List<CatalogInstance>> catalog;

	private final String self;

	private final IntSupplier healthScore;

	/** Returns the total time for which this member was stalled. */
	private final LongSupplier stalls;

	/** Progress of each of this member's services while it is overloaded. */
	private final Map<String, Turn> turns = new HashMap<>();

	private long last;

	private long lastStalls;

	/** Time in which this member was not well, less the time in which it was. */
	private long strain;

	private boolean overloaded;

	/** Why this member was asked to drain; {@code null} if it was not. */
	private @Nullable String request;

	private boolean stopped;

	public LoadDrain(Drain config, NodeRuntime runtime, LocalServiceState services,
			Function<String, List<CatalogInstance>> catalog, String self, IntSupplier healthScore,
			LongSupplier stalls) {
		this.config = config;
		this.runtime = runtime;
		this.services = services;
		this.catalog = catalog;
		this.self = self;
		this.healthScore = healthScore;
		this.stalls = stalls;
	}

	public void start() {
		this.last = this.runtime.nanoTime();
		this.lastStalls = this.stalls.getAsLong();
		this.runtime.schedule(TICK_NANOS, this::tick);
	}

	/** Drains the services until {@link #end()}, although this member may be well. */
	public void begin(String reason) {
		this.request = reason;
		decide(this.runtime.nanoTime());
		this.services.checkAgain();
	}

	public void end() {
		this.request = null;
		endIfWell();
	}

	private void endIfWell() {
		if (!this.overloaded && this.request == null) {
			this.turns.clear();
		}
		this.services.checkAgain();
	}

	public void stop() {
		this.stopped = true;
	}

	private void tick() {
		if (this.stopped) {
			return;
		}
		this.runtime.schedule(TICK_NANOS, this::tick);
		long now = this.runtime.nanoTime();
		if (this.config.enabled()) {
			measure(now);
		}
		if (this.overloaded || this.request != null) {
			decide(now);
		}
	}

	private void measure(long now) {
		long elapsed = now - this.last;
		long stalled = this.stalls.getAsLong() - this.lastStalls;
		this.last = now;
		this.lastStalls += stalled;
		boolean unwell = stalled > this.config.stalled() * elapsed
				|| this.healthScore.getAsInt() >= this.config.healthScore();
		long counted = Math.min(elapsed, LONGEST_NANOS);
		long after = this.config.after().toNanos();
		this.strain = Math.max(0, Math.min(after, this.strain + (unwell ? counted : -counted)));
		if (!this.overloaded && this.strain == after) {
			this.overloaded = true;
			logger.atWarn()
				.addKeyValue("healthScore", this.healthScore.getAsInt())
				.log("This member is overloaded: callers are sent to other instances of its services until it "
						+ "recovers");
		}
		else if (this.overloaded && this.strain == 0) {
			this.overloaded = false;
			endIfWell();
			logger.info("This member is no longer overloaded: its services take all calls again");
		}
	}

	private void decide(long now) {
		boolean changed = false;
		this.turns.keySet().removeIf((id) -> this.services.find(id) == null);
		for (LocalServiceState.Local service : this.services.all()) {
			Turn turn = this.turns.computeIfAbsent(service.id(),
					(id) -> new Turn((this.request != null) ? now : now + random(WARNING_NANOS)));
			if (!othersSuffice(service.entry().service().name())) {
				if (turn.status != null) {
					turn.status = null;
					turn.next = now
							+ random((this.request != null) ? WARNING_NANOS : 2 * this.config.after().toNanos());
					changed = true;
				}
			}
			else if (now - turn.next >= 0) {
				HealthStatus status = (turn.status != null) ? this.config.status() : HealthStatus.WARNING;
				turn.status = status;
				turn.since = this.runtime.wallClock();
				turn.next = (status == this.config.status()) ? now + NEVER_NANOS : now + WARNING_NANOS;
				changed = true;
			}
		}
		if (changed) {
			this.services.checkAgain();
		}
	}

	private long random(long nanos) {
		return this.runtime.random().nextLong(nanos);
	}

	/**
	 * Returns whether the other members can do without this one: one of them has a
	 * healthy instance, and no more than a share of all instances is out of rotation.
	 */
	private boolean othersSuffice(String name) {
		int own = 0;
		int healthy = 0;
		int unhealthy = 0;
		for (CatalogInstance instance : this.catalog.apply(name)) {
			if (instance.member().equals(this.self)) {
				own++;
			}
			else if (instance.isPassing()) {
				healthy++;
			}
			else {
				unhealthy++;
			}
		}
		long most = Math.max(1, Math.round(this.config.share() * (own + healthy + unhealthy)));
		return healthy > 0 && own + unhealthy <= most;
	}

	@Override
	public List<CheckResult> of(String id) {
		Turn turn = this.turns.get(id);
		if (turn == null || turn.status == null) {
			return List.of();
		}
		String reason = (this.request != null) ? this.request : "overloaded member";
		return List.of(new CheckResult("_load", turn.status, reason, turn.since));
	}

}
