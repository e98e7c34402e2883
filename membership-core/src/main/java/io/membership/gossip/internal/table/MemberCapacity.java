package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Evicts nodes when the member table or its memory budget is full. Failed and left nodes
 * go first, oldest first, followed by nodes that have never responded to this member, as
 * forged ones never do. A live member that has responded is never evicted. Confined to
 * the event loop.
 */
public final class MemberCapacity {

	/**
	 * Upper bound for the memory of a member in all layers, without its name and
	 * metadata. Checked by {@code MemoryBudgetTests}.
	 */
	private static final int MEMBER_BYTES = 1100;

	/** Memory for each byte of the name or of the metadata, including decoded tags. */
	private static final int TEXT_FACTOR = 5;

	private final NodeContext context;

	private final MemberTable table;

	private final Consumer<NodeRecord> eviction;

	/** Nodes that had not answered when they were added; some have since. */
	private final Deque<NodeRecord> unconfirmed = new ArrayDeque<>();

	public MemberCapacity(NodeContext context, MemberTable table, Consumer<NodeRecord> eviction) {
		this.context = context;
		this.table = table;
		this.eviction = eviction;
	}

	/** Estimates the memory that a node takes. */
	static int costOf(String name, byte @Nullable [] metadata) {
		return MEMBER_BYTES + TEXT_FACTOR * (name.length() + ((metadata != null) ? metadata.length : 0));
	}

	/**
	 * Makes room for an unknown node.
	 * @param alive its announcement
	 * @param address its address
	 * @return why there is none, or {@code null} if there is
	 */
	public @Nullable DropReason refusal(Message.Alive alive, InetSocketAddress address) {
		int cost = costOf(alive.node(), alive.meta());
		if (fullFor(cost) != null) {
			this.table.forgetGone();
		}
		DropReason full = fullFor(cost);
		while (full != null && !this.unconfirmed.isEmpty()) {
			NodeRecord oldest = this.unconfirmed.remove();
			if (isUnconfirmed(oldest)) {
				this.context.refusals()
					.dropped(full, SafeText.of(alive.node()) + " (" + Addresses.format(address) + ")");
				this.eviction.accept(oldest);
				full = fullFor(cost);
			}
		}
		return full;
	}

	public void added(NodeRecord node) {
		if (this.unconfirmed.size() > 2 * this.table.size()) {
			this.unconfirmed.removeIf((other) -> !isUnconfirmed(other));
		}
		this.unconfirmed.add(node);
	}

	private @Nullable DropReason fullFor(int cost) {
		if (this.table.size() >= this.context.config().members().max()) {
			return GossipDrop.MEMBER_LIMIT;
		}
		MemoryBudget.Share memory = this.context.memory().share(MemoryBudget.Use.MEMBERS);
		return (memory.used() + cost > memory.limit()) ? GossipDrop.MEMORY_LIMIT : null;
	}

	private boolean isUnconfirmed(NodeRecord node) {
		return !node.hasEverAnswered && node.status().isPresent() && this.table.get(node.name) == node;
	}

}
