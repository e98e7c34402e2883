package io.membership.jobs;

import java.net.InetAddress;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.address.Exposure;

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
				|| !config.seeds().addresses().stream().allMatch((seed) -> isOwnLoopback(seed, config));
	}

	private static boolean isOwnLoopback(String seed, MemberlistConfig config) {
		InetAddress host = Exposure.loopbackAddressOf(seed);
		InetAddress bound = Exposure.bindAddress(config);
		int port = config.network().bindPort();
		return host != null && JoinAddress.parse(seed, port).port() == port
				&& (bound.isAnyLocalAddress() || bound.equals(host));
	}

}
