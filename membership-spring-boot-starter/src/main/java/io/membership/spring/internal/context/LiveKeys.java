package io.membership.spring.internal.context;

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

	LiveKeys(LocalNode node) {
		this.keyring = node.memberlist().keyring();
		this.cluster = node.cluster().map((found) -> found.keys()).orElse(null);
	}

	/**
	 * Adds the new keys immediately, then makes the first one primary and removes old
	 * ones.
	 * @throws io.membership.ConfigException if a key is unusable
	 */
	void change(EncryptionProperties before, EncryptionProperties after) {
		if (after.keys().equals(before.keys())) {
			return;
		}
		if (after.keyringFile() != null) {
			logger.info("The changed membership.encryption.keys are not used: the keyring file has the keys of the "
					+ "cluster. Rotate them with the endpoint clusterkeys.");
			return;
		}
		List<byte[]> keys = EncryptionKeys.keyring(after).keys();
		if (keys.isEmpty() || this.keyring.isEmpty()) {
			logger.info("The changed membership.encryption.keys take effect after a restart, because they switch "
					+ "encryption on or off.");
			return;
		}
		List<byte[]> dropped = EncryptionKeys.keyring(before)
			.keys()
			.stream()
			.filter((key) -> keys.stream().noneMatch((kept) -> Arrays.equals(kept, key)))
			.toList();
		keys.forEach(this.keyring::add);
		byte[] first = keys.get(0);
		if (this.cluster == null) {
			use(first);
			return;
		}
		KeyManager manager = this.cluster;
		installed(manager, first).thenCompose((everywhere) -> {
			if (!everywhere) {
				return CompletableFuture.completedFuture(null);
			}
			use(first);
			return dropped.isEmpty() ? CompletableFuture.completedFuture(null)
					: manager.list().thenAccept((listed) -> removeUnused(listed, dropped));
		}).exceptionally((failure) -> {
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
						"The encryption key {} is installed but does not encrypt yet, because not every member has "
								+ "it: {}. Refresh again when all members answer.",
						Keyring.fingerprint(key), result.error());
			}
			return result.error() == null;
		});
	}

	private void use(byte[] key) {
		if (!isPrimary(key)) {
			this.keyring.use(key);
			logger.info("This member encrypts with the key {} now", Keyring.fingerprint(key));
		}
	}

	private boolean isPrimary(byte[] key) {
		return Arrays.equals(key, this.keyring.primary());
	}

	private void removeUnused(KeyResult listed, List<byte[]> dropped) {
		for (byte[] key : dropped) {
			if (listed.error() == null && !listed.primaryKeys().containsKey(text(key))) {
				this.keyring.remove(key);
				logger.info("The encryption key {} is removed", Keyring.fingerprint(key));
			}
			else {
				logger.info("The encryption key {} stays until a restart, because other members may still encrypt "
						+ "with it", Keyring.fingerprint(key));
			}
		}
	}

	private static String text(byte[] key) {
		return Base64.getEncoder().encodeToString(key);
	}

}
