package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import io.membership.internal.InterfaceAddresses;
import io.membership.internal.runtime.HostNetwork;
import org.jspecify.annotations.Nullable;

/** The network of the machine that this JVM runs on. */
final class SystemNetwork implements HostNetwork {

	/** An arbitrary substitute for port 0, to which a UDP socket cannot connect. */
	private static final int DISCARD_PORT = 9;

	@Override
	public List<Link> interfaces() {
		try {
			return NetworkInterface.networkInterfaces().filter(SystemNetwork::isUp).map(SystemNetwork::toLink).toList();
		}
		catch (SocketException ex) {
			return List.of();
		}
	}

	@Override
	public boolean isLocalAddress(InetAddress address) {
		try {
			return address.isLoopbackAddress() || address.isAnyLocalAddress()
					|| NetworkInterface.getByInetAddress(address) != null;
		}
		catch (SocketException ex) {
			return false;
		}
	}

	@Override
	public @Nullable InetAddress sourceAddressFor(InetSocketAddress destination) {
		int port = (destination.getPort() != 0) ? destination.getPort() : DISCARD_PORT;
		// Connecting a UDP socket selects the route without sending anything.
		try (DatagramChannel channel = DatagramChannel.open()) {
			channel.connect(new InetSocketAddress(destination.getAddress(), port));
			return (channel.getLocalAddress() instanceof InetSocketAddress local) ? local.getAddress() : null;
		}
		catch (IOException | RuntimeException ex) {
			// The JDK throws unchecked exceptions too, for example for an unsupported
			// address family.
			return null;
		}
	}

	@Override
	public void awaitChange(Duration time) {
		LockSupport.parkNanos(time.toNanos());
	}

	@Override
	public @Nullable String podIp() {
		return System.getenv("POD_IP");
	}

	@Override
	public boolean prefersIpv6() {
		return Boolean.getBoolean("java.net.preferIPv6Addresses");
	}

	private static boolean isUp(NetworkInterface nic) {
		try {
			return nic.isUp();
		}
		catch (SocketException ex) {
			// Assume that the interface is up, or its addresses would appear to be lost.
			return true;
		}
	}

	private static Link toLink(NetworkInterface nic) {
		return new Link(nic.getName(), nic.getIndex(), InterfaceAddresses.of(nic));
	}

	/** Returns whether the kernel and the JVM support IPv6. */
	static boolean hasIpv6() {
		try (DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET6)) {
			channel.bind(new InetSocketAddress("::", 0));
			return true;
		}
		catch (IOException | RuntimeException ex) {
			return false;
		}
	}

}
