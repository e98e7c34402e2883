package io.membership.spring.internal.context;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.Keyring;
import io.membership.cluster.keys.KeyManager;
import io.membership.cluster.keys.KeyResult;
import io.membership.spring.internal.properties.EncryptionProperties;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changed encryption keys to a running member. The member never encrypts with a
 * key that a peer lacks, and keeps any key that a peer still uses. That requires Serf's
 * key queries. With memberlist's protocol, the first configured key becomes primary
 * immediately, and removed keys stay in the keyring until a restart.
 */
final class KeyringRefresher {

	private static final Logger logger = LoggerFactory.getLogger(KeyringRefresher.class);

	private final Keyring keyring;

	private final @Nullable KeyManager keyManager;

	private final boolean hasKeyringFile;

	/**
	 * Keys that are no longer configured, to be removed after the primary key has
	 * changed.
	 */
	private final List<byte[]> keysToRemove = new ArrayList<>();

	private List<String> configuredKeys;

	/** Whether the first configured key has yet to become the primary key. */
	private boolean primarySwitchPending;

	KeyringRefresher(LocalNode node, EncryptionProperties initial) {
		this.hasKeyringFile = initial.keyringFile() != null;
		this.configuredKeys = initial.keys();
		this.keyring = node.memberlist().keyring();
		this.keyManager = node.cluster().map((found) -> found.keys()).orElse(null);
	}

	/**
	 * Adds the new keys immediately, then makes the first one primary and removes old
	 * ones. Repeats a change that has not completed.
	 * @throws io.membership.ConfigException if a key is unusable
	 */
	synchronized void applyKeys(EncryptionProperties properties) {
		List<String> texts = properties.keys();
		if (!this.primarySwitchPending && texts.equals(this.configuredKeys)) {
			return;
		}
		if (this.hasKeyringFile) {
			logger.info("The changed membership.encryption.keys are not applied, because a keyring file is configured. "
					+ "Rotate the key with the clusterkeys endpoint, which must be exposed with unrestricted access.");
			return;
		}
		List<byte[]> keys = EncryptionKeys.parseKeys(texts).keys();
		if (keys.isEmpty() || this.keyring.isEmpty()) {
			logger.info("Switching encryption on or off requires a restart, which splits the cluster unless you change "
					+ "membership.encryption.verify-incoming and verify-outgoing in steps. See the security guide.");
			return;
		}
		this.keysToRemove.addAll(EncryptionKeys.parseKeys(this.configuredKeys).keys());
		this.keysToRemove.removeIf((key) -> keys.stream().anyMatch((kept) -> Arrays.equals(kept, key)));
		this.configuredKeys = texts;
		this.primarySwitchPending = true;
		keys.forEach(this.keyring::add);
		byte[] first = keys.get(0);
		KeyManager manager = this.keyManager;
		if (manager == null) {
			switchPrimaryAndCountKeysToRemove(first, texts);
			return;
		}
		installOnAllMembers(manager, first)
			.thenCompose((everywhere) -> (everywhere && switchPrimaryAndCountKeysToRemove(first, texts) > 0)
					? manager.list().thenAccept(this::removeUnusedKeys) : CompletableFuture.completedFuture(null))
			.exceptionally((failure) -> {
				logger.warn("Could not ask the other members for their encryption keys: {}", failure.getMessage());
				return null;
			});
	}

	/** Installs a key on all members. Returns whether each has it. */
	private CompletableFuture<Boolean> installOnAllMembers(KeyManager manager, byte[] key) {
		if (isPrimary(key)) {
			return CompletableFuture.completedFuture(true);
		}
		return manager.install(toBase64(key)).thenApply((result) -> {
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
	 * @return the number of keys to remove, or zero if the keys have changed again
	 */
	private synchronized int switchPrimaryAndCountKeysToRemove(byte[] key, List<String> texts) {
		if (!texts.equals(this.configuredKeys)) {
			return 0;
		}
		if (!isPrimary(key)) {
			this.keyring.use(key);
			logger.info("This member encrypts with the key {} now", Keyring.fingerprint(key));
		}
		this.primarySwitchPending = false;
		return this.keysToRemove.size();
	}

	private boolean isPrimary(byte[] key) {
		return Arrays.equals(key, this.keyring.primary());
	}

	private synchronized void removeUnusedKeys(KeyResult listed) {
		for (byte[] key : this.keysToRemove) {
			if (listed.error() == null && !listed.primaryKeys().containsKey(toBase64(key))) {
				this.keyring.remove(key);
				logger.info("Removed the encryption key {}", Keyring.fingerprint(key));
			}
			else {
				logger.info("The encryption key {} stays until a restart, because other members may still encrypt "
						+ "with it", Keyring.fingerprint(key));
			}
		}
		this.keysToRemove.clear();
	}

	private static String toBase64(byte[] key) {
		return Base64.getEncoder().encodeToString(key);
	}

}
