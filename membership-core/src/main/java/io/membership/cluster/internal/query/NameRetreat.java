package io.membership.cluster.internal.query;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.internal.node.LayerContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withdraws this member from the cluster when another node has won its name, and rejoins
 * when that node no longer responds under the name. Serf exits the process instead.
 * Confined to the event loop.
 * <p>
 * The member only detaches from the network, because a leave would apply to the other
 * node. It checks the other node with exponential backoff, which grows further if it
 * rejoins and soon loses the name again.
 */
public final class NameRetreat {

	private static final Logger logger = LoggerFactory.getLogger(NameRetreat.class);

	private static final long FIRST_DELAY_NANOS = Duration.ofSeconds(15).toNanos();

	private static final long LONGEST_DELAY_NANOS = Duration.ofMinutes(10).toNanos();

	private static final int JOINED_MEMBERS = 8;

	private final ClusterContext context;

	private final Lifecycle lifecycle;

	private final LayerContext gossip;

	private final Members members;

	private final Consumer<List<String>> join;

	private long delay = FIRST_DELAY_NANOS;

	private long returnedNanos;

	public NameRetreat(ClusterContext context, Lifecycle lifecycle, LayerContext gossip, Members members,
			Consumer<List<String>> join) {
		this.context = context;
		this.lifecycle = lifecycle;
		this.gossip = gossip;
		this.members = members;
		this.join = join;
	}

	/** Withdraws in favor of the node at another address. */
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
			logger.info("No node at {} answers to the name of this member any more; this member returns to the cluster",
					Addresses.format(winner));
			this.join.accept(others());
		}
	}

	private List<String> others() {
		List<String> addresses = new ArrayList<>();
		for (MemberEntry entry : this.members.all()) {
			if (entry.state() != MemberStatus.LEFT && !entry.name().equals(this.context.name())) {
				addresses.add(Addresses.format(entry.address()));
			}
		}
		while (addresses.size() > JOINED_MEMBERS) {
			addresses.remove(this.context.runtime().random().nextInt(addresses.size()));
		}
		return addresses;
	}

}
