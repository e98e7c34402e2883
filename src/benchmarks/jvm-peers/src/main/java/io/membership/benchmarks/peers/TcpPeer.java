package io.membership.benchmarks.peers;

import java.net.InetAddress;
import java.nio.file.Path;

import io.membership.benchmarks.cluster.HostedMembers;
import io.membership.benchmarks.cluster.Peer;
import io.membership.benchmarks.cluster.Traffic;

/** A library whose members use only TCP, at ports that follow each other. */
abstract class TcpPeer implements Peer {

	private static final int FIRST_PORT = HostedMembers.FIRST_PORT;

	private static final int MAX_MEMBERS = 200;

	/** Some libraries open a second port, this far above the first. */
	private static final int OFFSET = 100;

	private static final int PORTS = 2 * MAX_MEMBERS;

	private final SocketCounters sockets = new SocketCounters(FIRST_PORT, FIRST_PORT + PORTS - 1);

	private final String name;

	/**
	 * Creates the adapter.
	 * @param type a type of the library, whose jar tells name and version
	 */
	TcpPeer(Class<?> type) {
		Path jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().getPath());
		this.name = String.valueOf(jar.getFileName()).replace(".jar", "");
	}

	static int port(int index) {
		if (index >= MAX_MEMBERS) {
			throw new IllegalArgumentException("-n is too large: at most " + MAX_MEMBERS + " members have a port");
		}
		return FIRST_PORT + index / OFFSET * 2 * OFFSET + index % OFFSET;
	}

	/** The address of a member is its name, too. */
	static String address(int port) {
		return host(port).getHostAddress() + ":" + port;
	}

	static InetAddress host(int port) {
		return HostedMembers.host(port - FIRST_PORT);
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public final Traffic traffic() {
		return this.sockets.traffic();
	}

}
