package io.membership.internal.spi;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import io.membership.Subscription;

/**
 * Delivers the same events to any number of listeners. Each has its own {@link Mailbox},
 * so a slow listener does not delay the others. Thread-safe.
 *
 * @param <E> type of the events
 */
public final class Subscribers<E> {

	private record Subscriber<E>(Mailbox<E> mailbox, Predicate<? super E> filter, boolean backPressure) {
	}

	private final List<Subscriber<E>> subscribers = new CopyOnWriteArrayList<>();

	private final Mailbox.Limits limits;

	private final Mailbox.OverflowPolicy<E> overflowPolicy;

	private final MailboxMetrics metrics;

	private final RunningListeners runningListeners;

	private final Executor executor;

	private final LongSupplier nanoClock;

	/**
	 * Creates an empty list.
	 * @param limits limits for the events waiting for one listener
	 * @param overflowPolicy merges or drops events when a mailbox is full; stateless
	 * @param metrics counts the events of all listeners together
	 * @param runningListeners tracks the deliveries, so that a shutdown can wait for them
	 * @param executor runs the listeners
	 * @param nanoClock monotonic time in nanoseconds
	 */
	public Subscribers(Mailbox.Limits limits, Mailbox.OverflowPolicy<E> overflowPolicy, MailboxMetrics metrics,
			RunningListeners runningListeners, Executor executor, LongSupplier nanoClock) {
		this.limits = limits;
		this.overflowPolicy = overflowPolicy;
		this.metrics = metrics;
		this.runningListeners = runningListeners;
		this.executor = executor;
		this.nanoClock = nanoClock;
	}

	/**
	 * Adds a listener for all later events.
	 * @param name the name of its {@link Mailbox}, for the log
	 * @param listener called on the executor with one event at a time
	 * @param paused whether events are collected until the subscription is resumed
	 * @return resumes and ends the subscription
	 */
	public Subscription add(String name, Consumer<? super E> listener, boolean paused) {
		return add(name, listener, paused, (event) -> true, true);
	}

	/**
	 * Adds a listener for some of the later events.
	 * @param name the name of its {@link Mailbox}, for the log
	 * @param listener called on the executor with one event at a time
	 * @param paused whether events are collected until the subscription is resumed
	 * @param wanted selects the events; called on the thread that publishes them
	 * @param backPressure whether the listener counts for {@link #isBacklogged()}
	 * @return resumes and ends the subscription
	 */
	public Subscription add(String name, Consumer<? super E> listener, boolean paused, Predicate<? super E> wanted,
			boolean backPressure) {
		Mailbox<E> mailbox = new Mailbox<>(name, listener, this.executor, this.limits, this.overflowPolicy,
				this.metrics, this.runningListeners, this.nanoClock);
		if (paused) {
			mailbox.pause();
		}
		Subscriber<E> subscriber = new Subscriber<>(mailbox, wanted, backPressure);
		this.subscribers.add(subscriber);
		return new Subscription() {

			@Override
			public void resume() {
				mailbox.resume();
			}

			@Override
			public void close() {
				Subscribers.this.subscribers.remove(subscriber);
				mailbox.close();
			}

		};
	}

	/** Delivers an event to all listeners that want it. */
	public void publish(E event) {
		publish(event, () -> {
		});
	}

	/**
	 * Delivers an event to all listeners that want it.
	 * @param onDropped called for each of them whose mailbox drops it
	 * @return the number of those that want it
	 */
	public int publish(E event, Runnable onDropped) {
		int count = 0;
		for (Subscriber<E> subscriber : this.subscribers) {
			if (subscriber.filter().test(event)) {
				if (!subscriber.mailbox().put(event)) {
					onDropped.run();
				}
				count++;
			}
		}
		return count;
	}

	/**
	 * Returns whether any listener with back pressure {@linkplain Mailbox#isBacklogged()
	 * is backlogged}.
	 * @return whether to apply back pressure
	 */
	public boolean isBacklogged() {
		return this.subscribers.stream()
			.filter(Subscriber::backPressure)
			.map(Subscriber::mailbox)
			.anyMatch(Mailbox::isBacklogged);
	}

}
