package io.membership.gossip.internal.delegate;

import java.util.function.Consumer;

import io.membership.MemberChange;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.internal.wire.WireBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Calls the delegates of a {@link ProtocolLayer} on the event loop, so it needs no queue,
 * timeout or cached state.
 */
public final class EventLoopLayer implements DelegateLayer {

	private static final Logger logger = LoggerFactory.getLogger(EventLoopLayer.class);

	private final NodeContext context;

	private final Delegates delegates;

	private final UserStateCalls stateCalls;

	public EventLoopLayer(NodeContext context, Delegates delegates) {
		this.context = context;
		this.delegates = delegates;
		this.stateCalls = new UserStateCalls(context, context.runtime()::execute, (state) -> {
		});
	}

	/**
	 * An exception from a member change is rethrown to stop the member, because nothing
	 * would repair the layer's member list afterward. An exception from any other notice
	 * is only logged and counted, since it is no worse than a lost packet.
	 */
	@Override
	public boolean deliver(Notice notice) {
		try {
			DelegateDispatcher.call(this.delegates, notice);
		}
		catch (RuntimeException | StackOverflowError ex) {
			if (notice instanceof Notice.Change) {
				throw ex;
			}
			this.context.metrics().listenerMetrics().recordFailure();
			logger.error("The Serf protocol layer failed to handle a gossip notification", ex);
		}
		return true;
	}

	@Override
	public void collectState(UserDelegate delegate, boolean join, boolean refusable, Consumer<UserState> consumer) {
		this.stateCalls.request(delegate, join,
				(state) -> consumer.accept(new UserState(WireBytes.orEmpty(state), state != null)));
	}

	@Override
	public void onFailureConfirmed(Member member) {
		deliver(new Notice.Change(new MemberlistEvent(MemberChange.FAILED, member)));
	}

	/** The layer logs the changes itself. */
	@Override
	public Level memberChangeLogLevel() {
		return Level.DEBUG;
	}

	/**
	 * The layer must adopt the cluster's Lamport clocks first. Otherwise, peers could
	 * discard the events and queries that it sends during the merge as too old.
	 */
	@Override
	public void onLargeJoin(Runnable mergeState) {
		mergeState.run();
	}

}
