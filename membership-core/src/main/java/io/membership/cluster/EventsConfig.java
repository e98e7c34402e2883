package io.membership.cluster;

import java.time.Duration;
import java.util.function.UnaryOperator;

import io.membership.ConfigException;
import io.membership.Internal;
import io.membership.internal.SettingRules;

/**
 * User events, and how events reach the listeners.
 *
 * @param sizeLimit largest user event in bytes, name and payload together, at most 9216.
 * Raise it only in small clusters: an event must fit into one packet and travels to every
 * member several times. Use the same value on all members
 * @param buffer number of Lamport times for which the member remembers user events, to
 * deliver each only once. Raise it if more events are published within the time that a
 * member may be cut off; older ones are then lost. Each push/pull carries this buffer
 * @param replayOnJoin whether the first join delivers user events from before it. Set it
 * to true if events carry state that a new member needs. With a snapshot, a restarted
 * member receives the events that it missed regardless
 * @param queueCapacity maximum number of events pending for an application listener. When
 * the queue is full, user events are dropped and changes of one member are coalesced.
 * Raise it for bursts; it does not help a listener that is always slower. The same limit
 * applies to outgoing user events; any more are rejected
 * @param coalescing coalescing of bursts
 * @since 0.1.0
 */
public record EventsConfig(int sizeLimit, int buffer, boolean replayOnJoin, int queueCapacity, Coalescing coalescing) {

	/** Highest size limit that can be configured. */
	@Internal
	public static final int SANE_SIZE_LIMIT = 9216;

	/** Limited because the buffer travels in every push/pull. */
	static final int MAX_BUFFER = 1 << 16;

	static final EventsConfig DEFAULT = new EventsConfig(512, 512, false, 16384, Coalescing.OFF);

	/** Returns a copy with another {@link #sizeLimit()}. */
	public EventsConfig withSizeLimit(int value) {
		return new EventsConfig(value, this.buffer, this.replayOnJoin, this.queueCapacity, this.coalescing);
	}

	/** Returns a copy with another {@link #buffer()}. */
	public EventsConfig withBuffer(int value) {
		return new EventsConfig(this.sizeLimit, value, this.replayOnJoin, this.queueCapacity, this.coalescing);
	}

	/** Returns a copy with another {@link #replayOnJoin()}. */
	public EventsConfig withReplayOnJoin(boolean value) {
		return new EventsConfig(this.sizeLimit, this.buffer, value, this.queueCapacity, this.coalescing);
	}

	/** Returns a copy with another {@link #queueCapacity()}. */
	public EventsConfig withQueueCapacity(int value) {
		return new EventsConfig(this.sizeLimit, this.buffer, this.replayOnJoin, value, this.coalescing);
	}

	/** Returns a copy with the {@link #coalescing()} changed. */
	public EventsConfig withCoalescing(UnaryOperator<Coalescing> change) {
		return new EventsConfig(this.sizeLimit, this.buffer, this.replayOnJoin, this.queueCapacity,
				change.apply(this.coalescing));
	}

	/** Checks the settings. */
	void check() {
		if (this.sizeLimit > SANE_SIZE_LIMIT) {
			throw new ConfigException("events.size-limit",
					"user event size limit exceeds limit of " + SANE_SIZE_LIMIT + " bytes.",
					"Use at most " + SANE_SIZE_LIMIT + " bytes. Send larger data reliably.");
		}
		SettingRules.between("events.size-limit", this.sizeLimit, 1, SANE_SIZE_LIMIT);
		SettingRules.between("events.buffer", this.buffer, 1, MAX_BUFFER);
		SettingRules.between("events.queue-capacity", this.queueCapacity, 16, 100_000_000);
		this.coalescing.check();
	}

	/**
	 * Coalescing of events that occur in quick succession. A period of zero disables
	 * coalescing for that kind of event.
	 * 
	 * @param memberPeriod maximum time for which member changes are batched, keeping only
	 * the last state of each member. Raise it (Serf's agent uses 3s) if listeners do
	 * expensive work on every change, such as rewriting a configuration; each change is
	 * then delivered later. Zero delivers each change immediately
	 * @param memberQuiescentPeriod quiet time after which batched member changes are
	 * delivered early; zero disables batching. Serf's agent uses 1s
	 * @param userPeriod maximum time for which coalescable user events are held, so that
	 * only the latest with each name is delivered. Raise it if events repeat quickly and
	 * only the last matters. Zero delivers each event immediately
	 * @param userQuiescentPeriod quiet time after which held user events are delivered
	 * early; zero disables holding. Serf's agent uses 1s
	 */
	public record Coalescing(Duration memberPeriod, Duration memberQuiescentPeriod, Duration userPeriod,
			Duration userQuiescentPeriod) {

		/** Delivers each event immediately: the default of Serf's library. */
		public static final Coalescing OFF = new Coalescing(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO);

		/** The periods that the {@code serf} agent uses. */
		public static final Coalescing AGENT = new Coalescing(Duration.ofSeconds(3), Duration.ofSeconds(1),
				Duration.ofSeconds(3), Duration.ofSeconds(1));

		/** Returns a copy with another {@link #memberPeriod()}. */
		public Coalescing withMemberPeriod(Duration value) {
			return new Coalescing(value, this.memberQuiescentPeriod, this.userPeriod, this.userQuiescentPeriod);
		}

		/** Returns a copy with another {@link #memberQuiescentPeriod()}. */
		public Coalescing withMemberQuiescentPeriod(Duration value) {
			return new Coalescing(this.memberPeriod, value, this.userPeriod, this.userQuiescentPeriod);
		}

		/** Returns a copy with another {@link #userPeriod()}. */
		public Coalescing withUserPeriod(Duration value) {
			return new Coalescing(this.memberPeriod, this.memberQuiescentPeriod, value, this.userQuiescentPeriod);
		}

		/** Returns a copy with another {@link #userQuiescentPeriod()}. */
		public Coalescing withUserQuiescentPeriod(Duration value) {
			return new Coalescing(this.memberPeriod, this.memberQuiescentPeriod, this.userPeriod, value);
		}

		/** Checks the settings. */
		void check() {
			SettingRules.notNegative("events.coalesce.member-period", this.memberPeriod);
			SettingRules.notNegative("events.coalesce.member-quiescent-period", this.memberQuiescentPeriod);
			SettingRules.notNegative("events.coalesce.user-period", this.userPeriod);
			SettingRules.notNegative("events.coalesce.user-quiescent-period", this.userQuiescentPeriod);
		}

	}

}
