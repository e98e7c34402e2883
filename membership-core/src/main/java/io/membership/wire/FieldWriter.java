package io.membership.wire;

import java.util.function.Function;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

/**
 * Takes the value of a {@link Field} from its record, and writes it. An optional field
 * whose value is zero or empty takes no bytes.
 *
 * @param <T> the record
 */
sealed interface FieldWriter<T> {

	/** Returns the number of bytes of the value. */
	int size(T struct, boolean optional);

	/** Writes the value at an offset, and returns the offset after it. */
	int write(byte[] buf, int at, T struct, boolean optional);

	/**
	 * Calls {@link #size}. The tests of the type let the compiler inline the common
	 * writers; indirect calls take most of the time of a large state.
	 */
	static <T> int sizeInline(FieldWriter<T> writer, T struct, boolean optional) {
		if (writer instanceof OfNumber<T> number) {
			return number.size(struct, optional);
		}
		if (writer instanceof OfBytes<T> bytes) {
			return bytes.size(struct, optional);
		}
		if (writer instanceof OfText<T> text) {
			return text.size(struct, optional);
		}
		return writer.size(struct, optional);
	}

	/** Calls {@link #write}, in the same way. */
	static <T> int writeInline(FieldWriter<T> writer, byte[] buf, int at, T struct, boolean optional) {
		if (writer instanceof OfNumber<T> number) {
			return number.write(buf, at, struct, optional);
		}
		if (writer instanceof OfBytes<T> bytes) {
			return bytes.write(buf, at, struct, optional);
		}
		if (writer instanceof OfText<T> text) {
			return text.write(buf, at, struct, optional);
		}
		return writer.write(buf, at, struct, optional);
	}

	/** Writes an integer within a range. */
	record OfNumber<T>(String name, ToLongFunction<T> getter, long min, long max) implements FieldWriter<T> {

		@Override
		public int size(T struct, boolean optional) {
			long value = this.getter.applyAsLong(struct);
			return (optional && value == 0) ? 0 : MsgpackOutput.integerSize(value);
		}

		@Override
		public int write(byte[] buf, int at, T struct, boolean optional) {
			long value = this.getter.applyAsLong(struct);
			if (value < this.min || value > this.max) {
				throw new IllegalArgumentException(
						this.name + " " + value + " is not between " + this.min + " and " + this.max);
			}
			return (optional && value == 0) ? at : MsgpackOutput.integer(buf, at, value);
		}

	}

	/** Writes bytes, or nil. */
	record OfBytes<T>(Function<T, byte @Nullable []> getter) implements FieldWriter<T> {

		@Override
		public int size(T struct, boolean optional) {
			byte[] value = this.getter.apply(struct);
			return (optional && WireBytes.orEmpty(value).length == 0) ? 0 : MsgpackOutput.bytesSize(value);
		}

		@Override
		public int write(byte[] buf, int at, T struct, boolean optional) {
			byte[] value = this.getter.apply(struct);
			return (optional && WireBytes.orEmpty(value).length == 0) ? at : MsgpackOutput.bytes(buf, at, value);
		}

	}

	/** Writes text. */
	record OfText<T>(Function<T, String> getter) implements FieldWriter<T> {

		@Override
		public int size(T struct, boolean optional) {
			String value = this.getter.apply(struct);
			return (optional && value.isEmpty()) ? 0 : MsgpackOutput.textSize(value);
		}

		@Override
		public int write(byte[] buf, int at, T struct, boolean optional) {
			String value = this.getter.apply(struct);
			return (optional && value.isEmpty()) ? at : MsgpackOutput.text(buf, at, value);
		}

	}

	/** Writes a value of any form. */
	record OfForm<T, V extends @Nullable Object>(Form<V> form, Function<T, V> getter) implements FieldWriter<T> {

		@Override
		public int size(T struct, boolean optional) {
			V value = this.getter.apply(struct);
			return (optional && this.form.isEmpty(value)) ? 0 : this.form.size(value);
		}

		@Override
		public int write(byte[] buf, int at, T struct, boolean optional) {
			V value = this.getter.apply(struct);
			return (optional && this.form.isEmpty(value)) ? at : this.form.write(buf, at, value);
		}

	}

}
