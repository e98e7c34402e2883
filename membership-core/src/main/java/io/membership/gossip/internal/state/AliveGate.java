package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.gossip.AliveDelegate;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.Vetoes;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import io.membership.internal.wire.WireBytes;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the alive delegate's veto before messages reach the state machine. The delegate
 * is called off the event loop; while an alive message waits for the result, later
 * messages about the same node queue behind it. Without a delegate, every message passes
 * immediately. Confined to the event loop.
 */
public final class AliveGate {

	private static final Logger logger = LoggerFactory.getLogger(AliveGate.class);

	private static final int MAX_WAITING = 4096;

	private static final int MAX_BEHIND = 64;

	private final NodeContext context;

	private final LocalAddress local;

	private final MemberTable table;

	private final Vetoes vetoes;

	private final @Nullable AliveDelegate delegate;

	private final StateMachine state;

	private int waiting;

	/** Messages queued behind a pending decision, per node and in arrival order. */
	private final Map<String, Deque<Runnable>> behind = new HashMap<>();

	public AliveGate(NodeContext context, LocalAddress local, MemberTable table, Vetoes vetoes,
			@Nullable AliveDelegate delegate, StateMachine state) {
		this.context = context;
		this.local = local;
		this.table = table;
		this.vetoes = vetoes;
		this.delegate = delegate;
		this.state = state;
	}

	/** Applies an alive message, unless the delegate vetoes it. */
	public void alive(Message.Alive alive) {
		AliveDelegate asked = this.delegate;
		if (asked == null || changesNothing(alive)) {
			this.state.alive(alive);
		}
		else if (this.behind.containsKey(alive.node())) {
			inOrder(alive.node(), () -> alive(alive));
		}
		else {
			ask(asked, alive);
		}
	}

	/** Applies a suspect message, unless it is about a former holder of the name. */
	public void suspect(Message.Suspect suspect) {
		inOrder(suspect.node(), () -> {
			if (!this.state.isOfFormerOwner(suspect.node(), suspect.incarnation())) {
				this.state.suspect(suspect);
			}
		});
	}

	/** Applies a dead message, unless it is about a former holder of the name. */
	public void dead(Message.Dead dead) {
		inOrder(dead.node(), () -> {
			if (!this.state.isOfFormerOwner(dead.node(), dead.incarnation())) {
				this.state.dead(dead);
			}
		});
	}

	/** Applies one push/pull entry. */
	public void merge(Message.NodeState node) {
		if (node.state() == StatusCodes.memberlist(MemberStatus.FAILED)) {
			inOrder(node.name(), () -> this.state.failedElsewhere(node));
		}
		switch (node.state()) {
			case 0 -> alive(aliveOf(node));
			// a dead node may not know yet and gets its chance to refute
			case 1, 2 -> suspect(new Message.Suspect(node.incarnation(), node.name(), this.context.name()));
			case 3 -> dead(new Message.Dead(node.incarnation(), node.name(), node.name()));
			default -> this.context.metrics().increment(WireDrop.MALFORMED);
		}
	}

	/** Converts a push/pull entry to the equivalent alive message. */
	private static Message.Alive aliveOf(Message.NodeState node) {
		return new Message.Alive(node.incarnation(), node.name(), node.addr(), node.port(), node.meta(), node.vsn(),
				node.extensions(), node.run());
	}

	/** Runs an action for a node after all of its pending messages. */
	private void inOrder(String node, Runnable work) {
		Deque<Runnable> queue = this.behind.get(node);
		if (queue == null) {
			work.run();
		}
		else if (queue.size() < MAX_BEHIND) {
			queue.add(work);
		}
		else {
			this.context.metrics().increment(GossipDrop.APPLICATION_QUEUE_FULL);
		}
	}

	private void ask(AliveDelegate asked, Message.Alive alive) {
		Member member = memberOf(alive);
		if (member == null) {
			return;
		}
		if (this.waiting >= MAX_WAITING) {
			this.context.metrics().increment(GossipDrop.APPLICATION_QUEUE_FULL);
			return;
		}
		this.waiting++;
		this.behind.put(alive.node(), new ArrayDeque<>());
		this.vetoes.ask(() -> asked.vetoAlive(member), (veto) -> {
			this.waiting--;
			if (veto == null) {
				this.state.alive(alive);
			}
			else {
				logger.debug("Member {} was vetoed: {}", member, veto);
			}
			release(alive.node());
		});
	}

	/**
	 * Returns the member to pass to the delegate, or {@code null} if the message is
	 * invalid.
	 */
	private @Nullable Member memberOf(Message.Alive alive) {
		byte[] vsn = alive.vsn();
		if (vsn == null || vsn.length < VersionRules.VECTOR_BYTES) {
			this.context.refusals().dropped(WireDrop.VERSION_INVALID, SafeText.of(alive.node()));
			return null;
		}
		InetSocketAddress address = AddressRules.ofWire(alive.addr(),
				(alive.port() == 0) ? this.local.boundPort() : alive.port());
		if (address == null) {
			this.context.refusals().dropped(GossipDrop.ADDRESS_NOT_ALLOWED, SafeText.of(alive.node()));
			return null;
		}
		return new DefaultMember(alive.node(), address, MemberStatus.ALIVE, WireBytes.orEmpty(alive.meta()),
				alive.incarnation(), VersionRules.ofWire(vsn), this.context.runtime().wallClock());
	}

	/**
	 * Processes the queued messages, up to the next one that needs the delegate.
	 */
	private void release(String node) {
		Deque<Runnable> queue = this.behind.remove(node);
		while (queue != null && !queue.isEmpty()) {
			Runnable next = queue.remove();
			next.run();
			Deque<Runnable> asked = this.behind.get(node);
			if (asked != null) {
				asked.addAll(queue);
				return;
			}
		}
	}

	/**
	 * Whether the delegate can be skipped: the message is stale, or a live member repeats
	 * what was already accepted. Such a refutation must not wait for the application, or
	 * a slow delegate could cause a false failure.
	 */
	private boolean changesNothing(Message.Alive alive) {
		NodeRecord node = this.table.get(alive.node());
		if (node == null || !node.status().isPresent()) {
			return false;
		}
		return alive.incarnation() <= node.incarnation()
				|| (Arrays.equals(WireBytes.orEmpty(alive.meta()), WireBytes.orEmpty(node.state().meta()))
						&& Arrays.equals(alive.vsn(), node.state().vsn())
						&& node.isAt(AddressRules.ofWire(alive.addr(), alive.port())));
	}

}
