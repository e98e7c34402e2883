package io.membership.gossip.internal.rules;

import java.util.List;

import io.membership.ProtocolVersions;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this member and another node understand each other: each must speak a
 * version that the other understands, of the gossip protocol and of the application's.
 * <p>
 * memberlist compares all nodes with each other and refuses the whole exchange if one of
 * them is incompatible, so one corrupt record keeps every new node out. Here each node is
 * checked individually, and only by its own versions. Pure functions.
 */
public final class VersionRules {

	public static final int VERSION_VECTOR_BYTES = 6;

	private static final int MIN_VERSION_VECTOR_BYTES = 3;

	private VersionRules() {
	}

	public static ProtocolVersions ofWireOrUnknown(byte @Nullable [] vsn) {
		return (vsn != null && vsn.length >= VERSION_VECTOR_BYTES) ? ofWire(vsn) : ProtocolVersions.UNKNOWN;
	}

	/**
	 * Checks the versions of a node against those of this member. A node that sends no
	 * versions speaks the first protocol and is accepted.
	 * @param vsn the version bytes of the node
	 * @param own the versions of this member
	 * @return the problem, or {@code null} if there is none
	 */
	public static @Nullable String findIncompatibility(byte @Nullable [] vsn, ProtocolVersions own) {
		if (vsn == null || vsn.length < MIN_VERSION_VECTOR_BYTES) {
			return null;
		}
		String problem = findIncompatibility("protocol", vsn[0] & 0xff, vsn[1] & 0xff, vsn[2] & 0xff, own.protocolMin(),
				own.protocolMax(), own.protocolCurrent());
		if (problem == null && vsn[0] == 0) {
			problem = "protocol version 0 does not exist";
		}
		if (problem == null && vsn.length >= VERSION_VECTOR_BYTES) {
			problem = findIncompatibility("delegate protocol", vsn[3] & 0xff, vsn[4] & 0xff, vsn[5] & 0xff,
					own.delegateMin(), own.delegateMax(), own.delegateCurrent());
		}
		return problem;
	}

	private static @Nullable String findIncompatibility(String what, int min, int max, int current, int ownMin,
			int ownMax, int own) {
		if (current < min || current > max) {
			return "%s version %d is not one of the supported versions, %d to %d".formatted(what, current, min, max);
		}
		if (current < ownMin || current > ownMax) {
			return "it speaks %s version %d, but this member needs %d to %d".formatted(what, current, ownMin, ownMax);
		}
		if (own < min || own > max) {
			return "%s versions %d to %d are incompatible: this member speaks %d".formatted(what, min, max, own);
		}
		return null;
	}

	/**
	 * Checks whether at least one alive peer in a push/pull is compatible with this
	 * member.
	 * @param nodes the nodes of the other side
	 * @param self the name of this member
	 * @param own the versions of this member
	 * @return the first incompatibility, or {@code null} if a peer is compatible or none
	 * is alive
	 */
	public static @Nullable String findClusterIncompatibility(List<Message.NodeState> nodes, String self,
			ProtocolVersions own) {
		String first = null;
		for (Message.NodeState node : nodes) {
			if (node.state() == StatusCodes.MEMBERLIST_ALIVE && !node.name().equals(self)) {
				String problem = findIncompatibility(node.vsn(), own);
				if (problem == null) {
					return null;
				}
				first = (first != null) ? first : "cannot work with '" + SafeText.of(node.name()) + "': " + problem;
			}
		}
		return first;
	}

	/** Returns the versions that a member with these settings announces. */
	public static ProtocolVersions localVersions(MemberlistConfig config) {
		return new ProtocolVersions(ProtocolVersions.MIN, ProtocolVersions.MAX, config.versions().gossip(),
				config.versions().delegateMin(), config.versions().delegateMax(), config.versions().delegateCurrent());
	}

	public static ProtocolVersions ofWire(byte[] vsn) {
		return new ProtocolVersions(vsn[0] & 0xff, vsn[1] & 0xff, vsn[2] & 0xff, vsn[3] & 0xff, vsn[4] & 0xff,
				vsn[5] & 0xff);
	}

	public static byte[] toWire(ProtocolVersions versions) {
		return new byte[] { (byte) versions.protocolMin(), (byte) versions.protocolMax(),
				(byte) versions.protocolCurrent(), (byte) versions.delegateMin(), (byte) versions.delegateMax(),
				(byte) versions.delegateCurrent() };
	}

}
