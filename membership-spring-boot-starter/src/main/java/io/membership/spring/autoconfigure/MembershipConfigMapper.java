package io.membership.spring.autoconfigure;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;

import io.membership.gossip.CidrBlock;
import io.membership.gossip.EncryptionConfig;
import io.membership.gossip.GossipConfig;
import io.membership.gossip.LimitsConfig;
import io.membership.gossip.MemberTableConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.ProbeConfig;
import io.membership.gossip.PushPullConfig;
import io.membership.gossip.SeedsConfig;
import io.membership.gossip.SuspicionConfig;
import io.membership.gossip.TransportConfig;
import io.membership.gossip.internal.config.DefaultEncryptionConfig;
import io.membership.gossip.internal.config.DefaultGossipConfig;
import io.membership.gossip.internal.config.DefaultLimitsConfig;
import io.membership.gossip.internal.config.DefaultMemberTableConfig;
import io.membership.gossip.internal.config.DefaultMemberlistConfig;
import io.membership.gossip.internal.config.DefaultNetworkConfig;
import io.membership.gossip.internal.config.DefaultProbeConfig;
import io.membership.gossip.internal.config.DefaultPushPullConfig;
import io.membership.gossip.internal.config.DefaultRetry;
import io.membership.gossip.internal.config.DefaultSeedsConfig;
import io.membership.gossip.internal.config.DefaultSuspicionConfig;
import io.membership.gossip.internal.config.DefaultTransportConfig;
import io.membership.spring.internal.context.AddressProperty;
import io.membership.spring.internal.context.EncryptionKeys;
import io.membership.spring.internal.context.PropertyValues;
import io.membership.spring.internal.properties.EncryptionProperties;
import io.membership.spring.internal.properties.GossipProperties;
import io.membership.spring.internal.properties.MembersProperties;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.ProbeProperties;
import io.membership.spring.internal.properties.PushPullProperties;
import io.membership.spring.internal.properties.SeedsProperties;
import io.membership.spring.internal.properties.SuspicionProperties;
import io.membership.spring.internal.properties.TransportProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Maps the properties to the core's settings. An unset property has the profile's
 * default.
 */
final class MembershipConfigMapper {

	private final MembershipProperties properties;

	private final MembershipConnectionDetails connection;

	MembershipConfigMapper(MembershipProperties properties) {
		this(properties, new PropertiesMembershipConnectionDetails(properties));
	}

	MembershipConfigMapper(MembershipProperties properties, MembershipConnectionDetails connection) {
		this.properties = properties;
		this.connection = connection;
	}

	MemberlistConfig map(String nodeName) {
		MembershipProperties from = this.properties;
		MemberlistConfig preset = switch (from.profile()) {
			case LAN -> MemberlistConfig.lan(nodeName);
			case WAN -> MemberlistConfig.wan(nodeName);
			case LOCAL -> MemberlistConfig.local(nodeName);
		};
		return new DefaultMemberlistConfig(nodeName, or(from.clusterName(), "").strip(),
				or(from.metadata(), "").getBytes(StandardCharsets.UTF_8), from.events().queueCapacity(),
				network(preset.network()), seeds(preset.seeds()), encryption(), gossip(preset.gossip()),
				probe(preset.probe()), suspicion(preset.suspicion()), pushPull(preset.pushPull()),
				transport(preset.transport()), members(preset.members()),
				preset.versions().withGossip(from.versions().gossip()), limits());
	}

	/** Maps only the addresses; the other settings have their defaults. */
	MemberlistConfig mapIdentity(String nodeName) {
		return MemberlistConfig.lan(nodeName).withNetwork(this::network);
	}

	private NetworkConfig network(NetworkConfig preset) {
		MembershipProperties from = this.properties;
		String advertise = from.advertiseAddress();
		return new DefaultNetworkConfig(
				or(bindAddress(), preset.bindAddress()), from.bindPort(), StringUtils.hasText(advertise)
						? AddressProperty.resolveReachable("advertise-address", advertise) : preset.advertiseAddress(),
				from.advertisePort());
	}

	private @Nullable InetAddress bindAddress() {
		String text = this.properties.bindAddress();
		InetAddress address = StringUtils.hasText(text) ? AddressProperty.resolve("bind-address", text) : null;
		String nic = this.properties.bindInterface();
		return StringUtils.hasText(nic) ? BindInterface.address(nic, address) : address;
	}

	private SeedsConfig seeds(SeedsConfig preset) {
		SeedsProperties.Retry from = this.properties.seeds().retry();
		return new DefaultSeedsConfig(PropertyValues.withText(this.connection.getJoin()), preset.provider(),
				new DefaultRetry(from.enabled(), from.initialDelay(), from.maxDelay(),
						or(from.interval(), preset.retry().interval())));
	}

	private EncryptionConfig encryption() {
		EncryptionProperties from = this.properties.encryption();
		return new DefaultEncryptionConfig(EncryptionKeys.keyring(from, this.connection.getEncryptionKeys()),
				from.verifyIncoming(), from.verifyOutgoing());
	}

	private GossipConfig gossip(GossipConfig preset) {
		GossipProperties from = this.properties.gossip();
		return new DefaultGossipConfig(or(from.interval(), preset.interval()), or(from.nodes(), preset.nodes()),
				or(from.toTheDeadTime(), preset.toTheDeadTime()),
				or(from.retransmitMultiplier(), preset.retransmitMultiplier()), preset.immediate(),
				PacketSizes.bytes("gossip.udp-buffer-size", from.udpBufferSize()), preset.userBroadcastShare(),
				from.maxBroadcasts(), from.direct(), (from.bandwidth() != null) ? from.bandwidth().toBytes() : null);
	}

	private ProbeConfig probe(ProbeConfig preset) {
		ProbeProperties from = this.properties.probe();
		return new DefaultProbeConfig(or(from.interval(), preset.interval()), or(from.timeout(), preset.timeout()),
				or(from.indirectChecks(), preset.indirectChecks()), from.tcpFallback(), from.tcpFallbackDisabledFor(),
				from.awarenessMaxMultiplier(), from.exitWatch());
	}

	private SuspicionConfig suspicion(SuspicionConfig preset) {
		SuspicionProperties from = this.properties.suspicion();
		return new DefaultSuspicionConfig(or(from.multiplier(), preset.multiplier()), from.maxTimeoutMultiplier(),
				from.stallGuard(), preset.accusationShare());
	}

	private PushPullConfig pushPull(PushPullConfig preset) {
		PushPullProperties from = this.properties.pushPull();
		return new DefaultPushPullConfig(or(from.interval(), preset.interval()), preset.userStateTimeout());
	}

	private TransportConfig transport(TransportConfig preset) {
		TransportProperties from = this.properties.transport();
		return new DefaultTransportConfig(or(from.tcpTimeout(), preset.tcpTimeout()), from.compression(),
				PropertyValues.withText(from.cidrsAllowed()).stream().map(CidrBlock::parse).toList(),
				from.skipInboundLabelCheck(), from.maxInboundStreams(), from.maxInboundStreamsPerAddress(),
				preset.inboundByteBudget(), preset.tls(), from.packets());
	}

	private MemberTableConfig members(MemberTableConfig preset) {
		MembersProperties from = this.properties.members();
		return new DefaultMemberTableConfig(from.max(), or(from.deadNodeReclaimTime(), preset.deadNodeReclaimTime()),
				from.deadMemberRetention());
	}

	private LimitsConfig limits() {
		return new DefaultLimitsConfig(this.properties.limits().memory().toBytes());
	}

	private static <T> T or(@Nullable T value, T preset) {
		return (value != null) ? value : preset;
	}

}
