package io.membership.gossip.internal.address;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.HostNetwork;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the advertise address when none is configured and the member is bound to a
 * wildcard. In order of preference: the Kubernetes pod address ({@code POD_IP}), the
 * source address of the route to a seed, that of the default route, a private address,
 * another global address, loopback. The address family always matches the socket. Never
 * fails, so that a member also starts on a machine without a network.
 */
record AddressPicker(HostNetwork network) {

	private static final Logger logger = LoggerFactory.getLogger(AddressPicker.class);

	/**
	 * Addresses for documentation (RFC 5737, RFC 3849): only a default route leads there.
	 */
	private static final List<String> FAR_AWAY = List.of("192.0.2.1", "2001:db8::1");

	/** Interfaces that connect to containers and virtual machines on this host only. */
	private static final Pattern BRIDGE = Pattern
		.compile("(docker|br-|virbr|cni|podman|veth|lxc|lxdbr|flannel|cali|kube|vmnet|vboxnet|vEthernet).*");

	/**
	 * Picks an address.
	 * @param bound the wildcard address that the member is bound to
	 * @param seeds resolved addresses of seeds, the preferred one first
	 * @return the address, and a description of why it was chosen
	 */
	Choice pick(InetAddress bound, Collection<InetSocketAddress> seeds) {
		boolean ipv4Only = bound instanceof Inet4Address;
		Choice choice = ofPod(ipv4Only);
		if (choice == null) {
			choice = ofRoutes(ipv4Only, seeds);
		}
		if (choice == null) {
			choice = ofDefaultRoute(ipv4Only);
		}
		return (choice != null) ? choice : ofInterfaces(ipv4Only);
	}

	private @Nullable Choice ofPod(boolean ipv4Only) {
		String text = this.network.podIp();
		if (text == null || text.isBlank()) {
			return null;
		}
		InetAddress address = Addresses.literal(text.strip());
		if (address == null || !isFit(address, ipv4Only) || !this.network.isOwn(address)) {
			logger.warn("The environment variable POD_IP is '{}', which is not a usable address of this machine; "
					+ "ignoring it", SafeText.of(text));
			return null;
		}
		return choice(address, "POD_IP");
	}

	/**
	 * Prefers seeds on other machines. The seed list may include this member, possibly
	 * with an address on a network that the others cannot reach.
	 */
	private @Nullable Choice ofRoutes(boolean ipv4Only, Collection<InetSocketAddress> seeds) {
		List<InetSocketAddress> othersFirst = seeds.stream()
			.sorted(Comparator.comparing((seed) -> this.network.isOwn(seed.getAddress())))
			.toList();
		for (InetSocketAddress seed : othersFirst) {
			InetAddress source = this.network.sourceTo(seed);
			if (source != null && isFit(source, ipv4Only)) {
				return choice(source, "the route to " + Addresses.format(seed));
			}
		}
		return null;
	}

	private @Nullable Choice ofDefaultRoute(boolean ipv4Only) {
		for (String far : FAR_AWAY) {
			InetAddress destination = Addresses.literal(far);
			InetAddress source = (destination != null) ? this.network.sourceTo(new InetSocketAddress(destination, 9))
					: null;
			if (source != null && isFit(source, ipv4Only)) {
				return choice(source, "the default route");
			}
		}
		return null;
	}

	private Choice ofInterfaces(boolean ipv4Only) {
		return this.network.links()
			.stream()
			.sorted(Comparator.comparing((HostNetwork.Link link) -> BRIDGE.matcher(link.name()).matches())
				.thenComparing(HostNetwork.Link::index))
			.flatMap((link) -> link.addresses().stream())
			.filter((address) -> isFit(address, ipv4Only))
			.min(Comparator.comparingInt(AddressPicker::rank))
			.map((address) -> choice(address, "no route leads to a seed, and there is no default route"))
			.orElseGet(() -> ofLoopback(ipv4Only));
	}

	private Choice ofLoopback(boolean ipv4Only) {
		InetAddress loopback = this.network.links()
			.stream()
			.flatMap((link) -> link.addresses().stream())
			.filter((address) -> address.isLoopbackAddress() && (!ipv4Only || address instanceof Inet4Address))
			.min(Comparator.comparingInt(AddressPicker::rank))
			.orElseGet(InetAddress::getLoopbackAddress);
		logger.warn("This machine has no {}address but loopback: members on other machines cannot reach this one{}",
				ipv4Only ? "IPv4 " : "",
				ipv4Only ? ". Remove membership.bind-address, or set it to an address that the others reach" : "");
		return choice(loopback, "no other address");
	}

	private Choice choice(InetAddress address, String reason) {
		String link = this.network.linkOf(address);
		return new Choice(address, link.isEmpty() ? reason : link + ", " + reason);
	}

	private static boolean isFit(InetAddress address, boolean ipv4Only) {
		return !address.isAnyLocalAddress() && !address.isMulticastAddress() && !address.isLinkLocalAddress()
				&& !address.isLoopbackAddress() && (!ipv4Only || address instanceof Inet4Address);
	}

	private static int rank(InetAddress address) {
		if (address instanceof Inet4Address) {
			return address.isSiteLocalAddress() ? 0 : 1;
		}
		boolean uniqueLocal = address instanceof Inet6Address && (address.getAddress()[0] & 0xfe) == 0xfc;
		return uniqueLocal ? 2 : 3;
	}

	/**
	 * An address and its origin.
	 *
	 * @param address the address
	 * @param reason the interface that has it, and why it was picked
	 */
	record Choice(InetAddress address, String reason) {

	}

}
