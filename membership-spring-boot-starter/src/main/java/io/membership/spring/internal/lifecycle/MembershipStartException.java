package io.membership.spring.internal.lifecycle;

import java.io.IOException;
import java.net.InetSocketAddress;

import io.membership.Addresses;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.Exposure;

/** Thrown if the member cannot be started because its address or port cannot be bound. */
public final class MembershipStartException extends RuntimeException {

	private final String address;

	private final int port;

	private final boolean usedByThisJvm;

	public MembershipStartException(MemberlistConfig config, boolean usedByThisJvm, IOException cause) {
		super("The cluster member cannot bind UDP and TCP to "
				+ Addresses.format(new InetSocketAddress(Exposure.bindAddress(config), config.network().bindPort()))
				+ ": " + cause.getMessage(), cause);
		this.address = Exposure.bindAddress(config).getHostAddress();
		this.port = config.network().bindPort();
		this.usedByThisJvm = usedByThisJvm;
	}

	/** Returns the bind address as a literal. */
	public String address() {
		return this.address;
	}

	/** Returns the bind port; 0 for any free one. */
	public int port() {
		return this.port;
	}

	/** Returns whether another application context in this JVM has bound the port. */
	public boolean isUsedByThisJvm() {
		return this.usedByThisJvm;
	}

}
