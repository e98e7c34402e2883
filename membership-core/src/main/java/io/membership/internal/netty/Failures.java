package io.membership.internal.netty;

import java.io.EOFException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.util.Locale;
import java.util.regex.Pattern;

import javax.crypto.BadPaddingException;
import javax.net.ssl.SSLException;

import io.membership.Addresses;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.SafeText;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslClosedEngineException;
import org.jspecify.annotations.Nullable;

/**
 * Creates exceptions with consistent messages that name the address and the reason.
 * Callers classify them by type only, because the operating system localizes its
 * messages.
 */
final class Failures {

	private static final Pattern SYSCALL_NOISE_PATTERN = Pattern
		.compile("^\\w+\\(\\.\\.\\)[^:]*: |: (getsockopt|no further information)");

	private Failures() {
	}

	static BindException bindFailed(InetSocketAddress address, String protocol, @Nullable Throwable cause) {
		return withCause(
				new BindException(
						"cannot bind " + Addresses.format(address) + " (" + protocol + "): " + describeCause(cause)),
				cause);
	}

	/**
	 * Returns a {@link ConnectException} only if the cause is one, which usually means
	 * that the host refused the connection.
	 */
	static IOException connectFailed(InetSocketAddress to, @Nullable Throwable cause) {
		if (cause instanceof FrameRefusedException refusal) {
			return refusal;
		}
		String message = "cannot connect to " + Addresses.format(to) + ": " + describeCause(cause);
		if (cause instanceof NoRouteToHostException) {
			return withCause(new NoRouteToHostException(message), cause);
		}
		return withCause(
				(cause instanceof ConnectException) ? new ConnectException(message) : new SocketException(message),
				cause);
	}

	static IOException connectionBroken(InetSocketAddress peer, @Nullable Throwable cause) {
		// With TLS 1.3, a peer's rejection of our certificate arrives after the
		// handshake. Test for DecoderException only after SSLException, because an
		// application without TLS may lack that class.
		if (cause != null && cause.getCause() instanceof SSLException refusal && cause instanceof DecoderException
				&& !isTransportFailure(refusal)) {
			return tlsHandshakeFailed(peer, refusal);
		}
		return withCause(
				new SocketException("connection to " + Addresses.format(peer) + " failed: " + describeCause(cause)),
				cause);
	}

	/**
	 * Returns whether a TLS error means a broken connection rather than a rejection.
	 * Netty and the JDK also report a failed write, a damaged record, or a peer that
	 * closes during the handshake as a TLS error.
	 */
	static boolean isTransportFailure(SSLException failure) {
		Throwable cause = failure.getCause();
		String message = String.valueOf(failure.getMessage());
		return (cause instanceof IOException && !(cause instanceof SSLException))
				|| cause instanceof BadPaddingException || message.contains("bad_record_mac")
				|| message.contains("close_notify");
	}

	/** Returns the exception for a TLS handshake that failed or was cut short. */
	static IOException tlsHandshakeFailed(InetSocketAddress peer, Throwable cause) {
		String prefix = "no TLS connection with " + Addresses.format(peer) + ": ";
		if (cause instanceof NotSslRecordException) {
			return withCause(new FrameRefusedException(TransportDrop.NOT_ENCRYPTED, prefix + "it answers without TLS"),
					cause);
		}
		if (cause instanceof SSLException && !(cause instanceof SslClosedEngineException)) {
			return withCause(new FrameRefusedException(TransportDrop.TLS_REFUSED,
					prefix + SafeText.of(String.valueOf(cause.getMessage()))), cause);
		}
		// That proves no mismatch: a proxy without a backend or a busy member does it
		// too.
		return withCause(new EOFException(prefix + "it closes the connection"), cause);
	}

	static EOFException closedByPeer(InetSocketAddress peer, String before) {
		return new EOFException(Addresses.format(peer) + " closed the connection before " + before);
	}

	private static <E extends IOException> E withCause(E failure, @Nullable Throwable cause) {
		if (cause != null) {
			failure.initCause(cause);
		}
		return failure;
	}

	/** Returns the system's message for display, without what Netty adds around it. */
	private static String describeCause(@Nullable Throwable cause) {
		if (cause instanceof NoRouteToHostException) {
			// Netty's native transport gives this exception no message.
			return "no route to host";
		}
		if (cause == null) {
			return "unknown";
		}
		// Netty wraps a connection error to append the address, and prepends the name of
		// the system call.
		Throwable original = (cause instanceof SocketException && cause.getCause() != null) ? cause.getCause() : cause;
		String message = original.getMessage();
		return (message != null)
				? SafeText.of(SYSCALL_NOISE_PATTERN.matcher(message).replaceFirst("").toLowerCase(Locale.ROOT))
				: original.getClass().getSimpleName();
	}

}
