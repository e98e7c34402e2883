package io.membership.gossip;

import io.membership.gossip.internal.config.DefaultDelegates;
import org.jspecify.annotations.Nullable;

/**
 * The application's hooks into a {@link Memberlist}; all are optional.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface Delegates {

	/**
	 * Returns an instance without any delegates.
	 * @return empty delegates
	 */
	static Delegates none() {
		return new DefaultDelegates(null, null, null, null, null, null, null, null, null);
	}

	/** Receives membership changes. */
	@Nullable EventDelegate events();

	/** Receives messages and carries application state. */
	@Nullable UserDelegate user();

	/** Provides the metadata of the local member. */
	@Nullable MetadataDelegate metadata();

	/** Provides messages to gossip. */
	@Nullable BroadcastDelegate broadcasts();

	/** Receives name conflicts. */
	@Nullable ConflictDelegate conflict();

	/** May veto joins. */
	@Nullable MergeDelegate merge();

	/** May veto nodes. */
	@Nullable AliveDelegate alive();

	/** Receives answered probes. */
	@Nullable PingDelegate ping();

	/** Receives measurements. */
	@Nullable GossipObserver observer();

	/**
	 * These delegates with another event delegate.
	 * @param delegate the event delegate
	 * @return a copy
	 */
	default Delegates withEvents(@Nullable EventDelegate delegate) {
		return new DefaultDelegates(delegate, user(), metadata(), broadcasts(), conflict(), merge(), alive(), ping(),
				observer());
	}

	/**
	 * These delegates with another user delegate.
	 * @param delegate the user delegate
	 * @return a copy
	 */
	default Delegates withUser(@Nullable UserDelegate delegate) {
		return new DefaultDelegates(events(), delegate, metadata(), broadcasts(), conflict(), merge(), alive(), ping(),
				observer());
	}

	/**
	 * These delegates with another metadata delegate.
	 * @param delegate the metadata delegate
	 * @return a copy
	 */
	default Delegates withMetadata(@Nullable MetadataDelegate delegate) {
		return new DefaultDelegates(events(), user(), delegate, broadcasts(), conflict(), merge(), alive(), ping(),
				observer());
	}

	/**
	 * These delegates with another broadcast delegate.
	 * @param delegate the broadcast delegate
	 * @return a copy
	 */
	default Delegates withBroadcasts(@Nullable BroadcastDelegate delegate) {
		return new DefaultDelegates(events(), user(), metadata(), delegate, conflict(), merge(), alive(), ping(),
				observer());
	}

	/**
	 * These delegates with another conflict delegate.
	 * @param delegate the conflict delegate
	 * @return a copy
	 */
	default Delegates withConflict(@Nullable ConflictDelegate delegate) {
		return new DefaultDelegates(events(), user(), metadata(), broadcasts(), delegate, merge(), alive(), ping(),
				observer());
	}

	/**
	 * These delegates with another merge delegate.
	 * @param delegate the merge delegate
	 * @return a copy
	 */
	default Delegates withMerge(@Nullable MergeDelegate delegate) {
		return new DefaultDelegates(events(), user(), metadata(), broadcasts(), conflict(), delegate, alive(), ping(),
				observer());
	}

	/**
	 * These delegates with another alive delegate.
	 * @param delegate the alive delegate
	 * @return a copy
	 */
	default Delegates withAlive(@Nullable AliveDelegate delegate) {
		return new DefaultDelegates(events(), user(), metadata(), broadcasts(), conflict(), merge(), delegate, ping(),
				observer());
	}

	/**
	 * These delegates with another ping delegate.
	 * @param delegate the ping delegate
	 * @return a copy
	 */
	default Delegates withPing(@Nullable PingDelegate delegate) {
		return new DefaultDelegates(events(), user(), metadata(), broadcasts(), conflict(), merge(), alive(), delegate,
				observer());
	}

	/**
	 * These delegates with another observer.
	 * @param delegate the observer
	 * @return a copy
	 */
	default Delegates withObserver(@Nullable GossipObserver delegate) {
		return new DefaultDelegates(events(), user(), metadata(), broadcasts(), conflict(), merge(), alive(), ping(),
				delegate);
	}

}
