package io.membership.channel;

import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.runtime.Mailbox;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a {@link ReplicatedState} in order: through a mailbox, or directly if the state
 * runs on the event loop. Confined to the event loop.
 */
final class StateCalls {

	private static final Logger logger = LoggerFactory.getLogger(StateCalls.class);

	private static final int MAX_WAITING = 10_000;

	/**
	 * A pending call.
	 *
	 * @param member the member whose change is reported; such a call is never dropped
	 * @param dropped runs instead of the work if the mailbox is full
	 */
	private record Call(@Nullable String member, int bytes, Consumer<ReplicatedState> work, Runnable dropped) {
	}

	private final String channel;

	private final ReplicatedState state;

	private final ChannelMetrics metrics;

	private final @Nullable Mailbox<Call> mailbox;

	StateCalls(NodeRuntime runtime, StateChannelConfig config, ReplicatedState state, ChannelMetrics metrics) {
		this.channel = config.name();
		this.state = state;
		this.metrics = metrics;
		this.mailbox = config.onEventLoop() ? null
				: new Mailbox<>("of channel " + config.name(), this::run, runtime.blocking(),
						Mailbox.Limits.of(MAX_WAITING), new Rule(), new MailboxMetrics(), runtime::nanoTime);
	}

	/** Returns whether the state keeps up, or is stuck and must not delay the senders. */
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
		submit(new Call(null, bytes, work, dropped));
	}

	void memberChanged(ClusterMember member, boolean known) {
		submit(new Call(member.name(), 0, (replica) -> replica.memberChanged(member, known), () -> {
		}));
	}

	private void submit(Call call) {
		if (this.mailbox != null) {
			this.mailbox.put(call);
		}
		else {
			run(call);
		}
	}

	private void run(Call call) {
		try {
			call.work().accept(this.state);
		}
		catch (RuntimeException ex) {
			this.metrics.increment(Counter.STATE_ERRORS);
			logger.atWarn()
				.addKeyValue("channel", this.channel)
				.setCause(ex)
				.log("The state of channel {} threw an exception", this.channel);
		}
	}

	private final class Rule implements Mailbox.Rule<Call> {

		@Override
		public @Nullable Object key(Call call) {
			return call.member();
		}

		@Override
		public long bytes(Call call) {
			return call.bytes();
		}

		@Override
		public @Nullable Call dropped(Call call) {
			StateCalls.this.metrics.increment(Counter.OVERFLOWED);
			call.dropped().run();
			return null;
		}

		@Override
		public Call merge(Call first, Call last) {
			return last;
		}

	}

}
