package io.membership.internal.runtime;

import java.net.InetSocketAddress;
import java.time.Duration;

import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import org.jspecify.annotations.Nullable;

/**
 * The address that a transport binds, and its limits.
 *
 * @param bindAddress the address and port to bind; port 0 picks a port that is free for
 * both UDP and TCP
 * @param streamTimeout limit for the whole life of an inbound stream
 * @param maxFrameBytes the transport refuses longer frames, even if the scanner accepts
 * them
 * @param maxInboundStreams inbound streams open at the same time; more are closed
 * immediately
 * @param maxInboundStreamsPerAddress the same, for one remote IP address
 * @param inboundByteBudget bytes of received frames and outgoing replies that may be
 * buffered at the same time over all streams; a stream that would exceed it is closed.
 * Applies separately to input that waits for TLS handshakes, to unsent packets over TCP,
 * and to each direction of the links
 * @param udpReceiveBufferBytes requested size of the socket's receive buffer; halved
 * until the operating system accepts it
 * @param tls protects the streams by TLS; {@code null} for plain TCP. Requires packets
 * over TCP
 * @param packetProtocol the protocol that carries packets. With TCP, no UDP socket is
 * bound
 */
public record TransportOptions(InetSocketAddress bindAddress, Duration streamTimeout, int maxFrameBytes,
		int maxInboundStreams, int maxInboundStreamsPerAddress, long inboundByteBudget, int udpReceiveBufferBytes,
		@Nullable TlsEngines tls, PacketProtocol packetProtocol) {

	/** Largest frame that memberlist accepts, with room for the frame's own header. */
	public static final int DEFAULT_MAX_FRAME_BYTES = 20 * 1024 * 1024 + 1024;

	/** Rejects TLS with UDP, which would let packets bypass it. */
	public TransportOptions {
		if (tls != null && packetProtocol == PacketProtocol.UDP) {
			throw new IllegalArgumentException("TLS requires packets over TCP");
		}
	}

	/**
	 * Returns options with fixed limits. A member takes its limits for inbound streams
	 * from its settings instead, which have other defaults.
	 * @param bind the address and port to bind
	 * @param streamTimeout limit for the whole life of an inbound stream
	 */
	public static TransportOptions of(InetSocketAddress bind, Duration streamTimeout) {
		return new TransportOptions(bind, streamTimeout, DEFAULT_MAX_FRAME_BYTES, 256, 64, 64L * 1024 * 1024,
				2 * 1024 * 1024, null, PacketProtocol.UDP);
	}

}
