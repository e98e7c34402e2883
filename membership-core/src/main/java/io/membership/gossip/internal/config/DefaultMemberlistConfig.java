package io.membership.gossip.internal.config;

import java.nio.charset.StandardCharsets;

import io.membership.ConfigException;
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
import io.membership.gossip.VersionsConfig;
import io.membership.internal.SafeText;
import io.membership.internal.SettingRules;

/** The values of {@link MemberlistConfig}. */
public record DefaultMemberlistConfig(String name, String label, byte[] metadata, int eventQueueCapacity,
		NetworkConfig network, SeedsConfig seeds, EncryptionConfig encryption, GossipConfig gossip, ProbeConfig probe,
		SuspicionConfig suspicion, PushPullConfig pushPull, TransportConfig transport, MemberTableConfig members,
		VersionsConfig versions, LimitsConfig limits) implements MemberlistConfig {

	/** Largest metadata that fits into an alive message, as memberlist defines it. */
	public static final int MAX_METADATA_BYTES = 512;

	/** Largest label that fits into the label header. */
	static final int MAX_LABEL_BYTES = 255;

	/** Longest name, local or from the wire; longer ones would not fit into a packet. */
	public static final int MAX_NAME_BYTES = 255;

	public DefaultMemberlistConfig {
		metadata = metadata.clone();
	}

	/**
	 * Returns the metadata that other members see.
	 * @return a copy of the bytes
	 */
	@Override
	public byte[] metadata() {
		return this.metadata.clone();
	}

	@Override
	public void check() {
		checkIdentity();
		SettingRules.between("events.queue-capacity", this.eventQueueCapacity, 16, 100_000_000);
		SettingRules.check(this.network, this.seeds, this.gossip, this.probe, this.suspicion, this.pushPull,
				this.transport, this.members, this.versions, this.limits);
	}

	private void checkIdentity() {
		int nameBytes = this.name.getBytes(StandardCharsets.UTF_8).length;
		if (this.name.isBlank() || nameBytes > MAX_NAME_BYTES) {
			throw new ConfigException("node-name", "'" + SafeText.of(this.name) + "' has " + nameBytes + " bytes.",
					"Choose a name of 1 to " + MAX_NAME_BYTES + " bytes that no other member has.");
		}
		if (this.name.chars().anyMatch(Character::isISOControl)) {
			throw new ConfigException("node-name", "'" + SafeText.of(this.name) + "' contains control characters.",
					"Use letters, digits, dots and dashes.");
		}
		int labelBytes = this.label.getBytes(StandardCharsets.UTF_8).length;
		if (labelBytes > MAX_LABEL_BYTES) {
			throw new ConfigException("cluster-name", "the label has " + labelBytes + " bytes.",
					"Use at most " + MAX_LABEL_BYTES + " bytes.");
		}
		if (this.transport.skipInboundLabelCheck() && this.label.isEmpty()) {
			throw new ConfigException("transport.skip-inbound-label-check", "it is true, but no cluster-name is set.",
					"Set a cluster-name, or disable the option.");
		}
		checkMetadata(this.metadata);
	}

	public static void checkMetadata(byte[] metadata) {
		if (metadata.length > MAX_METADATA_BYTES) {
			throw new ConfigException("metadata", "it has " + metadata.length + " bytes.",
					"Shorten it to " + MAX_METADATA_BYTES + " bytes, and carry larger data as user state.");
		}
	}

}
