package io.membership.gossip;

import java.time.Duration;
import java.util.function.UnaryOperator;

import io.membership.ConfigException;
import io.membership.gossip.internal.config.DefaultEncryptionConfig;
import io.membership.gossip.internal.config.DefaultGossipConfig;
import io.membership.gossip.internal.config.DefaultLimitsConfig;
import io.membership.gossip.internal.config.DefaultMemberTableConfig;
import io.membership.gossip.internal.config.DefaultMemberlistConfig;
import io.membership.gossip.internal.config.DefaultNetworkConfig;
import io.membership.gossip.internal.config.DefaultProbeConfig;
import io.membership.gossip.internal.config.DefaultPushPullConfig;
import io.membership.gossip.internal.config.DefaultSeedsConfig;
import io.membership.gossip.internal.config.DefaultSuspicionConfig;
import io.membership.gossip.internal.config.DefaultTransportConfig;
import io.membership.gossip.internal.config.DefaultVersionsConfig;

/**
 * Settings of a {@link Memberlist}. Immutable. Start from one of the presets
 * {@link #lan}, {@link #wan} and {@link #local}, which have memberlist's values for a
 * local network, the internet and the loopback interface, and adjust individual groups:
 * {@code
 * MemberlistConfig.lan("a").withProbe((probe) -> probe.withTimeout(timeout))}.
 * {@link Memberlist#create Memberlist.create} checks the settings.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface MemberlistConfig {

	/**
	 * Returns memberlist's settings for a local network.
	 * @param name name of the member, unique in the cluster
	 * @return the preset
	 */
	static MemberlistConfig lan(String name) {
		return new DefaultMemberlistConfig(name, "", new byte[0], 16384, DefaultNetworkConfig.DEFAULT,
				DefaultSeedsConfig.DEFAULT, DefaultEncryptionConfig.defaults(), DefaultGossipConfig.DEFAULT,
				DefaultProbeConfig.DEFAULT, DefaultSuspicionConfig.DEFAULT, DefaultPushPullConfig.DEFAULT,
				DefaultTransportConfig.DEFAULT, DefaultMemberTableConfig.DEFAULT, DefaultVersionsConfig.DEFAULT,
				DefaultLimitsConfig.DEFAULT);
	}

	/**
	 * Returns memberlist's settings for the internet, which send less and tolerate longer
	 * delays.
	 * @param name name of the member, unique in the cluster
	 * @return the preset
	 */
	static MemberlistConfig wan(String name) {
		return lan(name).withTransport((transport) -> transport.withTcpTimeout(Duration.ofSeconds(30)))
			.withSuspicion((suspicion) -> suspicion.withMultiplier(6))
			.withPushPull((pushPull) -> pushPull.withInterval(Duration.ofSeconds(60)))
			.withProbe((probe) -> probe.withTimeout(Duration.ofSeconds(3)).withInterval(Duration.ofSeconds(5)))
			.withGossip((gossip) -> gossip.withNodes(4)
				.withInterval(Duration.ofMillis(500))
				.withToTheDeadTime(Duration.ofSeconds(60)))
			.withMembers((members) -> members.withDeadNodeReclaimTime(Duration.ofSeconds(15)));
	}

	/**
	 * Returns memberlist's settings for the loopback interface, which detect failures
	 * faster.
	 * @param name name of the member, unique in the cluster
	 * @return the preset
	 */
	static MemberlistConfig local(String name) {
		return lan(name).withTransport((transport) -> transport.withTcpTimeout(Duration.ofSeconds(1)))
			.withSuspicion((suspicion) -> suspicion.withMultiplier(3))
			.withPushPull((pushPull) -> pushPull.withInterval(Duration.ofSeconds(15)))
			.withProbe((probe) -> probe.withTimeout(Duration.ofMillis(200))
				.withInterval(Duration.ofSeconds(1))
				.withIndirectChecks(1))
			.withGossip((gossip) -> gossip.withRetransmitMultiplier(2)
				.withInterval(Duration.ofMillis(100))
				.withToTheDeadTime(Duration.ofSeconds(15)))
			.withSeeds((seeds) -> seeds.withRetry((retry) -> retry.withInterval(Duration.ofSeconds(15))));
	}

	/** Name of the member, unique in the cluster and the same after a restart. */
	String name();

	/**
	 * Label of the cluster; members refuse traffic with another label. Empty for none.
	 * Not a secret.
	 */
	String label();

	/** Bytes that other members see, up to 512. */
	byte[] metadata();

	/**
	 * Number of events and user messages that can be pending for the application. When
	 * the queue is full, messages are dropped and changes of one member are coalesced.
	 * Raise it for bursts.
	 */
	int eventQueueCapacity();

	/** Addresses to bind to and to advertise. */
	NetworkConfig network();

	/** Members to join, and how often to try. */
	SeedsConfig seeds();

	/** Keys, and whether plaintext is accepted. */
	EncryptionConfig encryption();

	/** Dissemination of changes and broadcasts. */
	GossipConfig gossip();

	/** Failure detection. */
	ProbeConfig probe();

	/** Time that a suspected member has to refute. */
	SuspicionConfig suspicion();

	/** Exchange of the full state. */
	PushPullConfig pushPull();

	/** Packets and streams: timeouts, accepted addresses and limits. */
	TransportConfig transport();

	/** How many failed and left members are retained, and for how long. */
	MemberTableConfig members();

	/** Protocol versions. */
	VersionsConfig versions();

	/** Memory budget for data received from peers. */
	LimitsConfig limits();

	/** Returns whether a key, or TLS, encrypts all traffic. The keyring can change. */
	default boolean isEncrypted() {
		return !encryption().keyring().isEmpty() || transport().tls() != null;
	}

	/** Returns a copy with another {@link #name()}. */
	default MemberlistConfig withName(String value) {
		return new DefaultMemberlistConfig(value, label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), suspicion(), pushPull(), transport(), members(), versions(), limits());
	}

	/** Returns a copy with another {@link #label()}. */
	default MemberlistConfig withLabel(String value) {
		return new DefaultMemberlistConfig(name(), value, metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), suspicion(), pushPull(), transport(), members(), versions(), limits());
	}

	/** Returns a copy with another {@link #metadata()}. */
	default MemberlistConfig withMetadata(byte[] value) {
		return new DefaultMemberlistConfig(name(), label(), value, eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), suspicion(), pushPull(), transport(), members(), versions(), limits());
	}

	/** Returns a copy with another {@link #eventQueueCapacity()}. */
	default MemberlistConfig withEventQueueCapacity(int value) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), value, network(), seeds(), encryption(),
				gossip(), probe(), suspicion(), pushPull(), transport(), members(), versions(), limits());
	}

	/** Returns a copy with the {@link #network()} changed. */
	default MemberlistConfig withNetwork(UnaryOperator<NetworkConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), change.apply(network()),
				seeds(), encryption(), gossip(), probe(), suspicion(), pushPull(), transport(), members(), versions(),
				limits());
	}

	/** Returns a copy with the {@link #seeds()} changed. */
	default MemberlistConfig withSeeds(UnaryOperator<SeedsConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(),
				change.apply(seeds()), encryption(), gossip(), probe(), suspicion(), pushPull(), transport(), members(),
				versions(), limits());
	}

	/** Returns a copy with the {@link #encryption()} changed. */
	default MemberlistConfig withEncryption(UnaryOperator<EncryptionConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				change.apply(encryption()), gossip(), probe(), suspicion(), pushPull(), transport(), members(),
				versions(), limits());
	}

	/** Returns a copy with the {@link #gossip()} changed. */
	default MemberlistConfig withGossip(UnaryOperator<GossipConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), change.apply(gossip()), probe(), suspicion(), pushPull(), transport(), members(),
				versions(), limits());
	}

	/** Returns a copy with the {@link #probe()} changed. */
	default MemberlistConfig withProbe(UnaryOperator<ProbeConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), change.apply(probe()), suspicion(), pushPull(), transport(), members(),
				versions(), limits());
	}

	/** Returns a copy with the {@link #suspicion()} changed. */
	default MemberlistConfig withSuspicion(UnaryOperator<SuspicionConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), change.apply(suspicion()), pushPull(), transport(), members(),
				versions(), limits());
	}

	/** Returns a copy with the {@link #pushPull()} changed. */
	default MemberlistConfig withPushPull(UnaryOperator<PushPullConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), suspicion(), change.apply(pushPull()), transport(), members(),
				versions(), limits());
	}

	/** Returns a copy with the {@link #transport()} changed. */
	default MemberlistConfig withTransport(UnaryOperator<TransportConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), suspicion(), pushPull(), change.apply(transport()), members(),
				versions(), limits());
	}

	/** Returns a copy with the {@link #members()} changed. */
	default MemberlistConfig withMembers(UnaryOperator<MemberTableConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), suspicion(), pushPull(), transport(), change.apply(members()),
				versions(), limits());
	}

	/** Returns a copy with the {@link #versions()} changed. */
	default MemberlistConfig withVersions(UnaryOperator<VersionsConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), suspicion(), pushPull(), transport(), members(),
				change.apply(versions()), limits());
	}

	/** Returns a copy with the {@link #limits()} changed. */
	default MemberlistConfig withLimits(UnaryOperator<LimitsConfig> change) {
		return new DefaultMemberlistConfig(name(), label(), metadata(), eventQueueCapacity(), network(), seeds(),
				encryption(), gossip(), probe(), suspicion(), pushPull(), transport(), members(), versions(),
				change.apply(limits()));
	}

	/**
	 * Checks all settings. {@link Memberlist#create Memberlist.create} calls this method;
	 * call it to detect invalid settings earlier.
	 * @throws ConfigException if a setting is invalid or contradicts another one
	 */
	void check();

}
