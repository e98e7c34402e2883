package io.membership.gossip;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

import io.membership.ConfigException;
import io.membership.Internal;
import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.internal.SettingRules;
import org.jspecify.annotations.Nullable;

/**
 * Packets and streams: timeouts, accepted addresses and limits.
 *
 * @param tcpTimeout limit for connecting to a member and exchanging a message or the full
 * state over TCP. Raise it for slow links or very large clusters. Until it expires, an
 * unreachable seed delays a join
 * @param compression whether the member compresses what it sends, except application
 * messages above 1 KB over TCP; it always understands both forms. Set it to false to save
 * CPU time where bandwidth does not matter
 * @param cidrsAllowed networks that members may have addresses in; the member refuses
 * others. Empty allows all. This limits mistakes but does not authenticate: without
 * encryption, an address is only a claim
 * @param skipInboundLabelCheck whether the member accepts traffic without a label as if
 * it carried the label of this cluster, and refuses traffic that has one. Set it to true
 * only behind a proxy that removes labels
 * @param maxInboundStreams number of TCP connections that other members may have open to
 * this one at the same time. Additional connections are refused. Raise it for very large
 * clusters in which many members join concurrently; each connection takes a socket and
 * buffers
 * @param maxInboundStreamsPerAddress same limit for the connections from one address.
 * Raise it if many members share an address, as behind NAT
 * @param inboundByteBudget memory for messages that are being received over TCP, in
 * bytes, all connections together. A connection that would exceed it is closed. Raise it
 * for very large clusters or large application state
 * @param tls protects all traffic between members by TLS; all members need it then.
 * {@code null} for no TLS. Requires {@code io.netty:netty-handler}
 * @param packets the protocol that carries packets, the same in the whole cluster;
 * {@code null} for UDP, or for TCP with TLS, which cannot protect UDP. Choose TCP in
 * networks without UDP; it requires {@code io.netty:netty-handler}
 * @since 0.1.0
 */
public record TransportConfig(Duration tcpTimeout, boolean compression, List<CidrBlock> cidrsAllowed,
		boolean skipInboundLabelCheck, int maxInboundStreams, int maxInboundStreamsPerAddress, long inboundByteBudget,
		@Nullable TlsEngines tls, @Nullable PacketProtocol packets) {

	static final TransportConfig DEFAULT = new TransportConfig(Duration.ofSeconds(10), true, List.of(), false, 512, 64,
			64L * 1024 * 1024, null, null);

	/** Copies the networks. */
	public TransportConfig {
		cidrsAllowed = List.copyOf(cidrsAllowed);
	}

	/** Returns a copy with another {@link #tcpTimeout()}. */
	public TransportConfig withTcpTimeout(Duration value) {
		return new TransportConfig(value, this.compression, this.cidrsAllowed, this.skipInboundLabelCheck,
				this.maxInboundStreams, this.maxInboundStreamsPerAddress, this.inboundByteBudget, this.tls,
				this.packets);
	}

	/** Returns a copy with another {@link #compression()}. */
	public TransportConfig withCompression(boolean value) {
		return new TransportConfig(this.tcpTimeout, value, this.cidrsAllowed, this.skipInboundLabelCheck,
				this.maxInboundStreams, this.maxInboundStreamsPerAddress, this.inboundByteBudget, this.tls,
				this.packets);
	}

	/** Returns a copy with another {@link #cidrsAllowed()}. */
	public TransportConfig withCidrsAllowed(List<CidrBlock> value) {
		return new TransportConfig(this.tcpTimeout, this.compression, value, this.skipInboundLabelCheck,
				this.maxInboundStreams, this.maxInboundStreamsPerAddress, this.inboundByteBudget, this.tls,
				this.packets);
	}

	/** Returns a copy with another {@link #skipInboundLabelCheck()}. */
	public TransportConfig withSkipInboundLabelCheck(boolean value) {
		return new TransportConfig(this.tcpTimeout, this.compression, this.cidrsAllowed, value, this.maxInboundStreams,
				this.maxInboundStreamsPerAddress, this.inboundByteBudget, this.tls, this.packets);
	}

	/** Returns a copy with another {@link #maxInboundStreams()}. */
	public TransportConfig withMaxInboundStreams(int value) {
		return new TransportConfig(this.tcpTimeout, this.compression, this.cidrsAllowed, this.skipInboundLabelCheck,
				value, this.maxInboundStreamsPerAddress, this.inboundByteBudget, this.tls, this.packets);
	}

	/** Returns a copy with another {@link #maxInboundStreamsPerAddress()}. */
	public TransportConfig withMaxInboundStreamsPerAddress(int value) {
		return new TransportConfig(this.tcpTimeout, this.compression, this.cidrsAllowed, this.skipInboundLabelCheck,
				this.maxInboundStreams, value, this.inboundByteBudget, this.tls, this.packets);
	}

	/** Returns a copy with another {@link #inboundByteBudget()}. */
	public TransportConfig withInboundByteBudget(long value) {
		return new TransportConfig(this.tcpTimeout, this.compression, this.cidrsAllowed, this.skipInboundLabelCheck,
				this.maxInboundStreams, this.maxInboundStreamsPerAddress, value, this.tls, this.packets);
	}

	/** Returns a copy with another {@link #tls()}. */
	public TransportConfig withTls(@Nullable TlsEngines value) {
		return new TransportConfig(this.tcpTimeout, this.compression, this.cidrsAllowed, this.skipInboundLabelCheck,
				this.maxInboundStreams, this.maxInboundStreamsPerAddress, this.inboundByteBudget, value, this.packets);
	}

	/** Returns a copy with other {@link #packets()}. */
	public TransportConfig withPackets(@Nullable PacketProtocol value) {
		return new TransportConfig(this.tcpTimeout, this.compression, this.cidrsAllowed, this.skipInboundLabelCheck,
				this.maxInboundStreams, this.maxInboundStreamsPerAddress, this.inboundByteBudget, this.tls, value);
	}

	/** Returns whether {@link #cidrsAllowed()} lets a member have an address. */
	@Internal
	public boolean allows(InetAddress address) {
		return this.cidrsAllowed.isEmpty() || this.cidrsAllowed.stream().anyMatch((block) -> block.contains(address));
	}

	/** Returns the protocol in effect: {@link #packets()}, or its default. */
	public PacketProtocol packetProtocol() {
		if (this.packets != null) {
			return this.packets;
		}
		return (this.tls != null) ? PacketProtocol.TCP : PacketProtocol.UDP;
	}

	/** Checks the settings. */
	void check() {
		SettingRules.positive("transport.tcp-timeout", this.tcpTimeout);
		SettingRules.between("transport.max-inbound-streams", this.maxInboundStreams, 1, 65535);
		SettingRules.between("transport.max-inbound-streams-per-address", this.maxInboundStreamsPerAddress, 1, 65535);
		if (this.tls != null && this.packets == PacketProtocol.UDP) {
			throw new ConfigException("transport.packets", "it is udp, but TLS cannot protect UDP packets.",
					"Remove it: with TLS, packets travel by TCP.");
		}
		if (this.inboundByteBudget < 1024 * 1024) {
			throw new ConfigException("TransportConfig.inboundByteBudget",
					this.inboundByteBudget + " bytes is too little.", "Set at least 1 MiB.");
		}
	}

}
