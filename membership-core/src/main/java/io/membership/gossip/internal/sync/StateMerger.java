package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.membership.MemberStatus;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.gossip.internal.send.BroadcastQueues;
import io.membership.gossip.internal.state.AliveGate;
import io.membership.gossip.internal.state.AliveValidator;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.StatusCodes;
import io.membership.internal.wire.WireBytes;
import io.membership.internal.wire.WireDrop;
import io.membership.internal.wire.WireException;
import org.jspecify.annotations.Nullable;

/**
 * Merges the state of another node into that of this member, if versions and the
 * application allow it. Confined to the event loop.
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

	private final NodeContext context;

	private final MemberTable table;

	private final AliveGate aliveGate;

	private final AliveValidator aliveValidator;

	private final BroadcastQueues queues;

	private final DelegateDispatcher delegateDispatcher;

	public StateMerger(NodeContext context, MemberTable table, AliveGate aliveGate, AliveValidator aliveValidator,
			BroadcastQueues queues, DelegateDispatcher delegateDispatcher) {
		this.context = context;
		this.table = table;
		this.aliveGate = aliveGate;
		this.aliveValidator = aliveValidator;
		this.queues = queues;
		this.delegateDispatcher = delegateDispatcher;
	}

	/**
	 * Merges the state of another node.
	 * @param source the other node
	 * @param done called at the end, unless this method throws
	 */
	void merge(Message.PushPull remote, Source source, boolean join, PushPull.ExchangeListener outcome, Runnable done) {
		String problem = VersionRules.findClusterIncompatibility(remote.nodes(), this.context.name(),
				VersionRules.localVersions(this.context.config()));
		if (problem != null) {
			this.context.metrics().increment(WireDrop.VERSION_INVALID);
			outcome.onFailure(new WireException(WireDrop.VERSION_INVALID, problem));
			done.run();
			return;
		}
		if (!join) {
			applyRemoteState(remote, source, false, outcome);
			done.run();
			return;
		}
		this.delegateDispatcher.checkMergeVeto(() -> membersOf(remote.nodes()), (veto) -> {
			try {
				if (veto != null) {
					outcome.onFailure(new IOException("Merge vetoed: " + SafeText.of(veto)));
				}
				else {
					applyRemoteState(remote, source, true, outcome);
				}
			}
			finally {
				done.run();
			}
		});
	}

	private void applyRemoteState(Message.PushPull remote, Source source, boolean join,
			PushPull.ExchangeListener outcome) {
		List<Message.NodeState> different = remote.nodes().stream().filter(this::differsFromLocalState).toList();
		PushPull.MergeResult merged = compareWithLocalState(remote.nodes(), different);
		boolean first = join && source.localMemberWasAlone() && this.table.othersCount() == 0;
		if (join && source.localMemberWasAlone() && !first) {
			gossipMembersMissingFrom(remote.nodes());
		}
		mergeNodes(different, source);
		if (first && merged.foundNewMembers() && this.context.config().gossip().direct()) {
			// The seed's cluster already has this state. Only the local member is new
			// to it, and announces itself next.
			this.queues.membershipQueue().clear();
		}
		if (remote.userState().length > 0) {
			this.delegateDispatcher.mergeUserState(remote.userState(), join);
		}
		outcome.onSuccess(merged);
	}

	private PushPull.MergeResult compareWithLocalState(List<Message.NodeState> nodes,
			List<Message.NodeState> different) {
		boolean disagreement = false;
		boolean news = false;
		for (Message.NodeState node : different) {
			boolean present = isPresent(node);
			NodeRecord known = this.table.get(node.name());
			boolean presentHere = known != null && known.status().isPresent();
			disagreement |= known != null && presentHere != present;
			news |= present && !presentHere;
		}
		boolean onlySelf = nodes.stream()
			.allMatch((node) -> !isPresent(node) || isSelf(node, this.table.get(node.name())));
		return new PushPull.MergeResult(disagreement, news, onlySelf);
	}

	private void mergeNodes(List<Message.NodeState> different, Source source) {
		for (Message.NodeState node : different) {
			if (source.initiatedLocally() && isPresent(node)
					&& source.address().equals(AddressRules.ofWire(node.addr(), node.port()))
					&& !this.context.isSelf(node.name())) {
				this.aliveValidator.trustPeersOwnIncarnation(node);
			}
			this.aliveGate.mergeEntry(node);
		}
	}

	/**
	 * Gossips the members that a second seed lacks. It may belong to another cluster, and
	 * the state that it got was empty.
	 */
	private void gossipMembersMissingFrom(List<Message.NodeState> nodes) {
		Set<String> known = nodes.stream().map(Message.NodeState::name).collect(Collectors.toSet());
		for (NodeRecord node : this.table.all()) {
			if (node.status() == MemberStatus.ALIVE && !known.contains(node.name)) {
				this.queues.membershipUpdates().gossip(MessageCodec.encode(node.state().toAlive()), node.name);
			}
		}
	}

	private boolean differsFromLocalState(Message.NodeState entry) {
		NodeRecord known = this.table.get(entry.name());
		return known == null || !known.isAliveWithSameState(entry);
	}

	static boolean isPresent(Message.NodeState node) {
		return node.state() < StatusCodes.toMemberlistCode(MemberStatus.FAILED);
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

}
