package io.membership.channel.internal.properties;

import io.membership.spring.internal.context.ApplicationScope;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Settings of replicated maps.
 *
 * @param scope Scope of map names. Only members with the same scope share a map. Defaults
 * to spring.application.name. Set the same value in applications that share maps.
 */
@ConfigurationProperties("membership.maps")
public record MapsProperties(@Nullable String scope) {

	/** Returns the effective scope. */
	public static String scopeOf(Environment environment) {
		String configured = Binder.get(environment).bindOrCreate("membership.maps", MapsProperties.class).scope();
		return ApplicationScope.resolve(configured, environment, "");
	}

}
