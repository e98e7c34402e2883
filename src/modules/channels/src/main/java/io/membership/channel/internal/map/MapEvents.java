package io.membership.channel.internal.map;

import java.util.Objects;
import java.util.function.Consumer;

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

	private record Change(@Nullable Object oldValue, MapEntry entry, boolean expired, boolean local) {
	}

	private static final Mailbox.Limits LIMITS = new Mailbox.Limits(4096, 4 * 1024 * 1024);

	private final String name;

	private final ResolvableType valueType;

	private final Mailbox<Change> mailbox;

	MapEvents(String name, ResolvableType valueType, InternalMemberlist member, MapClock clock,
			Consumer<? super ReplicatedMapEvent<V>> listener) {
		this.name = name;
		this.valueType = valueType;
		this.mailbox = new Mailbox<>("of map " + name, (change) -> listener.accept(toEvent(change)),
				(task) -> Objects.requireNonNull(clock.runtime()).blockingExecutor().execute(task), LIMITS,
				new NetEffect(), new MailboxMetrics(), member.runningListeners(), clock::nanoTime);
		this.mailbox.pause();
	}

	/** Starts publishing. The member must have been started. */
	void resume() {
		this.mailbox.resume();
	}

	void close() {
		this.mailbox.close();
	}

	void onChange(@Nullable MapEntry previous, MapEntry entry, boolean local) {
		Object oldValue = (previous != null) ? previous.value() : null;
		if (oldValue != null || entry.value() != null) {
			boolean expired = previous != null && entry.isTombstone() && previous.timestamp() == entry.timestamp()
					&& previous.writer() == entry.writer();
			this.mailbox.put(new Change(oldValue, entry, expired, local));
		}
	}

	@SuppressWarnings("unchecked") // The table holds only values of the map's type.
	private ReplicatedMapEvent<V> toEvent(Change change) {
		V newValue = (V) change.entry().value();
		Kind kind = (newValue != null) ? ((change.oldValue() != null) ? Kind.UPDATED : Kind.ADDED)
				: (change.expired() ? Kind.EXPIRED : Kind.REMOVED);
		return new ReplicatedMapEvent<>(this.name, this.valueType, change.entry().key(), (V) change.oldValue(),
				newValue, kind, change.local());
	}

	private static final class NetEffect implements Mailbox.OverflowPolicy<Change> {

		@Override
		public Object key(Change change) {
			return change.entry().key();
		}

		@Override
		public long sizeInBytes(Change change) {
			return change.entry().weight();
		}

		@Override
		public @Nullable Change merge(Change first, Change last) {
			return (first.oldValue() != null || last.entry().value() != null)
					? new Change(first.oldValue(), last.entry(), last.expired(), last.local()) : null;
		}

	}

}
