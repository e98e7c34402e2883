package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.membership.MemberStatus;
import io.membership.gossip.internal.sync.ReconnectProbe;
import io.membership.gossip.internal.sync.Reconnector;

/**
 * Remembers the addresses of failed members until they return, leave or are forgotten, so
 * that the {@link ReconnectProbe} and the {@link Reconnector} can reconnect to them after
 * a partition. Confined to the event loop.
 */
public final class LostMembers {

	/** Maximum number of entries; the oldest are evicted first. */
	private static final int MAX_LOST = 1024;

	/** Approximate number of lost members that the whole cluster contacts per round. */
	private static final int PER_ROUND = 3;

	/** How long after its loss a member is pinged. */
	private static final long PINGED_NANOS = Duration.ofHours(1).toNanos();

	private final NodeContext context;

	private final MemberTable table;

	private final Map<String, Lost> lost = new LinkedHashMap<>();

	private Runnable onReturn = () -> {
	};

	private Consumer<InetSocketAddress> onGone = (address) -> {
	};

	public LostMembers(NodeContext context, MemberTable table) {
		this.context = context;
		this.table = table;
	}

	/** Sets what to do when a lost member has returned while others are still lost. */
	public void onReturn(Runnable listener) {
		this.onReturn = listener;
	}

	/**
	 * Sets the listener that receives the address of each member that fails or leaves.
	 */
	public void onGone(Consumer<InetSocketAddress> listener) {
		this.onGone = listener;
	}

	/** Remembers a member that has failed; forgets one that has left. */
	public void gone(NodeRecord node) {
		this.lost.remove(node.name);
		if (node.status() == MemberStatus.FAILED) {
			lookFor(node.name, node.address());
		}
		this.onGone.accept(node.address());
	}

	/** Remembers a member that may be at an address. */
	public void lookFor(String name, InetSocketAddress address) {
		this.lost.put(name, new Lost(name, address, this.context.now(), this.context.now()));
		if (this.lost.size() > MAX_LOST) {
			this.lost.remove(this.lost.keySet().iterator().next());
		}
	}

	/** Forgets a member that has returned. */
	public void returned(String name) {
		if (this.lost.remove(name) != null && !this.lost.isEmpty()) {
			this.onReturn.run();
		}
	}

	/** Forgets a member that is no longer looked for. */
	public void forget(String name) {
		this.lost.remove(name);
	}

	/** Whether a member is a reconnect target. */
	public boolean isLost(String name) {
		return this.lost.containsKey(name);
	}

	/**
	 * Returns the recently lost members that were pinged least recently.
	 * @param count the maximum number
	 */
	public List<Lost> next(int count) {
		if (count == 0 || this.lost.isEmpty()) {
			return List.of();
		}
		long now = this.context.now();
		List<Lost> next = reachable().filter((one) -> now - one.since < PINGED_NANOS)
			.sorted(Comparator.comparingLong((one) -> one.pinged - now))
			.limit(count)
			.toList();
		next.forEach((one) -> this.lost.put(one.name, new Lost(one.name, one.address, one.since, now)));
		return next;
	}

	/**
	 * Samples a few lost members, so that the cluster as a whole does not overwhelm them.
	 */
	public Set<InetSocketAddress> draw() {
		Set<InetSocketAddress> some = new LinkedHashSet<>();
		if (this.lost.isEmpty()) {
			return some;
		}
		List<InetSocketAddress> all = reachable().map(Lost::address).toList();
		double share = (double) PER_ROUND * all.size() / this.table.clusterSize();
		int count = (int) share + ((this.context.runtime().random().nextDouble() < share - (int) share) ? 1 : 0);
		for (int i = 0; i < Math.min(count, PER_ROUND) && !all.isEmpty(); i++) {
			some.add(all.get(this.context.runtime().random().nextInt(all.size())));
		}
		return some;
	}

	/** The lost members, without those whose address another member has now. */
	private Stream<Lost> reachable() {
		Set<InetSocketAddress> present = this.table.presentAddresses();
		return this.lost.values().stream().filter((one) -> !present.contains(one.address));
	}

	/**
	 * A lost member.
	 *
	 * @param name its name
	 * @param address where it was, or may be
	 * @param since when it was lost
	 * @param pinged when it was pinged last, or lost
	 */
	public record Lost(String name, InetSocketAddress address, long since, long pinged) {

	}

}
