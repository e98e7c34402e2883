package io.membership.spring.autoconfigure;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;

import io.membership.gossip.CidrBlock;
import io.membership.gossip.EncryptionConfig;
import io.membership.gossip.GossipConfig;
import io.membership.gossip.MemberTableConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.ProbeConfig;
import io.membership.gossip.SeedsConfig;
import io.membership.gossip.SuspicionConfig;
import io.membership.gossip.TransportConfig;
import io.membership.spring.internal.context.AddressProperty;
import io.membership.spring.internal.context.EncryptionKeys;
import io.membership.spring.internal.context.PropertyValues;
import io.membership.spring.internal.properties.EncryptionProperties;
import io.membership.spring.internal.properties.GossipProperties;
import io.membership.spring.internal.properties.MembersProperties;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.ProbeProperties;
import io.membership.spring.internal.properties.SeedsProperties;
import io.membership.spring.internal.properties.SuspicionProperties;
import io.membership.spring.internal.properties.TransportProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Maps the properties to the core's settings. An unset property has the profile's
 * default.
 */
record MembershipConfigMapper(MembershipProperties properties, MembershipConnectionDetails connection) {

	MembershipConfigMapper(MembershipProperties properties) {
		this(properties, new PropertiesMembershipConnectionDetails(properties));
	}

	MemberlistConfig map(String nodeName) {
		MembershipProperties from = this.properties;
		MemberlistConfig preset = switch (from.profile()) {
			case LAN -> MemberlistConfig.lan(nodeName);
			case WAN -> MemberlistConfig.wan(nodeName);
			case LOCAL -> MemberlistConfig.local(nodeName);
		};
		return preset.withLabel(or(from.clusterName(), "").strip())
			.withMetadata(or(from.metadata(), "").getBytes(StandardCharsets.UTF_8))
			.withEventQueueCapacity(from.events().queueCapacity())
			.withNetwork(this::network)
			.withSeeds(this::seeds)
			.withEncryption(this::encryption)
			.withGossip(this::gossip)
			.withProbe(this::probe)
			.withSuspicion(this::suspicion)
			.withPushPull((pushPull) -> pushPull.withInterval(or(from.pushPull().interval(), pushPull.interval())))
			.withTransport(this::transport)
			.withMembers(this::members)
			.withVersions((versions) -> versions.withGossip(from.versions().gossip()))
			.withLimits((limits) -> limits.withMemory(from.limits().memory().toBytes()));
	}

	/** Maps only the addresses; the other settings have their defaults. */
	MemberlistConfig mapIdentity(String nodeName) {
		return MemberlistConfig.lan(nodeName).withNetwork(this::network);
	}

	private NetworkConfig network(NetworkConfig preset) {
		MembershipProperties from = this.properties;
		String advertise = from.advertiseAddress();
		return preset.withBindAddress(or(bindAddress(), preset.bindAddress()))
			.withBindPort(from.bindPort())
			.withAdvertiseAddress(StringUtils.hasText(advertise)
					? AddressProperty.resolveReachable("advertise-address", advertise) : preset.advertiseAddress())
			.withAdvertisePort(from.advertisePort());
	}

	private @Nullable InetAddress bindAddress() {
		String text = this.properties.bindAddress();
		InetAddress address = StringUtils.hasText(text) ? AddressProperty.resolve("bind-address", text) : null;
		String nic = this.properties.bindInterface();
		return StringUtils.hasText(nic) ? BindInterface.address(nic, address) : address;
	}

	private SeedsConfig seeds(SeedsConfig preset) {
		SeedsProperties.Retry from = this.properties.seeds().retry();
		return preset.withAddresses(PropertyValues.withText(this.connection.getJoin()))
			.withRetry((retry) -> retry.withEnabled(from.enabled())
				.withInitialDelay(from.initialDelay())
				.withMaxDelay(from.maxDelay())
				.withInterval(or(from.interval(), retry.interval())));
	}

	private EncryptionConfig encryption(EncryptionConfig preset) {
		EncryptionProperties from = this.properties.encryption();
		return preset.withKeyring(EncryptionKeys.keyring(from, this.connection.getEncryptionKeys()))
			.withVerifyIncoming(from.verifyIncoming())
			.withVerifyOutgoing(from.verifyOutgoing());
	}

	private GossipConfig gossip(GossipConfig preset) {
		GossipProperties from = this.properties.gossip();
		return preset.withInterval(or(from.interval(), preset.interval()))
			.withNodes(or(from.nodes(), preset.nodes()))
			.withToTheDeadTime(or(from.toTheDeadTime(), preset.toTheDeadTime()))
			.withRetransmitMultiplier(or(from.retransmitMultiplier(), preset.retransmitMultiplier()))
			.withUdpBufferSize(PacketSizes.bytes("gossip.udp-buffer-size", from.udpBufferSize()))
			.withMaxBroadcasts(from.maxBroadcasts())
			.withDirect(from.direct())
			.withBandwidth((from.bandwidth() != null) ? from.bandwidth().toBytes() : null);
	}

	private ProbeConfig probe(ProbeConfig preset) {
		ProbeProperties from = this.properties.probe();
		return preset.withInterval(or(from.interval(), preset.interval()))
			.withTimeout(or(from.timeout(), preset.timeout()))
			.withIndirectChecks(or(from.indirectChecks(), preset.indirectChecks()))
			.withTcpFallback(from.tcpFallback())
			.withTcpFallbackDisabledFor(from.tcpFallbackDisabledFor())
			.withAwarenessMaxMultiplier(from.awarenessMaxMultiplier())
			.withExitWatch(from.exitWatch());
	}

	private SuspicionConfig suspicion(SuspicionConfig preset) {
		SuspicionProperties from = this.properties.suspicion();
		return preset.withMultiplier(or(from.multiplier(), preset.multiplier()))
			.withMaxTimeoutMultiplier(from.maxTimeoutMultiplier())
			.withStallGuard(from.stallGuard());
	}

	private TransportConfig transport(TransportConfig preset) {
		TransportProperties from = this.properties.transport();
		return preset.withTcpTimeout(or(from.tcpTimeout(), preset.tcpTimeout()))
			.withCompression(from.compression())
			.withCidrsAllowed(PropertyValues.withText(from.cidrsAllowed()).stream().map(CidrBlock::parse).toList())
			.withSkipInboundLabelCheck(from.skipInboundLabelCheck())
			.withMaxInboundStreams(from.maxInboundStreams())
			.withMaxInboundStreamsPerAddress(from.maxInboundStreamsPerAddress())
			.withPackets(from.packets());
	}

	private MemberTableConfig members(MemberTableConfig preset) {
		MembersProperties from = this.properties.members();
		return preset.withMax(from.max())
			.withDeadNodeReclaimTime(or(from.deadNodeReclaimTime(), preset.deadNodeReclaimTime()))
			.withDeadMemberRetention(from.deadMemberRetention());
	}

	private static <T> T or(@Nullable T value, T preset) {
		return (value != null) ? value : preset;
	}

}
