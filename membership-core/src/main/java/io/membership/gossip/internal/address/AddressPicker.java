package io.membership.gossip.internal.address;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the advertise address when none is configured and the member is bound to a
 * wildcard. In order of preference: the Kubernetes pod address ({@code POD_IP}), the
 * source address of the route to a seed, that of the default route, an interface address
 * (private IPv4, other IPv4, unique local IPv6, other IPv6), loopback. If the JVM prefers
 * IPv6, that family comes first within each step. An IPv4 socket always gets an IPv4
 * address. Never fails, so that a member also starts on a machine without a network.
 */
record AddressPicker(HostNetwork network) {

	private static final Logger logger = LoggerFactory.getLogger(AddressPicker.class);

	/**
	 * Addresses that are reserved for documentation (RFC 5737, RFC 3849). No real network
	 * uses them, so the route to them is the default route.
	 */
	private static final List<String> DEFAULT_ROUTE_TEST_ADDRESSES = List.of("192.0.2.1", "2001:db8::1");

	/** Interfaces that connect to containers and virtual machines on this host only. */
	private static final Pattern VIRTUAL_INTERFACE_NAME = Pattern
		.compile("(docker|br-|virbr|cni|podman|veth|lxc|lxdbr|flannel|cali|kube|vmnet|vboxnet|vEthernet).*");

	private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

	/**
	 * Picks an address.
	 * @param bound the wildcard address that the member is bound to
	 * @param seeds resolved addresses of seeds, the preferred one first
	 * @return the address, and a description of why it was chosen
	 */
	Choice pick(InetAddress bound, Collection<InetSocketAddress> seeds) {
		boolean ipv4Only = bound instanceof Inet4Address;
		Choice choice = pickPodIp(ipv4Only);
		if (choice == null) {
			choice = pickByRouteToSeeds(ipv4Only, seeds);
		}
		if (choice == null) {
			choice = pickByDefaultRoute(ipv4Only);
		}
		return (choice != null) ? choice : pickFromInterfaces(ipv4Only);
	}

	/**
	 * Waits until this machine has a network, because a member keeps its address for its
	 * whole run. An interrupt ends the wait.
	 */
	void awaitNetwork(InetAddress bound, Collection<InetSocketAddress> seeds, Duration timeout) {
		if (this.network.equals(HostNetwork.NONE) || timeout.isZero() || hasNetwork(bound, seeds)) {
			return;
		}
		logger.info("This machine has no network yet. Waiting up to {} seconds for an address to advertise",
				timeout.toSeconds());
		long polls = timeout.dividedBy(POLL_INTERVAL);
		while (polls-- > 0 && !hasNetwork(bound, seeds)) {
			this.network.awaitChange(POLL_INTERVAL);
		}
	}

	boolean hasNetwork(InetAddress bound, Collection<InetSocketAddress> seeds) {
		boolean ipv4Only = bound instanceof Inet4Address;
		return this.network.interfaces()
			.stream()
			.filter((link) -> !VIRTUAL_INTERFACE_NAME.matcher(link.name()).matches())
			.flatMap((link) -> link.addresses().stream())
			.anyMatch((address) -> isAdvertisable(address, ipv4Only)) || pickByRouteToSeeds(ipv4Only, seeds) != null
				|| pickByDefaultRoute(ipv4Only) != null;
	}

	private @Nullable Choice pickPodIp(boolean ipv4Only) {
		String text = this.network.podIp();
		if (text == null || text.isBlank()) {
			return null;
		}
		InetAddress address = Addresses.literal(text.strip());
		if (address == null || !isAdvertisable(address, ipv4Only) || !this.network.isLocalAddress(address)) {
			logger.warn("The environment variable POD_IP is '{}', which is not a usable address of this machine; "
					+ "ignoring it", SafeText.of(text));
			return null;
		}
		return createChoice(address, "POD_IP");
	}

	/**
	 * Prefers seeds on other machines. The seed list may include this member, possibly
	 * with an address on a network that the others cannot reach.
	 */
	private @Nullable Choice pickByRouteToSeeds(boolean ipv4Only, Collection<InetSocketAddress> seeds) {
		List<InetSocketAddress> othersFirst = seeds.stream()
			.sorted(Comparator.comparing(InetSocketAddress::getAddress,
					Comparator.comparing(this.network::isLocalAddress).thenComparing(this::isSecondChoice)))
			.toList();
		for (InetSocketAddress seed : othersFirst) {
			InetAddress source = this.network.sourceAddressFor(seed);
			if (source != null && isAdvertisable(source, ipv4Only)) {
				return createChoice(source, "the route to " + Addresses.format(seed));
			}
		}
		return null;
	}

	private @Nullable Choice pickByDefaultRoute(boolean ipv4Only) {
		for (String far : this.network.prefersIpv6() ? DEFAULT_ROUTE_TEST_ADDRESSES.reversed()
				: DEFAULT_ROUTE_TEST_ADDRESSES) {
			InetAddress destination = Addresses.literal(far);
			InetAddress source = (destination != null)
					? this.network.sourceAddressFor(new InetSocketAddress(destination, 9)) : null;
			if (source != null && isAdvertisable(source, ipv4Only)) {
				return createChoice(source, "the default route");
			}
		}
		return null;
	}

	private Choice pickFromInterfaces(boolean ipv4Only) {
		return this.network.interfaces()
			.stream()
			.sorted(Comparator
				.comparing((HostNetwork.Link link) -> VIRTUAL_INTERFACE_NAME.matcher(link.name()).matches())
				.thenComparing(HostNetwork.Link::index))
			.flatMap((link) -> link.addresses().stream())
			.filter((address) -> isAdvertisable(address, ipv4Only))
			.min(byPreference())
			.map((address) -> createChoice(address, "no route leads to a seed, and there is no default route"))
			.orElseGet(() -> pickLoopback(ipv4Only));
	}

	private Choice pickLoopback(boolean ipv4Only) {
		InetAddress loopback = this.network.interfaces()
			.stream()
			.flatMap((link) -> link.addresses().stream())
			.filter((address) -> address.isLoopbackAddress() && (!ipv4Only || address instanceof Inet4Address))
			.min(byPreference())
			.orElseGet(InetAddress::getLoopbackAddress);
		logger.warn("This machine has no {}address but loopback: members on other machines cannot reach this one{}",
				ipv4Only ? "IPv4 " : "",
				ipv4Only ? ". Remove membership.bind-address, or set it to an address that the others reach" : "");
		return createChoice(loopback, "no other address");
	}

	private Choice createChoice(InetAddress address, String reason) {
		String link = this.network.interfaceNameOf(address);
		return new Choice(address, link.isEmpty() ? reason : link + ", " + reason);
	}

	private static boolean isAdvertisable(InetAddress address, boolean ipv4Only) {
		return !address.isAnyLocalAddress() && !address.isMulticastAddress() && !address.isLinkLocalAddress()
				&& !address.isLoopbackAddress() && (!ipv4Only || address instanceof Inet4Address);
	}

	private Comparator<InetAddress> byPreference() {
		return Comparator.comparing(this::isSecondChoice).thenComparingInt(AddressPicker::preferenceRank);
	}

	private boolean isSecondChoice(InetAddress address) {
		return this.network.prefersIpv6() && address instanceof Inet4Address;
	}

	private static int preferenceRank(InetAddress address) {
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
