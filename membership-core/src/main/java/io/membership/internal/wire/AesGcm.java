package io.membership.internal.wire;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;

import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

import io.membership.Keyring;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * The encrypted record: version byte, 12 bytes of nonce, ciphertext, 16 bytes of tag.
 * Version 0 pads the plaintext to a multiple of 16 as PKCS#7 does; version 1 does not.
 * Confined to one thread. Ciphers are reused while the keyring stays the same, and
 * initialized with a fresh random nonce for every record.
 */
final class AesGcm {

	/** The text of memberlist, by which a peer recognizes the refusal. */
	static final String NO_KEY_ERROR = "no installed keys could decrypt the message";

	static final int NONCE_BYTES = 12;

	static final int TAG_BYTES = 16;

	private static final int BLOCK_BYTES = 16;

	static final int HEADER_BYTES = 1 + NONCE_BYTES;

	private final Keyring keyring;

	private final Nonces nonces;

	private List<Keyring.Key> cipherKeys = List.of();

	private @Nullable Cipher[] decrypters = {};

	private @Nullable Cipher encrypter;

	AesGcm(Keyring keyring, Nonces nonces) {
		this.keyring = keyring;
		this.nonces = nonces;
	}

	/** Maximum overhead that a version adds to a plaintext, as memberlist counts it. */
	static int overhead(int version) {
		return HEADER_BYTES + TAG_BYTES + ((version == 0) ? BLOCK_BYTES : 0);
	}

	/** Length of the record for a plaintext. */
	static int recordLength(int version, int plainLength) {
		return HEADER_BYTES + plainLength + paddingLength(version, plainLength) + TAG_BYTES;
	}

	/**
	 * Encrypts with the primary key.
	 * @param out receives the record at the offset {@code outOff}
	 * @throws IllegalStateException if there is no key
	 */
	void encrypt(int version, byte[] plain, int off, int len, byte[][] aad, byte[] out, int outOff) {
		refreshKeys();
		if (this.cipherKeys.isEmpty()) {
			throw new IllegalStateException("The keyring is empty");
		}
		Keyring.Key key = this.cipherKeys.get(0);
		try {
			Cipher cipher = this.encrypter;
			if (cipher == null) {
				cipher = Cipher.getInstance("AES/GCM/NoPadding");
				this.encrypter = cipher;
			}
			out[outOff] = (byte) version;
			this.nonces.next(out, outOff + 1);
			cipher.init(Cipher.ENCRYPT_MODE, key.spec(),
					new GCMParameterSpec(8 * TAG_BYTES, out, outOff + 1, NONCE_BYTES));
			for (byte[] data : aad) {
				cipher.updateAAD(data);
			}
			int padding = paddingLength(version, len);
			if (padding == 0) {
				cipher.doFinal(plain, off, len, out, outOff + HEADER_BYTES);
			}
			else {
				int done = cipher.update(plain, off, len, out, outOff + HEADER_BYTES);
				byte[] pad = new byte[padding];
				Arrays.fill(pad, (byte) padding);
				cipher.doFinal(pad, 0, padding, out, outOff + HEADER_BYTES + done);
			}
			key.encrypted();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("The JVM's AES-GCM cipher failed to encrypt a message", ex);
		}
	}

	/**
	 * Decrypts with the first key of the ring that fits.
	 * @param out receives the plaintext at offset 0; at least {@code len} bytes long
	 * @return length of the plaintext
	 * @throws WireException if the record is malformed, or no key decrypts it
	 */
	int decrypt(byte[] buf, int off, int len, byte[][] aad, byte[] out) throws WireException {
		int version = (len > 0) ? buf[off] & 0xff : 0;
		if (len <= 0 || version > 1) {
			throw new WireException(WireDrop.DECRYPTION_FAILED, "unsupported encryption version " + version);
		}
		if (len < overhead(version)) {
			throw new WireException(WireDrop.DECRYPTION_FAILED, "payload is too small to decrypt");
		}
		refreshKeys();
		GCMParameterSpec nonce = new GCMParameterSpec(8 * TAG_BYTES, buf, off + 1, NONCE_BYTES);
		for (int i = 0; i < this.decrypters.length; i++) {
			int plain = tryDecryptWithKey(i, nonce, buf, off, len, aad, out);
			if (plain >= 0) {
				return (version == 0) ? unpaddedLength(out, plain) : plain;
			}
		}
		throw new WireException(WireDrop.DECRYPTION_FAILED, NO_KEY_ERROR);
	}

	private int tryDecryptWithKey(int index, GCMParameterSpec nonce, byte[] buf, int off, int len, byte[][] aad,
			byte[] out) {
		try {
			Cipher cipher = this.decrypters[index];
			if (cipher == null) {
				cipher = Cipher.getInstance("AES/GCM/NoPadding");
				this.decrypters[index] = cipher;
			}
			cipher.init(Cipher.DECRYPT_MODE, this.cipherKeys.get(index).spec(), nonce);
			for (byte[] data : aad) {
				cipher.updateAAD(data);
			}
			return cipher.doFinal(buf, off + HEADER_BYTES, len - HEADER_BYTES, out, 0);
		}
		catch (AEADBadTagException ex) {
			return -1;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("The JVM's AES-GCM cipher could not be used for decryption", ex);
		}
	}

	/** Drops the ciphers when the keyring has changed. */
	@SuppressWarnings("ReferenceEquality")
	private void refreshKeys() {
		List<Keyring.Key> now = this.keyring.snapshot();
		if (now != this.cipherKeys) {
			this.cipherKeys = now;
			this.decrypters = new @Nullable Cipher[now.size()];
			this.encrypter = null;
		}
	}

	private static int paddingLength(int version, int plainLength) {
		return (version == 0) ? BLOCK_BYTES - plainLength % BLOCK_BYTES : 0;
	}

	/** Checks the padding instead of trusting its last byte. */
	private static int unpaddedLength(byte[] padded, int length) throws WireException {
		int padding = (length > 0) ? padded[length - 1] & 0xff : 0;
		boolean valid = padding >= 1 && padding <= BLOCK_BYTES && padding <= length;
		for (int i = length - padding; valid && i < length; i++) {
			valid = padded[i] == padding;
		}
		if (!valid) {
			throw new WireException(WireDrop.DECRYPTION_FAILED, "padding is invalid");
		}
		return length - padding;
	}

}
