package io.membership.discovery.internal.properties;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties for seeds from another service registry.
 *
 * @param discoveryClient Comma-separated list of service IDs whose instances the member
 * joins, as the Spring Cloud DiscoveryClient of another registry lists them. The value
 * true stands for the name of this application.
 */
@ConfigurationProperties("membership.seeds")
public record MembershipDiscoverySeedsProperties(@DefaultValue List<String> discoveryClient) {
}
