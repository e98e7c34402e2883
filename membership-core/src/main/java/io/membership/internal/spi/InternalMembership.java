package io.membership.internal.spi;

import io.membership.ConfigException;
import io.membership.gossip.Membership;
import io.membership.gossip.NetworkConfig;

/** The operations of a {@link Membership} that only this library uses. */
public interface InternalMembership extends Membership {

	/** Returns the internal view of a member that this library created. */
	static InternalMembership of(Membership member) {
		if (member instanceof InternalMembership internal) {
			return internal;
		}
		throw new IllegalArgumentException(member.getClass().getName() + " cannot run as a member. "
				+ "Use Cluster.create or Memberlist.create, or @MockitoBean in a test.");
	}

	@Override
	InternalMemberlist memberlist();

	/**
	 * Changes the name and the addresses for the next start, as each copy of a process
	 * that is restored from a checkpoint must. Listeners and tags are retained.
	 * @throws IllegalStateException if it is running, or its shutdown has not ended
	 * @throws ConfigException if the name or an address is invalid
	 */
	void setIdentity(String name, NetworkConfig network);

	/**
	 * Returns the event loop, the clock and the randomness of this member, for layers
	 * built on it.
	 * @throws IllegalStateException if this member was not started
	 */
	NodeRuntime runtime();

	/**
	 * Returns the calls of this member's listeners that are in progress. The object
	 * exists before the first start and survives a restart, as the calls can.
	 */
	RunningListeners runningListeners();

	/**
	 * Returns the memory budget for data received from other nodes, for layers built on
	 * this member. Each run has its own.
	 * @return the budget, which {@link io.membership.gossip.LimitsConfig#memory()} sizes
	 * @throws IllegalStateException if this member was not started
	 */
	MemoryBudget memory();

}
