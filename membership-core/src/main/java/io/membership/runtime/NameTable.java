package io.membership.runtime;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Predicate;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Finds values by their names. Each layer has such a table of all members, so an entry
 * takes about 11 bytes, where a map of the JDK takes 40 to 50.
 * <p>
 * The values lie in one array, in the order in which their names were added. A second
 * array is a hash table with linear probing: a slot holds a position in the first array,
 * and some bits of the hash. A removal leaves a gap. When the first array is full or
 * mostly gaps, new arrays replace both.
 * <p>
 * Writers take a lock, and readers do not. A reader sees every change that was complete
 * when it began. Values must be immutable if other threads read them.
 *
 * @param <V> the type of the values
 */
@Internal
public final class NameTable<V> {

	private static final int MIN_CAPACITY = 4;

	private final Function<? super V, String> names;

	/** Written at the end of each change, which publishes that change. */
	private volatile Rows rows = new Rows(MIN_CAPACITY);

	/**
	 * Creates an empty table.
	 * @param names returns the name of a value, which must not change
	 */
	public NameTable(Function<? super V, String> names) {
		this.names = names;
	}

	/**
	 * Finds a value.
	 * @param name its name
	 * @return the value, or {@code null} if there is none
	 */
	public @Nullable V get(CharSequence name) {
		Rows current = this.rows;
		int position = current.find(name, KeyedHash.of(name));
		return (position >= 0) ? current.at(position) : null;
	}

	/**
	 * Adds a value at the end, or puts it in the place of the one with its name.
	 * @param value the value
	 * @return the replaced value, or {@code null} if the name is new
	 */
	public synchronized @Nullable V put(V value) {
		String name = this.names.apply(value);
		long hash = KeyedHash.of(name);
		Rows current = this.rows;
		int position = current.find(name, hash);
		V before = null;
		if (position >= 0) {
			before = current.at(position);
			current.values[position] = value;
		}
		else {
			current = (current.end == current.values.length) ? current.rebuilt() : current;
			current.append(value, hash);
		}
		this.rows = current;
		return before;
	}

	/**
	 * Puts a value, unless the one with its name should stay. Atomic.
	 * @param value the value
	 * @param stays whether a value with the same name should stay
	 */
	public synchronized void putUnless(V value, Predicate<? super V> stays) {
		V known = get(this.names.apply(value));
		if (known == null || !stays.test(known)) {
			put(value);
		}
	}

	/**
	 * Removes a value.
	 * @param name its name
	 * @return the value, or {@code null} if there was none
	 */
	public synchronized @Nullable V remove(String name) {
		Rows current = this.rows;
		int position = current.find(name, KeyedHash.of(name));
		if (position < 0) {
			return null;
		}
		V before = current.at(position);
		current.values[position] = null;
		current.size--;
		this.rows = (current.size < current.values.length / 8) ? current.rebuilt() : current;
		return before;
	}

	/**
	 * Returns the number of values.
	 * @return the number
	 */
	public int size() {
		return this.rows.size;
	}

	/**
	 * Returns a view of the values, in the order in which their names were added. An
	 * iteration tolerates changes, and may or may not show them.
	 * @return the values; unmodifiable
	 */
	public Collection<V> values() {
		return new AbstractCollection<>() {

			@Override
			public Iterator<V> iterator() {
				return new Cursor(NameTable.this.rows);
			}

			@Override
			public Spliterator<V> spliterator() {
				return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED | Spliterator.NONNULL);
			}

			@Override
			public int size() {
				return NameTable.this.size();
			}

		};
	}

	/** The two arrays. A position in them never gets another name. */
	private final class Rows {

		private final @Nullable Object[] values;

		/** Zero for a free slot. A quarter of the slots or more stay free. */
		private final int[] slots;

		/** The bits of a slot that hold its position, plus one. */
		private final int positionBits;

		private int end;

		private int size;

		private Rows(int capacity) {
			this.values = new Object[capacity];
			this.slots = new int[capacity + capacity / 3 + 1];
			this.positionBits = -1 >>> Integer.numberOfLeadingZeros(capacity);
		}

		@SuppressWarnings("unchecked")
		private @Nullable V at(int position) {
			return (V) this.values[position];
		}

		/** Returns the position of a name, or -1. */
		private int find(CharSequence name, long hash) {
			for (int slot = first(hash);; slot = next(slot)) {
				int entry = this.slots[slot];
				if (entry == 0) {
					return -1;
				}
				V value = (((entry ^ (int) hash) & ~this.positionBits) == 0) ? at(position(entry)) : null;
				if (value != null && NameTable.this.names.apply(value).contentEquals(name)) {
					return position(entry);
				}
			}
		}

		/** Reuses the slot of a gap, so a name that comes and goes needs only one. */
		private void append(V value, long hash) {
			int slot = first(hash);
			while (this.slots[slot] != 0 && this.values[position(this.slots[slot])] != null) {
				slot = next(slot);
			}
			this.values[this.end++] = value;
			this.slots[slot] = ((int) hash & ~this.positionBits) | this.end;
			this.size++;
		}

		/** Returns a copy without gaps, and with room for half as many values again. */
		private Rows rebuilt() {
			Rows copy = new Rows(Math.max(MIN_CAPACITY, this.size + this.size / 2));
			for (int position = 0; position < this.end; position++) {
				V value = at(position);
				if (value != null) {
					copy.append(value, KeyedHash.of(NameTable.this.names.apply(value)));
				}
			}
			return copy;
		}

		private int position(int entry) {
			return (entry & this.positionBits) - 1;
		}

		private int first(long hash) {
			return (int) (((hash >>> Integer.SIZE) * this.slots.length) >>> Integer.SIZE);
		}

		private int next(int slot) {
			return (slot + 1 < this.slots.length) ? slot + 1 : 0;
		}

	}

	/** Visits the positions that were in use when it began, so no name occurs twice. */
	private final class Cursor implements Iterator<V> {

		private final Rows visited;

		private final int end;

		private int position;

		private @Nullable V next;

		private Cursor(Rows visited) {
			this.visited = visited;
			this.end = visited.end;
		}

		@Override
		public boolean hasNext() {
			while (this.next == null && this.position < this.end) {
				this.next = this.visited.at(this.position++);
			}
			return this.next != null;
		}

		@Override
		public V next() {
			V value = hasNext() ? this.next : null;
			if (value == null) {
				throw new NoSuchElementException();
			}
			this.next = null;
			return value;
		}

	}

}
