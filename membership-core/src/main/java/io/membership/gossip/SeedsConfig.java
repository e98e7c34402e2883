package io.membership.gossip;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

import io.membership.gossip.internal.config.ImmutableSeedsConfig;
import org.jspecify.annotations.Nullable;

/**
 * Members to join, and how often to try.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface SeedsConfig {

	/**
	 * Addresses to join in the background, as {@code host}, {@code host:port}, {@code
	 * [v6]:port} or {@code name/host:port}. Two or three members that are usually up are
	 * enough. The member resolves host names to all their addresses on every attempt.
	 */
	List<String> addresses();

	/** Discovers additional addresses on every attempt; {@code null} for none. */
	@Nullable SeedProvider provider();

	/**
	 * How long a starting member searches for an established one before it concludes that
	 * it is the {@linkplain ArrivalState#FIRST first}; 10 seconds by default. A member
	 * that is bound to the loopback interface does not wait.
	 */
	Duration grace();

	/** Attempts to reach seeds and lost members. */
	Retry retry();

	/**
	 * Returns whether there is neither an address nor a provider of addresses.
	 * @return {@code true} if the member does not join automatically
	 */
	default boolean isEmpty() {
		return addresses().isEmpty() && provider() == null;
	}

	/** Returns a copy with another {@link #addresses()}. */
	SeedsConfig withAddresses(List<String> value);

	/** Returns a copy with another {@link #provider()}. */
	SeedsConfig withProvider(@Nullable SeedProvider value);

	/** Returns a copy with another {@link #grace()}. */
	SeedsConfig withGrace(Duration value);

	/** Returns a copy with the {@link #retry()} changed. */
	default SeedsConfig withRetry(UnaryOperator<Retry> change) {
		return ((ImmutableSeedsConfig) this).withRetry(change.apply(retry()));
	}

	/**
	 * Attempts to reach seeds and lost members.
	 *
	 */
	interface Retry {

		/**
		 * Whether the member keeps retrying seeds and lost members for as long as it
		 * runs. Without it, a member that starts first stays alone, and a partition that
		 * lasts longer than {@link GossipConfig#toTheDeadTime()} may never heal.
		 */
		boolean enabled();

		/**
		 * Delay after the first join that reached no member. It doubles once; after 30
		 * seconds, when other members have had the time to start, it doubles up to
		 * {@link #maxDelay()}, with jitter. Lower it to join sooner when all members
		 * start at the same time; each attempt costs DNS lookups and connections.
		 */
		Duration initialDelay();

		/**
		 * Longest delay between attempts while no member has been reached. Lower it to
		 * join sooner after a long outage of the seeds; raise it to reduce the load on
		 * DNS.
		 */
		Duration maxDelay();

		/**
		 * Time between attempts to reach seeds once the member has joined, with jitter.
		 * It is shortened while no seed is a live member. Lost members are tried every
		 * few seconds regardless. Each attempt resolves the seeds again.
		 */
		Duration interval();

		/** Returns a copy with another {@link #enabled()}. */
		Retry withEnabled(boolean value);

		/** Returns a copy with another {@link #initialDelay()}. */
		Retry withInitialDelay(Duration value);

		/** Returns a copy with another {@link #maxDelay()}. */
		Retry withMaxDelay(Duration value);

		/** Returns a copy with another {@link #interval()}. */
		Retry withInterval(Duration value);

	}

}
