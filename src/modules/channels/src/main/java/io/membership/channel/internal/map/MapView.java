package io.membership.channel.internal.map;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The values of a {@link MapTable} as a {@link Map}.
 *
 * @param <V> the type of the values
 */
@SuppressWarnings("unchecked") // The table holds only values of the map's type.
final class MapView<V> extends AbstractMap<String, V> {

	private final MapTable table;

	MapView(MapTable table) {
		this.table = table;
	}

	@Override
	public @Nullable V get(@Nullable Object key) {
		return (key != null) ? (V) this.table.get(key) : null;
	}

	@Override
	public boolean containsKey(@Nullable Object key) {
		return get(key) != null;
	}

	@Override
	public Set<Entry<String, V>> entrySet() {
		return new Elements<>((entry) -> Map.entry(entry.key(), valueOf(entry)),
				(other) -> other instanceof Entry<?, ?> entry && entry.getValue() != null
						&& entry.getValue().equals(get(entry.getKey())));
	}

	@Override
	public Set<String> keySet() {
		return new Elements<>(MapEntry::key, this::containsKey);
	}

	@Override
	public Collection<V> values() {
		return Collections.unmodifiableCollection(new Elements<>(this::valueOf, this::containsValue));
	}

	private V valueOf(MapEntry entry) {
		return (V) Objects.requireNonNull(entry.value());
	}

	private final class Elements<E> extends AbstractSet<E> {

		private final Function<MapEntry, E> mapper;

		private final Predicate<Object> contains;

		Elements(Function<MapEntry, E> mapper, Predicate<Object> contains) {
			this.mapper = mapper;
			this.contains = contains;
		}

		@Override
		public Iterator<E> iterator() {
			MapTable source = MapView.this.table;
			return source.entries().stream().filter(source::hasValue).map(this.mapper).iterator();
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
			return MapView.this.table.size();
		}

	}

}
