package io.membership.cluster.internal.members;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.gossip.Memberlist;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconnects to failed members, one at a time and rarely enough that the cluster as a
 * whole does not flood them. Confined to the event loop.
 */
public final class FailedMemberReconnector {

	private static final Logger logger = LoggerFactory.getLogger(FailedMemberReconnector.class);

	private final ClusterContext context;

	private final Lifecycle lifecycle;

	private final Members members;

	private final Memberlist memberlist;

	public FailedMemberReconnector(ClusterContext context, Lifecycle lifecycle, Members members,
			Memberlist memberlist) {
		this.context = context;
		this.lifecycle = lifecycle;
		this.members = members;
		this.memberlist = memberlist;
	}

	public void start() {
		this.context.after(this.context.config().members().reconnectInterval(), this::run);
	}

	private void run() {
		start();
		List<MemberEntry> allFailed = this.members.in(MemberStatus.FAILED);
		if (allFailed.isEmpty()) {
			return;
		}
		Set<InetSocketAddress> present = this.members.all()
			.stream()
			.filter(MemberEntry::isPresent)
			.map(MemberEntry::address)
			.collect(Collectors.toSet());
		// the failed member cannot be at an address that a live member now uses
		List<MemberEntry> failed = allFailed.stream().filter((entry) -> !present.contains(entry.address())).toList();
		if (!this.lifecycle.isStaying() || failed.isEmpty()) {
			return;
		}
		double share = (double) failed.size() / Math.max(1, this.members.presentCount());
		if (this.context.runtime().random().nextDouble() > share) {
			return;
		}
		MemberEntry chosen = failed.get(this.context.runtime().random().nextInt(failed.size()));
		this.memberlist.join(List.of(Addresses.format(chosen.address())))
			.whenComplete((result, failure) -> logger.atDebug().log("Reconnect ended: {}", result));
	}

}
