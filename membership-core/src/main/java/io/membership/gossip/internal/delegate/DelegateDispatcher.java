package io.membership.gossip.internal.delegate;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.ConflictDelegate;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.MergeDelegate;
import io.membership.gossip.PingDelegate;
import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.Subscribers;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Notifies listeners, and passes calls of the delegates to the {@link DelegateLayer}. The
 * merge delegate is an exception: see {@link VetoRunner}. Skips absent delegates.
 * Confined to the event loop.
 */
public final class DelegateDispatcher {

	private final NodeContext context;

	private final Delegates delegates;

	private final Subscribers<Notice> subscribers;

	private final VetoRunner vetoRunner;

	private final DelegateLayer layer;

	private final ObserverNotifier observerNotifier;

	private final Mailbox<Notice> applicationMailbox;

	/** The user delegate, if it does anything with the states of other members. */
	private final @Nullable UserDelegate stateReceiver;

	private volatile boolean joiningLargeCluster;

	/**
	 * Creates the dispatcher.
	 * @param layer creates the layer, given the mailbox for calls of the application
	 */
	public DelegateDispatcher(NodeContext context, Delegates delegates, Subscribers<Notice> subscribers,
			RunningListeners delegateCalls, Function<Mailbox<Notice>, DelegateLayer> layer) {
		this.context = context;
		this.delegates = delegates;
		this.subscribers = subscribers;
		this.vetoRunner = new VetoRunner(context, delegateCalls);
		this.observerNotifier = new ObserverNotifier(context, delegates.observer());
		this.applicationMailbox = new Mailbox<>("that calls the delegates",
				(notice) -> delegateCalls.run(() -> call(delegates, notice)), context.runtime().blockingExecutor(),
				Mailbox.Limits.of(context.config().eventQueueCapacity(), context.memory()), new Notice.OverflowRule(),
				context.metrics().listenerMetrics(), context.runningListeners(), context::now);
		this.layer = layer.apply(this.applicationMailbox);
		UserDelegate user = delegates.user();
		this.stateReceiver = (user != null && overridesMerge(user)) ? user : null;
	}

	private static boolean overridesMerge(UserDelegate delegate) {
		try {
			return delegate.getClass()
				.getMethod("mergeRemoteState", byte[].class, boolean.class)
				.getDeclaringClass() != UserDelegate.class;
		}
		catch (NoSuchMethodException | LinkageError ex) {
			// A native image may lack the metadata. Waiting for a state is the safe
			// guess.
			return true;
		}
	}

	public Level memberChangeLogLevel() {
		return this.layer.memberChangeLogLevel();
	}

	/**
	 * Returns whether a join that adds many members is being merged. During that time,
	 * new members are not logged individually, and the protocol layer adopts only the
	 * clocks of the remote state. Thread-safe.
	 */
	public boolean isJoiningLargeCluster() {
		return this.joiningLargeCluster;
	}

	/** Called before a join that adds many members is merged in slices. */
	public void beginLargeJoin(byte[] userState) {
		this.joiningLargeCluster = true;
		this.layer.onLargeJoin(() -> mergeUserState(userState, true));
	}

	public void endLargeJoin() {
		this.joiningLargeCluster = false;
	}

	public void publishMemberEvent(MemberChange type, Member member) {
		this.layer.onMemberChanged(member, true);
		Notice change = new Notice.Change(new MemberlistEvent(type, member));
		if (this.delegates.events() != null) {
			this.layer.deliver(change);
		}
		this.subscribers.publish(change);
	}

	/** Reports that a failure has been confirmed later. Listeners get no second event. */
	public void reportConfirmedFailure(Member member) {
		this.layer.onFailureConfirmed(member);
	}

	public void reportRemoval(Member member) {
		this.layer.onMemberChanged(member, false);
	}

	/** Runs an application callback that takes no data. Thread-safe. */
	public void enqueueCallback(Runnable callback) {
		this.applicationMailbox.put(new Notice.Call(callback, 0));
	}

	/** Delivers a message sent by another member's application. */
	public void deliverUserMessage(byte[] payload) {

		Notice message = new Notice.Message(payload);
		if (this.delegates.user() != null) {
			this.layer.deliver(message);
		}
		this.subscribers.publish(message);
	}

	/**
	 * Delivers the state of another member's application.
	 * @return completes on any thread with whether the delegate has merged it, or had
	 * nothing to merge
	 */
	public CompletableFuture<Boolean> mergeUserState(byte[] state, boolean join) {
		UserDelegate user = this.stateReceiver;
		if (user == null || state.length == 0) {
			return CompletableFuture.completedFuture(true);
		}
		CompletableFuture<Boolean> merged = new CompletableFuture<>();
		Notice call = new Notice.Call(() -> {
			try {
				user.mergeRemoteState(state, join);
				merged.complete(true);
			}
			finally {
				merged.complete(false);
			}
		}, state.length);
		if (!this.layer.deliver(call)) {
			merged.complete(false);
		}
		return merged;
	}

	/** Returns whether the application merges the states of other members. */
	public boolean mergesState() {
		return this.stateReceiver != null && this.layer.needsStateToStart();
	}

	/** See {@link DelegateLayer#collectState}. Without a delegate, it is immediate. */
	public void collectUserState(boolean join, boolean refusable, Consumer<UserState> consumer) {
		UserDelegate user = this.delegates.user();
		if (user == null) {
			consumer.accept(new UserState(new byte[0], true));
		}
		else {
			this.layer.collectState(user, join, refusable, consumer);
		}
	}

	/**
	 * Asks the merge delegate.
	 * @param members creates the members of the other side, if there is a delegate
	 * @param answer receives the reason for a veto, or {@code null}; called on the event
	 * loop, immediately if there is no delegate
	 */
	public void checkMergeVeto(Supplier<List<Member>> members, Consumer<@Nullable String> answer) {
		MergeDelegate merge = this.delegates.merge();
		if (merge == null) {
			answer.accept(null);
			return;
		}
		List<Member> asked = members.get();
		this.vetoRunner.callDelegateAsync(() -> merge.vetoMerge(asked), answer);
	}

	/** Reports that another address claims the name of a known node. */
	public void reportConflict(NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		ConflictDelegate conflict = this.delegates.conflict();
		if (conflict == null) {
			return;
		}
		Member existing = node.member();
		Member other = new DefaultMember(alive.node(), address, MemberStatus.ALIVE, WireBytes.orEmpty(alive.meta()),
				alive.incarnation(), VersionRules.ofWireOrUnknown(alive.vsn()), this.context.runtime().wallClock());
		dispatchCall(() -> conflict.conflict(existing, other), 0);
	}

	/** Reports a direct ping that was answered. */
	public void reportPing(NodeRecord node, Duration roundTrip, byte @Nullable [] payload) {
		this.observerNotifier.reportRoundTrip(roundTrip);
		PingDelegate ping = this.delegates.ping();
		if (ping != null) {
			Member member = node.member();
			byte[] bytes = WireBytes.orEmpty(payload);
			dispatchCall(() -> ping.pingCompleted(member, roundTrip, bytes), bytes.length);
		}
	}

	private void dispatchCall(Runnable work, int bytes) {
		this.layer.deliver(new Notice.Call(work, bytes));
	}

	static void call(Delegates delegates, Notice notice) {
		switch (notice) {
			case Notice.Change change when delegates.events() != null -> delegates.events().memberEvent(change.event());
			case Notice.Message message when delegates.user() != null -> delegates.user().message(message.payload());
			case Notice.Call call -> call.work().run();
			case Notice.Change _, Notice.Message _, Notice.Outage _ -> {
			}
		}
	}

}
