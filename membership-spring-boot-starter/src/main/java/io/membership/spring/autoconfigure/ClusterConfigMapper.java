package io.membership.spring.autoconfigure;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.EventsConfig;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.RetentionConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.spring.internal.properties.EventsProperties;
import io.membership.spring.internal.properties.MembersProperties;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.QueriesProperties;

/** Maps the properties of Serf's protocol to the core's settings. */
record ClusterConfigMapper(MembershipProperties properties) {

	ClusterConfig map(MemberlistConfig gossip) {
		MembershipProperties from = this.properties;
		return ClusterConfig.of(gossip)
			.withTags(from.tags())
			.withProtocolVersion(from.versions().serf())
			.withMembers(this::members)
			.withEvents(this::events)
			.withQueries(this::queries)
			.withSnapshot((snapshot) -> snapshot.withPath(from.snapshot().path())
				.withRejoinAfterLeave(from.snapshot().rejoinAfterLeave()))
			.withKeyringFile(from.encryption().keyringFile())
			.withCoordinates(from.coordinates());
	}

	private RetentionConfig members(RetentionConfig defaults) {
		MembersProperties from = this.properties.members();
		return defaults.withReconnectTimeout(from.reconnectTimeout())
			.withTombstoneTimeout(from.tombstoneTimeout())
			.withNameConflictResolution(from.nameConflictResolution());
	}

	private EventsConfig events(EventsConfig defaults) {
		EventsProperties from = this.properties.events();
		EventsProperties.Coalesce coalesce = from.coalesce();
		return defaults.withSizeLimit(PacketSizes.bytes("events.size-limit", from.sizeLimit()))
			.withBuffer(from.buffer())
			.withReplayOnJoin(from.replayOnJoin())
			.withQueueCapacity(from.queueCapacity())
			.withCoalescing((coalescing) -> coalescing.withMemberPeriod(coalesce.memberPeriod())
				.withMemberQuiescentPeriod(coalesce.memberQuiescentPeriod())
				.withUserPeriod(coalesce.userPeriod())
				.withUserQuiescentPeriod(coalesce.userQuiescentPeriod()));
	}

	private QueryLimits queries(QueryLimits defaults) {
		QueriesProperties from = this.properties.queries();
		return defaults.withSizeLimit(PacketSizes.bytes("queries.size-limit", from.sizeLimit()))
			.withResponseSizeLimit(PacketSizes.bytes("queries.response-size-limit", from.responseSizeLimit()))
			.withStreamResponseSizeLimit(
					PacketSizes.bytes("queries.stream-response-size-limit", from.streamResponseSizeLimit()))
			.withTimeoutMultiplier(from.timeoutMultiplier())
			.withBuffer(from.buffer());
	}

}
