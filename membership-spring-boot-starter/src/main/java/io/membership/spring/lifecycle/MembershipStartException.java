package io.membership.spring.lifecycle;

import java.io.IOException;
import java.net.InetSocketAddress;

import io.membership.Addresses;
import io.membership.gossip.MemberlistConfig;

/** Thrown if the member cannot be started because its address or port cannot be bound. */
public final class MembershipStartException extends RuntimeException {

	private final String cluster;

	private final String address;

	private final int port;

	/**
	 * Creates the exception.
	 * @param cluster name of the cluster within the application
	 * @param config the member's settings
	 * @param cause the error of the operating system
	 */
	public MembershipStartException(String cluster, MemberlistConfig config, IOException cause) {
		super("The cluster member cannot bind UDP and TCP to "
				+ Addresses.format(new InetSocketAddress(config.network().bindAddress(), config.network().bindPort()))
				+ ": " + cause.getMessage(), cause);
		this.cluster = cluster;
		this.address = config.network().bindAddress().getHostAddress();
		this.port = config.network().bindPort();
	}

	/**
	 * Returns the cluster of the member.
	 * @return its name within the application
	 */
	public String cluster() {
		return this.cluster;
	}

	/**
	 * Returns the address to bind.
	 * @return a literal address
	 */
	public String address() {
		return this.address;
	}

	/**
	 * Returns the port to bind.
	 * @return the port; 0 for any free one
	 */
	public int port() {
		return this.port;
	}

}
