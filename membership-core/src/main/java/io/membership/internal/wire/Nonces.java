package io.membership.internal.wire;

import java.security.SecureRandom;

/** Source of the nonces of encryption. */
@FunctionalInterface
interface Nonces {

	/**
	 * Writes the next nonce of {@link AesGcm#NONCE_BYTES} bytes.
	 * @param out receives it
	 * @param off offset in {@code out}
	 */
	void next(byte[] out, int off);

	/**
	 * Returns random nonces, the only kind for use outside of tests. Confined to one
	 * thread.
	 * @param batchSize number of nonces to draw from the generator at a time: each draw
	 * has a fixed cost
	 */
	static Nonces random(int batchSize) {
		SecureRandom random = new SecureRandom();
		return new Nonces() {

			// stays empty in a member that encrypts nothing
			private byte[] batch = {};

			private int position;

			@Override
			public void next(byte[] out, int off) {
				if (this.position == this.batch.length) {
					byte[] next = (this.position == 0) ? new byte[batchSize * AesGcm.NONCE_BYTES] : this.batch;
					random.nextBytes(next);
					this.batch = next;
					this.position = 0;
				}
				System.arraycopy(this.batch, this.position, out, off, AesGcm.NONCE_BYTES);
				this.position += AesGcm.NONCE_BYTES;
			}
		};
	}

}
