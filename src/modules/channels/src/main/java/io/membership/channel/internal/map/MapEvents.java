package io.membership.channel.internal.map;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.ReplicatedMapEvent.Kind;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MailboxMetrics;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Publishes the changes of a map through a mailbox, which starts paused. Thread-safe.
 *
 * @param <V> the type of the values
 */
final class MapEvents<V> {

	private sealed interface Item {

	}

	private record Change(@Nullable MapEntry old, MapEntry entry, boolean expired, boolean local) implements Item {
	}

	private record Mark(CompletableFuture<Void> reached) implements Item {
	}

	private record ArrayType(Type getGenericComponentType) implements GenericArrayType {
	}

	private static final Mailbox.Limits LIMITS = new Mailbox.Limits(4096, 4 * 1024 * 1024);

	private final String name;

	private final ResolvableType valueType;

	private final MapValues values;

	private final Mailbox<Item> mailbox;

	private volatile @Nullable Mark mark;

	MapEvents(String name, ResolvableType valueType, MapValues values, InternalMemberlist member, MapClock clock,
			Consumer<? super ReplicatedMapEvent<V>> listener) {
		this.name = name;
		this.valueType = withoutWildcards(valueType);
		this.values = values;
		this.mailbox = new Mailbox<>("of map " + name, (item) -> deliver(item, listener),
				(task) -> Objects.requireNonNull(clock.runtime()).blockingExecutor().execute(task), LIMITS,
				new NetEffect(), new MailboxMetrics(), member.runningListeners(), clock::nanoTime);
		this.mailbox.pause();
	}

	/**
	 * Replaces each wildcard with its bound. Kotlin writes {@code Set<? extends Flag>}
	 * for a map, but {@code Set<Flag>} for its listener, which Spring would never call.
	 */
	private static ResolvableType withoutWildcards(ResolvableType type) {
		if (type.isArray() && !(type.getComponentType().getType() instanceof Class)) {
			return ResolvableType.forType(new ArrayType(withoutWildcards(type.getComponentType()).getType()));
		}
		// The bound of a type variable can refer to that variable.
		if (!type.hasGenerics() || type.getType() instanceof TypeVariable) {
			return ResolvableType.forClass(type.toClass());
		}
		return ResolvableType.forClassWithGenerics(type.toClass(),
				Stream.of(type.getGenerics()).map(MapEvents::withoutWildcards).toArray(ResolvableType[]::new));
	}

	/** Starts publishing. The member must have been started. */
	void resume() {
		this.mailbox.resume();
	}

	void close() {
		this.mailbox.close();
		if (this.mark instanceof Mark(var reached)) {
			reached.complete(null);
		}
	}

	/**
	 * Waits until the changes before the first call have been published. Later ones do
	 * not delay that, because a merged change takes the place of the oldest.
	 */
	CompletableFuture<Void> mark() {
		Mark current = this.mark;
		if (current == null) {
			current = new Mark(new CompletableFuture<>());
			this.mark = current;
			if (!this.mailbox.put(current)) {
				current.reached().complete(null);
			}
		}
		return current.reached();
	}

	void forgetMark() {
		this.mark = null;
	}

	private void deliver(Item item, Consumer<? super ReplicatedMapEvent<V>> listener) {
		switch (item) {
			case Change change -> listener.accept(toEvent(change));
			case Mark(var reached) -> reached.complete(null);
		}
	}

	/** Listeners see nothing of a value that cannot be decoded. */
	void onChange(@Nullable MapEntry previous, MapEntry entry, boolean local) {
		MapEntry old = (previous != null) ? previous.lastReadable() : null;
		if (!entry.isUndecodable() && (old != null || !entry.isTombstone())) {
			boolean expired = previous != null && entry.isTombstone() && previous.timestamp() == entry.timestamp()
					&& previous.writer() == entry.writer();
			this.mailbox.put(new Change(old, entry, expired, local));
		}
	}

	@SuppressWarnings("unchecked") // The table holds only values of the map's type.
	private ReplicatedMapEvent<V> toEvent(Change change) {
		V oldValue = (change.old() != null) ? (V) this.values.read(change.old()) : null;
		V newValue = change.entry().isTombstone() ? null : (V) this.values.read(change.entry());
		Kind kind = (newValue != null) ? ((oldValue != null) ? Kind.UPDATED : Kind.ADDED)
				: (change.expired() ? Kind.EXPIRED : Kind.REMOVED);
		return new ReplicatedMapEvent<>(this.name, this.valueType, change.entry().key(), oldValue, newValue, kind,
				change.local());
	}

	private static final class NetEffect implements Mailbox.OverflowPolicy<Item> {

		@Override
		public Object key(Item item) {
			return (item instanceof Change change) ? change.entry().key() : item;
		}

		@Override
		public long sizeInBytes(Item item) {
			return (item instanceof Change change) ? change.entry().weight() : 0;
		}

		@Override
		public @Nullable Item merge(Item oldest, Item newest) {
			return (oldest instanceof Change first && newest instanceof Change last
					&& (first.old() != null || !last.entry().isTombstone()))
							? new Change(first.old(), last.entry(), last.expired(), last.local()) : null;
		}

	}

}
