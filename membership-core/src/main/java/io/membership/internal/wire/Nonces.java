package io.membership.internal.wire;

import java.security.SecureRandom;

/** Source of the nonces of encryption. */
@FunctionalInterface
interface Nonces {

	/**
	 * Writes the next nonce of {@link AesGcm#NONCE} bytes.
	 * @param out receives it
	 * @param off offset in {@code out}
	 */
	void next(byte[] out, int off);

	/**
	 * Returns random nonces, the only kind for use outside of tests. Confined to one
	 * thread.
	 * @param perDraw number of nonces to draw from the generator at a time: each draw has
	 * a fixed cost
	 */
	static Nonces random(int perDraw) {
		SecureRandom random = new SecureRandom();
		return new Nonces() {

			/** Stays empty in a member that encrypts nothing. */
			private byte[] drawn = {};

			private int at;

			@Override
			public void next(byte[] out, int off) {
				if (this.at == this.drawn.length) {
					byte[] next = (this.at == 0) ? new byte[perDraw * AesGcm.NONCE] : this.drawn;
					random.nextBytes(next);
					this.drawn = next;
					this.at = 0;
				}
				System.arraycopy(this.drawn, this.at, out, off, AesGcm.NONCE);
				this.at += AesGcm.NONCE;
			}
		};
	}

}
