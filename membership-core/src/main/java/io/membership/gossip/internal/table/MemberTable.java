package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.Member;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.internal.runtime.MemoryBudget;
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

	private final Map<String, NodeRecord> byName = new LinkedHashMap<>();

	private final List<NodeRecord> order = new ArrayList<>();

	/**
	 * Failed and left nodes, the longest gone first; may hold some that have returned.
	 */
	private final Deque<NodeRecord> gone = new ArrayDeque<>();

	private Consumer<Member> onForgotten = (member) -> {
	};

	private Consumer<NodeRecord> onPublished = (node) -> {
	};

	private int present;

	private int foreign;

	/** Nearly all nodes have the same versions, and share this instance. */
	private ProtocolVersions latestVersions = ProtocolVersions.UNKNOWN;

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

	/** Sets the listener that receives the last state of each removed node. */
	public void onForgotten(Consumer<Member> listener) {
		this.onForgotten = listener;
	}

	/** Adds a listener that receives the node of each published change. */
	public void onPublished(Consumer<NodeRecord> listener) {
		this.onPublished = this.onPublished.andThen(listener);
	}

	public @Nullable NodeRecord get(String name) {
		return this.byName.get(name);
	}

	public int size() {
		return this.order.size();
	}

	/** Returns the number of alive and suspected nodes, without the local one. */
	public int othersCount() {
		return isSelfPresent() ? this.present - 1 : this.present;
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
		return Math.max(1, this.present);
	}

	public Set<InetSocketAddress> presentAddresses() {
		Set<InetSocketAddress> present = new HashSet<>();
		for (NodeRecord node : this.order) {
			if (node.status().isPresent()) {
				present.add(node.address());
			}
		}
		return present;
	}

	public NodeRecord at(int index) {
		return this.order.get(index);
	}

	public Collection<NodeRecord> all() {
		return Collections.unmodifiableList(this.order);
	}

	/**
	 * Returns the nodes in the order in which they became known. Similar entries are
	 * often neighbors in it, so a push/pull compresses better than in the probe order.
	 */
	public Collection<NodeRecord> oldestFirst() {
		return this.byName.values();
	}

	/** Returns whether any node, present or not, has one of the addresses. */
	public boolean knowsAnySocket(Collection<InetSocketAddress> addresses) {
		// sorted, because peers can choose addresses whose hashes collide
		Set<InetSocketAddress> wanted = new TreeSet<>(ADDRESS_ORDER);
		addresses.stream().filter((address) -> !address.isUnresolved()).forEach(wanted::add);
		return !wanted.isEmpty() && this.order.stream().map(NodeRecord::address).anyMatch(wanted::contains);
	}

	/**
	 * Adds a node at a random position of the probe order, so that the members do not all
	 * probe the same one at the same time.
	 */
	public void add(NodeRecord node) {
		this.byName.put(node.name, node);
		charge(costOf(node));
		this.order.add(node);
		node.index = this.order.size() - 1;
		swap(node.index, this.context.runtime().random().nextInt(this.order.size()));
	}

	/** Inherits the nodes from the previous run. */
	public void takeOver(MemberTable before) {
		for (NodeRecord node : before.order) {
			node.forgetRun();
			add(node);
			this.present += node.status().isPresent() ? 1 : 0;
			changed(node, node.status());
		}
		this.gone.addAll(before.gone);
	}

	public void remove(NodeRecord node) {
		this.byName.remove(node.name);
		charge(-costOf(node));
		int last = this.order.size() - 1;
		swap(node.index, last);
		this.order.remove(last);
		if (node.status().isPresent()) {
			this.present--;
			changed(node, MemberStatus.FAILED);
		}
		if (!node.hidden) {
			forgotten(node);
		}
	}

	/**
	 * Hides a gone node from readers. The record stays for as long as old messages about
	 * the node may be in flight, which would otherwise bring it back.
	 */
	public void hide(NodeRecord node) {
		node.hidden = true;
		node.statusChangedNanos = this.context.now();
		forgotten(node);
	}

	private void forgotten(NodeRecord node) {
		this.view.remove(node.name);
		this.onForgotten.accept(node.member());
	}

	/**
	 * Replaces the state of a node in the table. {@link #publish} shows it to readers.
	 * @param wallClock the current time, used only if the status changes
	 */
	public void change(NodeRecord node, Message.NodeState state, Instant wallClock) {
		ProtocolVersions versions = VersionRules.versions(state.vsn());
		if (!versions.equals(this.latestVersions)) {
			this.latestVersions = versions;
		}
		int cost = costOf(node);
		node.change(state, this.latestVersions, this.context.now(), wallClock);
		charge(costOf(node) - cost);
	}

	/**
	 * Makes a change of a node visible to readers.
	 * @param before its former status
	 * @return the node after the change
	 */
	public Member publish(NodeRecord node, MemberStatus before) {
		if (before.isPresent() != node.status().isPresent()) {
			this.present += node.status().isPresent() ? 1 : -1;
			if (!node.status().isPresent() && !this.context.isSelf(node.name)) {
				this.gone.add(node);
			}
		}
		changed(node, node.status());
		Member member = node.member();
		this.view.put(member);
		this.onPublished.accept(node);
		return member;
	}

	private void changed(NodeRecord node, MemberStatus status) {
		if (this.context.isSelf(node.name)) {
			return;
		}
		this.onChanged.accept(node, status);
		boolean isForeign = status.isPresent() && !node.state().hasRunId();
		if (isForeign != node.foreign) {
			node.foreign = isForeign;
			this.foreign += isForeign ? 1 : -1;
		}
	}

	/**
	 * Returns whether a present member is not known to run this library: a Serf agent, a
	 * Go member, or one that has only been heard of through them.
	 */
	public boolean hasForeignMembers() {
		return this.foreign > 0;
	}

	private static int costOf(NodeRecord node) {
		return MemberCapacity.costOf(node.name, node.state().meta());
	}

	private void charge(int bytes) {
		this.context.memory().share(MemoryBudget.Use.MEMBERS).add(bytes);
	}

	/** Drops all gone nodes, but none that is still gossiped to. */
	void forgetGone() {
		// in a flood this happens for every message, so it must not search the table
		trimGone(0);
	}

	/**
	 * Drops the longest gone nodes when there are far more of them than present ones, but
	 * none that is still gossiped to.
	 */
	public void trimGone() {
		trimGone(Math.max(MIN_GONE_KEPT, 2 * this.present));
	}

	/**
	 * Drops the longest gone nodes down to a limit. Looks only at those that it drops.
	 */
	private void trimGone(int limit) {
		long now = this.context.now();
		long youngestNanos = this.context.config().gossip().toTheDeadTime().toNanos();
		while (this.gone.size() > limit) {
			NodeRecord oldest = this.gone.peek();
			boolean stillGone = this.byName.get(oldest.name) == oldest && !oldest.status().isPresent();
			if (stillGone && now - oldest.statusChangedNanos < youngestNanos) {
				break;
			}
			this.gone.poll();
			if (stillGone && !this.gone.contains(oldest)) {
				remove(oldest);
			}
		}
	}

	/** Drops the nodes that have been gone for longer than they are remembered. */
	public void purge() {
		long now = this.context.now();
		Duration retention = this.context.config().members().deadMemberRetention();
		Duration gossiped = this.context.config().gossip().toTheDeadTime();
		long olderThanNanos = ((retention.compareTo(gossiped) > 0) ? retention : gossiped).toNanos();
		List<NodeRecord> expired = this.order.stream()
			.filter((node) -> !node.status().isPresent() && !this.context.isSelf(node.name)
					&& now - node.statusChangedNanos > (node.hidden ? gossiped.toNanos() : olderThanNanos))
			.toList();
		expired.forEach(this::remove);
		this.gone.removeIf((node) -> node.status().isPresent() || this.byName.get(node.name) != node);
	}

	public void shuffle() {
		for (int i = this.order.size() - 1; i > 0; i--) {
			swap(i, this.context.runtime().random().nextInt(i + 1));
		}
	}

	/**
	 * Selects up to k distinct random nodes that satisfy a condition. A small table is
	 * searched completely; a large one is sampled first, and searched only if that finds
	 * too few, so that no candidate is ever missed.
	 */
	public List<NodeRecord> random(int k, Predicate<NodeRecord> condition) {
		int n = this.order.size();
		List<NodeRecord> chosen = new ArrayList<>(Math.min(k, n));
		if (n <= 3 * k) {
			List<NodeRecord> copy = new ArrayList<>(this.order);
			for (int i = 0; i < n && chosen.size() < k; i++) {
				Collections.swap(copy, i, i + this.context.runtime().random().nextInt(n - i));
				if (condition.test(copy.get(i))) {
					chosen.add(copy.get(i));
				}
			}
			return chosen;
		}
		for (int i = 0; i < 3 * k && chosen.size() < k; i++) {
			addIfWanted(this.order.get(this.context.runtime().random().nextInt(n)), condition, chosen);
		}
		int start = (chosen.size() < k) ? this.context.runtime().random().nextInt(n) : 0;
		for (int i = 0; i < n && chosen.size() < k; i++) {
			addIfWanted(this.order.get((start + i) % n), condition, chosen);
		}
		return chosen;
	}

	private static void addIfWanted(NodeRecord node, Predicate<NodeRecord> condition, List<NodeRecord> chosen) {
		if (condition.test(node) && !chosen.contains(node)) {
			chosen.add(node);
		}
	}

	private void swap(int i, int j) {
		Collections.swap(this.order, i, j);
		this.order.get(i).index = i;
		this.order.get(j).index = j;
	}

}
