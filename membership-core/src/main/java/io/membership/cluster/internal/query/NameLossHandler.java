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
 * node. It checks the other node every few seconds, so that a replacement joins soon
 * after its predecessor has stopped. If it rejoins and soon loses the name again, for
 * example because that node was only briefly unreachable, the first check backs off
 * exponentially.
 */
public final class NameLossHandler {

	private static final Logger logger = LoggerFactory.getLogger(NameLossHandler.class);

	private static final long CHECK_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

	private static final long MAX_BACKOFF_NANOS = Duration.ofMinutes(10).toNanos();

	private static final int MAX_REJOIN_ADDRESSES = 8;

	private final ClusterContext context;

	private final Lifecycle lifecycle;

	private final LayerContext gossip;

	private final Members members;

	private final Consumer<List<String>> rejoinAction;

	private long backoffNanos = CHECK_INTERVAL_NANOS;

	private long rejoinedAtNanos;

	public NameLossHandler(ClusterContext context, Lifecycle lifecycle, LayerContext gossip, Members members,
			Consumer<List<String>> rejoinAction) {
		this.context = context;
		this.lifecycle = lifecycle;
		this.gossip = gossip;
		this.members = members;
		this.rejoinAction = rejoinAction;
	}

	/** Withdraws in favor of the node at another address. */
	public void withdraw(InetSocketAddress winner) {
		if (!this.lifecycle.tryTransition(LifecycleState.ALIVE, LifecycleState.NAME_LOST)) {
			return;
		}
		if (this.context.now() - this.rejoinedAtNanos > MAX_BACKOFF_NANOS) {
			this.backoffNanos = CHECK_INTERVAL_NANOS;
		}
		this.gossip.setNameConflictLost(true);
		scheduleNameCheck(winner, this.backoffNanos);
		this.backoffNanos = Math.min(2 * this.backoffNanos, MAX_BACKOFF_NANOS);
	}

	private void scheduleNameCheck(InetSocketAddress winner, long meanWaitNanos) {
		long wait = meanWaitNanos / 2 + this.context.runtime().random().nextLong(meanWaitNanos);
		this.context.schedule(Duration.ofNanos(wait), () -> {
			if (this.lifecycle.state() == LifecycleState.NAME_LOST) {
				this.gossip.checkLocalNameInUseAt(winner, (taken) -> onNameCheckResult(winner, taken));
			}
		});
	}

	private void onNameCheckResult(InetSocketAddress winner, boolean taken) {
		if (taken) {
			scheduleNameCheck(winner, CHECK_INTERVAL_NANOS);
		}
		else if (this.lifecycle.tryTransition(LifecycleState.NAME_LOST, LifecycleState.ALIVE)) {
			this.rejoinedAtNanos = this.context.now();
			this.gossip.setNameConflictLost(false);
			logger.info("No node at {} answers to the name of this member any more; this member returns to the cluster",
					Addresses.format(winner));
			this.rejoinAction.accept(pickRejoinAddresses());
		}
	}

	private List<String> pickRejoinAddresses() {
		List<String> addresses = new ArrayList<>();
		for (MemberEntry entry : this.members.all()) {
			if (entry.state() != MemberStatus.LEFT && !entry.name().equals(this.context.name())) {
				addresses.add(Addresses.format(entry.address()));
			}
		}
		while (addresses.size() > MAX_REJOIN_ADDRESSES) {
			addresses.remove(this.context.runtime().random().nextInt(addresses.size()));
		}
		return addresses;
	}

}
