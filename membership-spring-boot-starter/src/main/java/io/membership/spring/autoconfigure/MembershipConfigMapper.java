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
record MembershipConfigMapper(MembershipProperties properties) {

	MemberlistConfig map(String nodeName) {
		MembershipProperties from = this.properties;
		MemberlistConfig preset = switch (from.profile()) {
			case LAN -> MemberlistConfig.lan(nodeName);
			case WAN -> MemberlistConfig.wan(nodeName);
			case LOCAL -> MemberlistConfig.local(nodeName);
		};
		return preset.withLabel(valueOrDefault(from.clusterName(), ""))
			.withMetadata(valueOrDefault(from.metadata(), "").getBytes(StandardCharsets.UTF_8))
			.withEventQueueCapacity(from.events().queueCapacity())
			.withNetwork(this::mapNetwork)
			.withSeeds(this::mapSeeds)
			.withEncryption(this::mapEncryption)
			.withGossip(this::mapGossip)
			.withProbe(this::mapProbe)
			.withSuspicion(this::mapSuspicion)
			.withPushPull((pushPull) -> pushPull
				.withInterval(valueOrDefault(from.pushPull().interval(), pushPull.interval())))
			.withTransport(this::mapTransport)
			.withMembers(this::mapMemberTable)
			.withVersions((versions) -> versions.withGossip(from.versions().gossip()))
			.withLimits((limits) -> limits.withMemory(from.limits().memory().toBytes()));
	}

	/** Maps only the addresses; the other settings have their defaults. */
	MemberlistConfig mapIdentity(String nodeName) {
		return MemberlistConfig.lan(nodeName).withNetwork(this::mapNetwork);
	}

	private NetworkConfig mapNetwork(NetworkConfig preset) {
		MembershipProperties from = this.properties;
		String advertise = from.advertiseAddress();
		return preset.withBindAddress(resolveBindAddress())
			.withBindPort(from.bindPort())
			.withAdvertiseAddress(StringUtils.hasText(advertise)
					? AddressProperty.resolveAdvertisable("advertise-address", advertise) : preset.advertiseAddress())
			.withAdvertisePort(from.advertisePort());
	}

	private @Nullable InetAddress resolveBindAddress() {
		String text = this.properties.bindAddress();
		InetAddress address = StringUtils.hasText(text) ? AddressProperty.resolve("bind-address", text) : null;
		if (text != null && address != null && address.isLoopbackAddress()
				&& !StringUtils.hasText(this.properties.advertiseAddress())) {
			AddressProperty.requireAdvertisable("bind-address", text, address);
		}
		String nic = this.properties.bindInterface();
		return StringUtils.hasText(nic) ? BindInterface.selectAddress(nic, address) : address;
	}

	private SeedsConfig mapSeeds(SeedsConfig preset) {
		SeedsProperties.Retry from = this.properties.seeds().retry();
		return preset.withAddresses(this.properties.join())
			.withRetry((retry) -> retry.withEnabled(from.enabled())
				.withInitialDelay(from.initialDelay())
				.withMaxDelay(from.maxDelay())
				.withInterval(valueOrDefault(from.interval(), retry.interval())));
	}

	private EncryptionConfig mapEncryption(EncryptionConfig preset) {
		EncryptionProperties from = this.properties.encryption();
		return preset.withKeyring(EncryptionKeys.loadKeyring(from))
			.withRequired(from.required())
			.withVerifyIncoming(from.verifyIncoming())
			.withVerifyOutgoing(from.verifyOutgoing());
	}

	private GossipConfig mapGossip(GossipConfig preset) {
		GossipProperties from = this.properties.gossip();
		return preset.withInterval(valueOrDefault(from.interval(), preset.interval()))
			.withNodes(valueOrDefault(from.nodes(), preset.nodes()))
			.withToTheDeadTime(valueOrDefault(from.toTheDeadTime(), preset.toTheDeadTime()))
			.withRetransmitMultiplier(valueOrDefault(from.retransmitMultiplier(), preset.retransmitMultiplier()))
			.withUdpBufferSize(PacketSizes.toIntBytes("gossip.udp-buffer-size", from.udpBufferSize()))
			.withMaxBroadcasts(from.maxBroadcasts())
			.withDirect(from.direct())
			.withBandwidth((from.bandwidth() != null) ? from.bandwidth().toBytes() : null);
	}

	private ProbeConfig mapProbe(ProbeConfig preset) {
		ProbeProperties from = this.properties.probe();
		return preset.withInterval(valueOrDefault(from.interval(), preset.interval()))
			.withTimeout(valueOrDefault(from.timeout(), preset.timeout()))
			.withIndirectChecks(valueOrDefault(from.indirectChecks(), preset.indirectChecks()))
			.withTcpFallback(from.tcpFallback())
			.withTcpFallbackDisabledFor(from.tcpFallbackDisabledFor())
			.withAwarenessMaxMultiplier(from.awarenessMaxMultiplier())
			.withExitWatch(from.exitWatch());
	}

	private SuspicionConfig mapSuspicion(SuspicionConfig preset) {
		SuspicionProperties from = this.properties.suspicion();
		return preset.withMultiplier(valueOrDefault(from.multiplier(), preset.multiplier()))
			.withMaxTimeoutMultiplier(from.maxTimeoutMultiplier())
			.withStallGuard(from.stallGuard());
	}

	private TransportConfig mapTransport(TransportConfig preset) {
		TransportProperties from = this.properties.transport();
		return preset.withTcpTimeout(valueOrDefault(from.tcpTimeout(), preset.tcpTimeout()))
			.withCompression(from.compression())
			.withCidrsAllowed(from.cidrsAllowed().stream().map(CidrBlock::parse).toList())
			.withSkipInboundLabelCheck(from.skipInboundLabelCheck())
			.withMaxInboundStreams(from.maxInboundStreams())
			.withMaxInboundStreamsPerAddress(from.maxInboundStreamsPerAddress())
			.withPackets(from.packets());
	}

	private MemberTableConfig mapMemberTable(MemberTableConfig preset) {
		MembersProperties from = this.properties.members();
		return preset.withMax(from.max())
			.withDeadNodeReclaimTime(valueOrDefault(from.deadNodeReclaimTime(), preset.deadNodeReclaimTime()))
			.withDeadMemberRetention(from.deadMemberRetention());
	}

	private static <T> T valueOrDefault(@Nullable T value, T preset) {
		return (value != null) ? value : preset;
	}

}
