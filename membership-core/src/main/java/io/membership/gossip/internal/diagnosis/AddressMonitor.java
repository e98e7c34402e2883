package io.membership.gossip.internal.diagnosis;

import java.time.Duration;

import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.runtime.HostNetwork;
import io.membership.runtime.NodeRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports when this machine no longer has the advertised address, for example after a
 * change of network or a new DHCP lease. Such a member can often still send, so it keeps
 * refuting its failure and flaps. A configured advertise address is not monitored, since
 * it may belong to a NAT gateway. Confined to the event loop.
 */
public final class AddressMonitor {

	private static final Logger logger = LoggerFactory.getLogger(AddressMonitor.class);

	private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

	private final NodeContext context;

	private final LocalAddress local;

	public AddressMonitor(NodeContext context, LocalAddress local) {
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
			boolean lost = !this.local.network().isOwn(this.local.advertised().getAddress());
			runtime.execute(() -> checked(lost));
		}));
	}

	private void checked(boolean lost) {
		scheduleCheck();
		if (lost == this.context.metrics().addressLost()) {
			return;
		}
		this.context.metrics().addressLost(lost);
		String address = this.local.advertised().getAddress().getHostAddress();
		if (lost) {
			logger.warn("This machine no longer has the address {}, so other members cannot reach this one. "
					+ "Restart the application to use the new address", address);
		}
		else {
			logger.info("This machine has the address {} again", address);
		}
	}

}
