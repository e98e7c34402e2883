package io.membership.gossip.internal.table;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Evicts nodes when the member table or its memory budget is full. Failed and left nodes
 * go first, oldest first, followed by nodes that have never answered a probe by this
 * member, as forged ones never do. A live member that has answered one is never evicted.
 * Confined to the event loop.
 */
public final class MemberCapacity {

	/**
	 * Upper bound for the memory of a member in all layers, without its name and
	 * metadata. Checked by {@code MemoryBudgetTests}.
	 */
	private static final int BASE_BYTES_PER_MEMBER = 1100;

	/** Memory for each byte of the name or of the metadata, including decoded tags. */
	private static final int MEMORY_PER_TEXT_BYTE = 5;

	private final NodeContext context;

	private final MemberTable table;

	private final Consumer<NodeRecord> evictNode;

	/**
	 * Nodes in the order in which they were added. Those that are no longer evictable are
	 * removed lazily.
	 */
	private final Deque<NodeRecord> evictionCandidates = new ArrayDeque<>();

	public MemberCapacity(NodeContext context, MemberTable table, Consumer<NodeRecord> evictNode) {
		this.context = context;
		this.table = table;
		this.evictNode = evictNode;
	}

	/** Estimates the memory that a node takes. */
	static int estimateBytes(String name, byte @Nullable [] metadata) {
		return BASE_BYTES_PER_MEMBER
				+ MEMORY_PER_TEXT_BYTE * (name.length() + ((metadata != null) ? metadata.length : 0));
	}

	/**
	 * Makes room for an unknown node.
	 * @param alive its announcement
	 * @return why there is none, or {@code null} if there is
	 */
	public @Nullable DropReason makeRoomOrRefuse(Message.Alive alive) {
		int cost = estimateBytes(alive.node(), alive.meta());
		// Remove failed and left nodes first, however recent, although a delayed alive
		// message can then revive one. Otherwise, a fast rolling deployment would fill
		// the table with them and cause live members to be evicted.
		for (NodeRecord gone = this.table.longestGone(); gone != null
				&& findExceededLimit(cost) != null; gone = this.table.longestGone()) {
			this.table.remove(gone);
		}
		DropReason full = findExceededLimit(cost);
		while (full != null && !this.evictionCandidates.isEmpty()) {
			NodeRecord oldest = this.evictionCandidates.remove();
			if (isEvictable(oldest)) {
				this.context.refusals().recordDrop(full, oldest.describe());
				this.evictNode.accept(oldest);
				full = findExceededLimit(cost);
			}
		}
		return full;
	}

	public void onNodeAdded(NodeRecord node) {
		if (this.evictionCandidates.size() > 2 * this.table.size()) {
			this.evictionCandidates.removeIf((other) -> !isEvictable(other));
		}
		this.evictionCandidates.add(node);
	}

	private @Nullable DropReason findExceededLimit(int cost) {
		if (this.table.size() >= this.context.config().members().max()) {
			return GossipDrop.MEMBER_LIMIT;
		}
		MemoryBudget.Share memory = this.context.memory().share(MemoryBudget.Use.MEMBERS);
		return (memory.used() + cost > memory.limit()) ? GossipDrop.MEMORY_LIMIT : null;
	}

	private boolean isEvictable(NodeRecord node) {
		return !node.hasEverAnswered && node.status().isPresent() && this.table.get(node.name) == node;
	}

}
