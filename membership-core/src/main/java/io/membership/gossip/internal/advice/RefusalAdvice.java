package io.membership.gossip.internal.advice;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;

import static java.util.Map.entry;

/**
 * Explains to an operator why two members cannot communicate, and names the property to
 * change. Pure functions.
 */
public final class RefusalAdvice {

	private static final String CONNECTION_CLOSED_ACTION = "Compare membership.encryption.keys and membership.cluster-name of both members. "
			+ "If they are equal, read its log, and check the port in membership.join.";

	private static final String WRONG_PORT_ACTION = "Set membership.join to the gossip port of that member (its membership.bind-port, 7946 by default).";

	private static final String TLS_MISMATCH_ACTION = "Set membership.ssl.bundle of all members, or of none.";

	/** Explanation and advice for common reasons to drop a peer's traffic. */
	private static final Map<DropReason, Advice> ADVICE_BY_DROP_REASON = Map.ofEntries(
			entry(WireDrop.DECRYPTION_FAILED, new Advice("uses another encryption key",
					"Compare membership.encryption.keys of both members. If either has a membership.encryption.keyring-file, that file overrides them.")),
			entry(WireDrop.NOT_ENCRYPTED,
					new Advice("sends plaintext, but this member requires encryption",
							"Set membership.encryption.keys of both members to the same keys.")),
			entry(WireDrop.UNEXPECTED_ENCRYPTION,
					new Advice("encrypts, but this member has no key",
							"Set membership.encryption.keys of both members to the same keys.")),
			entry(WireDrop.LABEL_MISMATCH,
					new Advice("belongs to a cluster of another name",
							"Compare membership.cluster-name of both members.")),
			entry(WireDrop.VERSION_INVALID,
					new Advice("speaks another version of the protocol",
							"Compare membership.protocol and membership.versions of both members.")),
			entry(WireDrop.TOO_LARGE, new Advice("sends a message or a state that is too large for this member",
					"If it is a member, raise membership.limits.memory here to more than five times the size of the largest one, and the heap with it. Nothing can exceed 20 MiB.")),
			entry(GossipDrop.METADATA_TOO_LARGE,
					new Advice("has more than 512 bytes of tags or metadata",
							"Shorten the tags or metadata of that member.")),
			entry(GossipDrop.ADDRESS_REUSED, new Advice(
					"has no member in common with this cluster, so its state is not merged",
					"An address was probably reassigned. If clusters share a network, give each its own membership.cluster-name.")),
			entry(GossipDrop.MEMBER_LIMIT,
					new Advice("does not fit into the list of members", "Raise membership.members.max.")),
			entry(GossipDrop.MEMORY_LIMIT,
					new Advice("is not listed because the memory budget for members is exhausted",
							"Increase the heap, or raise membership.limits.memory.")),
			entry(GossipDrop.WATCH_REFUSED,
					new Advice("tries to watch another member at this address",
							"Unless the address was just reused, check membership.advertise-address of that member.")),
			entry(GossipDrop.WATCH_FAILED,
					new Advice("cannot be watched, so its crash may take seconds to detect",
							"Check that its advertised address is reachable, and allow TCP in both directions.")),
			entry(TransportDrop.NOT_ENCRYPTED,
					new Advice("speaks no TLS, but this member requires it", TLS_MISMATCH_ACTION)),
			entry(TransportDrop.UNEXPECTED_ENCRYPTION,
					new Advice("speaks TLS, but this member does not", TLS_MISMATCH_ACTION)),
			entry(TransportDrop.TLS_REFUSED, new Advice("and this member do not accept each other's certificates",
					"Check membership.ssl.bundle of both: each certificate must be valid, come from an authority that the other trusts, and have the key usages serverAuth and clientAuth.")),
			entry(TransportDrop.VERSION_INVALID,
					new Advice("and this member do not both send their packets by TCP",
							"Set membership.transport.packets of all members to the same value.")),
			entry(TransportDrop.STREAM_LIMIT, new Advice("opens more connections than this member takes",
					"Unless it is a member, restrict access to the gossip port. For many concurrent joins or calls, raise "
							+ "membership.transport.max-inbound-streams and max-inbound-streams-per-address. "
							+ "They do not change the limit of 8,192 persistent connections, or 1,024 from one address.")),
			entry(TransportDrop.CONNECTION_STALLED,
					new Advice("stopped receiving on an open connection, which was replaced",
							"Unless that member was paused or has failed, check for firewalls that drop connections.")),
			entry(TransportDrop.BYTE_BUDGET, new Advice(
					"and this member exchange more data than this member has memory for, in either direction",
					"If it is a member, raise membership.limits.memory here to more than five times the data in transit, and the heap with it. "
							+ "That data must also fit into TransportConfig.inboundByteBudget, 64 MiB by default. Otherwise, restrict access to the gossip port.")));

	private static final Set<DropReason> MISMATCHES = Set.of(WireDrop.DECRYPTION_FAILED, WireDrop.NOT_ENCRYPTED,
			WireDrop.UNEXPECTED_ENCRYPTION, WireDrop.LABEL_MISMATCH, WireDrop.VERSION_INVALID,
			TransportDrop.NOT_ENCRYPTED, TransportDrop.UNEXPECTED_ENCRYPTION, TransportDrop.TLS_REFUSED,
			TransportDrop.VERSION_INVALID);

	private RefusalAdvice() {
	}

	/**
	 * Returns whether a failed exchange shows that the peer is an established member with
	 * another cluster name, key, TLS setting or protocol.
	 */
	public static boolean isMismatch(IOException cause) {
		return cause instanceof FrameRefusedException refusal && MISMATCHES.contains(refusal.reason())
				&& refusal.application() != FrameRefusedException.SEARCHING;
	}

	/**
	 * Explains why traffic of a peer is dropped.
	 * @param peer the peer, safe to display
	 * @param config the settings of this member
	 * @return the explanation; {@code null} if it is not a mistake of an operator
	 */
	public static @Nullable Advice of(DropReason reason, String peer, MemberlistConfig config) {
		Advice advice = ADVICE_BY_DROP_REASON.get(reason);
		Path keyringFile = config.encryption().keyring().file();
		if (advice != null && keyringFile != null
				&& (reason == WireDrop.DECRYPTION_FAILED || reason == WireDrop.NOT_ENCRYPTED)) {
			advice = new Advice(advice.problem(), "This member uses the keys of the keyring file " + keyringFile
					+ ", which overrides membership.encryption.keys. If that file is outdated, delete it and restart. "
					+ "Otherwise, give the other member the current key.");
		}
		else if (reason == GossipDrop.ADDRESS_NOT_ALLOWED) {
			advice = config.transport().cidrsAllowed().isEmpty()
					? new Advice("advertises an unusable address", "Set membership.advertise-address there.")
					: new Advice("has an address outside of the allowed networks",
							"Add its network to membership.transport.cidrs-allowed.");
		}
		else if (reason == WireDrop.LABEL_MISMATCH && config.transport().skipInboundLabelCheck()) {
			advice = new Advice("sends a cluster name that no proxy has removed",
					"Set membership.transport.skip-inbound-label-check=false.");
		}
		else if (reason == WireDrop.LABEL_MISMATCH) {
			advice = withSerfAgentHint(advice, config);
		}
		return (advice != null) ? new Advice(peer + " " + advice.problem() + ".", advice.action()) : null;
	}

	/**
	 * Explains why an exchange with a peer has failed.
	 * @param peer the peer, safe to display
	 * @param config the settings of this member
	 * @return the explanation; {@code null} if the failure explains itself
	 */
	public static @Nullable Advice of(IOException cause, String peer, MemberlistConfig config) {
		if (cause instanceof EOFException) {
			String tls = (config.transport().tls() != null) ? " It may also lack TLS. " + TLS_MISMATCH_ACTION : "";
			return withSerfAgentHint(
					new Advice(peer + " closes the connection without an answer.", CONNECTION_CLOSED_ACTION + tls),
					config);
		}
		if (!(cause instanceof FrameRefusedException refusal)) {
			return null;
		}
		DropReason reason = refusal.reason();
		if (reason == TransportDrop.TLS_REFUSED) {
			return CertificateAdvice.explainHandshakeFailure(cause, peer, config.transport().tls());
		}
		if (reason == TransportDrop.HTTP) {
			return new Advice(peer + " is an HTTP port, not a gossip port.", WRONG_PORT_ACTION);
		}
		if (reason == WireDrop.UNKNOWN_TYPE) {
			return new Advice(peer + " responds, but not in the gossip protocol.", WRONG_PORT_ACTION);
		}
		if (reason == WireDrop.UNEXPECTED_ENCRYPTION && !config.encryption().keyring().isEmpty()) {
			return new Advice(peer + " requires encryption, but this member sends plaintext.",
					"Set membership.encryption.verify-outgoing=true.");
		}
		if (reason == WireDrop.NOT_ENCRYPTED && !config.encryption().verifyIncoming()) {
			return new Advice(peer + " has no encryption key, but this member encrypts.",
					"Set membership.encryption.verify-outgoing=false until all members have membership.encryption.keys.");
		}
		Advice advice = of(reason, peer, config);
		// A Serf agent has no label and encrypts its error reply without one. A member
		// with a label cannot decrypt that reply, even if both have the same key.
		return (reason == WireDrop.DECRYPTION_FAILED && refusal.application() == 0) ? withSerfAgentHint(advice, config)
				: advice;
	}

	private static @Nullable Advice withSerfAgentHint(@Nullable Advice advice, MemberlistConfig config) {
		return (advice == null || config.label().isEmpty()) ? advice : new Advice(advice.problem(),
				advice.action() + " It may also be a Serf agent, which cannot have a cluster name.");
	}

	/**
	 * Returns the message of a failure together with its explanation.
	 * @param peer the peer, safe to display
	 * @param config the settings of this member
	 */
	public static String explain(IOException cause, String peer, MemberlistConfig config) {
		Advice advice = of(cause, peer, config);
		return (advice != null) ? advice + " (" + cause.getMessage() + ")" : String.valueOf(cause.getMessage());
	}

}
