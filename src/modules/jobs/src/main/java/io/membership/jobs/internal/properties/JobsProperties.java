package io.membership.jobs.internal.properties;

import io.membership.spring.internal.spi.PropertyValues;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Settings of scheduled jobs.
 *
 * @param scope Scope of job keys and of the Owners bean. Only members with the same scope
 * share a job. Defaults to spring.application.name. Set the same value in applications
 * that share jobs, or an empty value for cluster-wide keys.
 */
@ConfigurationProperties("membership.jobs")
public record JobsProperties(@Nullable String scope) {

	/** Returns the effective scope. Binds directly, so a post-processor can call it. */
	public static String scopeOf(Environment environment) {
		String configured = Binder.get(environment).bindOrCreate("membership.jobs", JobsProperties.class).scope();
		return PropertyValues.resolveScope("jobs.scope", configured, environment, "");
	}

}
