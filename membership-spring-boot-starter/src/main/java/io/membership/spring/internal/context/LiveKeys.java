package io.membership.spring.internal.context;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.Keyring;
import io.membership.cluster.keys.KeyManager;
import io.membership.cluster.keys.KeyResult;
import io.membership.spring.internal.LocalNode;
import io.membership.spring.internal.properties.EncryptionProperties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changed encryption keys to a running member. The member never encrypts with a
 * key that a peer lacks, and keeps any key that a peer still uses. The memberlist
 * protocol cannot query peers, so there the configured order applies, as it does after a
 * restart, and removed keys stay until then.
 */
final class LiveKeys {

	private static final Logger logger = LoggerFactory.getLogger(LiveKeys.class);

	private final Keyring keyring;

	private final @Nullable KeyManager cluster;

	private final boolean hasKeyringFile;

	/** Keys that are no longer configured, and wait for the change of the primary key. */
	private final List<byte[]> dropped = new ArrayList<>();

	private List<String> wanted;

	/** Whether the first configured key has yet to become the primary key. */
	private boolean pending;

	LiveKeys(LocalNode node, EncryptionProperties initial) {
		this.hasKeyringFile = initial.keyringFile() != null;
		this.wanted = initial.keys();
		this.keyring = node.memberlist().keyring();
		this.cluster = node.cluster().map((found) -> found.keys()).orElse(null);
	}

	/**
	 * Adds the new keys immediately, then makes the first one primary and removes old
	 * ones. Repeats a change that has not completed.
	 * @throws io.membership.ConfigException if a key is unusable
	 */
	synchronized void change(EncryptionProperties properties) {
		List<String> texts = properties.keys();
		if (!this.pending && texts.equals(this.wanted)) {
			return;
		}
		if (this.hasKeyringFile) {
			logger.info("The changed membership.encryption.keys are not applied, because a keyring file is configured. "
					+ "Rotate the key with the clusterkeys endpoint, which must be exposed with unrestricted access.");
			return;
		}
		List<byte[]> keys = EncryptionKeys.configured(texts, properties.required()).keys();
		if (keys.isEmpty() || this.keyring.isEmpty()) {
			logger.info("Switching encryption on or off requires a restart, which splits the cluster unless you change "
					+ "membership.encryption.verify-incoming and verify-outgoing in steps. See the security guide.");
			return;
		}
		this.dropped.addAll(EncryptionKeys.configured(this.wanted, false).keys());
		this.dropped.removeIf((key) -> keys.stream().anyMatch((kept) -> Arrays.equals(kept, key)));
		this.wanted = texts;
		this.pending = true;
		keys.forEach(this.keyring::add);
		byte[] first = keys.get(0);
		KeyManager manager = this.cluster;
		if (manager == null) {
			switchPrimary(first, texts);
			return;
		}
		installed(manager, first)
			.thenCompose((everywhere) -> (everywhere && switchPrimary(first, texts))
					? manager.list().thenAccept(this::removeUnused) : CompletableFuture.completedFuture(null))
			.exceptionally((failure) -> {
				logger.warn("Could not ask the other members for their encryption keys: {}", failure.getMessage());
				return null;
			});
	}

	/** Installs a key on all members. Returns whether each has it. */
	private CompletableFuture<Boolean> installed(KeyManager manager, byte[] key) {
		if (isPrimary(key)) {
			return CompletableFuture.completedFuture(true);
		}
		return manager.install(text(key)).thenApply((result) -> {
			if (result.error() != null) {
				logger.warn(
						"The encryption key {} is not the primary key yet, because not every member has it: {}. Refresh again "
								+ "when all members answer, before the next step of the rotation.",
						Keyring.fingerprint(key), result.error());
			}
			return result.error() == null;
		});
	}

	/**
	 * Makes a key primary, unless a later refresh has changed the keys again.
	 * @return whether there are keys to remove now
	 */
	private synchronized boolean switchPrimary(byte[] key, List<String> texts) {
		if (!texts.equals(this.wanted)) {
			return false;
		}
		if (!isPrimary(key)) {
			this.keyring.use(key);
			logger.info("This member encrypts with the key {} now", Keyring.fingerprint(key));
		}
		this.pending = false;
		return !this.dropped.isEmpty();
	}

	private boolean isPrimary(byte[] key) {
		return Arrays.equals(key, this.keyring.primary());
	}

	private synchronized void removeUnused(KeyResult listed) {
		for (byte[] key : this.dropped) {
			if (listed.error() == null && !listed.primaryKeys().containsKey(text(key))) {
				this.keyring.remove(key);
				logger.info("Removed the encryption key {}", Keyring.fingerprint(key));
			}
			else {
				logger.info("The encryption key {} stays until a restart, because other members may still encrypt "
						+ "with it", Keyring.fingerprint(key));
			}
		}
		this.dropped.clear();
	}

	private static String text(byte[] key) {
		return Base64.getEncoder().encodeToString(key);
	}

}
