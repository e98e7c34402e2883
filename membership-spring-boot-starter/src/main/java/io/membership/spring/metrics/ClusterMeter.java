package io.membership.spring.metrics;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import io.membership.gossip.MemberlistMetrics;
import io.micrometer.core.instrument.Meter;
import org.jspecify.annotations.Nullable;

/**
 * All meters of a cluster member: the binders register exactly these, the table in the
 * documentation is generated from them, and tests check the dashboard against them.
 * <p>
 * Each combination of tag values exists from the start, so that a rate or an alert has
 * data before the first event. Only the meters of channels appear with the first channel.
 */
public enum ClusterMeter implements MeterDefinition {

	/** Members by their status as this member sees it. */
	MEMBERS("membership.members", Meter.Type.GAUGE, "members",
			"Known members, including this one, by their status as this member sees it. Failed and left members count "
					+ "until this member forgets them.",
			MeterTag.of("status", "alive", "suspect", "leaving", "left", "failed")),

	/** Lifeguard's local health score. */
	HEALTH_SCORE("membership.health.score", Meter.Type.GAUGE, null,
			"Local health score of Lifeguard: 0 is healthy, a higher value means that this member itself may be slow."),

	/** Whether encryption is on. */
	ENCRYPTED("membership.encrypted", Meter.Type.GAUGE, null, "1 if gossip is encrypted, 0 if it is not."),

	/** Consumed share of the primary key's safe use. */
	ENCRYPTION_KEY_USAGE("membership.encryption.key.usage", Meter.Type.GAUGE, "ratio",
			"Estimated share of the primary key's safe use that the whole cluster has consumed: encryptions of this "
					+ "member since it started, times members, divided by 2^32. Rotate the key well before 1."),

	/** Time until the member's certificate expires. */
	CERTIFICATE_EXPIRY("membership.certificate.expiry", Meter.Type.GAUGE, "seconds",
			"Time until the certificate chain of this member expires; negative once it has. No value without TLS."),

	/** Broadcasts waiting to be gossiped. */
	BROADCAST_QUEUE_DEPTH("membership.broadcast.queue.depth", Meter.Type.GAUGE, null,
			"Broadcasts that wait to be gossiped.", MeterTag.of("kind", "membership", "user")),

	/** Size of the broadcasts waiting to be gossiped. */
	BROADCAST_QUEUE_BYTES("membership.broadcast.queue.bytes", Meter.Type.GAUGE, "bytes",
			"Size of the broadcasts that wait to be gossiped."),

	/** Broadcasts transmitted. */
	BROADCAST_TRANSMITS("membership.broadcast.transmits", Meter.Type.COUNTER, null,
			"Broadcasts transmitted, each copy counted."),

	/** User broadcasts dropped. */
	BROADCAST_DROPPED("membership.broadcast.dropped", Meter.Type.COUNTER, null,
			"User broadcasts dropped because the queue was full."),

	/** Probes by outcome. */
	PROBES("membership.probes", Meter.Type.COUNTER, "probes",
			"Probes by outcome: direct ack, ack late or through a helper, answered by TCP only (UDP does not work between "
					+ "the two), failed, or void because this member was itself stalled.",
			MeterTag.of("outcome", "direct", "indirect", "tcp", "failed", "void")),

	/** Round trip of direct probes. */
	PROBE_ROUND_TRIP("membership.probe.round.trip", Meter.Type.TIMER, "seconds",
			"Round-trip time of direct probes that were answered."),

	/** Suspicions by outcome. */
	SUSPICIONS("membership.suspicions", Meter.Type.COUNTER, "suspicions",
			"Suspicions by outcome: started, refuted by the suspected member, expired (this member declared it failed), "
					+ "or overtaken by the verdict of another member.",
			MeterTag.of("outcome", "started", "refuted", "expired", "overtaken")),

	/** Suspicions about this member that it refuted. */
	REFUTATIONS("membership.refutations", Meter.Type.COUNTER, "refutations",
			"Suspicions about this member that it refuted."),

	/** Suppressed suspicions. */
	ACCUSATIONS_SUPPRESSED("membership.accusations.suppressed", Meter.Type.COUNTER, null,
			"Suspicions that this member suppressed because it was unhealthy itself."),

	/** Times that this member suspended its suspicions. */
	ACCUSATION_BRAKES("membership.accusations.brakes", Meter.Type.COUNTER, "brakes",
			"Times that this member stopped suspecting peers because too many were unresponsive."),

	/** UDP packets. */
	PACKETS("membership.packets", Meter.Type.COUNTER, "packets", "UDP packets received and sent.",
			MeterTag.of("direction", "in", "out")),

	/** Bytes in UDP packets. */
	PACKET_BYTES("membership.packet.bytes", Meter.Type.COUNTER, "bytes",
			"Size of the UDP packets received and sent, without IP and UDP headers.",
			MeterTag.of("direction", "in", "out")),

	/** TCP frames. */
	STREAMS("membership.streams", Meter.Type.COUNTER, "streams", "TCP frames received and sent.",
			MeterTag.of("direction", "in", "out")),

	/** Bytes in TCP frames. */
	STREAM_BYTES("membership.stream.bytes", Meter.Type.COUNTER, "bytes", "Size of the TCP frames received and sent.",
			MeterTag.of("direction", "in", "out")),

	/** Messages received by type. */
	MESSAGES("membership.messages", Meter.Type.COUNTER, "messages",
			"Messages received in packets and on streams, by type.", MeterTag.ofMessages()),

	/** Inbound traffic dropped by reason. */
	DROPS("membership.drops", Meter.Type.COUNTER, "drops",
			"Inbound packets, messages and streams that were dropped, by reason.",
			MeterTag.of("reason", MemberlistMetrics.dropReasons())),

	/** Push/pull exchanges. */
	PUSH_PULL("membership.push.pull", Meter.Type.TIMER, "seconds", "Full state exchanges that this member started.",
			MeterTag.of("outcome", "success", "failure")),

	/** Age of the latest push/pull exchange. */
	PUSH_PULL_AGE("membership.push.pull.age", Meter.Type.GAUGE, "seconds",
			"Time since a full state exchange last succeeded in either direction, or since the start if none has."),

	/** Failures of seed providers. */
	SEED_FAILURES("membership.seeds.failures", Meter.Type.COUNTER, null,
			"Failed attempts of seed providers to look up seeds or to announce this member."),

	/** Attempts to reach seeds and lost members. */
	REJOIN_ATTEMPTS("membership.rejoin.attempts", Meter.Type.COUNTER, "attempts",
			"Attempts to reach seeds and lost members in the background."),

	/** Claims of a known name by another address. */
	NAME_CONFLICTS("membership.name.conflicts", Meter.Type.COUNTER, "conflicts",
			"Claims of a known member's name by another address."),

	/** Events waiting for the application. */
	EVENT_QUEUE_DEPTH("membership.event.queue.depth", Meter.Type.GAUGE, null,
			"Events that wait for the application's listeners; an event that waits for two listeners counts twice."),

	/** Events delivered to the application. */
	EVENTS_DELIVERED("membership.events.delivered", Meter.Type.COUNTER, null,
			"Events that the application's listeners were called with."),

	/** Events merged because the application is slow. */
	EVENTS_COALESCED("membership.events.coalesced", Meter.Type.COUNTER, null,
			"Events of one member that were merged because the application is slow."),

	/** Exceptions thrown by the application. */
	LISTENER_ERRORS("membership.listener.errors", Meter.Type.COUNTER, "errors",
			"Exceptions thrown by the application's listeners, handler methods and delegates."),

	/** Stalls of the event loop. */
	STALLS("membership.stalls", Meter.Type.COUNTER, "stalls", "Stalls of this member's event loop."),

	/** Longest stall of the event loop. */
	STALL_MAX("membership.stall.max", Meter.Type.GAUGE, "seconds",
			"Longest stall of this member's event loop since it started."),

	/** Age of the event loop's latest heartbeat. */
	HEARTBEAT_AGE("membership.heartbeat.age", Meter.Type.GAUGE, "seconds",
			"Time since the latest heartbeat of this member's event loop."),

	/** Memory used for data received from peers. */
	MEMORY_USED("membership.memory.used", Meter.Type.GAUGE, "bytes",
			"Estimated memory used for data received from peers."),

	/** Limit of that memory. */
	MEMORY_LIMIT("membership.memory.limit", Meter.Type.GAUGE, "bytes",
			"Limit of membership.memory.used; the member refuses what exceeds it."),

	/** User events received. */
	USER_EVENTS("membership.user.events", Meter.Type.COUNTER, "events", "User events received for the first time."),

	/** Queries received. */
	QUERIES("membership.queries", Meter.Type.COUNTER, "queries", "Queries received for the first time."),

	/** Replies to queries of this member. */
	QUERY_REPLIES("membership.query.replies", Meter.Type.COUNTER, "replies",
			"Acks and answers received for queries of this member, counting first copies and duplicates separately.",
			MeterTag.of("kind", "ack", "response", "duplicate_ack", "duplicate_response")),

	/** Intents to join or leave. */
	INTENTS("membership.intents", Meter.Type.COUNTER, "intents",
			"Intents to join or leave received for the first time."),

	/** Members that flap. */
	FLAPS("membership.flaps", Meter.Type.COUNTER, "flaps", "Members that failed and came back within a short time."),

	/** Votes about this member's name. */
	NAME_VOTES("membership.name.votes", Meter.Type.COUNTER, "votes",
			"Votes of the cluster about a conflict over this member's own name."),

	/** Messages and answers dropped by Serf's layer. */
	SERF_DROPS("membership.serf.drops", Meter.Type.COUNTER, "drops",
			"Dropped by Serf's layer: messages with a Lamport time implausibly far ahead, messages that cannot be "
					+ "decoded, answers with an invalid destination, user events that were too old when they could "
					+ "have reached this member, and own user events that were not sent because too many waited.",
			MeterTag.of("reason", "clock_jump", "undecodable", "reply_refused", "too_old", "not_sent")),

	/** Queries that were not run. */
	QUERIES_SKIPPED("membership.queries.skipped", Meter.Type.COUNTER, null,
			"Queries that were not run, because their deadline had passed or too many were waiting."),

	/** Entries of Serf's queues. */
	SERF_QUEUE_DEPTH("membership.serf.queue.depth", Meter.Type.GAUGE, null,
			"Intents, user events and queries that wait to be gossiped.",
			MeterTag.of("kind", "intent", "event", "query")),

	/** Lamport clocks. */
	LAMPORT_TIME("membership.lamport.time", Meter.Type.GAUGE, null, "Lamport time of each clock.",
			MeterTag.of("clock", "member", "event", "query")),

	/** Coordinates refused. */
	COORDINATES_REJECTED("membership.coordinates.rejected", Meter.Type.COUNTER, null,
			"Network coordinates of other members that were rejected as invalid."),

	/** Resets of this member's coordinate. */
	COORDINATE_RESETS("membership.coordinate.resets", Meter.Type.COUNTER, "resets",
			"Resets of this member's own network coordinate after it became invalid."),

	/** Snapshot errors. */
	SNAPSHOT_ERRORS("membership.snapshot.errors", Meter.Type.COUNTER, "errors",
			"Failed attempts to write the snapshot.");

	private static final Set<ClusterMeter> SERF_ONLY = EnumSet.range(USER_EVENTS, SNAPSHOT_ERRORS);

	private final String meterName;

	private final Meter.Type type;

	private final @Nullable String unit;

	private final String description;

	@SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of records
	private final List<MeterTag> tags;

	ClusterMeter(String meterName, Meter.Type type, @Nullable String unit, String description, MeterTag... tags) {
		this.meterName = meterName;
		this.type = type;
		this.unit = unit;
		this.description = description;
		this.tags = List.of(tags);
	}

	@Override
	public String meterName() {
		return this.meterName;
	}

	@Override
	public Meter.Type type() {
		return this.type;
	}

	@Override
	public @Nullable String unit() {
		return this.unit;
	}

	@Override
	public String description() {
		return this.description;
	}

	@Override
	public List<MeterTag> tags() {
		return this.tags;
	}

	@Override
	public boolean isSerfOnly() {
		return SERF_ONLY.contains(this);
	}

}
