package io.membership.testing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import org.jspecify.annotations.Nullable;

/**
 * Takes values from the input of a {@link Property}. Prefers the ends of each range,
 * where most faults are. An input that is used up yields the lowest values.
 */
public final class Draw {

	private static final int BOUNDARY_VALUE_COUNT = 4;

	private final FuzzedDataProvider data;

	/**
	 * Creates a source of values.
	 * @param data the input
	 */
	public Draw(FuzzedDataProvider data) {
		this.data = data;
	}

	/** Draws a boolean. */
	public boolean bool() {
		return this.data.consumeBoolean();
	}

	/**
	 * Draws a number.
	 * @param min lowest number
	 * @param max highest number
	 */
	public int between(int min, int max) {
		return (int) between((long) min, (long) max);
	}

	/**
	 * Draws a number.
	 * @param min lowest number
	 * @param max highest number
	 */
	public long between(long min, long max) {
		return switch (this.data.consumeInt(0, 4 * BOUNDARY_VALUE_COUNT)) {
			case 1 -> min;
			case 2 -> max;
			case 3 -> (min < max) ? min + 1 : min;
			case 4 -> (min < max) ? max - 1 : max;
			default -> this.data.consumeLong(min, max);
		};
	}

	/** Draws any 64 bits; small numbers are as probable as large ones. */
	public long u64() {
		return between(Long.MIN_VALUE, Long.MAX_VALUE) >>> this.data.consumeInt(0, Long.SIZE - 1);
	}

	/**
	 * Draws an unsigned number of 32 bits; small numbers are as probable as large ones.
	 */
	public long u32() {
		return between(0L, 0xffff_ffffL) >>> this.data.consumeInt(0, Integer.SIZE - 1);
	}

	/**
	 * Draws text without lone surrogates, which have no form in UTF-8.
	 * @param maxLength largest number of characters
	 */
	public String text(int maxLength) {
		int length = drawLength(maxLength);
		boolean ascii = bool();
		StringBuilder text = new StringBuilder(length);
		for (int i = 0; i < length; i++) {
			text.append(
					ascii ? (char) this.data.consumeByte((byte) 0, (byte) 127) : this.data.consumeCharNoSurrogates());
		}
		return text.toString();
	}

	/**
	 * Draws bytes.
	 * @param maxLength largest number of bytes
	 */
	public byte[] bytes(int maxLength) {
		return this.data.consumeBytes(drawLength(maxLength));
	}

	/**
	 * Draws one of several values.
	 * @return one of them
	 */
	public <T> T oneOf(List<T> values) {
		return values.get(this.data.consumeInt(0, values.size() - 1));
	}

	/**
	 * Draws a value, or none.
	 * @param <T> the type of the value
	 * @param value draws the value
	 * @return the value; {@code null} in one of five draws
	 */
	public <T> @Nullable T orNull(Supplier<T> value) {
		return (this.data.consumeInt(0, 4) == 4) ? null : value.get();
	}

	/**
	 * Draws a list.
	 * @param <T> the type of the elements
	 * @param maxSize largest number of elements
	 * @param element draws an element
	 */
	public <T> List<T> list(int maxSize, Supplier<T> element) {
		int size = drawLength(maxSize);
		List<T> list = new ArrayList<>(size);
		for (int i = 0; i < size; i++) {
			list.add(element.get());
		}
		return list;
	}

	/**
	 * Draws a map.
	 * @param <K> the type of the keys
	 * @param <V> the type of the values
	 * @param maxSize largest number of entries
	 * @param key draws a key
	 * @param value draws a value
	 */
	public <K, V> Map<K, V> map(int maxSize, Supplier<K> key, Supplier<V> value) {
		int size = drawLength(maxSize);
		Map<K, V> map = new LinkedHashMap<>();
		for (int i = 0; i < size; i++) {
			map.put(key.get(), value.get());
		}
		return map;
	}

	/**
	 * Draws a list in another order.
	 * @return the same elements in any order
	 */
	public <T> List<T> shuffled(List<T> elements) {
		List<T> left = new ArrayList<>(elements);
		List<T> shuffled = new ArrayList<>(left.size());
		while (!left.isEmpty()) {
			shuffled.add(left.remove(this.data.consumeInt(0, left.size() - 1)));
		}
		return shuffled;
	}

	/** Draws a length; half of all are short, so that an input is enough for many. */
	private int drawLength(int max) {
		return bool() ? between(0, Math.min(max, 8)) : between(0, max);
	}

}
