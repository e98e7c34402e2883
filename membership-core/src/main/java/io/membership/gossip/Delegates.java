package io.membership.gossip;

import io.membership.gossip.internal.config.ImmutableDelegates;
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
		return ImmutableDelegates.builder().build();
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
	Delegates withEvents(@Nullable EventDelegate delegate);

	/**
	 * These delegates with another user delegate.
	 * @param delegate the user delegate
	 * @return a copy
	 */
	Delegates withUser(@Nullable UserDelegate delegate);

	/**
	 * These delegates with another metadata delegate.
	 * @param delegate the metadata delegate
	 * @return a copy
	 */
	Delegates withMetadata(@Nullable MetadataDelegate delegate);

	/**
	 * These delegates with another broadcast delegate.
	 * @param delegate the broadcast delegate
	 * @return a copy
	 */
	Delegates withBroadcasts(@Nullable BroadcastDelegate delegate);

	/**
	 * These delegates with another conflict delegate.
	 * @param delegate the conflict delegate
	 * @return a copy
	 */
	Delegates withConflict(@Nullable ConflictDelegate delegate);

	/**
	 * These delegates with another merge delegate.
	 * @param delegate the merge delegate
	 * @return a copy
	 */
	Delegates withMerge(@Nullable MergeDelegate delegate);

	/**
	 * These delegates with another alive delegate.
	 * @param delegate the alive delegate
	 * @return a copy
	 */
	Delegates withAlive(@Nullable AliveDelegate delegate);

	/**
	 * These delegates with another ping delegate.
	 * @param delegate the ping delegate
	 * @return a copy
	 */
	Delegates withPing(@Nullable PingDelegate delegate);

	/**
	 * These delegates with another observer.
	 * @param delegate the observer
	 * @return a copy
	 */
	Delegates withObserver(@Nullable GossipObserver delegate);

}
