package io.membership.cluster.internal.query;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.MemberState;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.internal.node.ProtocolLayer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes this member out of the cluster when another node has won its name, and brings it
 * back when that node no longer answers to the name. Serf ends the process instead.
 * Confined to the event loop.
 * <p>
 * The member announces nothing when it goes, as a leave would apply to the other node; it
 * only detaches from the network. It asks the other node again and again, more rarely
 * each time, and more rarely still if it returns and soon loses the name once more.
 */
public final class NameRetreat {

	private static final Logger logger = LoggerFactory.getLogger(NameRetreat.class);

	private static final long FIRST_DELAY_NANOS = Duration.ofSeconds(15).toNanos();

	private static final long LONGEST_DELAY_NANOS = Duration.ofMinutes(10).toNanos();

	private static final int JOINED_MEMBERS = 8;

	private final ClusterContext context;

	private final Lifecycle lifecycle;

	private final ProtocolLayer.Context gossip;

	private final Members members;

	private final Consumer<List<String>> join;

	private long delay = FIRST_DELAY_NANOS;

	private long returnedNanos;

	/**
	 * Creates the part.
	 * @param context the world of this member
	 * @param lifecycle the state of this member
	 * @param gossip detaches this member from the network
	 * @param members the members to join on the return
	 * @param join joins the cluster through some addresses
	 */
	public NameRetreat(ClusterContext context, Lifecycle lifecycle, ProtocolLayer.Context gossip, Members members,
			Consumer<List<String>> join) {
		this.context = context;
		this.lifecycle = lifecycle;
		this.gossip = gossip;
		this.members = members;
		this.join = join;
	}

	/** Steps back in favour of the node at another address. */
	public void begin(InetSocketAddress winner) {
		if (!this.lifecycle.change(LifecycleState.ALIVE, LifecycleState.NAME_LOST)) {
			return;
		}
		if (this.context.now() - this.returnedNanos > LONGEST_DELAY_NANOS) {
			this.delay = FIRST_DELAY_NANOS;
		}
		this.gossip.detach(true);
		askLater(winner);
	}

	private void askLater(InetSocketAddress winner) {
		long wait = this.delay / 2 + this.context.runtime().random().nextLong(this.delay);
		this.delay = Math.min(2 * this.delay, LONGEST_DELAY_NANOS);
		this.context.after(Duration.ofNanos(wait), () -> {
			if (this.lifecycle.state() == LifecycleState.NAME_LOST) {
				this.gossip.askForOwnName(winner, (taken) -> asked(winner, taken));
			}
		});
	}

	private void asked(InetSocketAddress winner, boolean taken) {
		if (taken) {
			askLater(winner);
		}
		else if (this.lifecycle.change(LifecycleState.NAME_LOST, LifecycleState.ALIVE)) {
			this.returnedNanos = this.context.now();
			this.gossip.detach(false);
			logger.atInfo()
				.addKeyValue("other", winner)
				.log("No node at {} answers to the name of this member any more; this member returns to the cluster",
						Addresses.format(winner));
			this.join.accept(others());
		}
	}

	private List<String> others() {
		List<String> addresses = new ArrayList<>();
		for (MemberEntry entry : this.members.all()) {
			if (entry.state() != MemberState.LEFT && !entry.name().equals(this.context.name())) {
				addresses.add(Addresses.format(entry.address()));
			}
		}
		while (addresses.size() > JOINED_MEMBERS) {
			addresses.remove(this.context.runtime().random().nextInt(addresses.size()));
		}
		return addresses;
	}

}
