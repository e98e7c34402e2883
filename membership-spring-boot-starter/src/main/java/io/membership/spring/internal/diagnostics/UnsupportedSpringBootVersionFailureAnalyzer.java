package io.membership.spring.internal.diagnostics;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains where the version of Spring Boot comes from. */
final class UnsupportedSpringBootVersionFailureAnalyzer
		extends AbstractFailureAnalyzer<UnsupportedSpringBootVersionException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, UnsupportedSpringBootVersionException cause) {
		return new FailureAnalysis(String.valueOf(cause.getMessage()),
				"Raise the version of spring-boot-starter-parent, of the BOM spring-boot-dependencies, or of Spring Boot's "
						+ "Gradle plugin.",
				cause);
	}

}
