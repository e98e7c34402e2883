package io.membership.gossip;

import java.util.List;

/**
 * Discovers members to join when their addresses are not known in advance, for example
 * from DNS, a file or a registry.
 * <p>
 * Called for the first join, and again for every retry and periodic rejoin. The addresses
 * are joined together with the configured {@linkplain MemberlistConfig#seeds() seeds}.
 * Calls never overlap. The member waits up to five seconds for a call; a later result is
 * used for the next attempt. An exception is logged as a rate-limited warning. Throw one
 * if the addresses are unknown, because an empty result means that there are none.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface SeedProvider {

	/**
	 * Returns the addresses to join. Called off the event loop, on the executor for
	 * blocking work, by one thread at a time.
	 * @return addresses as {@link Memberlist#join} takes them, in no particular order;
	 * untrusted. The address of this member may be among them, and an invalid address
	 * does not affect the others. If there are very many, each attempt contacts a random
	 * subset
	 * @throws Exception if the addresses are currently unavailable
	 */
	List<String> seeds() throws Exception;

	/**
	 * Describes the source of this provider for operators.
	 * @return a few words; the name of the class unless overridden
	 */
	default String description() {
		return getClass().getSimpleName();
	}

	/**
	 * Returns the latest results of the providers that this one delegates to, for
	 * {@link Memberlist#diagnose()}. May be called on any thread, and must not block.
	 * @return one result per provider; empty if this is not a composite
	 */
	default List<Diagnosis.Provider> answers() {
		return List.of();
	}

}
