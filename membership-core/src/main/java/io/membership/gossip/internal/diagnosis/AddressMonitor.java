package io.membership.gossip.internal.diagnosis;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import io.membership.MemberStatus;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.spi.NodeRuntime;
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

	private static final long CHECK_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final Consumer<Boolean> setDetached;

	private final MemberTable table;

	public AddressMonitor(NodeContext context, LocalAddress localAddress, MemberTable table,
			Consumer<Boolean> setDetached) {
		this.table = table;
		this.setDetached = setDetached;
		this.context = context;
		this.localAddress = localAddress;
	}

	@SuppressWarnings("ReferenceEquality")
	public void start() {
		if (this.context.config().network().advertiseAddress() == null
				&& this.localAddress.network() != HostNetwork.NONE) {
			scheduleCheck();
		}
	}

	private void scheduleCheck() {
		NodeRuntime runtime = this.context.runtime();
		runtime.schedule(CHECK_INTERVAL_NANOS, () -> runtime.blockingExecutor().execute(() -> {
			InetAddress address = this.localAddress.advertised().getAddress();
			// Either lookup can fail, for example if no file descriptor is free. So the
			// address counts as lost only if neither finds it and the interfaces could be
			// listed.
			List<HostNetwork.Link> links = this.localAddress.network().interfaces();
			boolean found = links.stream().anyMatch((link) -> link.addresses().contains(address))
					|| this.localAddress.network().isLocalAddress(address);
			runtime.execute((found || !links.isEmpty()) ? () -> updateAddressLost(!found) : this::scheduleCheck);
		}));
	}

	private void updateAddressLost(boolean lost) {
		scheduleCheck();
		if (lost == this.context.addressStatus().isLost()) {
			return;
		}
		this.context.addressStatus().setLost(lost);
		this.context.addressStatus().setUnreachable(lost && this.table.all().stream().anyMatch(this::mayBeRunningPeer));
		this.setDetached.accept(lost);
		String address = this.localAddress.advertised().getAddress().getHostAddress();
		if (lost) {
			logger.warn("This machine no longer has the address {}, so this member withdraws from the cluster. "
					+ "Restart the application to use the new address", address);
		}
		else {
			logger.info("This machine has the address {} again", address);
		}
	}

	/**
	 * Returns whether a peer may still be running. That includes a failed one whose exit
	 * is unconfirmed, because the loss of the local address makes peers appear to fail.
	 */
	private boolean mayBeRunningPeer(NodeRecord node) {
		return !this.context.isSelf(node.name) && node.status() != MemberStatus.LEFT && !node.state().exited();
	}

}
