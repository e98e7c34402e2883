package io.membership.internal.netty;

import java.io.EOFException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

import javax.net.ssl.SSLException;

import io.membership.Addresses;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import org.jspecify.annotations.Nullable;

/**
 * Creates exceptions with consistent messages that name the address and the reason.
 * Callers classify them by type only, because the operating system localizes its
 * messages.
 */
final class Failures {

	private static final Pattern SYSTEM_CALL = Pattern
		.compile("^\\w+\\(\\.\\.\\)[^:]*: |: (getsockopt|no further information)");

	private Failures() {
	}

	static BindException bind(InetSocketAddress address, String protocol, @Nullable Throwable cause) {
		return because(
				new BindException("cannot bind " + Addresses.format(address) + " (" + protocol + "): " + reason(cause)),
				cause);
	}

	/** Returns a {@link ConnectException} only if the host refused the connection. */
	static IOException connect(InetSocketAddress to, @Nullable Throwable cause) {
		if (cause instanceof FrameRefusedException refusal) {
			return refusal;
		}
		String message = "cannot connect to " + Addresses.format(to) + ": " + reason(cause);
		if (cause instanceof NoRouteToHostException) {
			return because(new NoRouteToHostException(message), cause);
		}
		return because(
				(cause instanceof ConnectException) ? new ConnectException(message) : new SocketException(message),
				cause);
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
		String prefix = "no TLS connection with " + Addresses.format(peer) + ": ";
		if (cause instanceof SSLException && !(cause instanceof NotSslRecordException)) {
			return because(new FrameRefusedException(TransportDrop.TLS_REFUSED,
					prefix + SafeText.of(String.valueOf(cause.getMessage()))), cause);
		}
		return because(new FrameRefusedException(TransportDrop.NOT_ENCRYPTED,
				prefix + "it answers without TLS, or closes the connection"), cause);
	}

	static FrameRefusedException http() {
		return new FrameRefusedException(TransportDrop.HTTP, "the peer speaks HTTP");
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

	/** Returns the system's message for display, without what Netty adds around it. */
	private static String reason(@Nullable Throwable cause) {
		if (cause instanceof NoRouteToHostException) {
			// Netty's native transport gives it no message
			return "no route to host";
		}
		if (cause == null) {
			return "unknown";
		}
		// Netty wraps a connection error to append the address, and prepends the system
		// call
		Throwable original = (cause instanceof SocketException && cause.getCause() != null) ? cause.getCause() : cause;
		String message = original.getMessage();
		return (message != null) ? SYSTEM_CALL.matcher(message).replaceFirst("").toLowerCase(Locale.ROOT)
				: original.getClass().getSimpleName();
	}

}
