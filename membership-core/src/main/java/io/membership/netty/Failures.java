package io.membership.netty;

import java.io.EOFException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import javax.net.ssl.SSLException;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.runtime.FrameRefusedException;
import io.membership.runtime.TransportDrop;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import org.jspecify.annotations.Nullable;

/**
 * Creates exceptions with consistent messages that name the address and the reason.
 */
final class Failures {

	/** Messages of operating systems, without the names of system calls. */
	private static final List<String> REASONS = List.of("Address already in use", "Cannot assign requested address",
			"Permission denied", "Address family not supported by protocol", "Connection refused",
			"Connection reset by peer", "Connection reset", "Broken pipe", "No route to host", "Network is unreachable",
			"Host is unreachable", "Too many open files");

	private Failures() {
	}

	static BindException bind(InetSocketAddress address, String protocol, @Nullable Throwable cause) {
		return because(
				new BindException("cannot bind " + Addresses.format(address) + " (" + protocol + "): " + reason(cause)),
				cause);
	}

	static IOException connect(InetSocketAddress to, @Nullable Throwable cause) {
		if (cause instanceof FrameRefusedException refusal) {
			return refusal;
		}
		return because(new ConnectException("cannot connect to " + Addresses.format(to) + ": " + reason(cause)), cause);
	}

	static IOException broken(InetSocketAddress peer, @Nullable Throwable cause) {
		// a peer that refuses the certificate of this member says so after the handshake
		// (DecoderException comes last: an application without TLS may lack the class)
		if (cause != null && cause.getCause() instanceof SSLException refusal && cause instanceof DecoderException) {
			return tls(peer, refusal);
		}
		return because(new SocketException("connection to " + Addresses.format(peer) + " failed: " + reason(cause)),
				cause);
	}

	/** The TLS handshake has failed, or the connection ended before it did. */
	static FrameRefusedException tls(InetSocketAddress peer, @Nullable Throwable cause) {
		boolean plain = cause instanceof NotSslRecordException || !(cause instanceof SSLException);
		return because(
				new FrameRefusedException(plain ? TransportDrop.NOT_ENCRYPTED : TransportDrop.TLS_REFUSED,
						"no TLS connection with " + Addresses.format(peer) + ": " + (plain
								? "it answers without TLS, or closes the connection" : SafeText.of(reason(cause)))),
				cause);
	}

	static EOFException ended(InetSocketAddress peer, String before) {
		return new EOFException(Addresses.format(peer) + " closed the connection before " + before);
	}

	static SocketTimeoutException timeout(InetSocketAddress peer, Duration timeout, String during) {
		return new SocketTimeoutException(
				Addresses.format(peer) + " did not respond within " + timeout.toMillis() + " ms: " + during);
	}

	private static <E extends IOException> E because(E failure, @Nullable Throwable cause) {
		if (cause != null) {
			failure.initCause(cause);
		}
		return failure;
	}

	private static String reason(@Nullable Throwable cause) {
		String message = (cause != null) ? cause.getMessage() : null;
		if (cause instanceof NoRouteToHostException) {
			// Netty's native transport gives it no message
			return "no route to host";
		}
		if (message == null) {
			return (cause != null) ? cause.getClass().getSimpleName() : "unknown";
		}
		for (String reason : REASONS) {
			if (message.contains(reason)) {
				return reason.toLowerCase(Locale.ROOT);
			}
		}
		return message;
	}

}
