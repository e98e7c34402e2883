package io.membership.channel.internal.properties;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

/**
 * Settings of replicated maps.
 *
 * @param scope Scope of map names. Only members with the same scope share a map. Defaults
 * to spring.application.name. Set the same value in applications that share maps.
 * @param tombstoneTimeout How long a removed or expired key is remembered, and counts
 * toward the size limit. A member that is cut off for longer can bring the key back.
 */
@ConfigurationProperties("membership.maps")
public record MapsProperties(@Nullable String scope, @DefaultValue("24h") Duration tombstoneTimeout) {

	public MapsProperties {
		Assert.isTrue(tombstoneTimeout.compareTo(Duration.ofSeconds(1)) >= 0,
				() -> "membership.maps.tombstone-timeout is " + tombstoneTimeout
						+ ", but must be at least 1s. Set it to the longest partition that you expect, such as 1h");
	}

	public static MapsProperties of(Environment environment) {
		return Binder.get(environment).bindOrCreate("membership.maps", MapsProperties.class);
	}

}
