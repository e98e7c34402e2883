package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.StateChannel;
import io.membership.channel.internal.Audience;
import io.membership.channel.internal.state.ChannelMessage.Difference;
import io.membership.channel.internal.state.ChannelMessage.Digest;
import io.membership.channel.internal.state.ChannelMessage.Request;
import io.membership.channel.internal.state.ChannelMessage.Summary;
import io.membership.channel.internal.state.ChannelMessage.Unavailable;
import io.membership.channel.internal.topic.Topic;
import io.membership.channel.internal.topic.Topics;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.Futures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One channel in one run of a member. Builds its parts, and passes each message and each
 * call to the part that it concerns: changes go through the {@link ChangeSender}, and the
 * {@link StateTransfer} recovers missed ones. Confined to the event loop, except for the
 * methods that {@link DefaultStateChannel} calls.
 */
final class Channel implements Topic.Listener, ChangeSender.Listener, StateTransfer.Listener, CatchUp.Listener {

	private static final Logger logger = LoggerFactory.getLogger(Channel.class);

	/** Only a backstop, because the leave has its own timeout. */
	private static final Duration MAX_LEAVE_DURATION = Duration.ofMinutes(10);

	/** The part of a flush's timeout in which acknowledgments must make progress. */
	private static final int STALL_DIVISOR = 20;

	/** Longer than it takes to declare a silent member failed. */
	private static final Duration MAX_STALL = Duration.ofMinutes(1);

	private final ChannelContext context;

	private final Audience audience;

	private final ChangeSender changes;

	private final MessageSender sender;

	private final StateTransfer transfer;

	private final CatchUp catchUp;

	private final Handover handover;

	private final Repair repair;

	private final Responder responder;

	private final Consumer<Channel> onClose;

	private @Nullable Topic topic;

	private boolean closed;

	/** Whether the handover that precedes the leave has not ended. */
	private boolean handingOver;

	Channel(ExtensionHost host, ChannelTransport transport, AtomicLong waitingBytes, ChannelDefinition definition,
			Consumer<Channel> onClose) {
		StateCalls stateCalls = new StateCalls(host.runtime(), this::runOnEventLoop, definition.config(),
				definition.state(), definition.metrics(), new ChannelMemory(host.memory()), host.runningListeners());
		this.audience = definition.audience();
		this.context = new ChannelContext(host, definition.config(), definition.metrics(),
				new Holders(host, this.audience), stateCalls, () -> this.closed);
		this.changes = new ChangeSender(this.context, waitingBytes, this::runOnEventLoop, this);
		this.sender = new MessageSender(this.context, transport, this::onMessageEnded);
		this.transfer = new StateTransfer(this.context, this.sender, this);
		this.catchUp = new CatchUp(this.context, this.transfer, this);
		this.handover = new Handover(this.context, this.transfer, this.changes);
		this.repair = new Repair(this.context, this.transfer, this.catchUp);
		this.responder = new Responder(this.context, this.transfer, this.catchUp);
		this.onClose = onClose;
	}

	String name() {
		return this.context.name();
	}

	void open(Topics topics) {
		this.topic = topics.open(Topic.STATE_PREFIX + name(), Topic.Kind.STATE, this);
		this.changes.open(this.topic);
		List<ClusterMember> members = this.context.host().members();
		members.forEach((member) -> this.context.holders().update(member, true));
		this.catchUp.start();
		this.repair.start(() -> {
			this.transfer.removeExpired();
			this.responder.removeExpired();
		});
		members.forEach((member) -> this.context.stateCalls().onMemberChanged(member, true));
		if (!this.context.holders().present().isEmpty()) {
			this.repair.exchangeSoon();
		}
	}

	void close() {
		runOnEventLoop(() -> {
			if (!this.closed && this.topic != null) {
				this.closed = true;
				reportUnconfirmedChanges();
				this.topic.close();
				this.catchUp.close();
				this.handover.close();
				this.onClose.accept(this);
			}
		});
	}

	void broadcast(byte[] change) {
		this.changes.broadcast(change);
	}

	/**
	 * See {@link StateChannel#flush()}. It waits for the fetch, which carries the changes
	 * that were made without any receiver.
	 */
	CompletableFuture<@Nullable Void> flush(Duration timeout) {
		return this.context.host().loopCalls().call((result) -> runOnEventLoop(() -> {
			// Another thread may have yet to queue the task that covers the caller's
			// change.
			this.changes.deferSkippedChanges();
			whenFetched().thenCompose((_) -> flushChanges(timeout)).whenComplete((_, failure) -> {
				if (failure != null) {
					result.fail(Futures.unwrapCompletionException(failure));
				}
				else {
					result.complete(null);
				}
			});
		}));
	}

	/**
	 * The handover is cheap once the topic has delivered the changes, so it goes first
	 * only if the topic cannot deliver them. Once a holder has merged them, a receiver
	 * that has stalled no longer matters.
	 */
	private CompletableFuture<?> flushChanges(Duration timeout) {
		boolean deferred = this.handover.hasDeferredChanges();
		if (!this.audience.confirmsFlush()) {
			return deferred ? this.handover.start(timeout).thenCompose((_) -> this.changes.whenAcknowledged())
					: this.changes.whenAcknowledged();
		}
		Duration period = timeout.dividedBy(STALL_DIVISOR);
		if (deferred || !this.handover.hasUnconfirmedChanges()) {
			return (deferred ? this.handover.start(timeout) : this.handover.latestResult())
				.thenCompose((merged) -> merged ? this.changes.whenAcknowledgedOrStalled(period) : awaitAllReceivers());
		}
		return this.changes.whenAcknowledgedOrStalled(period)
			.thenCompose((_) -> this.handover.start(timeout.minus(period.multipliedBy(2))))
			.thenCompose((merged) -> merged ? CompletableFuture.completedFuture(null) : awaitAllReceivers());
	}

	/** A member that only TCP reaches stays alive, and never acknowledges. */
	private CompletableFuture<@Nullable Void> awaitAllReceivers() {
		CompletableFuture<@Nullable Void> acknowledged = this.changes.whenAcknowledged();
		return this.changes.whenDoneOrStalled(acknowledged, MAX_STALL)
			.thenCompose((_) -> acknowledged.isDone() ? acknowledged
					: CompletableFuture
						.failedFuture(new TimeoutException("A member has acknowledged no change of channel '" + name()
								+ "' for a minute. The log names it")));
	}

	/** Completes when this member may leave without taking any of the state with it. */
	CompletableFuture<?> handOverBeforeLeave() {
		this.responder.onLeave();
		this.handover.onLeave();
		if (!this.catchUp.hasState() && this.transfer.localChangeCount() == 0) {
			return this.changes.whenResyncSent();
		}
		this.handingOver = true;
		return this.handover.start(MAX_LEAVE_DURATION).handle((merged, failure) -> {
			this.handingOver = false;
			if (!Boolean.TRUE.equals(merged) && !this.closed && !this.context.config().onEventLoop()) {
				logEndOfState(failure);
			}
			return this.changes.whenResyncSent();
		}).thenCompose((resync) -> resync);
	}

	private void logEndOfState(@Nullable Throwable failure) {
		if (failure == null) {
			logger.info("No remaining member has channel {} open, so its state ends with this one", name());
		}
		else {
			logger.warn("This member leaves, and changes may be lost. {}", failure.getMessage());
		}
	}

	void reportUnconfirmedChanges() {
		if (this.handingOver || this.handover.hasDeferredChanges()) {
			logger.warn("Channel {} ends before another member has confirmed its state, so changes may be lost. {} {}",
					name(),
					this.handingOver ? "Raise membership.leave.timeout." : "Flush it, or leave the cluster first.",
					this.context.adviseOnSize());
		}
	}

	/** Any thread. */
	boolean isCaughtUp() {
		return this.catchUp.hasState();
	}

	/** Any thread. */
	boolean isComplete() {
		return isCaughtUp() && this.catchUp.isComplete();
	}

	/** Any thread. */
	@Nullable Integer snapshotBytes() {
		return this.context.stateCalls().snapshotBytes();
	}

	/** Any thread. */
	double usage() {
		Integer bytes = snapshotBytes();
		return (bytes != null) ? bytes / (double) this.context.sizeLimit() : Double.NaN;
	}

	CompletableFuture<@Nullable Void> whenFetched() {
		return this.catchUp.whenFetched();
	}

	CompletableFuture<Boolean> catchUp(Duration timeout) {
		return this.context.host().loopCalls().call((result) -> runOnEventLoop(() -> {
			if (this.closed) {
				result.complete(false);
			}
			else {
				this.catchUp.call(timeout.toNanos()).whenComplete(result::completeOrFail);
			}
		}));
	}

	void exchangeSoon() {
		runOnEventLoop(this.repair::exchangeSoon);
	}

	void exchangeSoon(String member) {
		runOnEventLoop(() -> this.repair.exchangeSoon(member));
	}

	void onMemberChanged(ClusterMember member, boolean known) {
		if (this.context.holders().update(member, known)) {
			this.repair.onMemberAppeared(member.name());
		}
		else if (this.context.holders().get(member.name()) == null) {
			this.catchUp.onMemberGone(member.name());
			this.handover.onMemberGone(member.name());
			this.responder.onChangeMissed(member.name());
		}
		this.context.stateCalls().onMemberChanged(member, known);
	}

	// The messages of exchanges

	void receive(ChannelMessage message, int bytes) {
		this.context.metrics().add(Counter.BYTES_RECEIVED, bytes);
		if (this.sender.refuseIfOversized(bytes)) {
			return;
		}
		if (!(message instanceof Unavailable reply) || reply.open()) {
			this.context.holders().onChannelUsedBy(message.sender());
		}
		switch (message) {
			case Summary summary -> {
				this.repair.deferExchangeIfAbsent(summary.sender());
				this.catchUp.onSummary(summary.sender());
				this.responder.onSummary(summary);
			}
			case Request request -> {
				this.handover.onRequest(request.sender());
				this.responder.onRequest(request);
			}
			case Digest digest -> {
				if (!this.catchUp.onDigest(digest) && !this.handover.onDigest(digest)) {
					this.repair.onDigest(digest);
				}
			}
			case Difference reply when reply.last() -> this.transfer.onReply(reply);
			case Difference difference -> this.responder.onDifference(difference);
			case Unavailable reply -> {
				boolean first = !reply.open() && this.context.holders().onDeclined(reply.sender());
				this.catchUp.onDeclined(reply);
				this.handover.onDeclined(reply);
				this.repair.onDeclined(reply, first);
			}
		}
	}

	// The messages of the topic

	@Override
	public void onMessage(Topic.Delivery delivery) {
		byte[] message = delivery.payload();
		String from = delivery.sender();
		ChannelCounters metrics = this.context.metrics();
		metrics.add(Counter.BYTES_RECEIVED, message.length);
		this.context.holders().onChannelUsedBy(from);
		if (message.length == 1 && message[0] == ChangeSender.TYPE_RESYNC) {
			this.repair.exchangeSoon(from);
		}
		else if (message.length == 0 || message[0] != ChangeSender.TYPE_CHANGE) {
			metrics.increment(Counter.REFUSED);
		}
		else if (this.sender.refuseIfOversized(message.length - 1)) {
			this.responder.onChangeMissed(from);
		}
		else {
			metrics.increment(Counter.CHANGES_RECEIVED);
			this.responder.onChangeReceived(from);
			this.catchUp.onChannelUsed();
			// A change can arrive before gossip has delivered its sender's channels tag.
			// The state may reject a change from a member that it does not know yet, so
			// exchange states with the sender once it appears.
			this.repair.deferExchangeIfAbsent(from);
			byte[] change = Arrays.copyOfRange(message, 1, message.length);
			this.context.stateCalls()
				.call(change.length, (replica) -> replica.merge(change), () -> onMessagesLost(from, 1));
		}
	}

	@Override
	public void onMessagesLost(String from, long count) {
		this.responder.onChangeMissed(from);
		this.repair.exchangeSoon(from);
	}

	@Override
	public boolean isReady() {
		return this.context.stateCalls().isReady();
	}

	@Override
	public boolean isReceiver(String member) {
		return this.context.holders().isInScope(member);
	}

	// What the earlier parts report to the later ones

	@Override
	public void onLocalChange() {
		this.transfer.onLocalChange();
		this.handover.onLocalChange();
		this.catchUp.onLocalChange();
	}

	@Override
	public void onChangeDeferred() {
		this.handover.onChangeDeferred();
	}

	@Override
	public void onAcknowledgmentsStalled() {
		this.repair.exchangeSoon();
	}

	private void onMessageEnded(boolean delivered) {
		this.repair.onMessageEnded(delivered);
	}

	@Override
	public void onPageReceived() {
		this.catchUp.onPageReceived();
	}

	@Override
	public void onMerged(StateTransfer.Merged merged) {
		if (merged.page()) {
			this.catchUp.onPageMerged(merged);
		}
		// Under steady writes, each follow-up would otherwise cause more of them.
		if (merged.changedByPeer()) {
			this.repair.scheduleFollowUps();
		}
	}

	@Override
	public void onDropped() {
		this.repair.exchangeSoon();
	}

	@Override
	public void onCatchUpEnded() {
		this.repair.onCatchUpEnded();
	}

	/** Runs a task on the event loop, after the channel has been opened there. */
	void runOnEventLoop(Runnable work) {
		if (this.context.runtime().inEventLoop() && this.topic != null) {
			work.run();
		}
		else {
			this.context.runtime().execute(work);
		}
	}

}
