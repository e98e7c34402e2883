package io.membership.discovery.autoconfigure;

import io.membership.discovery.internal.properties.MembershipDiscoverySeedsProperties;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of seeds from the {@code DiscoveryClient} of another registry. Does
 * not require the catalog, so it works with both protocols.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "membership.enabled", matchIfMissing = true)
@EnableConfigurationProperties(MembershipDiscoverySeedsProperties.class)
public final class MembershipDiscoverySeedsAutoConfiguration {

	@Bean
	static DiscoveryClientSeedsFactory membershipDiscoveryClientSeeds(ApplicationContext context) {
		return new DiscoveryClientSeedsFactory(context);
	}

}
