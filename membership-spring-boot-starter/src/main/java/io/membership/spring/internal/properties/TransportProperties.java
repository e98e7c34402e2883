package io.membership.spring.internal.properties;

import java.time.Duration;
import java.util.List;

import io.membership.PacketProtocol;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Packets and streams: timeouts, accepted addresses and limits.
 *
 * @param tcpTimeout Timeout for connecting to a member and exchanging a message or the
 * full state over TCP. Raise it for slow networks or very large clusters. If no seed
 * answers, a join waits this long.
 * @param compression Whether the member compresses most of what it sends; it always
 * understands both forms. Set it to false to save CPU time where bandwidth does not
 * matter.
 * @param cidrsAllowed Comma-separated list of networks in CIDR notation. The member
 * refuses members with other addresses. Empty allows all. This limits mistakes but does
 * not authenticate: without encryption, an address is only a claim.
 * @param skipInboundLabelCheck Whether the member accepts traffic without a label as if
 * it carried the name of this cluster, and refuses traffic that has one. Set it to true
 * only behind a proxy that removes labels. Unlike Mimir's switch, it does not allow
 * changing the cluster name in a rolling update.
 * @param maxInboundStreams Maximum number of open inbound TCP connections, not counting
 * long-lived ones for packets and failure detection. Additional connections are refused.
 * Raise it for very large clusters in which many members join concurrently; each
 * connection takes a socket and buffers.
 * @param maxInboundStreamsPerAddress Maximum number of inbound TCP connections from one
 * address. Raise it if many members share an address, as behind NAT.
 * @param packets Protocol that carries packets, the same in the whole cluster. Defaults
 * to udp, or to tcp with an SSL bundle, which cannot protect UDP. Choose tcp where the
 * network or a service mesh blocks UDP. Packets then travel on TCP connections that stay
 * open, and no UDP port is bound. The value tcp requires the dependency
 * io.netty:netty-handler.
 */
public record TransportProperties(@Nullable Duration tcpTimeout, @DefaultValue("true") boolean compression,
		@DefaultValue List<String> cidrsAllowed, @DefaultValue("false") boolean skipInboundLabelCheck,
		@DefaultValue("512") int maxInboundStreams, @DefaultValue("64") int maxInboundStreamsPerAddress,
		@Nullable PacketProtocol packets) {

}
