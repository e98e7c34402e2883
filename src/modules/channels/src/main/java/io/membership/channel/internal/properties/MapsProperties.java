package io.membership.channel.internal.properties;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.spring.internal.spi.PropertyValues;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Settings of replicated maps.
 *
 * @param scope Scope of map names. Only members with the same scope share a map. Defaults
 * to spring.application.name. Set the same value in applications that share maps.
 * @param tombstoneTimeout How long a removed or expired key is remembered, as long as the
 * maps have room. A member that is cut off for longer can bring the key back.
 */
@ConfigurationProperties("membership.maps")
public record MapsProperties(@Nullable String scope, @DefaultValue("24h") Duration tombstoneTimeout) {

	/** Binds and validates the settings. */
	public static MapsProperties of(Environment environment) {
		MapsProperties properties = PropertyValues.bind(environment, "membership.maps", MapsProperties.class);
		if (properties.tombstoneTimeout().compareTo(Duration.ofSeconds(1)) < 0) {
			throw new ConfigException("maps.tombstone-timeout", properties.tombstoneTimeout() + " is less than 1s.",
					"Set it to the longest partition that you expect, such as 1h.");
		}
		return properties;
	}

}
