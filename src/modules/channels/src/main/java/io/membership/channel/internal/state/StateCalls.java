package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.PagedState;
import io.membership.channel.internal.state.ChannelMemory.Reservation;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.StableHash;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a {@link ReplicatedState} in order: through a mailbox, or directly if the state
 * runs on the event loop. Confined to the event loop.
 */
final class StateCalls {

	private static final Logger logger = LoggerFactory.getLogger(StateCalls.class);

	private static final int MAX_PENDING_CALLS = 10_000;

	/** Estimated size of a waiting call and its callbacks, without their arrays. */
	private static final long CALL_OVERHEAD_BYTES = 400;

	private static final long PAUSE_BETWEEN_PARTS_NANOS = 500_000L;

	/**
	 * A pending call.
	 *
	 * @param changedMember the member whose change is reported; such a call is never
	 * dropped
	 * @param reservation released here if the call is dropped or throws, and otherwise by
	 * the work
	 * @param onDropped runs instead of the work if too much is waiting
	 */
	private record Call(@Nullable String changedMember, Reservation reservation, Consumer<ReplicatedState> work,
			Runnable onDropped) {
	}

	private final RateLimit dropWarningRateLimit = new RateLimit(Duration.ofMinutes(1));

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(1));

	private final NodeRuntime runtime;

	/** Runs a task directly if the caller is on the event loop. */
	private final Executor eventLoop;

	private final String channelName;

	private final ReplicatedState state;

	private final ChannelCounters metrics;

	private final ChannelMemory memory;

	private final @Nullable Mailbox<Call> mailbox;

	/** The reservation of the latest call that computes or merges a difference. */
	private Reservation latestDifference;

	private volatile boolean hasDigest;

	private volatile @Nullable Integer snapshotBytes;

	private volatile int largestDifferenceBytes;

	StateCalls(NodeRuntime runtime, Executor eventLoop, StateChannelConfig config, ReplicatedState state,
			ChannelCounters metrics, ChannelMemory memory, RunningListeners running) {
		this.runtime = runtime;
		this.eventLoop = eventLoop;
		this.channelName = config.name();
		this.state = state;
		this.metrics = metrics;
		this.memory = memory;
		this.latestDifference = memory.new Reservation();
		this.mailbox = config.onEventLoop() ? null
				: new Mailbox<>("of channel " + config.name(), this::runCall, runtime.blockingExecutor(),
						new Mailbox.Limits(MAX_PENDING_CALLS, Long.MAX_VALUE), new CallOverflowPolicy(),
						new MailboxMetrics(), running, runtime::nanoTime);
	}

	/** Returns whether the state had a digest after it last merged a difference. */
	boolean hasDigest() {
		return this.hasDigest;
	}

	boolean isPaged() {
		return this.state instanceof PagedState;
	}

	int cursorAfter(byte[] difference) {
		return (this.state instanceof PagedState paged) ? paged.cursorAfter(difference) : PagedState.START;
	}

	byte[] withCursor(byte[] digest, int cursor) {
		return (this.state instanceof PagedState paged) ? paged.withCursor(digest, cursor) : digest;
	}

	long overflowCount() {
		return (this.state instanceof PagedState paged) ? paged.overflowCount() : 0;
	}

	/** Returns whether another thread has yet to compute or merge a difference. */
	boolean isDifferencePending() {
		return this.mailbox != null && this.latestDifference.isHeld();
	}

	/**
	 * Returns whether to accept more changes. It also returns true if the state is stuck,
	 * so that its mailbox overflows instead of blocking the senders.
	 */
	boolean isReady() {
		return this.mailbox == null || !this.mailbox.isBacklogged(this.memory.isHalfFull());
	}

	/**
	 * Calls the state.
	 * @param bytes the memory that the call holds while it waits
	 * @param work the call
	 * @param dropped runs instead, on the event loop, if too many calls are waiting
	 */
	void call(int bytes, Consumer<ReplicatedState> work, Runnable dropped) {
		Reservation reservation = this.memory.new Reservation();
		Call call = new Call(null, reservation, (replica) -> {
			work.accept(replica);
			reservation.release();
		}, dropped);
		runOrSubmit(call, bytes);
	}

	/**
	 * Computes a small result from the state.
	 * @param then receives it on the event loop
	 * @param dropped runs instead if too many calls are waiting
	 */
	<T> void compute(Function<ReplicatedState, T> work, Consumer<T> then, Runnable dropped) {
		call(0, (replica) -> {
			T result = work.apply(replica);
			this.eventLoop.execute(() -> then.accept(result));
		}, dropped);
	}

	/**
	 * Computes what a peer lacks. A small request can have a large result, so the call
	 * first reserves the size of the largest one so far. Otherwise, replayed requests
	 * could make all channels copy their states at the same time.
	 * @param then receives the local digest and the difference, on the event loop
	 * @param dropped runs instead if too much is waiting
	 */
	void computeDifference(byte[] remoteDigest, BiConsumer<byte[], byte[]> then, Runnable dropped) {
		Reservation reservation = this.memory.new Reservation();
		this.latestDifference = reservation;
		runOrSubmit(new Call(null, reservation, (replica) -> {
			if (this.mailbox != null && !reservation.tryGrow(this.largestDifferenceBytes)) {
				this.eventLoop.execute(() -> dropForLackOfMemory(reservation, dropped));
				return;
			}
			byte[] difference = Objects.requireNonNullElse(replica.difference(remoteDigest), new byte[0]);
			byte[] digest = replica.digest();
			this.largestDifferenceBytes = Math.max(this.largestDifferenceBytes, difference.length + digest.length);
			this.eventLoop.execute(() -> {
				reservation.release();
				then.accept(digest, difference);
			});
		}, dropped), remoteDigest.length);
	}

	private void runOrSubmit(Call call, int bytes) {
		if (this.mailbox == null) {
			runCall(call);
		}
		else {
			submitIfRoom(call, bytes);
		}
	}

	/**
	 * Merges a difference, one {@linkplain ReplicatedState#split part} in each task.
	 * @param retainedBytes the memory that {@code then} holds until it runs
	 * @param forCatchUp whether a member waits for the exchange. Then a state without a
	 * digest counts as unchanged, rather than taking two snapshots on another thread
	 * @param then receives, on the event loop, whether the state has changed
	 * @param dropped runs instead if too much is waiting
	 */
	void merge(byte[] difference, int retainedBytes, boolean forCatchUp, Consumer<Boolean> then, Runnable dropped) {
		Reservation reservation = this.memory.new Reservation();
		this.latestDifference = reservation;
		submitIfRoom(new Call(null, reservation, (replica) -> {
			Deque<byte[]> parts = new ArrayDeque<>(replica.split(difference));
			reservation
				.resize(CALL_OVERHEAD_BYTES + retainedBytes + parts.stream().mapToLong((part) -> part.length).sum());
			byte[] digest = replica.digest();
			boolean compare = digest.length > 0 || !forCatchUp || this.mailbox == null;
			mergeNextPart(replica, parts, compare ? hashState(replica, digest) : null, reservation, then, dropped);
		}, dropped), difference.length + retainedBytes);
	}

	private void mergeNextPart(ReplicatedState replica, Deque<byte[]> parts, byte @Nullable [] before,
			Reservation reservation, Consumer<Boolean> then, Runnable dropped) {
		replica.merge(parts.remove());
		if (parts.isEmpty()) {
			byte[] digest = replica.digest();
			this.hasDigest = digest.length > 0;
			boolean changed = (before != null) ? !Arrays.equals(before, hashState(replica, digest)) : this.hasDigest;
			this.eventLoop.execute(() -> {
				// Release first, because the callback needs the room for its next call.
				reservation.release();
				then.accept(changed);
			});
			return;
		}
		Call next = new Call(null, reservation,
				(same) -> mergeNextPart(same, parts, before, reservation, then, dropped), dropped);
		// Use a timer, which unlike a queued task lets the event loop handle I/O first.
		this.eventLoop.execute(() -> this.runtime.schedule(PAUSE_BETWEEN_PARTS_NANOS, () -> submitCall(next)));
	}

	/** Hashes a digest; a state without one is compared as a whole. */
	byte[] hashState(ReplicatedState replica, byte[] digest) {
		byte[] compared = (digest.length > 0) ? digest : replica.snapshot();
		this.snapshotBytes = (digest.length > 0) ? null : compared.length;
		return Arrays.copyOf(StableHash.sha256(compared), ChannelMessage.HASH_BYTES);
	}

	/** Returns the size of a state without a digest when it was last compared. */
	@Nullable Integer snapshotBytes() {
		return this.snapshotBytes;
	}

	void onMemberChanged(ClusterMember member, boolean known) {
		submitCall(new Call(member.name(), this.memory.new Reservation(),
				(replica) -> replica.memberChanged(member, known), () -> {
				}));
	}

	/**
	 * Submits a call, or drops it for lack of memory. A state on the event loop, such as
	 * the catalog, cannot be stuck. It may always merge one difference, so that stuck
	 * channels cannot starve it.
	 */
	private void submitIfRoom(Call call, int bytes) {
		if (this.memory.hasRoomFor(CALL_OVERHEAD_BYTES + bytes) || (this.mailbox == null && this.memory.isEmpty())) {
			call.reservation().resize(CALL_OVERHEAD_BYTES + bytes);
			submitCall(call);
		}
		else {
			dropForLackOfMemory(call.reservation(), call.onDropped());
		}
	}

	private void dropForLackOfMemory(Reservation reservation, Runnable onDropped) {
		if (this.dropWarningRateLimit.tryAcquire(this.runtime.nanoTime())) {
			logger.warn(
					"Channel {} drops messages until a later exchange, because those that wait for a state fill their share of membership.limits.memory",
					this.channelName);
		}
		dropCall(reservation, onDropped);
	}

	private void dropCall(Reservation reservation, Runnable onDropped) {
		reservation.release();
		this.metrics.increment(Counter.OVERFLOWED);
		onDropped.run();
	}

	private void submitCall(Call call) {
		if (this.mailbox != null) {
			this.mailbox.put(call);
		}
		else {
			runCall(call);
		}
	}

	private void runCall(Call call) {
		try {
			call.work().accept(this.state);
		}
		catch (Throwable ex) {
			call.reservation().release();
			if (this.warningRateLimit.tryAcquire(this.runtime.nanoTime())) {
				logger.warn("The state of channel {} threw an exception", this.channelName, SafeText.printable(ex));
			}
		}
	}

	private final class CallOverflowPolicy implements Mailbox.OverflowPolicy<Call> {

		@Override
		public @Nullable Object key(Call call) {
			return call.changedMember();
		}

		@Override
		public @Nullable Call dropNotification(Call call) {
			dropCall(call.reservation(), call.onDropped());
			return null;
		}

		@Override
		public Call merge(Call first, Call last) {
			return last;
		}

	}

}
