package io.membership.cluster.internal.keys;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.membership.Keyring;
import io.membership.cluster.keys.KeyManager;
import io.membership.cluster.keys.KeyResult;
import io.membership.cluster.keys.KeyRotation;

/** Manages the keys of the cluster from one of its members. Thread-safe. */
public final class ClusterKeys implements KeyManager {

	private final KeyQueries queries;

	private final Supplier<Set<String>> present;

	private final Supplier<Set<String>> failed;

	private final Predicate<String> gone;

	private final AtomicBoolean rotating = new AtomicBoolean();

	/** The present members include the local one. */
	public ClusterKeys(KeyTransport transport, Supplier<Set<String>> present, Supplier<Set<String>> failed,
			Predicate<String> gone) {
		this.queries = new KeyQueries(transport);
		this.present = present;
		this.failed = failed;
		this.gone = gone;
	}

	@Override
	public CompletableFuture<KeyResult> install(String key) {
		return change(KeyOperation.INSTALL, key);
	}

	@Override
	public CompletableFuture<KeyResult> use(String key) {
		return change(KeyOperation.USE, key);
	}

	@Override
	public CompletableFuture<KeyResult> remove(String key) {
		return change(KeyOperation.REMOVE, key);
	}

	@Override
	public CompletableFuture<KeyResult> list() {
		return ask(KeyOperation.LIST, new byte[0]);
	}

	@Override
	public CompletableFuture<KeyRotation> rotate(String newKey, Collection<String> givenUp) {
		byte[] key;
		try {
			key = decode(newKey);
		}
		catch (IllegalArgumentException ex) {
			return CompletableFuture.failedFuture(ex);
		}
		if (!this.rotating.compareAndSet(false, true)) {
			return CompletableFuture.completedFuture(new KeyRotation(KeyRotation.Phase.INSTALL, false, List.of(),
					"this member is already running another rotation", List.of()));
		}
		Set<String> given = Set.copyOf(givenUp);
		return new KeyRotator(this.queries, this.present, () -> without(this.failed.get(), given), this.gone, key).run()
			.whenComplete((rotation, failure) -> this.rotating.set(false));
	}

	private static Set<String> without(Set<String> names, Set<String> others) {
		Set<String> rest = new LinkedHashSet<>(names);
		rest.removeAll(others);
		return rest;
	}

	private CompletableFuture<KeyResult> change(KeyOperation operation, String key) {
		try {
			return ask(operation, decode(key));
		}
		catch (IllegalArgumentException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private CompletableFuture<KeyResult> ask(KeyOperation operation, byte[] key) {
		return this.queries.ask(operation, key, this.present.get()).thenApply(KeyAnswers::toResult);
	}

	/** Decodes a key; the exception does not quote it. */
	private static byte[] decode(String key) {
		return Keyring.ofBase64(List.of(key)).keys().get(0);
	}

}
