package io.membership.gossip.internal.config;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import io.membership.ConfigException;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link MemberlistConfig}. */
@Value.Immutable
public abstract class DefaultMemberlistConfig implements MemberlistConfig {

	/** Largest metadata that fits into an alive message, as memberlist defines it. */
	public static final int MAX_METADATA_BYTES = 512;

	/** Largest label that fits into the label header. */
	static final int MAX_LABEL_BYTES = 255;

	/**
	 * Longest name, local or from the wire, so that an alive message fits into a packet.
	 */
	public static final int MAX_NAME_BYTES = 255;

	abstract ByteBuffer metadataBuffer();

	@Override
	@SuppressWarnings("ByteBufferBackingArray") // The buffer wraps a whole array.
	public byte[] metadata() {
		return metadataBuffer().array().clone();
	}

	@Override
	public MemberlistConfig withMetadata(byte[] value) {
		return ImmutableMemberlistConfig.copyOf(this).withMetadataBuffer(ByteBuffer.wrap(value.clone()));
	}

	@Override
	public void check() {
		checkIdentity();
		SettingRules.requireBetween("events.queue-capacity", eventQueueCapacity(), 16, 100_000_000);
		SettingRules.check(network(), seeds(), encryption(), gossip(), probe(), suspicion(), pushPull(), transport(),
				members(), versions(), limits());
	}

	private void checkIdentity() {
		int nameBytes = name().getBytes(StandardCharsets.UTF_8).length;
		if (name().isBlank() || nameBytes > MAX_NAME_BYTES) {
			throw new ConfigException("node-name", "'" + SafeText.of(name()) + "' has " + nameBytes + " bytes.",
					"Choose a name of 1 to " + MAX_NAME_BYTES + " bytes that no other member has.");
		}
		if (name().chars().anyMatch(Character::isISOControl)) {
			throw new ConfigException("node-name", "'" + SafeText.of(name()) + "' contains control characters.",
					"Use letters, digits, dots and dashes.");
		}
		int labelBytes = label().getBytes(StandardCharsets.UTF_8).length;
		if (labelBytes > MAX_LABEL_BYTES) {
			throw new ConfigException("cluster-name", "the label has " + labelBytes + " bytes.",
					"Use at most " + MAX_LABEL_BYTES + " bytes.");
		}
		if (transport().skipInboundLabelCheck() && label().isEmpty()) {
			throw new ConfigException("transport.skip-inbound-label-check", "it is true, but no cluster-name is set.",
					"Set a cluster-name, or disable the option.");
		}
		checkMetadata(metadata());
	}

	public static void checkMetadata(byte[] metadata) {
		if (metadata.length > MAX_METADATA_BYTES) {
			throw new ConfigException("metadata", "it has " + metadata.length + " bytes.",
					"Shorten it to " + MAX_METADATA_BYTES + " bytes, and carry larger data as user state.");
		}
	}

}
