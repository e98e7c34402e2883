package io.membership.gossip.internal.advice;

import java.net.InetSocketAddress;
import java.time.Instant;

import io.membership.Addresses;
import io.membership.gossip.Diagnosis;

/**
 * A problem and how to fix it.
 *
 * @param problem the problem
 * @param action the recommended action
 */
public record Advice(String problem, String action) {

	public static final Advice NO_NETWORK = new Advice(
			"This machine had no network address when the member started, so other hosts cannot reach it.",
			"Start the application after its host has one. To run alone, set membership.bind-address=127.0.0.1 and clear the seeds.");

	/** Describes a loopback address that is configured although a seed needs another. */
	public static Advice ofAdvertisedLoopback(InetSocketAddress advertised, InetSocketAddress seed) {
		return new Advice("This member advertises " + Addresses.format(advertised)
				+ ", which other hosts cannot reach, but the seed " + Addresses.format(seed) + " is not on loopback.",
				"Remove membership.advertise-address, or set it to an address that other hosts can reach. If all members are on this host, list the seeds as localhost.");
	}

	/** Describes a failed seed provider, from texts that are safe to display. */
	public static Advice ofFailedProvider(String name, String error) {
		return new Advice("The seed provider '" + name + "' has failed: " + error + ".",
				"Check it, or set membership.join.");
	}

	public Diagnosis.Finding toFinding(Instant time) {
		return new Diagnosis.Finding(this.problem, this.action, time);
	}

	@Override
	public String toString() {
		return this.problem + " " + this.action;
	}

}
