package io.membership.cluster.internal.keys;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.membership.cluster.keys.KeyResult;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;

/**
 * The answers to one key request, member by member. Immutable.
 *
 * @param expectedMembers names of the members that had to answer
 * @param responses the first answer of each member; <strong>secret</strong>
 */
record KeyAnswers(Set<String> expectedMembers, Map<String, SerfMessage.KeyResponse> responses) {

	/**
	 * Decodes answers.
	 * @param expected names of the members that had to answer; a member that has just
	 * joined and answers without being expected counts as well
	 * @param payloads the encoded answer of each member
	 * @return the answers
	 */
	static KeyAnswers of(Set<String> expected, Map<String, byte[]> payloads) {
		Map<String, SerfMessage.KeyResponse> responses = new LinkedHashMap<>();
		payloads.forEach((name, payload) -> responses.put(name, decode(payload)));
		Set<String> all = new LinkedHashSet<>(expected);
		all.addAll(responses.keySet());
		return new KeyAnswers(all, responses);
	}

	/** Decodes an answer; quotes nothing of the payload, which may hold keys. */
	private static SerfMessage.KeyResponse decode(byte[] payload) {
		try {
			if (SerfCodec.decode(payload) instanceof SerfMessage.KeyResponse response) {
				return response;
			}
			return new SerfMessage.KeyResponse(false, "Invalid key query response type: " + (payload[0] & 0xff),
					List.of(), "");
		}
		catch (WireException ex) {
			return new SerfMessage.KeyResponse(false, "Failed to decode key query response", List.of(), "");
		}
	}

	/** Adds the answers from a retry. The first answer of each member wins. */
	KeyAnswers mergeWith(KeyAnswers later) {
		Map<String, SerfMessage.KeyResponse> both = new LinkedHashMap<>(later.responses);
		both.putAll(this.responses);
		Set<String> all = new LinkedHashSet<>(this.expectedMembers);
		all.addAll(later.expectedMembers);
		return new KeyAnswers(all, both);
	}

	/** Returns the names of the members that had to answer and did not. */
	List<String> missingMembers() {
		return this.expectedMembers.stream().filter((name) -> !this.responses.containsKey(name)).toList();
	}

	List<String> membersReportingFailure() {
		return membersFailing(SerfMessage.KeyResponse::result);
	}

	List<String> membersFailing(Predicate<SerfMessage.KeyResponse> check) {
		List<String> failed = new ArrayList<>();
		this.responses.forEach((name, response) -> {
			if (!check.test(response)) {
				failed.add(name);
			}
		});
		return failed;
	}

	/** Returns the answers as the application sees them. */
	KeyResult toResult() {
		Map<String, String> messages = new HashMap<>();
		Map<String, Integer> keys = new HashMap<>();
		Map<String, Integer> primaryKeys = new HashMap<>();
		this.responses.forEach((name, response) -> {
			if (!response.result() || !response.message().isEmpty()) {
				messages.put(name, response.message());
			}
			// Count a key only once per member, even if the member lists it twice.
			new LinkedHashSet<>(response.keys()).forEach((key) -> keys.merge(key, 1, Integer::sum));
			if (!response.primaryKey().isEmpty()) {
				primaryKeys.merge(response.primaryKey(), 1, Integer::sum);
			}
		});
		return new KeyResult(this.expectedMembers.size(), this.responses.size(), membersReportingFailure().size(),
				messages, keys, primaryKeys, missingMembers());
	}

	/** Omits the keys. */
	@Override
	public String toString() {
		return "KeyAnswers[" + this.responses.size() + " of " + this.expectedMembers.size() + "]";
	}

}
