package io.membership.wire;

import java.util.function.Function;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

/**
 * Takes the value of a {@link Field} from its record, and writes it.
 *
 * @param <T> the record
 */
sealed interface FieldWriter<T> {

	void write(MsgpackWriter out, T struct);

	/** Returns whether the value is zero or empty. */
	boolean isEmpty(T struct);

	/**
	 * Calls {@link #write}. The tests of the type let the compiler inline the common
	 * writers; indirect calls take most of the time of a large state.
	 */
	static <T> void writeInline(FieldWriter<T> writer, MsgpackWriter out, T struct) {
		if (writer instanceof OfNumber<T> number) {
			number.write(out, struct);
		}
		else if (writer instanceof OfBytes<T> bytes) {
			bytes.write(out, struct);
		}
		else if (writer instanceof OfText<T> text) {
			text.write(out, struct);
		}
		else {
			writer.write(out, struct);
		}
	}

	/** Writes an integer within a range. */
	record OfNumber<T>(String name, ToLongFunction<T> getter, long min, long max) implements FieldWriter<T> {

		@Override
		public void write(MsgpackWriter out, T struct) {
			long value = this.getter.applyAsLong(struct);
			if (value < this.min || value > this.max) {
				throw new IllegalArgumentException(
						this.name + " " + value + " is not between " + this.min + " and " + this.max);
			}
			out.integer(value);
		}

		@Override
		public boolean isEmpty(T struct) {
			return this.getter.applyAsLong(struct) == 0;
		}

	}

	/** Writes bytes, or nil. */
	record OfBytes<T>(Function<T, byte @Nullable []> getter) implements FieldWriter<T> {

		@Override
		public void write(MsgpackWriter out, T struct) {
			out.bytes(this.getter.apply(struct));
		}

		@Override
		public boolean isEmpty(T struct) {
			return WireBytes.orEmpty(this.getter.apply(struct)).length == 0;
		}

	}

	/** Writes text. */
	record OfText<T>(Function<T, String> getter) implements FieldWriter<T> {

		@Override
		public void write(MsgpackWriter out, T struct) {
			out.text(this.getter.apply(struct));
		}

		@Override
		public boolean isEmpty(T struct) {
			return this.getter.apply(struct).isEmpty();
		}

	}

	/** Writes a value of any form. */
	record OfForm<T, V extends @Nullable Object>(Form<V> form, Function<T, V> getter) implements FieldWriter<T> {

		@Override
		public void write(MsgpackWriter out, T struct) {
			this.form.write(out, this.getter.apply(struct));
		}

		@Override
		public boolean isEmpty(T struct) {
			return this.form.isEmpty(this.getter.apply(struct));
		}

	}

}
