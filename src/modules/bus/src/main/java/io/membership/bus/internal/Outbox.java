package io.membership.bus.internal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.membership.MemberStatus;
import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.Topic;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.cluster.Cluster;
import io.membership.gossip.ArrivalState;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes messages from application threads to a {@link Topic} on the event loop. It
 * bounds the bytes that have not entered the topic's send buffer yet, so that a fast
 * publisher waits instead of overflowing the topic's queue. Messages are held while the
 * member is alone and its {@code Arrival} is still searching, unless that would block a
 * publisher. Thread-safe.
 * <p>
 * An early copy is the first of the two sends of a cache eviction in a transaction. Its
 * publisher must not wait, so the copy waits instead.
 */
@SuppressWarnings("ArrayAsKeyOfSetOrMap") // A message is identified by its array.
final class Outbox {

	/**
	 * Publishers wait once this many bytes are unsent. Below that, a message of any size
	 * is accepted, so that small messages cannot starve a large one.
	 */
	private static final long MAX_BYTES = 512 * 1024;

	/** Estimated memory of a waiting message, excluding its content. */
	private static final int MESSAGE_OVERHEAD_BYTES = 128;

	/** The share of the early copies, so that neither they nor the publishers starve. */
	private static final long MAX_EARLY_COPY_BYTES = MAX_BYTES / 2;

	private static final long RETRY_NANOS = 50_000_000L;

	private static final Logger logger = LoggerFactory.getLogger(Outbox.class);

	private final NodeRuntime runtime;

	private final InternalCluster cluster;

	/** Counts the messages in {@link #queue}; the topic counts its own. */
	private final BacklogCounter backlog;

	private final TopicMetrics metrics;

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition notFull = this.lock.newCondition();

	/** The messages that the topic has not accepted yet. */
	private final Deque<byte[]> queue = new ArrayDeque<>();

	/**
	 * The early copies that wait for room. They need no limit, because their transactions
	 * hold the same arrays.
	 */
	private final SequencedSet<byte[]> waitingEarlyCopies = new LinkedHashSet<>();

	/** The unsent messages that are early copies. */
	private final Set<byte[]> queuedEarlyCopies = new HashSet<>();

	private final CompletableFuture<@Nullable Void> closeCompleted = new CompletableFuture<>();

	private final CompletableFuture<@Nullable Void> receiversKnown = new CompletableFuture<>();

	/** Confined to the event loop. */
	private @Nullable Topic topic;

	private long unsentBytes;

	private long queuedEarlyCopyBytes;

	private int unsentMessages;

	/** The number of consecutive messages sent while no other member was reachable. */
	private long messagesSentWhileIsolated;

	private boolean holding = true;

	private volatile boolean hasAcceptedMessage;

	private volatile boolean hasSeenPeer;

	/** Whether a call of {@link #drainToTopic} is pending. */
	private boolean draining;

	private volatile boolean closed;

	Outbox(Cluster cluster) {
		this.runtime = InternalCluster.of(cluster).runtime();
		this.cluster = InternalCluster.of(cluster);
		this.backlog = InternalChannels.of(Channels.of(cluster)).topics().backlog();
		this.metrics = InternalChannels.of(Channels.of(cluster)).metrics();
	}

	/** Sets the topic, on the event loop and before any other task of this outbox. */
	void open(Topic opened) {
		this.topic = opened;
		opened.setRetaining(true);
		InternalMemberlist memberlist = this.cluster.memberlist();
		CompletableFuture<?> peer = memberlist.onArrival((arrival) -> arrival.whenPresent(2))
			.thenRun(() -> this.hasSeenPeer = true);
		// The first peers may be newcomers too, so keep the messages for the cluster.
		CompletableFuture<?> searchEnded = memberlist.onArrival((arrival) -> arrival.whenDecided()
			.handle((state, failure) -> null)
			.thenRun(() -> opened.setRetaining(false)));
		CompletableFuture.anyOf(peer, searchEnded).thenRun(() -> runWithLock(this::releaseHeldMessages));
		searchEnded.whenComplete((done, failure) -> this.receiversKnown.complete(null));
		this.runtime.schedule(memberlist.config().seeds().grace().toNanos(), () -> this.receiversKnown.complete(null));
	}

	/**
	 * Completes when the messages so far need not wait for the cluster any longer. A peer
	 * is not enough for that, because it may be a newcomer too. The search can outlast
	 * its grace period, but this wait does not. Never fails.
	 */
	CompletableFuture<?> whenReceiversKnown() {
		return this.hasAcceptedMessage ? this.receiversKnown.copy() : CompletableFuture.completedFuture(null);
	}

	/** Queues a message; returns {@code false} if there was no room in time. */
	boolean offer(byte[] message, Duration timeout) {
		if (message.length > Topic.MAX_MESSAGE_BYTES) {
			throw new IllegalArgumentException("A message of " + message.length + " bytes is over the limit of "
					+ Topic.MAX_MESSAGE_BYTES + " bytes");
		}
		this.lock.lock();
		try {
			this.waitingEarlyCopies.remove(message);
			long left = timeout.toNanos();
			while (!this.closed && this.unsentBytes >= MAX_BYTES) {
				if (left <= 0) {
					return false;
				}
				left = this.notFull.awaitNanos(left);
			}
			if (this.closed) {
				throw new IllegalStateException("The message was not sent: this member is shutting down");
			}
			enqueueMessage(message);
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

	/**
	 * Queues a message as soon as the early copies have room, without blocking. The
	 * caller must {@linkplain #offer offer} the same array later, which cancels a waiting
	 * copy.
	 */
	void enqueueEarlyCopy(byte[] message) {
		runWithLock(() -> {
			this.waitingEarlyCopies.add(message);
			admitEarlyCopies();
		});
	}

	private void admitEarlyCopies() {
		while (!this.closed && !this.waitingEarlyCopies.isEmpty() && this.queuedEarlyCopyBytes < MAX_EARLY_COPY_BYTES) {
			byte[] oldest = this.waitingEarlyCopies.removeFirst();
			this.queuedEarlyCopies.add(oldest);
			this.queuedEarlyCopyBytes += oldest.length + MESSAGE_OVERHEAD_BYTES;
			enqueueMessage(oldest);
		}
	}

	/** Queues an empty message even if there is no room. */
	void enqueueLossMarker() {
		runWithLock(() -> {
			if (!this.closed) {
				enqueueMessage(new byte[0]);
			}
		});
	}

	private void enqueueMessage(byte[] message) {
		this.queue.add(message);
		this.backlog.add(message.length);
		this.unsentBytes += message.length + MESSAGE_OVERHEAD_BYTES;
		this.unsentMessages++;
		this.hasAcceptedMessage = true;
		this.holding &= this.unsentBytes < MAX_BYTES;
		startDraining();
	}

	/**
	 * Accepts no more messages; the result completes when all were acknowledged or the
	 * member has shut down.
	 */
	CompletableFuture<?> close() {
		runWithLock(() -> {
			if (!this.closed) {
				this.closed = true;
				this.notFull.signalAll();
				this.holding = false;
				startDraining();
				this.runtime.execute(() -> Objects.requireNonNull(this.topic).close());
			}
		});
		return this.closeCompleted;
	}

	boolean isClosed() {
		return this.closed;
	}

	/** Called when the member has shut down, after which nothing can be sent. */
	void discardUnsentMessages() {
		runWithLock(() -> {
			if (this.unsentMessages > 0) {
				logger.warn("{} remote events were not sent because this member has shut down", this.unsentMessages);
			}
			this.closed = true;
			this.queue.forEach((message) -> this.backlog.remove(message.length));
			this.metrics.recordUnsent(this.queue.size());
			this.queue.clear();
			this.notFull.signalAll();
		});
		this.closeCompleted.complete(null);
	}

	private void releaseHeldMessages() {
		if (this.holding) {
			this.holding = false;
			startDraining();
		}
	}

	private void startDraining() {
		if (!this.holding && !this.draining) {
			this.draining = true;
			this.runtime.execute(() -> runWithLock(this::drainToTopic));
		}
	}

	private void drainToTopic() {
		Topic open = Objects.requireNonNull(this.topic);
		boolean alone = isIsolated();
		while (!this.queue.isEmpty()) {
			byte[] message = this.queue.element();
			if (!open.send(message, () -> runWithLock(() -> onMessageSent(message)))) {
				// The topic's queue is full. This happens only if the memory budget makes
				// that queue smaller than this outbox.
				this.runtime.schedule(RETRY_NANOS, () -> runWithLock(this::drainToTopic));
				return;
			}
			this.queue.remove();
			this.backlog.remove(message.length);
			this.messagesSentWhileIsolated++;
		}
		this.messagesSentWhileIsolated = alone ? this.messagesSentWhileIsolated : 0;
		this.draining = false;
		if (this.closed) {
			if (this.messagesSentWhileIsolated > 0) {
				logger
					.warn("Shutting down with {} remote events and cache evictions that were published while no other "
							+ "member was reachable. Other members may miss them", this.messagesSentWhileIsolated);
			}
			open.flush(() -> this.runtime.blockingExecutor().execute(() -> this.closeCompleted.complete(null)));
		}
	}

	/** Returns whether members are expected that a message would not reach now. */
	private boolean isIsolated() {
		InternalMemberlist memberlist = this.cluster.memberlist();
		if (!this.hasSeenPeer && memberlist.arrivalState() == ArrivalState.FIRST) {
			return !memberlist.config().seeds().isEmpty();
		}
		return !memberlist.arrivalState().isEstablished()
				|| (this.cluster.count(MemberStatus.FAILED) > 0 && this.cluster.allMembers()
					.stream()
					.noneMatch((member) -> member.isPresent() && !member.name().equals(this.cluster.name())));
	}

	private void onMessageSent(byte[] message) {
		int size = message.length + MESSAGE_OVERHEAD_BYTES;
		boolean wasFull = this.unsentBytes >= MAX_BYTES;
		this.unsentBytes -= size;
		this.unsentMessages--;
		if (wasFull && this.unsentBytes < MAX_BYTES) {
			// Signal in a later task, when the topic has sent the rest of its batch.
			// Otherwise, a blocked publisher would wake up for each message.
			this.runtime.execute(() -> runWithLock(this.notFull::signalAll));
		}
		if (this.queuedEarlyCopies.remove(message)) {
			this.queuedEarlyCopyBytes -= size;
			admitEarlyCopies();
		}
	}

	private void runWithLock(Runnable work) {
		this.lock.lock();
		try {
			work.run();
		}
		finally {
			this.lock.unlock();
		}
	}

}
