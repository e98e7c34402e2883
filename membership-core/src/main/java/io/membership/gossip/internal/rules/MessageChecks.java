package io.membership.gossip.internal.rules;

import java.nio.charset.StandardCharsets;

import io.membership.ProtocolVersions;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.config.DefaultMemberlistConfig;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireBytes;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;

/** Rejects messages with contents that no valid member sends. Pure functions. */
public final class MessageChecks {

	private static final char REPLACEMENT_CHARACTER = '\ufffd';

	/** The limit for the version vector. memberlist sends six bytes, but may add more. */
	private static final int MAX_VERSION_VECTOR_BYTES = 64;

	private MessageChecks() {
	}

	/**
	 * Checks an alive message.
	 * @param own the versions of this member
	 * @return the problem, or {@code null} if there is none
	 */
	public static @Nullable DropReason findDropReason(Message.Alive alive, ProtocolVersions own) {
		// Decoding replaces bytes that are not valid UTF-8. Reject such a name, or this
		// member would gossip the node under a name that differs from its real one.
		if (alive.node().isEmpty() || isNameTooLong(alive.node()) || alive.node().indexOf(REPLACEMENT_CHARACTER) >= 0) {
			return GossipDrop.NAME_INVALID;
		}
		if (WireBytes.orEmpty(alive.vsn()).length > MAX_VERSION_VECTOR_BYTES
				|| VersionRules.findIncompatibility(alive.vsn(), own) != null) {
			return WireDrop.VERSION_INVALID;
		}
		byte[] meta = alive.meta();
		if (meta != null && meta.length > DefaultMemberlistConfig.MAX_METADATA_BYTES) {
			return GossipDrop.METADATA_TOO_LARGE;
		}
		return null;
	}

	/** Whether a name is longer than that of any member. */
	public static boolean isNameTooLong(String name) {
		// A char takes at most three bytes in UTF-8, so a short name need not be encoded.
		return name.length() > DefaultMemberlistConfig.MAX_NAME_BYTES / 3
				&& name.getBytes(StandardCharsets.UTF_8).length > DefaultMemberlistConfig.MAX_NAME_BYTES;
	}

}
