package io.membership.channel.internal.map;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The values of a {@link MapTable} as a {@link Map}. A value that cannot be decoded is
 * present and equals no other, and only asking for it throws.
 *
 * @param <V> the type of the values
 */
@SuppressWarnings("unchecked") // The table holds only values of the map's type.
final class MapView<V> extends AbstractMap<String, V> {

	private final MapTable table;

	private final MapValues values;

	private final Runnable beforeRead;

	MapView(MapTable table, MapValues values, Runnable beforeRead) {
		this.beforeRead = beforeRead;
		this.table = table;
		this.values = values;
	}

	@Override
	public @Nullable V get(@Nullable Object key) {
		MapEntry entry = find(key);
		return (entry != null) ? valueOf(entry) : null;
	}

	@Override
	public boolean containsKey(@Nullable Object key) {
		return find(key) != null;
	}

	@Override
	public boolean containsValue(@Nullable Object value) {
		return entries().anyMatch((entry) -> matches(entry, value));
	}

	@Override
	public Set<Entry<String, V>> entrySet() {
		return new Elements<>(this::toEntry,
				(other) -> other instanceof Entry<?, ?> entry && matches(find(entry.getKey()), entry.getValue()));
	}

	@Override
	public Set<String> keySet() {
		return new Elements<>(MapEntry::key, this::containsKey);
	}

	@Override
	public Collection<V> values() {
		return Collections.unmodifiableCollection(new Elements<>(this::valueOf, this::containsValue) {

			@Override
			public String toString() {
				return entries().map(MapView.this::valueOrPlaceholder).toList().toString();
			}

		});
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other == this || (other instanceof Map<?, ?> map && entrySet().equals(map.entrySet()));
	}

	@Override
	public int hashCode() {
		return entrySet().hashCode();
	}

	@Override
	public String toString() {
		return entrySet().stream().map(Object::toString).collect(Collectors.joining(", ", "{", "}"));
	}

	private @Nullable MapEntry find(@Nullable Object key) {
		this.beforeRead.run();
		return (key != null) ? this.table.get(key) : null;
	}

	private Stream<MapEntry> entries() {
		this.beforeRead.run();
		return this.table.entries().stream().filter(this.table::hasValue);
	}

	private V valueOf(MapEntry entry) {
		return (V) this.values.read(entry);
	}

	private Object valueOrPlaceholder(MapEntry entry) {
		return entry.isUndecodable() ? "<undecodable>" : valueOf(entry);
	}

	private boolean matches(@Nullable MapEntry entry, @Nullable Object value) {
		return entry != null && value != null && !entry.isUndecodable() && value.equals(valueOf(entry));
	}

	private Entry<String, V> toEntry(MapEntry entry) {
		if (!entry.isUndecodable()) {
			return Map.entry(entry.key(), valueOf(entry));
		}
		return new SimpleImmutableEntry<>(entry.key(), (V) valueOrPlaceholder(entry)) {

			@Override
			public V getValue() {
				return valueOf(entry);
			}

		};
	}

	private class Elements<E> extends AbstractSet<E> {

		private final Function<MapEntry, E> mapper;

		private final Predicate<Object> contains;

		Elements(Function<MapEntry, E> mapper, Predicate<Object> contains) {
			this.mapper = mapper;
			this.contains = contains;
		}

		/** Maps in {@code next}, so that a caller can skip a value that throws. */
		@Override
		public Iterator<E> iterator() {
			Iterator<MapEntry> source = entries().iterator();
			return new Iterator<>() {

				@Override
				public boolean hasNext() {
					return source.hasNext();
				}

				@Override
				public E next() {
					return Elements.this.mapper.apply(source.next());
				}

			};
		}

		/** Reports no size, because a stream fails if the size changes while it runs. */
		@Override
		public Spliterator<E> spliterator() {
			return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.CONCURRENT | Spliterator.NONNULL);
		}

		@Override
		public boolean contains(Object element) {
			return this.contains.test(element);
		}

		@Override
		public int size() {
			MapView.this.beforeRead.run();
			return MapView.this.table.size();
		}

	}

}
