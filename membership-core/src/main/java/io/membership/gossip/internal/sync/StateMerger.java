package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.membership.MemberStatus;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.gossip.internal.send.BroadcastQueue;
import io.membership.gossip.internal.state.AliveGate;
import io.membership.gossip.internal.state.AliveValidator;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.StatusCodes;
import io.membership.internal.wire.WireBytes;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the state of another node into that of this member, if versions and the
 * application allow it. A large state is merged in slices, so that this member keeps
 * answering pings. Confined to the event loop.
 */
public final class StateMerger {

	/**
	 * The node that a state comes from.
	 *
	 * @param address the address at which this member contacted it, or from which it has
	 * connected
	 * @param initiatedLocally whether this member initiated the exchange
	 * @param localMemberWasAlone whether this member knew no other node at that time
	 */
	record Source(InetSocketAddress address, boolean initiatedLocally, boolean localMemberWasAlone) {

	}

	private static final Logger logger = LoggerFactory.getLogger(StateMerger.class);

	/** The initial members of a larger cluster are logged as one line. */
	private static final int MAX_LOGGED_INITIAL_MEMBERS = 100;

	/**
	 * After this many evictions, a merge skips the remaining unknown nodes. A state that
	 * is too large for the member table would otherwise evict one member after another.
	 */
	private static final int MAX_EVICTIONS_PER_MERGE = 16;

	/**
	 * The merge in progress, followed by those that wait for it. A request counts toward
	 * the memory budget until it is merged, which bounds what peers can add.
	 */
	private final Deque<Merge> merges = new ArrayDeque<>();

	private final NodeContext context;

	private final MemberTable table;

	private final AliveGate aliveGate;

	private final AliveValidator aliveValidator;

	private final BroadcastQueue updates;

	private final DelegateDispatcher delegateDispatcher;

	private final ArrivalListener arrival;

	public StateMerger(NodeContext context, MemberTable table, AliveGate aliveGate, AliveValidator aliveValidator,
			BroadcastQueue updates, DelegateDispatcher delegateDispatcher, ArrivalListener arrival) {
		this.context = context;
		this.table = table;
		this.aliveGate = aliveGate;
		this.aliveValidator = aliveValidator;
		this.updates = updates;
		this.delegateDispatcher = delegateDispatcher;
		this.arrival = arrival;
	}

	/**
	 * Merges the state of another node.
	 * @param source the other node
	 * @param outcome called once, when the state is no longer needed
	 */
	void merge(Message.PushPull remote, Source source, boolean join, PushPull.ExchangeListener outcome) {
		String problem = VersionRules.findClusterIncompatibility(remote.nodes(), this.context.name(),
				VersionRules.localVersions(this.context.config()));
		if (problem != null) {
			this.context.metrics().increment(WireDrop.VERSION_INVALID);
			outcome.onFailure(new FrameRefusedException(WireDrop.VERSION_INVALID, problem,
					remote.searching() ? FrameRefusedException.SEARCHING : remote.application()));
			return;
		}
		Merge merge = new Merge(remote, source, join, outcome::onSuccess);
		if (!join) {
			enqueue(merge);
			return;
		}
		this.delegateDispatcher.checkMergeVeto(() -> membersOf(remote.nodes()), (veto) -> {
			if (veto != null) {
				outcome.onFailure(new VetoException("Merge vetoed: " + SafeText.of(veto)));
			}
			else {
				enqueue(merge);
			}
		});
	}

	boolean isMerging() {
		return !this.merges.isEmpty();
	}

	private void enqueue(Merge merge) {
		this.arrival.onStateArrived(merge.remote, merge.join && merge.source.initiatedLocally(), merge.handled);
		this.merges.add(merge);
		if (this.merges.size() == 1) {
			startMerge(merge);
		}
	}

	private void startMerge(Merge merge) {
		List<Message.NodeState> nodes = merge.remote.nodes();
		merge.firstJoin = merge.join && merge.source.localMemberWasAlone() && this.table.othersCount() == 0;
		merge.onlySelf = nodes.stream()
			.allMatch((node) -> !isPresent(node) || isSelf(node, this.table.get(node.name())));
		if (merge.join && merge.source.localMemberWasAlone() && !merge.firstJoin) {
			gossipMembersMissingFrom(nodes);
		}
		if (merge.join && nodes.size() > MAX_LOGGED_INITIAL_MEMBERS + this.table.size()) {
			this.delegateDispatcher.beginLargeJoin(merge.remote.userState());
		}
		this.context.runtime()
			.forEachInSlices(nodes.iterator(), (node) -> mergeNode(merge, node), () -> finishMerge(merge));
	}

	private void mergeNode(Merge merge, Message.NodeState node) {
		NodeRecord known = this.table.get(node.name());
		if ((known != null) ? known.isAliveWithSameState(node) : merge.evictions >= MAX_EVICTIONS_PER_MERGE) {
			return;
		}
		boolean presentHere = known != null && known.status().isPresent();
		merge.livenessDiffers |= known != null && presentHere != isPresent(node);
		merge.foundNewMembers |= isPresent(node) && !presentHere;
		boolean other = !this.context.isSelf(node.name());
		if (other && merge.source.initiatedLocally() && isPresent(node)
				&& merge.source.address().equals(AddressRules.ofWire(node.addr(), node.port()))) {
			this.aliveValidator.trustPeersOwnIncarnation(node);
		}
		// Do not gossip the entries of the first join back to the cluster that they came
		// from. Only the local member is new there, and it announces itself after the
		// merge.
		this.updates.setGossipSuppressed(merge.firstJoin && other && this.context.config().gossip().direct());
		int size = this.table.clusterSize();
		this.aliveGate.mergeEntry(node);
		this.updates.setGossipSuppressed(false);
		if (known == null && this.table.get(node.name()) != null && this.table.clusterSize() <= size) {
			merge.evictions++;
		}
	}

	private void finishMerge(Merge merge) {
		if (this.delegateDispatcher.isJoiningLargeCluster()) {
			this.delegateDispatcher.endLargeJoin();
			logger.info("The cluster has {} members, which are not logged individually", this.table.clusterSize());
		}
		this.delegateDispatcher.mergeUserState(merge.remote.userState(), merge.join)
			.thenCombine(this.aliveGate.whenDecided(merge.remote.nodes()), (merged, decided) -> merged)
			.thenAccept(merge.handled::complete);
		merge.onMerged.accept(
				new PushPull.MergeResult(merge.livenessDiffers, merge.foundNewMembers, merge.onlySelf, merge.handled));
		this.merges.remove();
		if (isMerging()) {
			this.context.runtime().execute(() -> startMerge(this.merges.element()));
		}
	}

	/**
	 * Gossips the members that a seed's state lacks. This member was alone when it sent
	 * its own state to that seed, and has found peers since. The seed may belong to a
	 * separate cluster, which has not learned of those peers from this exchange.
	 */
	private void gossipMembersMissingFrom(List<Message.NodeState> nodes) {
		Set<String> known = nodes.stream().map(Message.NodeState::name).collect(Collectors.toSet());
		for (NodeRecord node : this.table.all()) {
			if (node.status() == MemberStatus.ALIVE && !known.contains(node.name)) {
				this.updates.gossip(MessageCodec.encode(node.state().toAlive()), node.name);
			}
		}
	}

	static boolean isPresent(Message.NodeState node) {
		return node.state() < StatusCodes.MEMBERLIST_DEAD;
	}

	private boolean isSelf(Message.NodeState node, @Nullable NodeRecord self) {
		return self != null && this.context.isSelf(node.name()) && node.incarnation() == self.incarnation()
				&& self.isAt(AddressRules.ofWire(node.addr(), node.port()));
	}

	private List<Member> membersOf(List<Message.NodeState> nodes) {
		List<Member> members = new ArrayList<>(nodes.size());
		for (Message.NodeState node : nodes) {
			InetSocketAddress address = AddressRules.ofWire(node.addr(), (node.port() == 0) ? 1 : node.port());
			if (address != null && StatusCodes.isMemberlistCode(node.state())) {
				members.add(new DefaultMember(node.name(), address, StatusCodes.fromMemberlistCode(node.state()),
						WireBytes.orEmpty(node.meta()), node.incarnation(), VersionRules.ofWireOrUnknown(node.vsn()),
						this.context.runtime().wallClock()));
			}
		}
		return members;
	}

	/** Reports that the application's merge delegate has rejected a state. */
	static final class VetoException extends IOException {

		private static final long serialVersionUID = 1L;

		VetoException(String message) {
			super(message);
		}

	}

	/** One state, and what its merge has found so far. */
	private static final class Merge {

		private final Message.PushPull remote;

		private final Source source;

		private final boolean join;

		private final Consumer<PushPull.MergeResult> onMerged;

		private final CompletableFuture<Boolean> handled = new CompletableFuture<>();

		/** Whether this member learns of its first peers from this state. */
		private boolean firstJoin;

		private int evictions;

		private boolean onlySelf;

		private boolean livenessDiffers;

		private boolean foundNewMembers;

		Merge(Message.PushPull remote, Source source, boolean join, Consumer<PushPull.MergeResult> onMerged) {
			this.remote = remote;
			this.source = source;
			this.join = join;
			this.onMerged = onMerged;
		}

	}

}
