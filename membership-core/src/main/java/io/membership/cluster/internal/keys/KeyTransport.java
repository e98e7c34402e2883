package io.membership.cluster.internal.keys;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Carries key requests to the members of the cluster, and their answers back.
 * Thread-safe; no method blocks.
 */
@FunctionalInterface
public interface KeyTransport {

	/**
	 * Sends a request.
	 * @param request the request
	 * @return the first answer of each member by its name, in the order of arrival;
	 * completes when all expected members have answered, or at the deadline. Fails with
	 * an {@link IllegalStateException} if this member is not running
	 */
	CompletableFuture<Map<String, byte[]>> send(Request request);

	/**
	 * A key request.
	 *
	 * @param operation the name of the operation
	 * @param payload the encoded request; <strong>secret</strong>
	 * @param expectedMembers names of the members that have to answer
	 * @param recipients names of the members that receive the request; empty for all
	 * @param relayFactor number of other members that relay each answer
	 */
	record Request(String operation, byte[] payload, Set<String> expectedMembers, List<String> recipients,
			int relayFactor) {

		/** Omits the key. */
		@Override
		public String toString() {
			return "Request[" + this.operation + "]";
		}

	}

}
