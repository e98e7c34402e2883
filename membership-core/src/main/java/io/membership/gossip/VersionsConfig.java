package io.membership.gossip;

import io.membership.gossip.internal.config.DefaultVersionsConfig;

/**
 * Protocol versions that the member speaks. Change them only for a cluster with old
 * members.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface VersionsConfig {

	/**
	 * Version of the gossip protocol to speak, 1 to 5. Set 1 only for a cluster with very
	 * old members of memberlist. Raising it gains nothing: members use what their peers
	 * understand in any case.
	 */
	int gossip();

	/** Lowest version of the application's own protocol that this member understands. */
	int delegateMin();

	/**
	 * Highest version of the application's own protocol that this member understands.
	 */
	int delegateMax();

	/**
	 * Version of the application's own protocol that this member speaks. Members that do
	 * not understand it refuse this one.
	 */
	int delegateCurrent();

	/** Returns a copy with another {@link #gossip()}. */
	default VersionsConfig withGossip(int value) {
		return new DefaultVersionsConfig(value, delegateMin(), delegateMax(), delegateCurrent());
	}

	/** Returns a copy with another {@link #delegateMin()}. */
	default VersionsConfig withDelegateMin(int value) {
		return new DefaultVersionsConfig(gossip(), value, delegateMax(), delegateCurrent());
	}

	/** Returns a copy with another {@link #delegateMax()}. */
	default VersionsConfig withDelegateMax(int value) {
		return new DefaultVersionsConfig(gossip(), delegateMin(), value, delegateCurrent());
	}

	/** Returns a copy with another {@link #delegateCurrent()}. */
	default VersionsConfig withDelegateCurrent(int value) {
		return new DefaultVersionsConfig(gossip(), delegateMin(), delegateMax(), value);
	}

}
