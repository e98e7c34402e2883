package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.membership.MemberStatus;
import io.membership.gossip.internal.context.NodeContext;

/**
 * Remembers the addresses of failed members until they return, leave or are forgotten, so
 * that this member can reconnect to them after a partition. Confined to the event loop.
 */
public final class LostMembers {

	/** Maximum number of entries; the oldest are evicted first. */
	private static final int MAX_LOST = 1024;

	/** How long a loss counts as recent. */
	private static final long RECENT_LOSS_WINDOW_NANOS = Duration.ofHours(1).toNanos();

	private final NodeContext context;

	private final MemberTable table;

	private final SequencedMap<String, Lost> byName = new LinkedHashMap<>();

	private Runnable onReturn = () -> {
	};

	private Consumer<InetSocketAddress> onGone = (address) -> {
	};

	public LostMembers(NodeContext context, MemberTable table) {
		this.context = context;
		this.table = table;
	}

	/** Sets what to do when a lost member has returned while others are still lost. */
	public void setReturnListener(Runnable listener) {
		this.onReturn = listener;
	}

	/**
	 * Sets the listener that receives the address of each member that fails or leaves.
	 */
	public void setGoneListener(Consumer<InetSocketAddress> listener) {
		this.onGone = listener;
	}

	/** Remembers a member that has failed; forgets one that has left. */
	public void onMemberGone(NodeRecord node) {
		this.byName.remove(node.name);
		if (node.status() == MemberStatus.FAILED) {
			remember(node.name, node.address());
		}
		this.onGone.accept(node.address());
	}

	/** Remembers a member that may be at an address. */
	public void remember(String name, InetSocketAddress address) {
		this.byName.put(name, new Lost(name, address, this.context.now()));
		if (this.byName.size() > MAX_LOST) {
			this.byName.pollFirstEntry();
		}
	}

	/** Forgets a member that has returned. */
	public void onMemberReturned(String name) {
		if (this.byName.remove(name) != null && !this.byName.isEmpty()) {
			this.onReturn.run();
		}
	}

	/** Forgets a member that is no longer looked for. */
	public void forget(String name) {
		this.byName.remove(name);
	}

	/**
	 * Returns random lost members, except those whose address a present member has now.
	 * The most recently lost ones are the most likely to be picked. Otherwise, members
	 * that crashed earlier would use up the attempts that could heal a new partition.
	 * @param count the maximum number
	 * @param recent whether to choose among the losses of the last hour or the older ones
	 */
	public List<Lost> pickReconnectTargets(int count, boolean recent) {
		if (count == 0 || this.byName.isEmpty()) {
			return List.of();
		}
		long now = this.context.now();
		Set<InetSocketAddress> present = this.table.presentAddresses();
		List<Lost> candidates = this.byName.values()
			.stream()
			.filter((one) -> (now - one.lostAtNanos < RECENT_LOSS_WINDOW_NANOS) == recent
					&& !present.contains(one.address))
			.collect(Collectors.toCollection(ArrayList::new));
		List<Lost> next = new ArrayList<>();
		while (next.size() < count && !candidates.isEmpty()) {
			int rank = (int) StrictMath.pow(candidates.size() + 1, this.context.runtime().random().nextDouble());
			next.add(candidates.remove(Math.max(0, candidates.size() - rank)));
		}
		return next;
	}

	/**
	 * A lost member.
	 *
	 * @param name its name
	 * @param address where it was, or may be
	 * @param lostAtNanos when it was lost
	 *
	 */
	public record Lost(String name, InetSocketAddress address, long lostAtNanos) {

	}

}
