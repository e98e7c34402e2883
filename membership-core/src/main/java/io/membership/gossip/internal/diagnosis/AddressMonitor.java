package io.membership.gossip.internal.diagnosis;

import java.time.Duration;
import java.util.function.Consumer;

import io.membership.MemberStatus;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.runtime.NodeRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detaches the member while this machine no longer has the advertised address, for
 * example after a change of network or a new DHCP lease. Such a member can often still
 * send, so it would keep refuting its failure. A configured advertise address is not
 * monitored, since it may belong to a NAT gateway. Confined to the event loop.
 */
public final class AddressMonitor {

	private static final Logger logger = LoggerFactory.getLogger(AddressMonitor.class);

	private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

	private final NodeContext context;

	private final LocalAddress local;

	private final Consumer<Boolean> detach;

	private final MemberTable table;

	public AddressMonitor(NodeContext context, LocalAddress local, MemberTable table, Consumer<Boolean> detach) {
		this.table = table;
		this.detach = detach;
		this.context = context;
		this.local = local;
	}

	public void start() {
		if (this.context.config().network().advertiseAddress() == null && this.local.network() != HostNetwork.NONE) {
			scheduleCheck();
		}
	}

	private void scheduleCheck() {
		NodeRuntime runtime = this.context.runtime();
		runtime.schedule(INTERVAL_NANOS, () -> runtime.blocking().execute(() -> {
			// no interface at all means that the lookup has failed
			boolean lost = !this.local.network().isOwn(this.local.advertised().getAddress())
					&& !this.local.network().links().isEmpty();
			runtime.execute(() -> onChecked(lost));
		}));
	}

	private void onChecked(boolean lost) {
		scheduleCheck();
		if (lost == this.context.metrics().addressLost()) {
			return;
		}
		this.context.metrics().addressLost(lost);
		this.context.metrics().unreachable(lost && this.table.all().stream().anyMatch(this::mayBeRunningPeer));
		this.detach.accept(lost);
		String address = this.local.advertised().getAddress().getHostAddress();
		if (lost) {
			logger.warn("This machine no longer has the address {}, so this member withdraws from the cluster. "
					+ "Restart the application to use the new address", address);
		}
		else {
			logger.info("This machine has the address {} again", address);
		}
	}

	/** A peer may have failed only because the address was lost. */
	private boolean mayBeRunningPeer(NodeRecord node) {
		return !this.context.isSelf(node.name) && node.status() != MemberStatus.LEFT && !node.state().exited();
	}

}
