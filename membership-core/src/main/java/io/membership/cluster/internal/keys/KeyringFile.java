package io.membership.cluster.internal.keys;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Base64;
import java.util.List;
import java.util.Set;

import io.membership.Keyring;
import io.membership.cluster.internal.file.DurableFile;
import io.membership.internal.FileProblem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the cluster's keys across restarts in Serf's format: a JSON array of keys in
 * Base64, primary key first. All methods block; not thread-safe. No exception and no log
 * line quotes the content of the file.
 * <p>
 * A running member writes its keys to the file if configured to; reading them is part of
 * configuring a member, see {@link io.membership.gossip.EncryptionConfig}.
 * <p>
 * The file has mode 0600 and is replaced atomically, so that after a crash during a key
 * rotation it holds either the old or the new keys. Serf rewrites it in place.
 */
public final class KeyringFile {

	private static final Logger logger = LoggerFactory.getLogger(KeyringFile.class);

	private static final String TEMP_FILE_SUFFIX = ".new";

	private static final long MAX_BYTES = 1024 * 1024;

	private final Path path;

	/** Does not access the file system. */
	public KeyringFile(Path path) {
		this.path = path;
	}

	public boolean exists() {
		// A file whose existence cannot be checked counts as existing. It may hold newer
		// keys than the configuration, so it must not be skipped silently.
		return !Files.notExists(this.path);
	}

	/**
	 * Reads the keys. Logs a warning if users other than the owner can read the file.
	 * @return a new keyring
	 * @throws IOException if the file does not exist or cannot be read, is not an array
	 * of keys, is empty, or holds an unusable key
	 */
	public Keyring load() throws IOException {
		if (!exists()) {
			throw new NoSuchFileException(toString(), null,
					"the keyring file does not exist; create it with a JSON array of keys in Base64");
		}
		if (Files.size(this.path) > MAX_BYTES) {
			throw new IOException("The keyring file " + this + " is larger than " + MAX_BYTES + " bytes");
		}
		byte[] json = readBytes();
		warnIfOthersMayRead();
		try {
			List<String> keys = JsonStrings.parse(json);
			if (!keys.isEmpty()) {
				return Keyring.ofBase64(keys, this.path);
			}
		}
		catch (IllegalArgumentException ex) {
			throw new IOException("The keyring file " + this + " is not usable: " + ex.getMessage());
		}
		throw new IOException("The keyring file " + this + " is an empty list; add a key or delete the file");
	}

	private byte[] readBytes() throws IOException {
		try {
			return Files.readAllBytes(this.path);
		}
		catch (IOException ex) {
			throw new IOException("The keyring file " + this + " cannot be read: " + FileProblem.of(ex), ex);
		}
	}

	/**
	 * Replaces the keys.
	 * @param keyring the keys to write
	 * @throws IOException if that fails; the file then holds the old or the new keys
	 */
	public void save(Keyring keyring) throws IOException {
		Base64.Encoder base64 = Base64.getEncoder();
		String text = JsonStrings.write(keyring.keys().stream().map(base64::encodeToString).toList());
		DurableFile.replace(this.path, TEMP_FILE_SUFFIX, text.getBytes(StandardCharsets.UTF_8),
				DurableFile.OWNER_ONLY_PERMISSIONS);
	}

	/**
	 * Checks that {@link #save} can replace the file. Only an attempt reveals a file that
	 * is a mount point. A missing file is not created, because it would override the
	 * configured keys from then on.
	 */
	void checkWritable() throws IOException {
		if (exists()) {
			DurableFile.replace(this.path, TEMP_FILE_SUFFIX, readBytes(), DurableFile.OWNER_ONLY_PERMISSIONS);
			return;
		}
		Path trial = this.path.resolveSibling(this.path.getFileName() + TEMP_FILE_SUFFIX);
		DurableFile.replace(trial, TEMP_FILE_SUFFIX, new byte[1], DurableFile.OWNER_ONLY_PERMISSIONS);
		Files.delete(trial);
	}

	private void warnIfOthersMayRead() throws IOException {
		if (!DurableFile.isPosix(this.path)) {
			return;
		}
		Set<PosixFilePermission> mode = Files.getPosixFilePermissions(this.path);
		if (!DurableFile.OWNER_ONLY_PERMISSIONS.containsAll(mode)
				&& (mode.contains(PosixFilePermission.GROUP_READ) || mode.contains(PosixFilePermission.OTHERS_READ))) {
			logger.warn("Users other than the owner can read the keyring file {}; set its mode to 0600", this);
		}
	}

	/** Returns the path only. */
	@Override
	public String toString() {
		return this.path.toString();
	}

}
