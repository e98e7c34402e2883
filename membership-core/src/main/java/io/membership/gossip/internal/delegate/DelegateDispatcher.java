package io.membership.gossip.internal.delegate;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.Mailbox;
import io.membership.internal.runtime.RunningListeners;
import io.membership.internal.runtime.Subscribers;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Calls the application's delegates and listeners off the event loop and in order. Calls
 * the delegates of a {@link ProtocolLayer} immediately, on the event loop. The merge
 * delegate is an exception to both: see {@link VetoRunner}. Skips absent delegates.
 * Confined to the event loop.
 */
public final class DelegateDispatcher {

	private static final Logger logger = LoggerFactory.getLogger(DelegateDispatcher.class);

	private final NodeContext context;

	private final Delegates delegates;

	private final Subscribers<Notice> subscribers;

	private final VetoRunner vetoRunner;

	private final boolean hasProtocolLayer;

	private final ObserverNotifier observerNotifier;

	private final Mailbox<Notice> applicationMailbox;

	private final Consumer<Notice> delegateNotifier;

	/** Receives each change on the event loop, unless there is a layer. */
	private final Consumer<Member> extensionMemberListener;

	private volatile boolean joiningLargeCluster;

	public DelegateDispatcher(NodeContext context, Delegates delegates, Subscribers<Notice> subscribers,
			RunningListeners delegateCalls, boolean hasProtocolLayer, Consumer<Member> extensionMemberListener) {
		this.context = context;
		this.delegates = delegates;
		this.subscribers = subscribers;
		this.vetoRunner = new VetoRunner(context, delegateCalls);
		this.hasProtocolLayer = hasProtocolLayer;
		this.observerNotifier = new ObserverNotifier(context, delegates.observer());
		this.applicationMailbox = new Mailbox<>("that calls the delegates",
				(notice) -> delegateCalls.run(() -> deliverToDelegate(notice)), context.runtime().blockingExecutor(),
				Mailbox.Limits.of(context.config().eventQueueCapacity(), context.memory()), new Notice.OverflowRule(),
				context.metrics().listenerMetrics(), context.runningListeners(), context::now);
		this.extensionMemberListener = extensionMemberListener;
		this.delegateNotifier = hasProtocolLayer ? this::notifyLayer : this.applicationMailbox::put;
	}

	/**
	 * Returns the log level for member changes. It is DEBUG if there is a protocol layer,
	 * which already logs them at INFO.
	 */
	public Level memberChangeLogLevel() {
		return this.hasProtocolLayer ? Level.DEBUG : Level.INFO;
	}

	/**
	 * Returns whether a join that adds many members is being merged. During that time,
	 * new members are not logged individually, and the protocol layer adopts only the
	 * clocks of the remote state. Thread-safe.
	 */
	public boolean isJoiningLargeCluster() {
		return this.joiningLargeCluster;
	}

	/**
	 * Called before a join that adds many members is merged in slices. A protocol layer
	 * receives the remote state now as well as after the last slice, because it must
	 * adopt the cluster's Lamport clocks first. Otherwise, peers could discard the events
	 * and queries that it sends during the merge as too old.
	 */
	public void beginLargeJoin(byte[] userState) {
		this.joiningLargeCluster = true;
		if (this.hasProtocolLayer) {
			mergeUserState(userState, true);
		}
	}

	public void endLargeJoin() {
		this.joiningLargeCluster = false;
	}

	public void publishMemberEvent(MemberChange type, Member member) {
		if (!this.hasProtocolLayer) {
			this.extensionMemberListener.accept(member);
		}
		Notice change = new Notice.Change(new MemberlistEvent(type, member));
		if (this.delegates.events() != null) {
			this.delegateNotifier.accept(change);
		}
		this.subscribers.publish(change);
	}

	/** Reports that a failure has been confirmed later. Listeners get no second event. */
	public void reportConfirmedFailure(Member member) {
		if (!this.hasProtocolLayer) {
			this.extensionMemberListener.accept(member);
		}
		else {
			this.delegateNotifier.accept(new Notice.Change(new MemberlistEvent(MemberChange.FAILED, member)));
		}
	}

	/** Runs an application callback that takes no data. Thread-safe. */
	public void enqueueCallback(Runnable callback) {
		this.applicationMailbox.put(new Notice.Call(callback, 0));
	}

	/** Delivers a message sent by another member's application. */
	public void deliverUserMessage(byte[] payload) {

		Notice message = new Notice.Message(payload);
		if (this.delegates.user() != null) {
			this.delegateNotifier.accept(message);
		}
		this.subscribers.publish(message);
	}

	/**
	 * Delivers the state of another member's application.
	 * @return completes on any thread with whether the delegate has merged it, or had
	 * nothing to merge
	 */
	public CompletableFuture<Boolean> mergeUserState(byte[] state, boolean join) {
		UserDelegate user = this.delegates.user();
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
		if (this.hasProtocolLayer) {
			notifyLayer(call);
		}
		else if (!this.applicationMailbox.put(call)) {
			merged.complete(false);
		}
		return merged;
	}

	/** Returns whether the application receives the states of other members. */
	public boolean mergesState() {
		return this.delegates.user() != null && !this.hasProtocolLayer;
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

	/** Calls the application through its mailbox, or the upper layer immediately. */
	private void dispatchCall(Runnable work, int bytes) {
		this.delegateNotifier.accept(new Notice.Call(work, bytes));
	}

	private void deliverToDelegate(Notice notice) {
		if (notice instanceof Notice.Change change && this.delegates.events() != null) {
			this.delegates.events().memberEvent(change.event());
		}
		else if (notice instanceof Notice.Message message && this.delegates.user() != null) {
			this.delegates.user().message(message.payload());
		}
		else if (notice instanceof Notice.Call call) {
			call.work().run();
		}
	}

	/**
	 * Calls the protocol layer. An exception from a member change is rethrown to stop the
	 * member, because nothing would repair the layer's member list afterward. An
	 * exception from any other notice is only logged and counted, since it is no worse
	 * than a lost packet.
	 */
	private void notifyLayer(Notice notice) {
		try {
			deliverToDelegate(notice);
		}
		catch (RuntimeException | StackOverflowError ex) {
			if (notice instanceof Notice.Change) {
				throw ex;
			}
			this.context.metrics().listenerMetrics().recordFailure();
			logger.error("The Serf protocol layer failed to handle a gossip notification", ex);
		}
	}

}
