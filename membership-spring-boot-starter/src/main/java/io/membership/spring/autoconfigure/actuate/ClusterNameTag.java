package io.membership.spring.autoconfigure.actuate;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

import io.membership.Internal;
import io.membership.spring.Clusters;
import io.membership.spring.autoconfigure.MembershipProperties;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Determines the {@code cluster} tag of the meters. All meters have it if the application
 * is a member of several clusters, because meters with the same name must have the same
 * tag keys.
 */
@Internal
public final class ClusterNameTag {

	private static final String KEY = "cluster";

	private ClusterNameTag() {
	}

	/**
	 * Returns the tags of all meters of the primary cluster.
	 * @param properties the properties of the application
	 * @return the tags, which may be none
	 */
	public static Tags ofPrimary(MembershipProperties properties) {
		return of(properties, Clusters.PRIMARY);
	}

	/** Returns the tags of all meters of a cluster. */
	static Tags of(MembershipProperties properties, String cluster) {
		String value = value(properties, cluster);
		return (value != null) ? Tags.of(KEY, value) : Tags.empty();
	}

	/** Returns the value of the tag, or {@code null} if the meters have no such tag. */
	public static @Nullable String value(MembershipProperties properties, String cluster) {
		return values(properties).get(cluster);
	}

	private static Map<String, String> values(MembershipProperties properties) {
		Map<String, String> values = new LinkedHashMap<>();
		boolean labels = properties.metrics().clusterNameTag();
		if (!properties.clusters().isEmpty() || (labels && StringUtils.hasText(properties.clusterName()))) {
			values.put(Clusters.PRIMARY, value(properties, labels, Clusters.PRIMARY, values.values()));
		}
		properties.clusters()
			.forEach((name, further) -> values.put(name, value(further, labels, name, values.values())));
		return values;
	}

	/**
	 * Returns the label if it is wanted and no other cluster has it, or else the name.
	 */
	private static String value(MembershipProperties properties, boolean labels, String name,
			Collection<String> taken) {
		String label = properties.clusterName();
		return (labels && StringUtils.hasText(label) && !taken.contains(label.strip())) ? label.strip() : name;
	}

}
