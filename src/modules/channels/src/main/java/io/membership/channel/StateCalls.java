package io.membership.channel;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.Mailbox;
import io.membership.internal.runtime.MailboxMetrics;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.RateLimit;
import io.membership.internal.runtime.RunningListeners;
import io.membership.internal.wire.Sha256;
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

	private static final long MAX_UNMERGED_BYTES = 4L * ReplicatedState.PAGE_BYTES;

	private static final long PAUSE_BETWEEN_PARTS_NANOS = 500_000L;

	/**
	 * A pending call.
	 *
	 * @param changedMember the member whose change is reported; such a call is never
	 * dropped
	 * @param onDropped runs instead of the work if the mailbox is full
	 */
	private record Call(@Nullable String changedMember, int bytes, Consumer<ReplicatedState> work, Runnable onDropped) {
	}

	/** The size of the parts that wait to be merged. */
	private final AtomicLong unmergedBytes = new AtomicLong();

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(1));

	private final NodeRuntime runtime;

	/** Runs a task directly if the caller is on the event loop. */
	private final Executor eventLoop;

	private final String channelName;

	private final ReplicatedState state;

	private final ChannelMetrics metrics;

	private final @Nullable Mailbox<Call> mailbox;

	private volatile boolean hasDigest;

	StateCalls(NodeRuntime runtime, Executor eventLoop, StateChannelConfig config, ReplicatedState state,
			ChannelMetrics metrics, RunningListeners running) {
		this.runtime = runtime;
		this.eventLoop = eventLoop;
		this.channelName = config.name();
		this.state = state;
		this.metrics = metrics;
		this.mailbox = config.onEventLoop() ? null
				: new Mailbox<>("of channel " + config.name(), this::runCall, runtime.blockingExecutor(),
						Mailbox.Limits.of(MAX_PENDING_CALLS), new CallOverflowPolicy(), new MailboxMetrics(running),
						runtime::nanoTime);
	}

	/** Returns whether the state had a digest after it last merged a difference. */
	boolean hasDigest() {
		return this.hasDigest;
	}

	/**
	 * Returns whether to accept more changes. It also returns true if the state is stuck,
	 * so that its mailbox overflows instead of blocking the senders.
	 */
	boolean isReady() {
		return this.mailbox == null || !this.mailbox.isBacklogged();
	}

	/**
	 * Calls the state.
	 * @param bytes the memory that the call holds while it waits
	 * @param work the call
	 * @param dropped runs instead, on the event loop, if too many calls are waiting
	 */
	void call(int bytes, Consumer<ReplicatedState> work, Runnable dropped) {
		submitCall(new Call(null, bytes, work, dropped));
	}

	/**
	 * Merges a difference, one {@linkplain ReplicatedState#split part} in each task.
	 * @param then receives, on the event loop, whether the state has changed
	 * @param dropped runs instead if too much is waiting
	 */
	void merge(byte[] difference, Consumer<Boolean> then, Runnable dropped) {
		call(difference.length, (replica) -> {
			List<byte[]> parts = replica.split(difference);
			if (parts.size() > 1 && this.unmergedBytes.get() > MAX_UNMERGED_BYTES) {
				this.eventLoop.execute(dropped);
				return;
			}
			mergeNextPart(replica, new ArrayDeque<>(parts), hashState(replica, replica.digest()), then, dropped);
		}, dropped);
	}

	private void mergeNextPart(ReplicatedState replica, Deque<byte[]> parts, byte[] before, Consumer<Boolean> then,
			Runnable dropped) {
		replica.merge(parts.remove());
		if (parts.isEmpty()) {
			byte[] digest = replica.digest();
			this.hasDigest = digest.length > 0;
			boolean changed = !Arrays.equals(before, hashState(replica, digest));
			this.eventLoop.execute(() -> then.accept(changed));
			return;
		}
		int bytes = parts.stream().mapToInt((part) -> part.length).sum();
		this.unmergedBytes.addAndGet(bytes);
		// Use a timer, which unlike a queued task lets the event loop handle I/O first.
		this.eventLoop.execute(() -> this.runtime.schedule(PAUSE_BETWEEN_PARTS_NANOS, () -> {
			this.unmergedBytes.addAndGet(-bytes);
			call(bytes, (same) -> mergeNextPart(same, parts, before, then, dropped), dropped);
		}));
	}

	/** Hashes a digest; a state without one is compared as a whole. */
	static byte[] hashState(ReplicatedState replica, byte[] digest) {
		return Arrays.copyOf(Sha256.of((digest.length > 0) ? digest : replica.snapshot()), ChannelMessage.HASH_BYTES);
	}

	void onMemberChanged(ClusterMember member, boolean known) {
		submitCall(new Call(member.name(), 0, (replica) -> replica.memberChanged(member, known), () -> {
		}));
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
		public long sizeInBytes(Call call) {
			return call.bytes();
		}

		@Override
		public @Nullable Call dropNotification(Call call) {
			StateCalls.this.metrics.increment(Counter.OVERFLOWED);
			call.onDropped().run();
			return null;
		}

		@Override
		public Call merge(Call first, Call last) {
			return last;
		}

	}

}
