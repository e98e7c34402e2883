package io.membership.jobs;

import java.net.InetAddress;

import io.membership.Addresses;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.internal.JoinAddress;

/** Decides whether a starting member has a reason to wait for other members. */
final class Seeds {

	private Seeds() {
	}

	/**
	 * Returns whether the member may belong to a cluster that is already running. That
	 * includes a member that is its own seed, because the others find it that way, unless
	 * the seed is a loopback address, as on a developer's machine.
	 */
	static boolean mayListOtherMembers(MemberlistConfig config) {
		return config.seeds().provider() != null
				|| !config.seeds().addresses().stream().allMatch((seed) -> isOwnLoopback(seed, config.network()));
	}

	private static boolean isOwnLoopback(String seed, NetworkConfig network) {
		JoinAddress address = JoinAddress.parse(seed, network.bindPort());
		InetAddress host = "localhost".equalsIgnoreCase(address.host()) ? InetAddress.getLoopbackAddress()
				: Addresses.literal(address.host());
		return host != null && host.isLoopbackAddress() && address.port() == network.bindPort()
				&& (network.bindAddress().isAnyLocalAddress() || network.bindAddress().equals(host));
	}

}
