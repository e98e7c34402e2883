package io.membership.gossip;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import org.jspecify.annotations.Nullable;

/**
 * Packets and streams: timeouts, accepted addresses and limits.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface TransportConfig {

	/**
	 * Limit for connecting to a member and exchanging a message or the full state over
	 * TCP. Raise it for slow networks or very large clusters. Until it expires, an
	 * unreachable seed delays a join that has reached no other seed.
	 */
	Duration tcpTimeout();

	/**
	 * Whether the member compresses most of what it sends; it always understands both
	 * forms. Set it to false to save CPU time where bandwidth does not matter.
	 */
	boolean compression();

	/**
	 * Networks that members may have addresses in; the member refuses others. Empty
	 * allows all. This limits mistakes but does not authenticate: without encryption, an
	 * address is only a claim.
	 */
	List<CidrBlock> cidrsAllowed();

	/**
	 * Whether the member accepts traffic without a label as if it carried the label of
	 * this cluster, and refuses traffic that has one. Set it to true only behind a proxy
	 * that removes labels. Unlike Grafana Mimir's option to disable label verification,
	 * it does not allow changing the label in a rolling update.
	 */
	boolean skipInboundLabelCheck();

	/**
	 * Number of TCP connections that other members may have open to this one at the same
	 * time, not counting long-lived ones for packets and failure detection. Additional
	 * connections are refused. Raise it for very large clusters in which many members
	 * join concurrently; each connection takes a socket and buffers.
	 */
	int maxInboundStreams();

	/**
	 * How many of the {@link #maxInboundStreams()} may come from one address. Raise it if
	 * many members share an address, as behind NAT.
	 */
	int maxInboundStreamsPerAddress();

	/**
	 * Memory for messages that are being received over TCP, in bytes, all connections
	 * together. A connection that would exceed it is closed. It is capped at a share of
	 * {@link LimitsConfig#memory()}. Raise both for very large clusters or large
	 * application state.
	 */
	long inboundByteBudget();

	/**
	 * Protects all traffic between members by TLS; all members need it then. {@code
	 * null} for no TLS. Requires {@code io.netty:netty-handler}.
	 */
	@Nullable TlsEngines tls();

	/**
	 * The protocol that carries packets, the same in the whole cluster; {@code null} for
	 * UDP, or for TCP with TLS, which cannot protect UDP. Choose TCP in networks without
	 * UDP; it requires {@code io.netty:netty-handler}.
	 */
	@Nullable PacketProtocol packets();

	/** Returns a copy with another {@link #tcpTimeout()}. */
	TransportConfig withTcpTimeout(Duration value);

	/** Returns a copy with another {@link #compression()}. */
	TransportConfig withCompression(boolean value);

	/** Returns a copy with another {@link #cidrsAllowed()}. */
	TransportConfig withCidrsAllowed(List<CidrBlock> value);

	/** Returns a copy with another {@link #skipInboundLabelCheck()}. */
	TransportConfig withSkipInboundLabelCheck(boolean value);

	/** Returns a copy with another {@link #maxInboundStreams()}. */
	TransportConfig withMaxInboundStreams(int value);

	/** Returns a copy with another {@link #maxInboundStreamsPerAddress()}. */
	TransportConfig withMaxInboundStreamsPerAddress(int value);

	/** Returns a copy with another {@link #inboundByteBudget()}. */
	TransportConfig withInboundByteBudget(long value);

	/** Returns a copy with another {@link #tls()}. */
	TransportConfig withTls(@Nullable TlsEngines value);

	/** Returns a copy with other {@link #packets()}. */
	TransportConfig withPackets(@Nullable PacketProtocol value);

	/** Returns whether {@link #cidrsAllowed()} lets a member have an address. */
	default boolean allows(InetAddress address) {
		return cidrsAllowed().isEmpty() || cidrsAllowed().stream().anyMatch((block) -> block.contains(address));
	}

	/** Returns the protocol in effect: {@link #packets()}, or its default. */
	default PacketProtocol packetProtocol() {
		return Objects.requireNonNullElse(packets(), (tls() != null) ? PacketProtocol.TCP : PacketProtocol.UDP);
	}

}
