package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.membership.gossip.JoinResult;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * Outcome of a join attempt.
 *
 * @param result the result; this member's own addresses are not in it
 * @param resolvedSeeds the addresses to which the seeds resolved, without this member's
 * own
 * @param firstReachedAddress the first address that was reached, or {@code null}
 * @param foundNewMembers whether it discovered new live members
 * @param foundReusedAddress whether it found another node at the address of a member
 * @param handled completes on any thread when the delegates have handled what it has
 * brought, with a result in which a state that was not merged is a failure
 */
record JoinAttempt(JoinResult result, Set<InetSocketAddress> resolvedSeeds,
		@Nullable InetSocketAddress firstReachedAddress, boolean foundNewMembers, boolean foundReusedAddress,
		CompletableFuture<JoinResult> handled) {

	private static final int MAX_LOGGED_FAILURES = 5;

	/** Formats the failures as one line of bounded length that is safe to log. */
	String formatFailures() {
		Map<String, String> failures = this.result.failures();
		String first = failures.entrySet()
			.stream()
			.limit(MAX_LOGGED_FAILURES)
			.map((failure) -> formatFailure(SafeText.of(failure.getKey()), failure.getValue()))
			.collect(Collectors.joining("; "));
		return (failures.size() > MAX_LOGGED_FAILURES)
				? first + "; and " + (failures.size() - MAX_LOGGED_FAILURES) + " more" : first;
	}

	/** Prefixes the reason with the address, unless it already contains it. */
	private static String formatFailure(String address, String failure) {
		return failure.contains(address) ? failure : address + ": " + failure;
	}

}
