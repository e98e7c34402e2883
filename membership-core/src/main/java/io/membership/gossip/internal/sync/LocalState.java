package io.membership.gossip.internal.sync;

import java.time.Duration;
import java.util.ArrayDeque;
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
import io.membership.internal.SafeText;
import io.membership.internal.runtime.AsyncCall;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.RateLimit;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the state that this member sends in a push/pull: the known nodes, except
 * departed ones whose name another address claims, and the application's state. The user
 * delegate is called off the event loop, one call at a time. If it fails or times out,
 * its previous result is used, except in the reply to a join: the joining member would
 * take that for the cluster's state, so it is refused instead. The delegate of a
 * {@link ProtocolLayer} runs on the loop, so it needs neither a timeout nor a cached
 * result. Confined to the event loop.
 */
public final class LocalState {

	private static final Logger logger = LoggerFactory.getLogger(LocalState.class);

	private static final int MAX_USER_STATE_BYTES = 20 * 1024 * 1024;

	private record PendingRequest(boolean join, Consumer<Message.PushPull> consumer, @Nullable Runnable refusal,
			long id, boolean searching) {
	}

	private final NodeContext context;

	private final MemberTable table;

	private final NameClaims nameClaims;

	private final @Nullable UserDelegate userDelegate;

	private final boolean hasProtocolLayer;

	private final AsyncCall delegateCall;

	private final ArrivalListener arrival;

	private final Deque<PendingRequest> pendingRequests = new ArrayDeque<>();

	private final RateLimit refusalWarningLimit = new RateLimit(Duration.ofSeconds(30));

	private final RateLimit fallbackWarningLimit = new RateLimit(Duration.ofSeconds(30));

	private byte[] previousUserState = {};

	private long nextRequestId;

	public LocalState(NodeContext context, MemberTable table, NameClaims nameClaims,
			@Nullable UserDelegate userDelegate, boolean hasProtocolLayer, ArrivalListener arrival) {
		this.context = context;
		this.table = table;
		this.nameClaims = nameClaims;
		this.userDelegate = userDelegate;
		this.hasProtocolLayer = hasProtocolLayer;
		this.arrival = arrival;
		NodeRuntime runtime = context.runtime();
		this.delegateCall = new AsyncCall(runtime, hasProtocolLayer ? runtime::execute : runtime.blockingExecutor());
	}

	/**
	 * Collects the state for one exchange.
	 * @param join whether the exchange is a join
	 * @param consumer receives the state on the event loop, within the timeout for the
	 * application's state
	 * @param refusal runs instead if the delegate provides no state in time; {@code null}
	 * to use its previous one
	 */
	void collect(boolean join, Consumer<Message.PushPull> consumer, @Nullable Runnable refusal) {
		// Read this before the delegate is called, because its result may lack a merge
		// that
		// ends in the meantime.
		boolean searching = !this.arrival.isEstablished();
		if (this.userDelegate == null) {
			consumer.accept(new Message.PushPull(join, collectNodeStates(), this.previousUserState, searching));
			return;
		}
		long token = this.nextRequestId++;
		this.pendingRequests.add(new PendingRequest(join, consumer, refusal, token, searching));
		if (!this.hasProtocolLayer) {
			// The timer is never canceled. It captures only the ID of the request, so
			// that it does not keep a finished exchange in memory.
			boolean refusable = refusal != null;
			long timeout = Math.max(this.context.config().pushPull().userStateTimeout().toNanos(),
					join ? this.context.config().transport().tcpTimeout().toNanos() : 0);
			this.context.pauseDetector().schedule(timeout, () -> onTimeout(token, refusable));
		}
		requestUserState(this.userDelegate, join);
	}

	private void onTimeout(long token, boolean refusable) {
		RateLimit limit = refusable ? this.refusalWarningLimit : this.fallbackWarningLimit;
		if (completeRequests((request) -> request.id() == token, null) && limit.tryAcquire(this.context.now())) {
			logger.warn("UserDelegate.localState is too slow, so {}", refusable
					? "other members cannot join this one. Make it faster, or raise membership.transport.tcp-timeout on all members"
					: "its previous state is sent. Make it faster, or raise PushPullConfig.userStateTimeout");
		}
	}

	private void requestUserState(UserDelegate delegate, boolean join) {
		if (this.delegateCall.isInProgress()) {
			return;
		}
		// The result may lack changes that are made after this call starts, so requests
		// that arrive later wait for the next call.
		long next = this.nextRequestId;
		this.delegateCall.<byte[]>start(() -> fetchUserState(delegate, join), (state) -> {
			if (state != null && !this.hasProtocolLayer) {
				this.previousUserState = state;
			}
			// One result serves all earlier requests that have the same join flag.
			completeRequests((request) -> request.join() == join && request.id() < next, state);
			PendingRequest unserved = this.pendingRequests.peek();
			if (unserved != null) {
				requestUserState(delegate, unserved.join());
			}
		});
	}

	private byte @Nullable [] fetchUserState(UserDelegate delegate, boolean join) {
		try {
			byte[] state = delegate.localState(join);
			if (state.length <= MAX_USER_STATE_BYTES) {
				return state;
			}
			logger.warn("The application's state has {} bytes, which exceeds the push/pull limit of {} bytes; {}",
					state.length, MAX_USER_STATE_BYTES, describeFallback());
		}
		catch (Throwable ex) {
			this.context.metrics().listenerMetrics().recordFailure();
			logger.error("UserDelegate.localState has thrown an exception; {}", describeFallback(),
					SafeText.printable(ex));
		}
		return null;
	}

	private String describeFallback() {
		return "joins are refused, and other exchanges send "
				+ (this.hasProtocolLayer ? "an empty state" : "the previous state");
	}

	/**
	 * Completes the matching requests, and returns whether there were any.
	 * @param state the application's state; {@code null} if it has provided none
	 */
	private boolean completeRequests(Predicate<PendingRequest> isServed, byte @Nullable [] state) {
		List<PendingRequest> served = this.pendingRequests.stream().filter(isServed).toList();
		this.pendingRequests.removeIf(isServed);
		for (PendingRequest request : served) {
			if (state == null && request.refusal() != null) {
				request.refusal().run();
			}
			else {
				request.consumer()
					.accept(new Message.PushPull(request.join(), collectNodeStates(),
							(state != null) ? state : this.previousUserState, request.searching() || state == null));
			}
		}
		return !served.isEmpty();
	}

	private List<Message.NodeState> collectNodeStates() {
		return this.table.oldestFirst()
			.stream()
			.filter((node) -> !this.nameClaims.isClaimed(node))
			.map(NodeRecord::state)
			.toList();
	}

}
