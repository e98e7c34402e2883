package io.membership.spring.autoconfigure.properties;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Meters of the member.
 *
 * @param clusterNameTag Whether every meter carries the cluster name as the tag cluster.
 * The dashboard and the alert rules use it to distinguish clusters.
 * @since 0.1.0
 */
public record MetricsProperties(@DefaultValue("true") boolean clusterNameTag) {

}
