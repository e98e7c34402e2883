package io.membership.internal.spi;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events to one receiver on another thread, one at a time and in order. All
 * events from the event loop to application code go through a mailbox.
 * <p>
 * A mailbox is bounded by the number of events and by their size in bytes. While it is
 * full, its {@link OverflowPolicy} decides what happens to a new event:
 * <ul>
 * <li>An event without a key is dropped and counted. The policy may notify the receiver.
 * <li>An event with a key is merged with the waiting events of the same key into one
 * event, their net effect, which takes the place of the oldest of them. If no such event
 * waits, it is added. So a full mailbox grows with the number of keys, not with the
 * number of events.
 * </ul>
 * At most one task of a mailbox runs on the executor at a time, and yields to other tasks
 * after a batch of events. A mailbox may start paused; it then buffers events, by the
 * same rules, until {@link #resume()}. Exceptions of the receiver are logged and counted,
 * and do not stop the delivery.
 * <p>
 * Thread-safe. The lock is held for a few instructions only, never while the receiver
 * runs; {@link #put} never waits for the receiver.
 *
 * @param <E> type of the events
 */
public final class Mailbox<E> {

	private static final Logger logger = LoggerFactory.getLogger(Mailbox.class);

	/** Number of events after which a task yields, which wakes another thread. */
	private static final int MAX_BATCH_SIZE = 512;

	private static final Duration STUCK_RECEIVER_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration WARN_INTERVAL = Duration.ofSeconds(30);

	/**
	 * Decides how a full mailbox treats events. Called while the lock of the mailbox is
	 * held, on the thread that puts; must not call back into the mailbox.
	 *
	 * @param <E> type of the events
	 */
	public interface OverflowPolicy<E> {

		/**
		 * Returns the key of an event.
		 * @return the key by which events are merged; {@code null} if the event may be
		 * dropped
		 */
		@Nullable Object key(E event);

		/**
		 * Returns the size of an event without a key.
		 * @return the number of bytes
		 */
		default long sizeInBytes(E event) {
			return 0;
		}

		/**
		 * Returns an event that notifies the receiver of a dropped one. Called only when
		 * the mailbox is full.
		 * @param event an event without a key
		 * @return an event with a key, to be merged like any other; {@code null}, which
		 * is the default, if the receiver need not know
		 */
		default @Nullable E dropNotification(E event) {
			return null;
		}

		/**
		 * Splits an event about several keys. Called only when the mailbox is full.
		 * @return events with one key each, or the event itself
		 */
		default Collection<E> splitByKey(E event) {
			return List.of(event);
		}

		/**
		 * Returns the net effect of several events of one key.
		 * @param first the first of them, which implies the state that the receiver knew
		 * before
		 * @param last the last of them, which holds the current state
		 * @return the event to deliver instead of all of them; {@code null} for none
		 */
		@Nullable E merge(E first, E last);

		/**
		 * Returns whether a merged event says that its key is permanently gone. The
		 * mailbox keeps at most its capacity of such events, so keys that come and go
		 * while the receiver is stuck cannot exhaust memory.
		 * @param merged a merged event
		 * @return whether the event may be dropped when there are too many
		 */
		default boolean isKeyGone(E merged) {
			return false;
		}

		/**
		 * Returns the policy for independent events of negligible size: they are dropped
		 * when the mailbox is full.
		 * @param <E> type of the events
		 */
		static <E> OverflowPolicy<E> dropWhenFull() {
			return new OverflowPolicy<>() {

				@Override
				public @Nullable Object key(E event) {
					return null;
				}

				@Override
				public E merge(E first, E last) {
					return last;
				}

			};
		}

	}

	/**
	 * Limits for waiting events.
	 *
	 * @param events number of events; with 0, events of one key are always merged
	 * @param bytes total size of the events that may be dropped
	 * @param eventsProperty the property that sets the number, if there is one
	 */
	public record Limits(int events, long bytes, @Nullable String eventsProperty) {

		/**
		 * Limits the memory that a stuck receiver costs. By default, a transport receives
		 * no more than this at the same time, which is three of the largest messages.
		 */
		private static final long DEFAULT_BYTES = 64L * 1024 * 1024;

		public Limits(int events, long bytes) {
			this(events, bytes, null);
		}

		/**
		 * Returns limits for a listener of a member.
		 * @param events number of events
		 * @param memory the memory of the member
		 * @return the limits, with at most 64 MiB
		 */
		public static Limits of(int events, MemoryBudget memory) {
			return new Limits(events, Math.min(DEFAULT_BYTES, memory.share(MemoryBudget.Use.LISTENERS).limit()),
					"membership.events.queue-capacity");
		}

		/**
		 * Returns limits with the default number of bytes, 64 MiB.
		 * @param events number of events
		 */
		public static Limits of(int events) {
			return new Limits(events, DEFAULT_BYTES);
		}

		/** Returns the limit that a full mailbox has reached, for the log. */
		String describe(boolean fullByCount) {
			String property = fullByCount ? this.eventsProperty
					: (this.bytes < DEFAULT_BYTES) ? "membership.limits.memory" : null;
			return (fullByCount ? this.events + " events" : this.bytes + " bytes")
					+ ((property != null) ? "; for larger bursts, raise " + property : "");
		}

	}

	private final String name;

	private final Consumer<? super E> receiver;

	private final Executor executor;

	private final Limits limits;

	private final MailboxMetrics metrics;

	private final RunningListeners runningListeners;

	private final LongSupplier nanoClock;

	private final RateLimit dropWarningLimit = new RateLimit(WARN_INTERVAL);

	private final RateLimit blockedWarningLimit = new RateLimit(WARN_INTERVAL);

	/** The waiting events. Also the monitor. */
	private final MergingQueue<E> queue;

	private final Runnable drainTask = this::drain;

	private boolean paused;

	private boolean drainScheduled;

	private boolean closed;

	/**
	 * Whether the receiver has taken an event since {@link #isBacklogged()} last checked.
	 */
	private boolean receiverProgressed;

	private long lastProgressNanos;

	/** When the current delivery was scheduled or began. */
	private long deliveryStartNanos;

	/**
	 * Creates an empty mailbox that is not paused.
	 * @param name follows "the listener" in the log, as "of user events" does
	 * @param receiver called with each event on the executor
	 * @param executor runs the deliveries, and must not reject or drop a task
	 * @param limits limits for waiting events
	 * @param rule merges or drops events when the mailbox is full
	 * @param metrics counts events; may be shared by several mailboxes
	 * @param runningListeners tracks the deliveries, so that a shutdown can wait for them
	 * @param nanoClock monotonic time in nanoseconds
	 */
	public Mailbox(String name, Consumer<? super E> receiver, Executor executor, Limits limits, OverflowPolicy<E> rule,
			MailboxMetrics metrics, RunningListeners runningListeners, LongSupplier nanoClock) {
		this.name = name;
		this.receiver = receiver;
		this.executor = executor;
		this.limits = limits;
		this.metrics = metrics;
		this.runningListeners = runningListeners;
		this.nanoClock = nanoClock;
		this.queue = new MergingQueue<>(limits, rule, metrics);
	}

	/**
	 * Returns the name for the mailbox of a listener that an application may have
	 * supplied. A lambda is named after the class that contains it.
	 * @param events the kind of events, in the words of the guides
	 */
	public static String nameFor(String events, Object listener) {
		Class<?> type = listener.getClass();
		return "of " + events + " (" + (type.isSynthetic() ? type.getNestHost() : type).getName() + ")";
	}

	/**
	 * Adds an event. Events put by one thread are delivered in that order.
	 * @return {@code false} if it was dropped
	 */
	public boolean put(E event) {
		int dropped;
		int waiting;
		boolean start;
		long busyNanos;
		synchronized (this.queue) {
			if (this.closed) {
				return false;
			}
			waiting = this.queue.size();
			dropped = this.queue.add(event);
			busyNanos = this.drainScheduled ? this.nanoClock.getAsLong() - this.deliveryStartNanos : 0;
			start = tryMarkScheduled();
		}
		if (dropped > 0) {
			recordDropped(dropped, waiting);
		}
		else if (busyNanos > WARN_INTERVAL.toNanos()
				&& this.blockedWarningLimit.tryAcquire(this.nanoClock.getAsLong())) {
			logger.warn(
					"The listener {} has not finished an event for {} s, and {} more are waiting. Take a thread dump.",
					this.name, Duration.ofNanos(busyNanos).toSeconds(), depth());
		}
		if (start) {
			this.executor.execute(this.drainTask);
		}
		return dropped == 0;
	}

	/** Pauses the delivery. Events are buffered until {@link #resume()}. */
	public void pause() {
		synchronized (this.queue) {
			this.paused = true;
		}
	}

	/** Resumes the delivery, starting with the events buffered during the pause. */
	public void resume() {
		boolean start;
		synchronized (this.queue) {
			this.paused = false;
			start = tryMarkScheduled();
		}
		if (start) {
			this.executor.execute(this.drainTask);
		}
	}

	/**
	 * Discards later events, and logs the loss of waiting ones. A running call of the
	 * receiver continues. Idempotent.
	 */
	public void close() {
		int discarded;
		synchronized (this.queue) {
			this.closed = true;
			discarded = this.queue.size();
			this.queue.clear();
		}
		if (discarded > 0) {
			logger.warn("Discarded the events that were still waiting for the listener {} when it stopped "
					+ "({} in all). This is normal at shutdown and after a failed startup, and needs no action "
					+ "unless the application must process every event", this.name, discarded);
		}
	}

	/** Returns the number of waiting events; merged ones count once. */
	public int depth() {
		synchronized (this.queue) {
			return this.queue.size();
		}
	}

	/**
	 * Returns whether the producer should wait: the mailbox is over half full, and its
	 * receiver has taken an event in the last five seconds. A receiver that is stuck for
	 * longer must not block the others, so its mailbox overflows instead.
	 * @return whether to apply back pressure
	 */
	public boolean isBacklogged() {
		return isBacklogged(false);
	}

	/**
	 * Like {@link #isBacklogged()}, for a producer that has an additional limit.
	 * @param nearOtherLimit whether to treat the mailbox as over half full
	 */
	public boolean isBacklogged(boolean nearOtherLimit) {
		long now = this.nanoClock.getAsLong();
		synchronized (this.queue) {
			boolean halfFull = nearOtherLimit || this.queue.isHalfFull();
			if (!halfFull || this.receiverProgressed) {
				this.receiverProgressed = false;
				this.lastProgressNanos = now;
			}
			return halfFull && now - this.lastProgressNanos < STUCK_RECEIVER_TIMEOUT.toNanos();
		}
	}

	private boolean tryMarkScheduled() {
		if (this.drainScheduled || this.paused || this.queue.isEmpty()) {
			return false;
		}
		this.drainScheduled = true;
		this.deliveryStartNanos = this.nanoClock.getAsLong();
		return true;
	}

	private void recordDropped(int count, int waiting) {
		long total = this.metrics.recordDropped(count);
		if (!this.dropWarningLimit.tryAcquire(this.nanoClock.getAsLong())) {
			return;
		}
		if (waiting == 0 && this.limits.events() > 0) {
			logger.warn("An event is too large for the listener {}: {} events dropped so far. Its queue holds {}",
					this.name, total, this.limits.describe(false));
		}
		else {
			// A mailbox that always merges has no capacity to report.
			logger.warn("The listener {} is too slow: {} events dropped so far. Its queue holds {}", this.name, total,
					(this.limits.events() > 0) ? this.limits.describe(waiting >= this.limits.events())
							: waiting + " events");
		}
	}

	private void drain() {
		for (int i = 0; i < MAX_BATCH_SIZE; i++) {
			E next = poll();
			if (next == null) {
				return;
			}
			deliver(next);
		}
		this.executor.execute(this.drainTask);
	}

	private @Nullable E poll() {
		synchronized (this.queue) {
			E next = this.paused ? null : this.queue.poll();
			this.drainScheduled = next != null;
			this.receiverProgressed |= next != null;
			this.deliveryStartNanos = this.nanoClock.getAsLong();
			return next;
		}
	}

	private void deliver(E event) {
		try {
			this.runningListeners.run(() -> this.receiver.accept(event));
		}
		catch (Throwable ex) {
			this.metrics.recordFailure();
			logger.error("The listener {} has thrown an exception", this.name, SafeText.printable(ex));
		}
		// Clear the interrupt status, so that it does not affect the next delivery.
		Thread.interrupted();
	}

}
