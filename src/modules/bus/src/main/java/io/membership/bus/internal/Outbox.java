package io.membership.bus.internal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.Topic;
import io.membership.cluster.Cluster;
import io.membership.cluster.internal.InternalCluster;
import io.membership.internal.runtime.Backlog;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes messages from application threads to a {@link Topic} on the event loop. It
 * bounds the bytes that have not entered the topic's send buffer yet, so that a fast
 * publisher waits instead of overflowing the topic's queue. Messages are held until the
 * {@link FirstContact}. Thread-safe.
 */
final class Outbox {

	/** Exceeded by at most one message, so that small ones cannot starve a large one. */
	private static final long MAX_BYTES = 512 * 1024;

	/** Estimated memory of a waiting message, excluding its content. */
	private static final int OVERHEAD = 128;

	private static final long RETRY_NANOS = 50_000_000L;

	private static final Logger logger = LoggerFactory.getLogger(Outbox.class);

	private final NodeRuntime runtime;

	private final FirstContact contact;

	/** Counts the messages in {@link #queue}; the topic counts its own. */
	private final Backlog backlog;

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition room = this.lock.newCondition();

	/** The messages that the topic has not accepted yet. */
	private final Deque<byte[]> queue = new ArrayDeque<>();

	private final CompletableFuture<@Nullable Void> done = new CompletableFuture<>();

	/** Confined to the event loop. */
	private @Nullable Topic topic;

	private long bytes;

	private int unsent;

	/** The latest messages that were sent while no other member was reachable. */
	private long isolated;

	/** Initially set, so that messages are held. */
	private boolean draining = true;

	private boolean closed;

	Outbox(Cluster cluster) {
		this.runtime = InternalCluster.of(cluster).runtime();
		this.contact = new FirstContact(cluster);
		this.backlog = InternalChannels.of(Channels.of(cluster)).topics().backlog();
	}

	/** Sets the topic, on the event loop and before any other task of this outbox. */
	void open(Topic opened) {
		this.topic = opened;
		this.contact.ended().thenRun(() -> locked(this::drain));
		this.contact.start();
	}

	/** Completes on the event loop when no message waits for the first contact. */
	CompletableFuture<?> released() {
		this.lock.lock();
		try {
			if (this.queue.isEmpty()) {
				return CompletableFuture.completedFuture(null);
			}
			this.runtime.execute(this.contact::hurry);
			return this.contact.ended().copy();
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Queues a message; returns {@code false} if there was no room in time. */
	boolean offer(byte[] message, Duration timeout) {
		if (message.length > Topic.MAX_MESSAGE_BYTES) {
			throw new IllegalArgumentException("A message of " + message.length + " bytes is over the limit of "
					+ Topic.MAX_MESSAGE_BYTES + " bytes");
		}
		this.lock.lock();
		try {
			long left = timeout.toNanos();
			while (!this.closed && this.bytes >= MAX_BYTES) {
				if (left <= 0) {
					return false;
				}
				left = this.room.awaitNanos(left);
			}
			if (this.closed) {
				throw new IllegalStateException("The message was not sent: this member is shutting down");
			}
			add(message);
			return true;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("The message was not sent: interrupted while the send queue was full", ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Queues an empty message even if there is no room. */
	void addEmpty() {
		locked(() -> {
			if (!this.closed) {
				add(new byte[0]);
			}
		});
	}

	private void add(byte[] message) {
		this.queue.add(message);
		this.backlog.add(message.length);
		this.bytes += message.length + OVERHEAD;
		this.unsent++;
		if (this.bytes >= MAX_BYTES && !this.contact.ended().isDone()) {
			this.runtime.execute(this.contact::hurry);
		}
		startDraining();
	}

	/** Accepts no more messages; the result completes when all were acknowledged. */
	CompletableFuture<?> close() {
		locked(() -> {
			if (!this.closed) {
				this.closed = true;
				this.room.signalAll();
				startDraining();
				this.runtime.execute(() -> {
					Objects.requireNonNull(this.topic).close();
					this.contact.ended().complete(null);
				});
			}
		});
		return this.done;
	}

	/** Called when the member has shut down, after which nothing can be sent. */
	void abandon() {
		locked(() -> {
			if (this.unsent > 0) {
				logger.warn("{} remote events were not sent because this member has shut down", this.unsent);
			}
			this.closed = true;
			this.queue.forEach((message) -> this.backlog.remove(message.length));
			this.queue.clear();
			this.room.signalAll();
		});
		this.done.complete(null);
	}

	private void startDraining() {
		if (!this.draining) {
			this.draining = true;
			this.runtime.execute(() -> locked(this::drain));
		}
	}

	private void drain() {
		Topic open = Objects.requireNonNull(this.topic);
		boolean alone = this.contact.isIsolated();
		while (!this.queue.isEmpty()) {
			byte[] message = this.queue.element();
			int size = message.length + OVERHEAD;
			if (!open.send(message, () -> locked(() -> release(size)))) {
				// its queue is smaller than this one only if memory is very limited
				this.runtime.schedule(RETRY_NANOS, () -> locked(this::drain));
				return;
			}
			this.queue.remove();
			this.backlog.remove(message.length);
			this.isolated++;
		}
		this.isolated = alone ? this.isolated : 0;
		this.draining = false;
		if (this.closed) {
			if (this.isolated > 0) {
				logger
					.warn("Shutting down with {} remote events and cache evictions that were published while no other "
							+ "member was reachable. Other members may miss them", this.isolated);
			}
			open.flush(() -> this.runtime.blocking().execute(() -> this.done.complete(null)));
		}
	}

	private void release(int size) {
		boolean wasFull = this.bytes >= MAX_BYTES;
		this.bytes -= size;
		this.unsent--;
		if (wasFull && this.bytes < MAX_BYTES) {
			// after the other messages of this turn, so that a publisher wakes up once
			this.runtime.execute(() -> locked(this.room::signalAll));
		}
	}

	private void locked(Runnable work) {
		this.lock.lock();
		try {
			work.run();
		}
		finally {
			this.lock.unlock();
		}
	}

}
