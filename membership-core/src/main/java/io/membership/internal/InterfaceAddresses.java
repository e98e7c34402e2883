package io.membership.internal;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lists the addresses of a network interface in order of preference. */
public final class InterfaceAddresses {

	private InterfaceAddresses() {
	}

	/**
	 * Returns the IPv4 addresses in the order of the operating system, followed by the
	 * IPv6 addresses in ascending order.
	 */
	public static List<InetAddress> of(NetworkInterface nic) {
		List<InetAddress> addresses = Collections.list(nic.getInetAddresses());
		// The JDK reverses the system's order. A floating address that was added later
		// would come first, and the member would drop out when it moves to another host.
		Collections.reverse(addresses);
		// On Linux, the JDK gets IPv6 addresses in the order of a randomized hash table.
		// Without sorting, the choice would change with each boot or container.
		Stream<InetAddress> ipv6 = addresses.stream()
			.filter(Inet6Address.class::isInstance)
			.sorted(Comparator.comparing(InetAddress::getAddress, Arrays::compareUnsigned));
		return Stream.concat(addresses.stream().filter(Inet4Address.class::isInstance), ipv6).toList();
	}

}
