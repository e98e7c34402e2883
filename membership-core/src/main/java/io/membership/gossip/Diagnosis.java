package io.membership.gossip;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Explains why a member does or does not see its peers: its addresses, the result for
 * each seed, the traffic that it rejected, and its local health. All text is safe to
 * display and contains no keys.
 *
 * @param findings the current problems, causes before symptoms; empty if there are none
 * @param self the local member
 * @param seeds the configured and discovered seeds, each of which has just been contacted
 * @param providers the latest results of the seed providers
 * @param refusals dropped inbound traffic, by reason
 * @param condition clock, pauses and health of the member
 * @param fingerprints fingerprints for comparing the keys and cluster name of two members
 * @since 0.1.0
 * @see Memberlist#diagnose()
 */
public record Diagnosis(List<Finding> findings, Self self, List<Seed> seeds, List<Provider> providers,
		List<Refusal> refusals, Condition condition, Fingerprints fingerprints) {

	/** Copies the lists. */
	public Diagnosis {
		seeds = List.copyOf(seeds);
		providers = List.copyOf(providers);
		refusals = List.copyOf(refusals);
		findings = List.copyOf(findings);
	}

	/**
	 * The local member.
	 *
	 * @param name its name
	 * @param bound the address that its sockets are bound to
	 * @param advertised the address advertised to other members
	 * @param reason why the member advertises this address
	 * @param members number of present members that it knows, itself included
	 * @param arrival whether it has found its cluster
	 */
	public record Self(String name, String bound, String advertised, String reason, int members, ArrivalState arrival) {

	}

	/**
	 * An address to join.
	 *
	 * @param seed the address as configured or provided
	 * @param targets the IP addresses that it resolves to
	 * @param error why it could not be resolved, or {@code null}
	 */
	public record Seed(String seed, List<Target> targets, @Nullable String error) {

		/** Copies the list. */
		public Seed {
			targets = List.copyOf(targets);
		}

	}

	/**
	 * An IP address and port of a seed.
	 *
	 * @param address the address and port
	 * @param isSelf whether this is the local member, which is not contacted
	 * @param udp the result of a UDP ping; {@code null} for the local member
	 * @param tcp the result of a TCP ping; {@code null} for the local member
	 * @param lastJoin the last attempt to join through it; {@code null} if there was none
	 */
	public record Target(String address, boolean isSelf, @Nullable Answer udp, @Nullable Answer tcp,
			@Nullable Attempt lastJoin) {

	}

	/**
	 * The answer to a ping.
	 *
	 * @param roundTrip the round-trip time, or {@code null} if there was no answer
	 * @param error why there was none, or {@code null}
	 */
	public record Answer(@Nullable Duration roundTrip, @Nullable String error) {

	}

	/**
	 * A completed attempt.
	 *
	 * @param at when it ended
	 * @param error why it failed, or {@code null} if it succeeded
	 */
	public record Attempt(Instant at, @Nullable String error) {

	}

	/**
	 * The latest result of a seed provider.
	 *
	 * @param name the name of its source
	 * @param seeds number of addresses that it found
	 * @param last when it answered, and why it failed if it did
	 */
	public record Provider(String name, int seeds, Attempt last) {

	}

	/**
	 * Inbound traffic that was dropped for one reason.
	 *
	 * @param reason the reason, such as {@code DECRYPTION_FAILED}
	 * @param count number of packets, messages or connections
	 * @param peers the latest peers, by address or name; an address without a port
	 * connected by TCP
	 */
	public record Refusal(String reason, long count, List<String> peers) {

		/** Copies the list. */
		public Refusal {
			peers = List.copyOf(peers);
		}

	}

	/**
	 * Clock, pauses and health of the member.
	 *
	 * @param clock its wall clock
	 * @param healthScore its local health score; 0 is healthy
	 * @param stalls number of pauses of its event loop
	 * @param longestStall the longest pause
	 */
	public record Condition(Instant clock, int healthScore, long stalls, Duration longestStall) {

	}

	/**
	 * Short fingerprints that match on two members if their settings match. They reveal
	 * nothing about a key.
	 *
	 * @param keys fingerprints of the encryption keys, primary key first; empty without
	 * encryption
	 * @param clusterName fingerprint of the cluster name, or {@code null} if there is
	 * none
	 */
	public record Fingerprints(List<String> keys, @Nullable String clusterName) {

		/** Copies the list. */
		public Fingerprints {
			keys = List.copyOf(keys);
		}

	}

	/**
	 * A problem and how to fix it.
	 *
	 * @param problem the problem, as a sentence
	 * @param action the advice, as a sentence
	 * @param at when the problem was last observed
	 */
	public record Finding(String problem, String action, Instant at) {

		@Override
		public String toString() {
			return this.problem + " " + this.action;
		}

	}

}
