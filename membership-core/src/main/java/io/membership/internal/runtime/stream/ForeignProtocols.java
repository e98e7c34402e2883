package io.membership.internal.runtime.stream;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;

import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;

/**
 * Recognizes a peer with another transport by its first bytes. No memberlist message
 * looks like any of these.
 */
public final class ForeignProtocols {

	private static final Set<String> HTTP_PREFIXES = Set.of("HTTP", "GET ", "HEAD", "POST");

	/** A handshake record and an alert record, each with the major version. */
	private static final Set<String> TLS_PREFIXES = Set.of("\026\003", "\025\003");

	/** The start of the version field, which follows the length of a packet over TCP. */
	private static final String PACKET_FRAME_PREFIX = "\012\006v";

	private ForeignProtocols() {
	}

	/** Throws if the first bytes of a connection are not those of a stream or link. */
	static void refuse(ByteBuffer start) throws FrameRefusedException {
		if (isTls(start)) {
			throw unexpectedTls();
		}
		if (isHttp(start)) {
			throw unexpectedHttp();
		}
		if (isPacketFrame(start)) {
			throw new FrameRefusedException(TransportDrop.VERSION_INVALID,
					"the peer sends its packets by TCP, but this member by UDP");
		}
	}

	/** Returns whether bytes start an HTTP response or a common request. */
	public static boolean isHttp(ByteBuffer start) {
		return HTTP_PREFIXES.contains(text(start, 0, Integer.BYTES));
	}

	/** Returns whether bytes start a TLS record. */
	public static boolean isTls(ByteBuffer start) {
		return TLS_PREFIXES.contains(text(start, 0, 2));
	}

	/** Returns whether bytes start a frame of packets over TCP. */
	public static boolean isPacketFrame(ByteBuffer start) {
		return PACKET_FRAME_PREFIX.equals(text(start, Integer.BYTES, PACKET_FRAME_PREFIX.length()));
	}

	public static FrameRefusedException unexpectedHttp() {
		return new FrameRefusedException(TransportDrop.HTTP, "the peer speaks HTTP");
	}

	public static FrameRefusedException unexpectedTls() {
		return new FrameRefusedException(TransportDrop.UNEXPECTED_ENCRYPTION,
				"the peer speaks TLS, but this member does not");
	}

	private static String text(ByteBuffer start, int offset, int length) {
		return (start.remaining() < offset + length) ? ""
				: StandardCharsets.ISO_8859_1.decode(start.slice(start.position() + offset, length)).toString();
	}

}
