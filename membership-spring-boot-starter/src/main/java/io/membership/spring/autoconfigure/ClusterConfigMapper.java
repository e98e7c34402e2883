package io.membership.spring.autoconfigure;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.EventsConfig;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.RetentionConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.SettingRules;
import io.membership.spring.internal.properties.EventsProperties;
import io.membership.spring.internal.properties.MembersProperties;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.QueriesProperties;

/** Maps the properties of Serf's protocol to the core's settings. */
record ClusterConfigMapper(MembershipProperties properties) {

	ClusterConfig map(MemberlistConfig gossip) {
		MembershipProperties from = this.properties;
		SettingRules.requireNotNegative("leave.timeout", from.leave().timeout());
		return ClusterConfig.of(gossip)
			.withTags(from.tags())
			.withProtocolVersion(from.versions().serf())
			.withMembers(this::mapRetention)
			.withEvents(this::mapEvents)
			.withQueries(this::mapQueryLimits)
			.withSnapshot((snapshot) -> snapshot.withPath(from.snapshot().path())
				.withRejoinAfterLeave(from.snapshot().rejoinAfterLeave()))
			.withLeave((leave) -> leave.withBroadcastTimeout(from.leave().timeout()))
			.withKeyringFile(from.encryption().keyringFile())
			.withCoordinates(from.coordinates());
	}

	private RetentionConfig mapRetention(RetentionConfig defaults) {
		MembersProperties from = this.properties.members();
		return defaults.withReconnectTimeout(from.reconnectTimeout())
			.withTombstoneTimeout(from.tombstoneTimeout())
			.withNameConflictResolution(from.nameConflictResolution());
	}

	private EventsConfig mapEvents(EventsConfig defaults) {
		EventsProperties from = this.properties.events();
		EventsProperties.Coalesce coalesce = from.coalesce();
		return defaults.withSizeLimit(PacketSizes.toIntBytes("events.size-limit", from.sizeLimit()))
			.withBuffer(from.buffer())
			.withReplayOnJoin(from.replayOnJoin())
			.withQueueCapacity(from.queueCapacity())
			.withCoalescing((coalescing) -> coalescing.withMemberPeriod(coalesce.memberPeriod())
				.withMemberQuiescentPeriod(coalesce.memberQuiescentPeriod())
				.withUserPeriod(coalesce.userPeriod())
				.withUserQuiescentPeriod(coalesce.userQuiescentPeriod()));
	}

	private QueryLimits mapQueryLimits(QueryLimits defaults) {
		QueriesProperties from = this.properties.queries();
		return defaults.withSizeLimit(PacketSizes.toIntBytes("queries.size-limit", from.sizeLimit()))
			.withResponseSizeLimit(PacketSizes.toIntBytes("queries.response-size-limit", from.responseSizeLimit()))
			.withStreamResponseSizeLimit(
					PacketSizes.toIntBytes("queries.stream-response-size-limit", from.streamResponseSizeLimit()))
			.withTimeoutMultiplier(from.timeoutMultiplier())
			.withBuffer(from.buffer());
	}

}
