package io.membership.cluster;

import java.time.Duration;
import java.util.function.UnaryOperator;

import io.membership.cluster.internal.config.ImmutableEventsConfig;

/**
 * User events, and how events reach the listeners.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface EventsConfig {

	/**
	 * Largest user event in bytes, including its name and about 30 bytes of encoding, at
	 * most 9216. Raise it only in small clusters: an event must fit into one packet and
	 * travels to every member several times. Use the same value on all members.
	 */
	int sizeLimit();

	/**
	 * Number of Lamport times for which the member remembers user events, to deliver each
	 * only once. Raise it if more events are published within the time that a member may
	 * be cut off; older ones are then lost. Each push/pull carries this buffer.
	 */
	int buffer();

	/**
	 * Whether the first join delivers user events from before it. Set it to true if
	 * events carry state that a new member needs. With a snapshot, a restarted member
	 * receives the events that it missed regardless.
	 */
	boolean replayOnJoin();

	/**
	 * Maximum number of events pending for an application listener. When the queue is
	 * full, user events are dropped and changes of one member are coalesced. Raise it for
	 * bursts; it does not help a listener that is always slower. The same limit applies
	 * to outgoing user events; any more are rejected.
	 */
	int queueCapacity();

	/** Coalescing of bursts. */
	Coalescing coalescing();

	/** Returns a copy with another {@link #sizeLimit()}. */
	EventsConfig withSizeLimit(int value);

	/** Returns a copy with another {@link #buffer()}. */
	EventsConfig withBuffer(int value);

	/** Returns a copy with another {@link #replayOnJoin()}. */
	EventsConfig withReplayOnJoin(boolean value);

	/** Returns a copy with another {@link #queueCapacity()}. */
	EventsConfig withQueueCapacity(int value);

	/** Returns a copy with the {@link #coalescing()} changed. */
	default EventsConfig withCoalescing(UnaryOperator<Coalescing> change) {
		return ((ImmutableEventsConfig) this).withCoalescing(change.apply(coalescing()));
	}

	/**
	 * Coalescing of events that occur in quick succession. A period of zero disables
	 * coalescing for that kind of event.
	 *
	 */
	interface Coalescing {

		/**
		 * Maximum time for which member changes are batched, keeping only the last state
		 * of each member. Raise it (Serf's agent uses 3s) if listeners do expensive work
		 * on every change, such as rewriting a configuration; each change is then
		 * delivered later. Zero delivers each change immediately.
		 */
		Duration memberPeriod();

		/**
		 * Quiet time after which batched member changes are delivered early; zero
		 * disables batching. Serf's agent uses 1s.
		 */
		Duration memberQuiescentPeriod();

		/**
		 * Maximum time for which coalescable user events are held, so that only the
		 * latest with each name is delivered. Raise it if events repeat quickly and only
		 * the last matters. Zero delivers each event immediately.
		 */
		Duration userPeriod();

		/**
		 * Quiet time after which held user events are delivered early; zero disables
		 * holding. Serf's agent uses 1s.
		 */
		Duration userQuiescentPeriod();

		/** Returns a copy with another {@link #memberPeriod()}. */
		Coalescing withMemberPeriod(Duration value);

		/** Returns a copy with another {@link #memberQuiescentPeriod()}. */
		Coalescing withMemberQuiescentPeriod(Duration value);

		/** Returns a copy with another {@link #userPeriod()}. */
		Coalescing withUserPeriod(Duration value);

		/** Returns a copy with another {@link #userQuiescentPeriod()}. */
		Coalescing withUserQuiescentPeriod(Duration value);

	}

}
