package io.membership.gossip;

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
	VersionsConfig withGossip(int value);

	/** Returns a copy with another {@link #delegateMin()}. */
	VersionsConfig withDelegateMin(int value);

	/** Returns a copy with another {@link #delegateMax()}. */
	VersionsConfig withDelegateMax(int value);

	/** Returns a copy with another {@link #delegateCurrent()}. */
	VersionsConfig withDelegateCurrent(int value);

}
