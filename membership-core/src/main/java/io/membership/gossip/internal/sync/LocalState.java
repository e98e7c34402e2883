package io.membership.gossip.internal.sync;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.gossip.internal.state.NameClaims;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.AsyncCall;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the state that this member sends in a push/pull: all known nodes and the
 * application's state. The user delegate is called off the event loop, one call at a
 * time; if it times out, its previous result is used. The delegate of a
 * {@link ProtocolLayer} runs on the loop, so it needs neither a timeout nor a cached
 * result. Confined to the event loop.
 */
public final class LocalState {

	private static final Logger logger = LoggerFactory.getLogger(LocalState.class);

	private static final int MAX_USER_STATE = 20 * 1024 * 1024;

	private record Waiting(boolean join, Consumer<Message.PushPull> consumer, long token) {
	}

	private final NodeContext context;

	private final MemberTable table;

	private final NameClaims claims;

	private final @Nullable UserDelegate user;

	private final boolean layered;

	private final AsyncCall question;

	private final Deque<Waiting> waiting = new ArrayDeque<>();

	private byte[] previous = {};

	private long nextToken;

	public LocalState(NodeContext context, MemberTable table, NameClaims claims, @Nullable UserDelegate user,
			boolean layered) {
		this.context = context;
		this.table = table;
		this.claims = claims;
		this.user = user;
		this.layered = layered;
		NodeRuntime runtime = context.runtime();
		this.question = new AsyncCall(runtime, layered ? runtime::execute : runtime.blocking());
	}

	/**
	 * Collects the state for one exchange.
	 * @param join whether the exchange is a join
	 * @param consumer receives the state on the event loop, within the timeout for the
	 * application's state
	 */
	void collect(boolean join, Consumer<Message.PushPull> consumer) {
		if (this.user == null) {
			consumer.accept(new Message.PushPull(join, nodes(), this.previous));
			return;
		}
		long token = this.nextToken++;
		this.waiting.add(new Waiting(join, consumer, token));
		if (!this.layered) {
			// captures only the ID, because the timer outlives the exchange
			long timeout = this.context.config().pushPull().userStateTimeout().toNanos();
			this.context.pauses().after(timeout, () -> answer((request) -> request.token() == token, this.previous));
		}
		ask(this.user, join);
	}

	private void ask(UserDelegate delegate, boolean join) {
		if (this.question.isOpen()) {
			return;
		}
		// the result may not include changes made after the call started
		long next = this.nextToken;
		this.question.<byte[]>ask(() -> stateOf(delegate, join), (state) -> {
			byte[] sent = (state != null) ? state : this.previous;
			if (!this.layered) {
				this.previous = sent;
			}
			// one result serves all exchanges that are waiting for it
			answer((request) -> request.join() == join && request.token() < next, sent);
			Waiting unserved = this.waiting.peek();
			if (unserved != null) {
				ask(delegate, unserved.join());
			}
		});
	}

	private byte @Nullable [] stateOf(UserDelegate delegate, boolean join) {
		try {
			byte[] state = delegate.localState(join);
			if (state.length <= MAX_USER_STATE) {
				return state;
			}
			logger.warn(
					"The application's state has {} bytes, which exceeds the push/pull limit of {} bytes; {} is sent",
					state.length, MAX_USER_STATE, fallback());
		}
		catch (Exception | VirtualMachineError | AssertionError | LinkageError ex) {
			this.context.metrics().listeners().failed(ex);
			logger.warn("UserDelegate.localState has thrown an exception; {} is sent", fallback(), ex);
		}
		return null;
	}

	private String fallback() {
		return this.layered ? "an empty state" : "the previous state";
	}

	private void answer(Predicate<Waiting> isServed, byte[] state) {
		List<Waiting> served = this.waiting.stream().filter(isServed).toList();
		this.waiting.removeIf(isServed);
		served.forEach((request) -> request.consumer().accept(new Message.PushPull(request.join(), nodes(), state)));
	}

	private List<Message.NodeState> nodes() {
		List<Message.NodeState> nodes = new ArrayList<>(this.table.size());
		for (NodeRecord node : this.table.oldestFirst()) {
			if (!this.claims.isClaimed(node)) {
				nodes.add(node.state());
			}
		}
		return nodes;
	}

}
