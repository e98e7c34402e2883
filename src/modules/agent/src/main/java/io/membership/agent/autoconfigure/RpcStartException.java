package io.membership.agent.autoconfigure;

import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * Thrown if the RPC server cannot be started because its address or port cannot be bound.
 */
final class RpcStartException extends RuntimeException {

	RpcStartException(InetSocketAddress address, IOException cause) {
		super("The RPC server for the serf tool cannot listen on " + address.getAddress().getHostAddress() + " port "
				+ address.getPort() + ": " + causeMessage(cause), cause);
	}

	private static String causeMessage(IOException failure) {
		Throwable cause = failure.getCause();
		return String.valueOf(((cause != null) ? cause : failure).getMessage());
	}

}
