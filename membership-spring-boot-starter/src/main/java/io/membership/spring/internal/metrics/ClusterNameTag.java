package io.membership.spring.internal.metrics;

import io.membership.spring.internal.properties.MembershipProperties;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Determines the {@code membership.cluster} tag of meters and observations. The prefix
 * avoids the label {@code cluster}, which many Prometheus setups add to their targets.
 */
public final class ClusterNameTag {

	private static final String KEY = "membership.cluster";

	private ClusterNameTag() {
	}

	/** Returns the tag, or no tags if the cluster has no name. */
	public static Tags of(MembershipProperties properties) {
		String value = value(properties);
		return (value != null) ? Tags.of(KEY, value) : Tags.empty();
	}

	/** Returns the value of the tag, or {@code null} if the meters have no such tag. */
	public static @Nullable String value(MembershipProperties properties) {
		String name = properties.clusterName();
		return StringUtils.hasText(name) ? name.strip() : null;
	}

}
