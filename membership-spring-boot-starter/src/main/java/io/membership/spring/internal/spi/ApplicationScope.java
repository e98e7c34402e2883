package io.membership.spring.internal.spi;

import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;

/**
 * Decides which members share a feature's names, such as cache names or job keys. By
 * default, those are the instances of one application, because different applications in
 * a cluster can use the same name for unrelated things.
 */
public final class ApplicationScope {

	private ApplicationScope() {
	}

	/**
	 * Returns the configured scope, even if it is empty, or else the application's name.
	 * @param configured the feature's scope property; {@code null} if it is not set
	 * @param unnamed the scope of an application that has neither
	 */
	public static String resolve(@Nullable String configured, Environment environment, String unnamed) {
		return ((configured != null) ? configured : environment.getProperty("spring.application.name", unnamed))
			.strip();
	}

}
