package io.membership.cluster.internal.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.membership.Keyring;
import io.membership.internal.spi.LimitedExecutor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the keys of a running member to its keyring file, off the event loop and
 * sequentially, so that the last write has the latest keys. Thread-safe.
 */
final class KeyringSaver {

	private static final Logger logger = LoggerFactory.getLogger(KeyringSaver.class);

	private final Keyring keyring;

	private final KeyringFile file;

	private final Executor writeExecutor;

	KeyringSaver(Keyring keyring, Path path, Executor blocking) {
		this.keyring = keyring;
		this.file = new KeyringFile(path);
		this.writeExecutor = new LimitedExecutor(blocking, 1);
	}

	/**
	 * Writes the keys that are current when the write begins.
	 * @return the reason of a failure, for the member that sent the request; {@code null}
	 * on success
	 */
	CompletableFuture<@Nullable String> save() {
		return submit(() -> this.file.save(this.keyring));
	}

	/** Returns what {@link #save()} would, without changing the keys in the file. */
	CompletableFuture<@Nullable String> checkWritable() {
		return submit(this.file::checkWritable);
	}

	private CompletableFuture<@Nullable String> submit(Write write) {
		CompletableFuture<@Nullable String> saved = new CompletableFuture<>();
		this.writeExecutor.execute(() -> saved.complete(writeOrDescribeError(write)));
		return saved;
	}

	private @Nullable String writeOrDescribeError(Write write) {
		try {
			write.run();
			return null;
		}
		catch (IOException | RuntimeException ex) {
			logger.warn("The keyring file {} cannot be replaced, so this member would lose changed keys at a restart. "
					+ "Make its directory writable, or mount the directory instead of the file, and repeat the change",
					this.file, ex);
			// Omit the exception's message, which could reveal local paths to the peer.
			return "Failed to write keyring file: " + ex.getClass().getSimpleName();
		}
	}

	private interface Write {

		void run() throws IOException;

	}

}
