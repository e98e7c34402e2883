package io.membership.testing;

import java.util.Arrays;
import java.util.Random;

/** Makes inputs that are nearly valid from a valid one. */
public final class Variations {

	/** Values that a variation inserts: the ends of the ranges of numbers and lengths. */
	private static final byte[][] BOUNDARY_VALUES = { { 0 }, { 1 }, { -1 }, { 127 }, { -128 }, { 0, 0, 0, 0 },
			{ -1, -1, -1, -1 }, { 127, -1, -1, -1 }, { -1, -1, -1, -1, -1, -1, -1, -1 } };

	private Variations() {
	}

	/**
	 * Changes bytes, cuts off the end, repeats a part, or inserts the end of a range.
	 * @param seed the bytes; not changed
	 * @param random chooses the changes
	 * @return other bytes
	 */
	public static byte[] of(byte[] seed, Random random) {
		byte[] input = seed.clone();
		for (int change = random.nextInt(4); change >= 0; change--) {
			int at = random.nextInt(input.length);
			switch (random.nextInt(6)) {
				case 0 -> input[at] = (byte) random.nextInt();
				case 1 -> input[at] ^= (byte) (1 << random.nextInt(8));
				case 2 -> input[at] += (byte) (random.nextBoolean() ? 1 : -1);
				case 3 -> input = Arrays.copyOf(input, at + 1);
				case 4 ->
					input = overwriteAt(input, at, Arrays.copyOfRange(input, random.nextInt(at + 1), input.length));
				default -> input = overwriteAt(input, at, BOUNDARY_VALUES[random.nextInt(BOUNDARY_VALUES.length)]);
			}
		}
		return input;
	}

	private static byte[] overwriteAt(byte[] input, int at, byte[] part) {
		byte[] result = Arrays.copyOf(input, Math.max(input.length, at + part.length));
		System.arraycopy(part, 0, result, at, part.length);
		return result;
	}

}
