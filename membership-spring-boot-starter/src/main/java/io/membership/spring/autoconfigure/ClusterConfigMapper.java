package io.membership.spring.autoconfigure;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.EventsConfig;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.RetentionConfig;
import io.membership.cluster.SnapshotConfig;
import io.membership.cluster.internal.config.DefaultClusterConfig;
import io.membership.cluster.internal.config.DefaultCoalescing;
import io.membership.cluster.internal.config.DefaultEventsConfig;
import io.membership.cluster.internal.config.DefaultQueryLimits;
import io.membership.cluster.internal.config.DefaultSnapshotConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.spring.internal.properties.EventsProperties;
import io.membership.spring.internal.properties.MembersProperties;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.QueriesProperties;
import io.membership.spring.internal.properties.SnapshotProperties;

/** Maps the properties of Serf's protocol to the core's settings. */
record ClusterConfigMapper(MembershipProperties properties) {

	ClusterConfig map(MemberlistConfig gossip) {
		MembershipProperties from = this.properties;
		ClusterConfig defaults = ClusterConfig.of(gossip);
		return new DefaultClusterConfig(gossip, from.tags(), from.versions().serf(), members(defaults.members()),
				events(), queries(), defaults.broadcasts(), defaults.leave(), snapshot(),
				from.encryption().keyringFile(), from.coordinates());
	}

	private RetentionConfig members(RetentionConfig defaults) {
		MembersProperties from = this.properties.members();
		return defaults.withReconnectTimeout(from.reconnectTimeout())
			.withTombstoneTimeout(from.tombstoneTimeout())
			.withNameConflictResolution(from.nameConflictResolution());
	}

	private EventsConfig events() {
		EventsProperties from = this.properties.events();
		EventsProperties.Coalesce coalesce = from.coalesce();
		return new DefaultEventsConfig(PacketSizes.bytes("events.size-limit", from.sizeLimit()), from.buffer(),
				from.replayOnJoin(), from.queueCapacity(), new DefaultCoalescing(coalesce.memberPeriod(),
						coalesce.memberQuiescentPeriod(), coalesce.userPeriod(), coalesce.userQuiescentPeriod()));
	}

	private QueryLimits queries() {
		QueriesProperties from = this.properties.queries();
		return new DefaultQueryLimits(PacketSizes.bytes("queries.size-limit", from.sizeLimit()),
				PacketSizes.bytes("queries.response-size-limit", from.responseSizeLimit()),
				PacketSizes.bytes("queries.stream-response-size-limit", from.streamResponseSizeLimit()),
				from.timeoutMultiplier(), from.buffer());
	}

	private SnapshotConfig snapshot() {
		SnapshotProperties from = this.properties.snapshot();
		return new DefaultSnapshotConfig(from.path(), from.rejoinAfterLeave());
	}

}
