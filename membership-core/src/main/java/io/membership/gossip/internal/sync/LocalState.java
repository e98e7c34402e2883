package io.membership.gossip.internal.sync;

import java.util.List;
import java.util.function.Consumer;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.state.NameClaims;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Collects the state that this member sends in a push/pull: the known nodes, except
 * departed ones whose name another address claims, and the application's state. If the
 * application provides no current state, the reply to a join is refused, because the
 * joining member would take the fallback for the cluster's state. Confined to the event
 * loop.
 */
public final class LocalState {

	private final NodeContext context;

	private final MemberTable table;

	private final NameClaims nameClaims;

	private final DelegateDispatcher delegates;

	private final ArrivalListener arrival;

	public LocalState(NodeContext context, MemberTable table, NameClaims nameClaims, DelegateDispatcher delegates,
			ArrivalListener arrival) {
		this.context = context;
		this.table = table;
		this.nameClaims = nameClaims;
		this.delegates = delegates;
		this.arrival = arrival;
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
		// Read this first, because the delegate's result may lack a merge that ends in
		// the meantime.
		boolean searching = !this.arrival.isEstablished();
		this.delegates.collectUserState(join, refusal != null, (state) -> {
			if (!state.current() && refusal != null) {
				refusal.run();
			}
			else {
				consumer.accept(new Message.PushPull(join, collectNodeStates(), state.bytes(),
						searching || !state.current(), this.context.application()));
			}
		});
	}

	private List<Message.NodeState> collectNodeStates() {
		return this.table.oldestFirst()
			.stream()
			.filter((node) -> !this.nameClaims.isClaimed(node))
			.map(NodeRecord::state)
			.toList();
	}

}
