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
import io.membership.gossip.internal.send.StateRepair;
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
	 * @param asked whether this member initiated the exchange
	 * @param alone whether this member knew no other node at that time
	 */
	record Source(InetSocketAddress address, boolean asked, boolean alone) {

	}

	private final NodeContext context;

	private final MemberTable table;

	private final AliveGate gate;

	private final AliveValidator aliveValidator;

	private final BroadcastQueues queues;

	private final DelegateDispatcher delegateDispatcher;

	public StateMerger(NodeContext context, MemberTable table, AliveGate gate, AliveValidator aliveValidator,
			BroadcastQueues queues, DelegateDispatcher delegateDispatcher) {
		this.context = context;
		this.table = table;
		this.gate = gate;
		this.aliveValidator = aliveValidator;
		this.queues = queues;
		this.delegateDispatcher = delegateDispatcher;
	}

	/**
	 * Merges the state of another node.
	 * @param source the other node
	 * @param done called at the end, unless this method throws
	 */
	void merge(Message.PushPull remote, Source source, boolean join, PushPull.Outcome outcome, Runnable done) {
		String problem = VersionRules.incompatibility(remote.nodes(), this.context.name(),
				VersionRules.announced(this.context.config()));
		if (problem != null) {
			this.context.metrics().increment(WireDrop.VERSION_INVALID);
			outcome.failed(new WireException(WireDrop.VERSION_INVALID, problem));
			done.run();
			return;
		}
		if (!join) {
			apply(remote, source, false, outcome);
			done.run();
			return;
		}
		this.delegateDispatcher.askMerge(() -> membersOf(remote.nodes()), (veto) -> {
			try {
				if (veto != null) {
					outcome.failed(new IOException("Merge vetoed: " + SafeText.of(veto)));
				}
				else {
					apply(remote, source, true, outcome);
				}
			}
			finally {
				done.run();
			}
		});
	}

	private void apply(Message.PushPull remote, Source source, boolean join, PushPull.Outcome outcome) {
		List<Message.NodeState> different = remote.nodes().stream().filter(this::differs).toList();
		PushPull.Merged merged = compare(remote.nodes(), different);
		boolean first = join && source.alone() && this.table.othersCount() == 0;
		if (join && source.alone() && !first) {
			gossipAllBut(remote.nodes());
		}
		mergeNodes(different, source);
		if (first && merged.news() && this.context.config().gossip().direct()) {
			// The seed's cluster already has this state. Only the local member is new
			// to it, and announces itself next.
			this.queues.membership().clear();
		}
		if (remote.userState().length > 0) {
			this.delegateDispatcher.mergeUserState(remote.userState(), join);
		}
		outcome.succeeded(merged);
	}

	private PushPull.Merged compare(List<Message.NodeState> nodes, List<Message.NodeState> different) {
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
		return new PushPull.Merged(disagreement, news, onlySelf);
	}

	private void mergeNodes(List<Message.NodeState> different, Source source) {
		for (Message.NodeState node : different) {
			if (source.asked() && isPresent(node)
					&& source.address().equals(AddressRules.ofWire(node.addr(), node.port()))
					&& !this.context.isSelf(node.name())) {
				this.aliveValidator.introduce(node);
			}
			this.gate.merge(node);
		}
	}

	/**
	 * Gossips the members that a second seed lacks. It may belong to another cluster, and
	 * the state that it got was empty.
	 */
	private void gossipAllBut(List<Message.NodeState> nodes) {
		Set<String> known = nodes.stream().map(Message.NodeState::name).collect(Collectors.toSet());
		for (NodeRecord node : this.table.all()) {
			if (node.status() == MemberStatus.ALIVE && !known.contains(node.name)) {
				this.queues.updates().gossip(MessageCodec.encode(StateRepair.aliveOf(node)), node.name);
			}
		}
	}

	private boolean differs(Message.NodeState entry) {
		NodeRecord known = this.table.get(entry.name());
		return known == null || !known.isAliveAs(entry);
	}

	static boolean isPresent(Message.NodeState node) {
		return node.state() < StatusCodes.memberlist(MemberStatus.FAILED);
	}

	private boolean isSelf(Message.NodeState node, @Nullable NodeRecord self) {
		return self != null && this.context.isSelf(node.name()) && node.incarnation() == self.incarnation()
				&& self.isAt(AddressRules.ofWire(node.addr(), node.port()));
	}

	private List<Member> membersOf(List<Message.NodeState> nodes) {
		List<Member> members = new ArrayList<>(nodes.size());
		for (Message.NodeState node : nodes) {
			InetSocketAddress address = AddressRules.ofWire(node.addr(), (node.port() == 0) ? 1 : node.port());
			if (address != null && StatusCodes.isMemberlist(node.state())) {
				members.add(new DefaultMember(node.name(), address, StatusCodes.ofMemberlist(node.state()),
						WireBytes.orEmpty(node.meta()), node.incarnation(), VersionRules.versions(node.vsn()),
						this.context.runtime().wallClock()));
			}
		}
		return members;
	}

}
