package io.membership.cluster.internal.config;

import java.nio.file.Path;
import java.util.Map;

import io.membership.ConfigException;
import io.membership.cluster.BroadcastLimits;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.EventsConfig;
import io.membership.cluster.LeaveConfig;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.RetentionConfig;
import io.membership.cluster.SnapshotConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.SettingRules;
import io.membership.internal.wire.Tags;
import org.jspecify.annotations.Nullable;

/** The values of {@link ClusterConfig}. */
public record DefaultClusterConfig(MemberlistConfig memberlist, Map<String, String> tags, int protocolVersion,
		RetentionConfig members, EventsConfig events, QueryLimits queries, BroadcastLimits broadcasts,
		LeaveConfig leave, SnapshotConfig snapshot, @Nullable Path keyringFile,
		boolean coordinates) implements ClusterConfig {

	/** Lowest Serf protocol version understood. */
	public static final int PROTOCOL_MIN = 2;

	/** Highest Serf protocol version understood. */
	public static final int PROTOCOL_MAX = 5;

	public DefaultClusterConfig {
		tags = Map.copyOf(tags);
	}

	@Override
	public void check() {
		SettingRules.between("versions.serf", this.protocolVersion, PROTOCOL_MIN, PROTOCOL_MAX);
		SettingRules.check(this.members, this.events, this.queries, this.broadcasts, this.leave);
		encodeTags(this.tags, this.protocolVersion);
	}

	public static byte[] encodeTags(Map<String, String> tags, int protocol) {
		try {
			return Tags.encode(tags, protocol);
		}
		catch (IllegalArgumentException ex) {
			throw new ConfigException("tags",
					ex.getMessage() + ": the tags take " + Tags.encodedSize(tags, protocol) + ".",
					"Shorten their names and values, or remove some.");
		}
	}

}
