package io.membership.wire;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

import org.jspecify.annotations.Nullable;

/**
 * The msgpack form of a type: how long a value is, how to write and read it, and which
 * value a nil or missing field has.
 *
 * @param <V> the type of the values
 */
interface Form<V extends @Nullable Object> {

	/** An integer of 64 bits, unsigned: values of 2^63 and more are negative here. */
	Form<Long> U64 = of(0L, (value) -> value == 0, MsgpackReader::unsigned64, MsgpackOutput::unsigned64Size,
			MsgpackOutput::unsigned64);

	/** {@code true} or {@code false}. */
	Form<Boolean> BOOLEAN = of(false, (value) -> !value, MsgpackReader::bool, (value) -> 1, MsgpackOutput::bool);

	/** A floating-point number. */
	Form<Double> DECIMAL = of(0.0, (value) -> value == 0, MsgpackReader::decimal,
			(value) -> MsgpackOutput.MAX_NUMBER_BYTES, MsgpackOutput::decimal);

	/** A list of floating-point numbers. */
	Form<double[]> DECIMALS = of(new double[0], (value) -> value.length == 0, Form::readDecimals,
			(value) -> MsgpackOutput.headerSize(value.length) + value.length * MsgpackOutput.MAX_NUMBER_BYTES,
			MsgpackOutput::decimals);

	/** UTF-8 text. */
	Form<String> TEXT = of("", String::isEmpty, MsgpackReader::text, MsgpackOutput::textSize, MsgpackOutput::text);

	/** Bytes, or {@code null} for nil. */
	@SuppressWarnings("NullAway") // does not support nullable type
									// arguments yet
	Form<byte @Nullable []> NULLABLE_BYTES = of(null, (value) -> value == null || value.length == 0,
			MsgpackReader::bytes, MsgpackOutput::bytesSize, MsgpackOutput::bytes);

	/** Bytes; nil is read as an empty array. */
	Form<byte[]> BYTES = of(new byte[0], (value) -> value.length == 0, MsgpackReader::bytes, MsgpackOutput::bytesSize,
			MsgpackOutput::bytes);

	/** Returns the value of a nil or missing field. */
	V zero();

	/** Returns whether an optional field with this value is omitted. */
	boolean isEmpty(V value);

	/** Reads the next value, which is not nil. */
	V read(MsgpackReader in) throws WireException;

	/** Returns the exact number of bytes that {@link #write} takes. */
	int size(V value);

	/** Writes a value at an offset, and returns the offset after it. */
	int write(byte[] buf, int at, V value);

	/** Returns one byte, such as the type of a message, and a value after it. */
	default byte[] encode(int firstByte, V value) {
		byte[] encoded = new byte[1 + size(value)];
		encoded[0] = (byte) firstByte;
		write(encoded, 1, value);
		return encoded;
	}

	/** Returns the form of a list. */
	static <E extends @Nullable Object> Form<List<E>> list(Form<E> element) {
		return new ListForm<>(element);
	}

	/** Returns the form of a map with text as keys, in the order of the map. */
	static <E> Form<Map<String, E>> map(Form<E> element) {
		return new MapForm<>(element);
	}

	/** Returns a form that writes nil for an empty value. */
	static <V> Form<V> nilIfEmpty(Form<V> form) {
		return of(form.zero(), form::isEmpty, form::read, (value) -> form.isEmpty(value) ? 1 : form.size(value),
				(buf, at, value) -> form.isEmpty(value) ? MsgpackOutput.nil(buf, at) : form.write(buf, at, value));
	}

	/** Returns a form in which nil is {@code null}. */
	@SuppressWarnings("NullAway") // does not support nullable type
									// arguments yet
	static <V> Form<@Nullable V> nullable(Form<V> form) {
		return of(null, (value) -> value == null, form::read, (value) -> (value == null) ? 1 : form.size(value),
				(buf, at, value) -> (value == null) ? MsgpackOutput.nil(buf, at) : form.write(buf, at, value));
	}

	/** Reads floating-point numbers; nil is read as 0. */
	private static double[] readDecimals(MsgpackReader in) throws WireException {
		double[] decimals = new double[in.entries(MsgpackType.ARRAY)];
		for (int i = 0; i < decimals.length; i++) {
			decimals[i] = in.skippedNil() ? 0 : in.decimal();
		}
		return decimals;
	}

	private static <V extends @Nullable Object> Form<V> of(V zero, Predicate<V> empty, ValueReader<V> reader,
			ToIntFunction<V> sizer, ValueWriter<V> writer) {
		return new OfFunctions<>(zero, empty, reader, sizer, writer);
	}

	/**
	 * Writes a value at an offset, and returns the offset after it.
	 *
	 * @param <V> the type of the value
	 */
	@FunctionalInterface
	interface ValueWriter<V extends @Nullable Object> {

		int write(byte[] buf, int at, V value);

	}

	/**
	 * Reads a value that is not nil.
	 *
	 * @param <V> the type of the value
	 */
	@FunctionalInterface
	interface ValueReader<V extends @Nullable Object> {

		V read(MsgpackReader in) throws WireException;

	}

	/** A form defined by functions. */
	record OfFunctions<V extends @Nullable Object>(V zero, Predicate<V> empty, ValueReader<V> reader,
			ToIntFunction<V> sizer, ValueWriter<V> writer) implements Form<V> {

		@Override
		public boolean isEmpty(V value) {
			return this.empty.test(value);
		}

		@Override
		public V read(MsgpackReader in) throws WireException {
			return this.reader.read(in);
		}

		@Override
		public int size(V value) {
			return this.sizer.applyAsInt(value);
		}

		@Override
		public int write(byte[] buf, int at, V value) {
			return this.writer.write(buf, at, value);
		}

	}

}
