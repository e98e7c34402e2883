package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.Member;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * All known nodes in random probe order, with limits on how many failed and left nodes
 * are retained. Confined to the event loop; other threads read the {@link MemberView}
 * that it maintains.
 */
public final class MemberTable {

	/** Number of failed and left members that are retained regardless of cluster size. */
	private static final int MIN_GONE_KEPT = 256;

	private static final Comparator<InetSocketAddress> ADDRESS_ORDER = Comparator
		.comparing((InetSocketAddress address) -> address.getAddress().getAddress(), Arrays::compare)
		.thenComparingInt(InetSocketAddress::getPort);

	private final NodeContext context;

	private final MemberView view;

	private final BiConsumer<NodeRecord, MemberStatus> onChanged;

	private final SequencedMap<String, NodeRecord> byName = new LinkedHashMap<>();

	private final List<NodeRecord> probeOrder = new ArrayList<>();

	/**
	 * Failed and left nodes, the longest gone first.
	 */
	private final SequencedSet<NodeRecord> goneNodes = new LinkedHashSet<>();

	private Consumer<Member> removalListener = (member) -> {
	};

	private Consumer<NodeRecord> onPublished = (node) -> {
	};

	private int presentCount;

	private int thirdPartyMemberCount;

	/** Nearly all nodes have the same versions, and share this instance. */
	private ProtocolVersions internedVersions = ProtocolVersions.UNKNOWN;

	/**
	 * Creates an empty table.
	 * @param context the member
	 * @param view publishes the members to readers on other threads
	 * @param onChanged receives each change of another node, with its new status
	 */
	public MemberTable(NodeContext context, MemberView view, BiConsumer<NodeRecord, MemberStatus> onChanged) {
		this.context = context;
		this.view = view;
		this.onChanged = onChanged;
	}

	/**
	 * Sets the listener that receives the last state of each node that is removed from
	 * the view.
	 */
	public void setRemovalListener(Consumer<Member> listener) {
		this.removalListener = listener;
	}

	/** Adds a listener that receives the node of each published change. */
	public void addPublishListener(Consumer<NodeRecord> listener) {
		this.onPublished = this.onPublished.andThen(listener);
	}

	public @Nullable NodeRecord get(String name) {
		return this.byName.get(name);
	}

	public int size() {
		return this.probeOrder.size();
	}

	/** Returns the number of alive and suspected nodes, without the local one. */
	public int othersCount() {
		return isSelfPresent() ? this.presentCount - 1 : this.presentCount;
	}

	/** Returns whether the local node has announced itself and has not left. */
	public boolean isSelfPresent() {
		NodeRecord self = get(this.context.name());
		return self != null && self.status().isPresent();
	}

	/**
	 * Returns the number of present nodes, at least one, as all formulas use it. The
	 * local node counts only until it leaves.
	 */
	public int clusterSize() {
		return Math.max(1, this.presentCount);
	}

	public Set<InetSocketAddress> presentAddresses() {
		return this.probeOrder.stream()
			.filter((node) -> node.status().isPresent())
			.map(NodeRecord::address)
			.collect(Collectors.toSet());
	}

	public NodeRecord atProbeIndex(int index) {
		return this.probeOrder.get(index);
	}

	public Collection<NodeRecord> all() {
		return Collections.unmodifiableList(this.probeOrder);
	}

	/**
	 * Returns the nodes in the order in which they became known. Similar entries are
	 * often neighbors in it, so a push/pull compresses better than in the probe order.
	 * The local node is the first, which tells a peer who has sent the push/pull.
	 */
	public Collection<NodeRecord> oldestFirst() {
		return this.byName.values();
	}

	/** Returns whether any node, present or not, has one of the addresses. */
	public boolean containsAnyAddress(Collection<InetSocketAddress> addresses) {
		// Use a sorted set, because a peer could slow down a hash set with addresses
		// whose hash codes collide.
		Set<InetSocketAddress> wanted = new TreeSet<>(ADDRESS_ORDER);
		addresses.stream().filter((address) -> !address.isUnresolved()).forEach(wanted::add);
		return !wanted.isEmpty() && this.probeOrder.stream().map(NodeRecord::address).anyMatch(wanted::contains);
	}

	/**
	 * Adds a node at a random position of the probe order, so that the members do not all
	 * probe the same one at the same time.
	 */
	public void add(NodeRecord node) {
		this.byName.put(node.name, node);
		chargeMemory(estimateBytes(node));
		this.probeOrder.add(node);
		node.probeIndex = this.probeOrder.size() - 1;
		swapInProbeOrder(node.probeIndex, this.context.runtime().random().nextInt(this.probeOrder.size()));
	}

	/** Inherits the nodes from the previous run. */
	public void inheritNodes(MemberTable before) {
		for (NodeRecord node : before.probeOrder) {
			node.resetAfterLocalRestart();
			add(node);
			this.presentCount += node.status().isPresent() ? 1 : 0;
			onStatusChanged(node);
			if (this.context.isSelf(node.name)) {
				this.byName.putFirst(node.name, node);
			}
		}
		this.goneNodes.addAll(before.goneNodes);
	}

	/** Removes a node that has failed or left. */
	public void remove(NodeRecord node) {
		this.byName.remove(node.name);
		this.goneNodes.remove(node);
		chargeMemory(-estimateBytes(node));
		int last = this.probeOrder.size() - 1;
		swapInProbeOrder(node.probeIndex, last);
		this.probeOrder.remove(last);
		if (!node.hidden) {
			removeFromView(node);
		}
	}

	/**
	 * Hides a gone node from readers. The record stays for as long as old messages about
	 * the node may be in flight, which would otherwise bring it back.
	 */
	public void hide(NodeRecord node) {
		node.hidden = true;
		node.statusChangedNanos = this.context.now();
		removeFromView(node);
	}

	private void removeFromView(NodeRecord node) {
		this.view.remove(node.name);
		this.removalListener.accept(node.member());
	}

	/**
	 * Replaces the state of a node in the table. {@link #publish} shows it to readers.
	 * @param wallClock the current time, used only if the status changes
	 */
	public void changeState(NodeRecord node, Message.NodeState state, Instant wallClock) {
		ProtocolVersions versions = VersionRules.ofWireOrUnknown(state.vsn());
		if (!versions.equals(this.internedVersions)) {
			this.internedVersions = versions;
		}
		int cost = estimateBytes(node);
		node.changeState(state, this.internedVersions, this.context.now(), wallClock);
		chargeMemory(estimateBytes(node) - cost);
	}

	/**
	 * Makes a change of a node visible to readers.
	 * @param before its former status
	 * @return the node after the change
	 */
	public Member publish(NodeRecord node, MemberStatus before) {
		if (before.isPresent() != node.status().isPresent()) {
			this.presentCount += node.status().isPresent() ? 1 : -1;
			this.goneNodes.remove(node);
			if (!node.status().isPresent() && !this.context.isSelf(node.name)) {
				this.goneNodes.add(node);
			}
		}
		onStatusChanged(node);
		Member member = node.member();
		this.view.put(member);
		this.onPublished.accept(node);
		return member;
	}

	private void onStatusChanged(NodeRecord node) {
		if (this.context.isSelf(node.name)) {
			return;
		}
		this.onChanged.accept(node, node.status());
		boolean isForeign = node.status().isPresent() && !node.state().hasRunId();
		if (isForeign != node.countedAsThirdParty) {
			node.countedAsThirdParty = isForeign;
			this.thirdPartyMemberCount += isForeign ? 1 : -1;
		}
	}

	/**
	 * Returns whether a present member is not known to run this library: a Serf agent, a
	 * Go member, or one without the channels tag that has only been heard of through
	 * them.
	 */
	public boolean hasThirdPartyMembers() {
		return this.thirdPartyMemberCount > 0;
	}

	private static int estimateBytes(NodeRecord node) {
		return MemberCapacity.estimateBytes(node.name, node.state().meta());
	}

	private void chargeMemory(int bytes) {
		this.context.memory().share(MemoryBudget.Use.MEMBERS).adjustUsed(bytes);
	}

	/** Returns the node that has been gone for the longest time, if any. */
	@Nullable NodeRecord longestGone() {
		// When the table is full, each alive message about an unknown node calls this, so
		// it must not scan the table.
		return this.goneNodes.isEmpty() ? null : this.goneNodes.getFirst();
	}

	/**
	 * Drops the longest gone nodes when there are far more of them than present ones, but
	 * none that is still gossiped to.
	 */
	public void trimGone() {
		long youngestNanos = this.context.config().gossip().toTheDeadTime().toNanos();
		while (this.goneNodes.size() > Math.max(MIN_GONE_KEPT, 2 * this.presentCount)) {
			NodeRecord oldest = this.goneNodes.getFirst();
			if (this.context.now() - oldest.statusChangedNanos < youngestNanos) {
				break;
			}
			remove(oldest);
		}
	}

	/** Drops the nodes that have been gone for longer than they are remembered. */
	public void purgeExpired() {
		long now = this.context.now();
		Duration retention = this.context.config().members().deadMemberRetention();
		Duration gossiped = this.context.config().gossip().toTheDeadTime();
		long olderThanNanos = ((retention.compareTo(gossiped) > 0) ? retention : gossiped).toNanos();
		List<NodeRecord> expired = this.probeOrder.stream()
			.filter((node) -> !node.status().isPresent() && !this.context.isSelf(node.name)
					&& now - node.statusChangedNanos > (node.hidden ? gossiped.toNanos() : olderThanNanos))
			.toList();
		expired.forEach(this::remove);
	}

	public void shuffleProbeOrder() {
		for (int i = this.probeOrder.size() - 1; i > 0; i--) {
			swapInProbeOrder(i, this.context.runtime().random().nextInt(i + 1));
		}
	}

	/**
	 * Returns a mutable, uniform sample of the matching nodes, or all of them if there
	 * are too few. Draws without replacement: a Fisher-Yates shuffle that stops early and
	 * records its moves in a map, so the table is neither copied nor reordered.
	 */
	public List<NodeRecord> pickRandom(int count, Predicate<NodeRecord> eligible) {
		List<NodeRecord> sample = new ArrayList<>();
		Map<Integer, NodeRecord> moved = new HashMap<>();
		for (int last = this.probeOrder.size() - 1; last >= 0 && sample.size() < count; last--) {
			int position = this.context.runtime().random().nextInt(last + 1);
			NodeRecord drawn = moved.getOrDefault(position, this.probeOrder.get(position));
			moved.put(position, moved.getOrDefault(last, this.probeOrder.get(last)));
			if (eligible.test(drawn)) {
				sample.add(drawn);
			}
		}
		return sample;
	}

	private void swapInProbeOrder(int i, int j) {
		Collections.swap(this.probeOrder, i, j);
		this.probeOrder.get(i).probeIndex = i;
		this.probeOrder.get(j).probeIndex = j;
	}

}
