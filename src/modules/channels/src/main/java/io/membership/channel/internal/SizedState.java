package io.membership.channel.internal;

import io.membership.channel.ReplicatedState;

/** A state that reports its size, because its channel never takes a snapshot of it. */
public interface SizedState extends ReplicatedState {

	/** Returns the estimated memory. Thread-safe, and takes no lock. */
	long usedBytes();

}
