package io.membership.cluster.internal.keys;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.membership.Keyring;
import io.membership.cluster.keys.KeyRotation;
import io.membership.cluster.keys.KeyRotation.Phase;
import io.membership.internal.wire.SerfMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one rotation of the keys of the cluster: install, verify, use, verify, remove. All
 * members can decrypt each other's traffic at all times, because no phase starts until
 * every member has completed the previous one: a key encrypts only when every member has
 * it, and is removed only when no member encrypts with it. Before it changes anything, it
 * checks that every member can store the keys.
 * <p>
 * "Every member" means each one that was present in any phase, unless it has left since.
 * A failed member returns with its old keys and would be locked out, so the rotation does
 * not begin without it, unless the caller has declared it gone. Packets get lost, so
 * members that do not answer are asked again, with relayed answers; every operation is
 * idempotent. Not thread-safe, but each step happens after the one before.
 */
final class KeyRotator {

	private static final Logger logger = LoggerFactory.getLogger(KeyRotator.class);

	/** Number of attempts for a member that does not answer. */
	static final int MAX_ATTEMPTS = 3;

	private static final int RETRY_RELAY_FACTOR = 3;

	/**
	 * Maximum total length of the member names in a retry. A longer list might not fit
	 * into a query, so the retry then goes to all members.
	 */
	private static final int MAX_RECIPIENT_LIST_CHARS = 400;

	/**
	 * Maximum number of times that the keys are listed again to find old ones that did
	 * not fit into an answer.
	 */
	private static final int MAX_REMOVAL_ROUNDS = 20;

	private static final byte[] NO_KEY = {};

	private final KeyQueries queries;

	private final Supplier<Set<String>> presentMembers;

	private final Supplier<Set<String>> failedMembers;

	private final Predicate<String> hasLeftOrIsUnknown;

	private final byte[] newKey;

	private final String newKeyBase64;

	private final Set<String> participants = new LinkedHashSet<>();

	private final List<KeyRotation.Step> steps = new ArrayList<>();

	private Phase phase = Phase.INSTALL;

	private @Nullable String stopReason;

	private List<String> blockingMembers = List.of();

	KeyRotator(KeyQueries queries, Supplier<Set<String>> presentMembers, Supplier<Set<String>> failedMembers,
			Predicate<String> hasLeftOrIsUnknown, byte[] newKey) {
		this.queries = queries;
		this.presentMembers = presentMembers;
		this.failedMembers = failedMembers;
		this.hasLeftOrIsUnknown = hasLeftOrIsUnknown;
		this.newKey = newKey;
		this.newKeyBase64 = Base64.getEncoder().encodeToString(newKey);
	}

	CompletableFuture<KeyRotation> run() {
		logger.info("Key rotation to {} begins", Keyring.fingerprint(this.newKey));
		List<String> lost = List.copyOf(this.failedMembers.get());
		if (!lost.isEmpty()) {
			stopRotation(membersHave(lost) + " failed and would return with the old keys only; wait for failed members "
					+ "to return or name them as gone, and repeat the rotation", lost);
			return CompletableFuture.completedFuture(finishRotation());
		}
		return runStep(Phase.INSTALL, KeyOperation.LIST, KeyRequests.REQUIRE_KEYRING_FILE)
			// That check belongs to no phase, so it is not reported as a step.
			.whenComplete((checked, failure) -> this.steps.clear())
			.thenCompose((checked) -> continueUnlessStopped(checked,
					() -> runStep(Phase.INSTALL, KeyOperation.INSTALL, this.newKey)))
			// Check again, for members that have joined in between.
			.thenCompose((done) -> continueUnlessStopped(done,
					() -> runStep(Phase.VERIFY_INSTALLED, KeyOperation.LIST, KeyRequests.REQUIRE_KEYRING_FILE)))
			.thenApply((listed) -> stopUnlessAllMatch(listed, this::mayHaveNewKey, "did not list the new key"))
			.thenApply(this::stopIfMembersJoined)
			.thenCompose((done) -> continueUnlessStopped(done, () -> runStep(Phase.USE, KeyOperation.USE, this.newKey)))
			.thenCompose(
					(done) -> continueUnlessStopped(done, () -> runStep(Phase.VERIFY_USED, KeyOperation.LIST, NO_KEY)))
			.thenApply((listed) -> stopUnlessAllMatch(listed, this::usesNewKey, "did not switch to the new key"))
			.thenApply(this::stopIfMembersJoined)
			.thenCompose((listed) -> continueUnlessStopped(listed, () -> removeOldKeys(listed, MAX_REMOVAL_ROUNDS)))
			.thenApply((done) -> finishRotation());
	}

	private CompletableFuture<@Nullable KeyAnswers> continueUnlessStopped(@Nullable KeyAnswers done,
			Supplier<CompletableFuture<@Nullable KeyAnswers>> step) {
		return (done != null) ? step.get() : CompletableFuture.completedFuture(null);
	}

	private KeyRotation finishRotation() {
		boolean complete = this.stopReason == null;
		logger.info("Key rotation to {} ended in phase {}: {}", Keyring.fingerprint(this.newKey), this.phase,
				complete ? "complete" : this.stopReason);
		return new KeyRotation(this.phase, complete, this.steps, this.stopReason, this.blockingMembers);
	}

	/** Executes one step; the result is {@code null} if the rotation stops. */
	private CompletableFuture<@Nullable KeyAnswers> runStep(Phase next, KeyOperation operation, byte[] requestKey) {
		this.phase = next;
		this.participants.addAll(this.presentMembers.get());
		this.participants.removeIf(this.hasLeftOrIsUnknown);
		Set<String> expected = Set.copyOf(this.participants);
		return this.queries.sendRequest(operation, requestKey, expected)
			.thenCompose((answers) -> retryMissingMembers(answers, operation, requestKey, MAX_ATTEMPTS - 1))
			.thenApply(this::recordStepAndStopOnFailure);
	}

	private CompletableFuture<KeyAnswers> retryMissingMembers(KeyAnswers answers, KeyOperation operation,
			byte[] requestKey, int left) {
		List<String> missing = missingMembers(answers);
		if (left == 0 || missing.isEmpty()) {
			return CompletableFuture.completedFuture(answers);
		}
		boolean fits = missing.stream().mapToInt(String::length).sum() <= MAX_RECIPIENT_LIST_CHARS;
		return this.queries.sendRequest(operation, requestKey, missing, fits ? missing : List.of(), RETRY_RELAY_FACTOR)
			.thenCompose((later) -> retryMissingMembers(answers.mergeWith(later), operation, requestKey, left - 1));
	}

	private @Nullable KeyAnswers recordStepAndStopOnFailure(KeyAnswers answers) {
		List<String> failed = answers.membersReportingFailure();
		List<String> missing = missingMembers(answers);
		this.participants.addAll(answers.responses().keySet());
		int members = answers.responses().size() + missing.size();
		this.steps.add(new KeyRotation.Step(this.phase, members, answers.responses().size(), failed.size()));
		List<String> withoutFile = answers
			.membersFailing((response) -> !response.message().equals(KeyRequests.NO_KEYRING_FILE_MESSAGE));
		if (!withoutFile.isEmpty()) {
			return stopRotation(withoutFile.size() + " of " + members + " members would lose the new key at a restart. "
					+ "Set their membership.encryption.keyring-file to a file in a writable, persistent directory, "
					+ "or rotate by rolling out membership.encryption.keys as 'old,new', then 'new,old', then 'new'",
					withoutFile);
		}
		if (!failed.isEmpty()) {
			List<String> both = new ArrayList<>(failed);
			both.addAll(missing);
			return stopRotation(failed.size() + " of " + members + " members could not perform the step", both);
		}
		if (!missing.isEmpty()) {
			return stopRotation(missing.size() + " of " + members + " members did not answer", missing);
		}
		return answers;
	}

	private @Nullable KeyAnswers stopUnlessAllMatch(@Nullable KeyAnswers listed,
			Predicate<SerfMessage.KeyResponse> good, String what) {
		if (listed == null) {
			return null;
		}
		List<String> bad = listed.membersFailing(good);
		return bad.isEmpty() ? listed
				: stopRotation(bad.size() + " of " + listed.responses().size() + " members " + what, bad);
	}

	/**
	 * Stops the rotation if a member has joined since the verification began. That member
	 * may have only the old keys, so the next phase would lock it out.
	 */
	private @Nullable KeyAnswers stopIfMembersJoined(@Nullable KeyAnswers checked) {
		if (checked == null) {
			return null;
		}
		List<String> joined = this.presentMembers.get()
			.stream()
			.filter((name) -> !checked.responses().containsKey(name) && !this.hasLeftOrIsUnknown.test(name))
			.toList();
		return joined.isEmpty() ? checked : stopRotation(
				membersHave(joined) + " joined meanwhile and may lack the new key; repeat the rotation", joined);
	}

	private static String membersHave(List<String> names) {
		return (names.size() == 1) ? "1 member has" : names.size() + " members have";
	}

	private @Nullable KeyAnswers stopRotation(String why, List<String> names) {
		this.stopReason = why;
		this.blockingMembers = names;
		return null;
	}

	/** Removes keys one by one, because a request holds one key. */
	private CompletableFuture<@Nullable KeyAnswers> removeOldKeys(@Nullable KeyAnswers listed, int roundsLeft) {
		this.phase = Phase.REMOVE;
		if (listed == null) {
			return CompletableFuture.completedFuture(null);
		}
		Deque<byte[]> old = new ArrayDeque<>();
		boolean truncated = false;
		Set<String> texts = new LinkedHashSet<>();
		for (SerfMessage.KeyResponse response : listed.responses().values()) {
			texts.addAll(response.keys());
			truncated |= isTruncated(response);
		}
		texts.remove(this.newKeyBase64);
		for (String text : texts) {
			try {
				old.add(Keyring.ofBase64(List.of(text)).keys().get(0));
			}
			catch (IllegalArgumentException ex) {
				// A member that lists an invalid key must not stop the rotation.
				logger.debug("Ignoring an invalid key in a member's key list");
			}
		}
		if (truncated && roundsLeft == 0) {
			return CompletableFuture
				.completedFuture(stopRotation("there are too many old keys; repeat the rotation", List.of()));
		}
		CompletableFuture<@Nullable KeyAnswers> removed = removeKeysOneByOne(old, listed);
		if (!truncated) {
			return removed;
		}
		return removed
			.thenCompose((done) -> continueUnlessStopped(done, () -> runStep(Phase.REMOVE, KeyOperation.LIST, NO_KEY)))
			.thenCompose((rest) -> removeOldKeys(rest, roundsLeft - 1));
	}

	private CompletableFuture<@Nullable KeyAnswers> removeKeysOneByOne(Deque<byte[]> old, KeyAnswers before) {
		byte[] one = old.poll();
		if (one == null) {
			return CompletableFuture.completedFuture(before);
		}
		return runStep(Phase.REMOVE, KeyOperation.REMOVE, one)
			.thenCompose((done) -> continueUnlessStopped(done, () -> removeKeysOneByOne(old, before)));
	}

	/**
	 * Returns whether a member has the new key, as far as its answer shows: a truncated
	 * one omits the latest keys.
	 */
	private boolean mayHaveNewKey(SerfMessage.KeyResponse response) {
		return response.keys().contains(this.newKeyBase64) || isTruncated(response);
	}

	/**
	 * Returns whether the new key is a member's primary key. If the answer does not name
	 * the primary key, as with older Serf agents, it is the first one listed.
	 */
	private boolean usesNewKey(SerfMessage.KeyResponse response) {
		if (response.primaryKey().isEmpty()) {
			return !response.keys().isEmpty() && response.keys().get(0).equals(this.newKeyBase64);
		}
		return response.primaryKey().equals(this.newKeyBase64);
	}

	private static boolean isTruncated(SerfMessage.KeyResponse response) {
		return response.message().startsWith("truncated ");
	}

	private List<String> missingMembers(KeyAnswers answers) {
		return answers.missingMembers().stream().filter((name) -> !this.hasLeftOrIsUnknown.test(name)).toList();
	}

}
