package io.membership.internal.wire;

import java.util.Arrays;

/**
 * The encoder of {@link Lzw}. Confined to one thread; its tables are reused, so encoding
 * a packet allocates nothing once they have grown.
 * <p>
 * The dictionary is a hash table with open addressing. The key of an entry is the 12 bits
 * of the prefix code and the 8 bits of the next byte; below them are the 12 bits of the
 * assigned code. Short input uses only a part of the table, because it has to be cleared.
 * <p>
 * The slot of an entry follows from the bytes that it stands for, not from its key. So
 * the processor can look for the next entry before it has loaded the present one.
 */
final class LzwEncoder {

	private static final int MAX_TABLE_BITS = 14;

	/** No entry has this key: the highest code is never assigned. */
	private static final int EMPTY = -1;

	private int[] table = {};

	/** Size of the used part of the table, less one. */
	private int mask;

	private byte[] out = new byte[128];

	private int length;

	private int limit;

	private int bits;

	private int bitCount;

	private int width;

	private int last;

	/**
	 * Encodes; the result is in {@link #output()} until the next call.
	 * @param limit stops once the output would be longer
	 * @return length of the output, or -1 if it would exceed the limit
	 */
	int encode(byte[] in, int off, int len, int limit) {
		begin(len, limit);
		if (len > 0) {
			add(in, off, off + len);
		}
		put(Lzw.END, this.width);
		put(0, -this.bitCount & 7);
		return (this.length <= this.limit) ? this.length : -1;
	}

	private void begin(int maxInput, int limit) {
		int slots = slots(maxInput);
		if (this.table.length < slots) {
			this.table = new int[slots];
		}
		this.mask = slots - 1;
		this.limit = limit;
		this.length = 0;
		this.bits = 0;
		this.bitCount = 0;
		this.width = Lzw.MIN_WIDTH;
		clear();
	}

	private void add(byte[] in, int off, int end) {
		int[] entries = this.table;
		int slotMask = this.mask;
		int code = in[off] & 0xff;
		int hash = hash(0, code);
		for (int i = off + 1; i < end; i++) {
			int literal = in[i] & 0xff;
			int key = code << 8 | literal;
			hash = hash(hash, literal);
			int slot = hash >>> Integer.SIZE - MAX_TABLE_BITS & slotMask;
			int entry = entries[slot];
			if (entry >>> Lzw.MAX_WIDTH == key) {
				code = entry & Lzw.MAX_CODE;
				continue;
			}
			code = findOrDefine(key, slot);
			if (code < Lzw.CLEAR) {
				if (this.length > this.limit) {
					break;
				}
				hash = hash(0, code);
			}
		}
		putAndAssign(code);
	}

	byte[] output() {
		return this.out;
	}

	/**
	 * Returns the code of a key. If it has none, writes its prefix, gives it one, and
	 * returns its last byte.
	 */
	private int findOrDefine(int key, int firstSlot) {
		int slot = firstSlot;
		while (this.table[slot] != EMPTY) {
			if (this.table[slot] >>> Lzw.MAX_WIDTH == key) {
				return this.table[slot] & Lzw.MAX_CODE;
			}
			slot = (slot + 1) & this.mask;
		}
		if (putAndAssign(key >>> 8)) {
			this.table[slot] = key << Lzw.MAX_WIDTH | this.last;
		}
		return key & 0xff;
	}

	/**
	 * Writes a code and assigns the next one.
	 * @return {@code false} if no code was left, and the dictionary is now empty
	 */
	private boolean putAndAssign(int code) {
		put(code, this.width);
		this.last++;
		if (this.last == 1 << this.width) {
			this.width++;
		}
		if (this.last == Lzw.MAX_CODE) {
			clear();
			return false;
		}
		return true;
	}

	private void clear() {
		put(Lzw.CLEAR, this.width);
		Arrays.fill(this.table, 0, this.mask + 1, EMPTY);
		this.width = Lzw.MIN_WIDTH;
		this.last = Lzw.END;
	}

	/** Extends the hash of some bytes by one more, which may be zero. */
	private static int hash(int before, int literal) {
		return (before + literal + 1) * 0x9e3779b1;
	}

	/**
	 * Returns the size of the table, a power of two. A fifth of it stays empty even with
	 * an entry for each byte of input. A full packet takes 8 KiB, which a member keeps.
	 */
	private static int slots(int maxInput) {
		int needed = (int) Math.max(256, Math.min(maxInput + maxInput / 4L, 1 << MAX_TABLE_BITS));
		return Integer.highestOneBit(needed - 1) << 1;
	}

	private void put(int code, int codeWidth) {
		int pending = this.bits | code << this.bitCount;
		int count = this.bitCount + codeWidth;
		if (this.length + 2 > this.out.length) {
			this.out = Arrays.copyOf(this.out, 2 * this.out.length);
		}
		// at most two bytes are complete; the next call overwrites an incomplete one
		this.out[this.length] = (byte) pending;
		this.out[this.length + 1] = (byte) (pending >>> 8);
		this.length += count >>> 3;
		this.bits = pending >>> (count & ~7);
		this.bitCount = count & 7;
	}

}
