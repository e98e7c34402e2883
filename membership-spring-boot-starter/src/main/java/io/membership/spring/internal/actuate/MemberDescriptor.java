package io.membership.spring.internal.actuate;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.Member;
import io.membership.internal.spi.MemberDetails;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A member as the endpoint shows it. Name, metadata and tags are untrusted text.
 * Attributes that do not apply are absent.
 *
 * @param name its name
 * @param address address and port, with IPv6 addresses in brackets
 * @param status alive, suspect, leaving, failed or left
 * @param since when it last joined, came under suspicion, recovered, left or failed, by
 * the local member's clock
 * @param tags its tags, with values that look like secrets hidden; with Serf's protocol
 * @param metadata its metadata, as text or in Base64; with memberlist's protocol
 * @param metadataEncoding {@code text}, or {@code base64} for metadata that is not UTF-8
 * @param failureConfirmed whether it is known to have stopped, if it has failed
 * @param reapAt when it will be reaped, if it has failed or left
 * @param rttMillis the estimated round-trip time from the local member in milliseconds
 * @param coordinate its network coordinate, if requested: distances between members are
 * round-trip times in seconds
 * @param protocol protocol details, only if this member alone was requested
 */
public record MemberDescriptor(String name, String address, String status, String since,
		@Nullable Map<String, String> tags, @Nullable String metadata, @Nullable String metadataEncoding,
		@Nullable Boolean failureConfirmed, @Nullable String reapAt, @Nullable Double rttMillis,
		@Nullable List<Double> coordinate, @Nullable Protocol protocol) implements OperationResponseBody {

	private static final double NANOS_PER_MILLI = 1e6;

	static MemberDescriptor of(LocalNode node, ClusterMember member, UnaryOperator<Map<String, String>> mask,
			@Nullable List<Double> coordinate, @Nullable Protocol protocol) {
		boolean serf = node.cluster().isPresent();
		PayloadText metadata = serf ? null
				: node.memberlist().gossipMember(member.name()).map(Member::metadata).map(PayloadText::of).orElse(null);
		Instant reapAt = MemberDetails.of(member).reapAt();
		// Timestamps are strings, because Gson cannot write an Instant.
		return new MemberDescriptor(member.name(), Addresses.format(member.address()), formatStatus(member.status()),
				member.since().toString(), serf ? mask.apply(member.tags()) : null,
				(metadata != null) ? metadata.maskedText() : null, (metadata != null) ? metadata.encoding() : null,
				(member.status() == MemberStatus.FAILED) ? member.failureConfirmed() : null,
				(reapAt != null) ? reapAt.toString() : null,
				node.estimateRoundTripTime(member.name()).map((time) -> time.toNanos() / NANOS_PER_MILLI).orElse(null),
				coordinate, protocol);
	}

	static String formatStatus(MemberStatus status) {
		return status.name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Protocol details of a member.
	 *
	 * @param gossipVersion the version of the gossip protocol that it speaks
	 * @param serfVersion the version of Serf's protocol that it speaks
	 * @param incarnation its incarnation, as long as gossip remembers it
	 * @param statusTime the Lamport time of its latest join or leave intent
	 * @param clocks its Lamport clocks, if it is the local member
	 */
	public record Protocol(int gossipVersion, @Nullable Integer serfVersion, @Nullable Long incarnation,
			@Nullable Long statusTime, @Nullable Clocks clocks) {

		static Protocol of(LocalNode node, ClusterMember member) {
			int gossipVersion = MemberDetails.of(member).versions().protocolCurrent();
			Long incarnation = node.memberlist().gossipMember(member.name()).map(Member::incarnation).orElse(null);
			return node.cluster()
				.map((cluster) -> new Protocol(gossipVersion, MemberDetails.of(member).versions().delegateCurrent(),
						incarnation, MemberDetails.of(member).statusLamportTime(),
						member.name().equals(cluster.name()) ? Clocks.of(cluster.metrics()) : null))
				.orElseGet(() -> new Protocol(gossipVersion, null, incarnation, null, null));
		}

	}

	/**
	 * The Lamport clocks of the local member.
	 *
	 * @param member the clock of joins and leaves
	 * @param event the clock of user events
	 * @param query the clock of queries
	 */
	public record Clocks(long member, long event, long query) {

		static Clocks of(ClusterMetrics metrics) {
			return new Clocks(metrics.value(ClusterMetrics.Gauge.MEMBER_TIME),
					metrics.value(ClusterMetrics.Gauge.EVENT_TIME), metrics.value(ClusterMetrics.Gauge.QUERY_TIME));
		}

	}

}
