package io.membership.internal.runtime;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The network of this machine, as needed to select an advertise address. Its methods
 * inspect the current state without sending anything, and may take a few milliseconds.
 */
public interface HostNetwork {

	/** A network without interfaces and routes. */
	HostNetwork NONE = new HostNetwork() {

		@Override
		public List<Link> interfaces() {
			return List.of();
		}

		@Override
		public @Nullable InetAddress sourceAddressFor(InetSocketAddress destination) {
			return null;
		}

		@Override
		public @Nullable String podIp() {
			return null;
		}

	};

	/**
	 * Returns the interfaces that are up.
	 * @return the interfaces, in any order
	 */
	List<Link> interfaces();

	/**
	 * Returns the address from which packets to a destination leave this machine.
	 * @param destination a resolved address
	 * @return the address, or {@code null} if no route leads there
	 */
	@Nullable InetAddress sourceAddressFor(InetSocketAddress destination);

	/**
	 * Returns the environment variable {@code POD_IP}, which holds a Kubernetes pod's
	 * address.
	 * @return the value, or {@code null} if it is not set
	 */
	@Nullable String podIp();

	/**
	 * Returns whether the JVM was started with {@code java.net.preferIPv6Addresses=true}.
	 * @return whether IPv6 comes first where both families are possible
	 */
	default boolean prefersIpv6() {
		return false;
	}

	/**
	 * Gives the network time to change. Returns immediately if the thread is interrupted.
	 * @param time the longest time to block
	 */
	default void awaitChange(Duration time) {
	}

	/**
	 * Returns whether an address is one of this machine's own.
	 * @param address any address
	 * @return whether packets to it stay on this machine
	 */
	default boolean isLocalAddress(InetAddress address) {
		return address.isLoopbackAddress() || address.isAnyLocalAddress()
				|| interfaces().stream().anyMatch((link) -> link.addresses().contains(address));
	}

	/**
	 * Returns the name of the interface that has an address.
	 * @param address an address of this machine
	 * @return the name, or an empty text
	 */
	default String interfaceNameOf(InetAddress address) {
		return interfaces().stream()
			.filter((link) -> link.addresses().contains(address))
			.map(Link::name)
			.findFirst()
			.orElse("");
	}

	/**
	 * A network interface that is up.
	 *
	 * @param name its name, such as {@code eth0}
	 * @param index its index; the kernel numbers interfaces in the order of their
	 * creation
	 * @param addresses its addresses, the preferred one first
	 */
	record Link(String name, int index, List<InetAddress> addresses) {

	}

}
