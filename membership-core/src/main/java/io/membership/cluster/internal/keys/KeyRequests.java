package io.membership.cluster.internal.keys;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.membership.Keyring;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireBytes;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes key requests on this member, with the same responses and messages as Serf. A
 * member without keys refuses: encryption can only be enabled by configuration, because a
 * request that some members miss would split the cluster. Never logs a key.
 */
public final class KeyRequests {

	private static final String NO_KEYRING_MESSAGE = "No keyring to modify (encryption not enabled)";

	private static final String EMPTY_KEYRING_MESSAGE = "Keyring is empty (encryption not enabled)";

	/**
	 * Takes the place of the key in a list request, to make it fail on members that would
	 * lose changed keys at a restart. Serf agents ignore the payload of that request.
	 */
	static final byte[] REQUIRE_KEYRING_FILE = "require-keyring-file".getBytes(StandardCharsets.US_ASCII);

	static final String NO_KEYRING_FILE_MESSAGE = "No writable keyring file";

	private static final Logger logger = LoggerFactory.getLogger(KeyRequests.class);

	private final Keyring keyring;

	private final @Nullable KeyringSaver saver;

	KeyRequests(Keyring keyring, @Nullable KeyringSaver saver) {
		this.keyring = keyring;
		this.saver = saver;
	}

	/** The keyring file, if any, is written on the given executor. */
	public static KeyRequests create(Keyring keyring, @Nullable Path file, Executor blocking) {
		return new KeyRequests(keyring, (file != null) ? new KeyringSaver(keyring, file, blocking) : null);
	}

	/**
	 * Passes each operation and its handler to a registry.
	 * @param registry takes the name of an operation and its handler
	 */
	public void registerHandlers(BiConsumer<String, Consumer<KeyQuery>> registry) {
		for (KeyOperation operation : KeyOperation.values()) {
			registry.accept(operation.toString(), (query) -> onKeyQuery(operation, query));
		}
	}

	/**
	 * Executes a request. Never throws because of its content.
	 * @param operation the operation
	 * @param payload the payload of the query, untrusted
	 * @return the answer; completes on any thread, after a change has been written
	 */
	CompletableFuture<SerfMessage.KeyResponse> handle(KeyOperation operation, byte[] payload) {
		if (operation == KeyOperation.LIST) {
			boolean requiresFile = !this.keyring.isEmpty()
					&& Arrays.equals(payload, SerfCodec.encode(new SerfMessage.KeyRequest(REQUIRE_KEYRING_FILE)));
			return requiresFile ? listKeysIfDurable() : CompletableFuture.completedFuture(listKeys());
		}
		byte[] key;
		try {
			if (!(SerfCodec.decode(payload) instanceof SerfMessage.KeyRequest request)) {
				throw new WireException(WireDrop.UNKNOWN_TYPE, "not a key request");
			}
			key = WireBytes.orEmpty(request.key());
		}
		catch (WireException ex) {
			// Do not log the exception, because its message could quote a key.
			logger.debug("A key request ({}) cannot be decoded", operation);
			return CompletableFuture.completedFuture(failureResponse(""));
		}
		if (this.keyring.isEmpty()) {
			return CompletableFuture.completedFuture(failureResponse(NO_KEYRING_MESSAGE));
		}
		try {
			applyToKeyring(operation, key);
		}
		catch (IllegalArgumentException ex) {
			logger.info("Rejected {} request (key fingerprint {}): {}", operation, Keyring.fingerprint(key),
					ex.getMessage());
			return CompletableFuture.completedFuture(failureResponse(String.valueOf(ex.getMessage())));
		}
		logger.info("Applied {} to the keyring (key fingerprint {})", operation, Keyring.fingerprint(key));
		return saveKeyring().thenApply((problem) -> (problem == null) ? successResponse() : failureResponse(problem));
	}

	private void onKeyQuery(KeyOperation operation, KeyQuery query) {
		handle(operation, query.payload()).thenAccept((response) -> {
			byte[] payload = encodeWithinLimit(response, query::fitsResponseLimit);
			if (payload == null) {
				logger.debug("The answer to a key request ({}) exceeds the response size limit and is not sent",
						operation);
				return;
			}
			query.respond(payload).exceptionally((failure) -> {
				logger.debug("An answer to a key request is not sent: {}", failure.getMessage());
				return null;
			});
		});
	}

	private void applyToKeyring(KeyOperation operation, byte[] key) {
		switch (operation) {
			case INSTALL -> this.keyring.add(key);
			case USE -> this.keyring.use(key);
			case REMOVE -> this.keyring.remove(key);
			case LIST -> throw new IllegalStateException("The list-keys operation does not modify the keyring");
		}
	}

	/**
	 * Writes the keys even if nothing changed: an earlier attempt may have failed to
	 * write.
	 */
	private CompletableFuture<@Nullable String> saveKeyring() {
		return (this.saver != null) ? this.saver.save() : CompletableFuture.completedFuture(null);
	}

	private CompletableFuture<SerfMessage.KeyResponse> listKeysIfDurable() {
		SerfMessage.KeyResponse refusal = failureResponse(NO_KEYRING_FILE_MESSAGE);
		return (this.saver != null)
				? this.saver.checkWritable().thenApply((problem) -> (problem == null) ? listKeys() : refusal)
				: CompletableFuture.completedFuture(refusal);
	}

	private SerfMessage.KeyResponse listKeys() {
		List<byte[]> keys = this.keyring.keys();
		if (keys.isEmpty()) {
			return failureResponse(EMPTY_KEYRING_MESSAGE);
		}
		Base64.Encoder base64 = Base64.getEncoder();
		List<String> texts = keys.stream().map(base64::encodeToString).toList();
		return new SerfMessage.KeyResponse(true, "", texts, texts.get(0));
	}

	private static SerfMessage.KeyResponse successResponse() {
		return new SerfMessage.KeyResponse(true, "", List.of(), "");
	}

	private static SerfMessage.KeyResponse failureResponse(String why) {
		return new SerfMessage.KeyResponse(false, why, List.of(), "");
	}

	/**
	 * Encodes an answer. Truncates a list that is too long, and reports that in the
	 * message.
	 * @param response the answer
	 * @param fits tests whether an answer with this payload is within the limit
	 * @return the payload, or {@code null} if not even one key fits
	 */
	static byte @Nullable [] encodeWithinLimit(SerfMessage.KeyResponse response, Predicate<byte[]> fits) {
		byte[] complete = SerfCodec.encode(response);
		if (fits.test(complete)) {
			return complete;
		}
		List<String> keys = response.keys();
		return IntStream.range(1, keys.size())
			.mapToObj((count) -> SerfCodec.encode(new SerfMessage.KeyResponse(response.result(),
					"truncated key list response, showing first " + count + " of " + keys.size() + " keys",
					keys.subList(0, count), response.primaryKey())))
			.takeWhile(fits)
			.reduce((shorter, longer) -> longer)
			.orElse(null);
	}

}
