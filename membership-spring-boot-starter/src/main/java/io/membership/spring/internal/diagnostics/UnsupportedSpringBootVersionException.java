package io.membership.spring.internal.diagnostics;

/** The application runs on a version of Spring Boot that the starter does not support. */
final class UnsupportedSpringBootVersionException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	UnsupportedSpringBootVersionException(String version) {
		super("The application runs on Spring Boot " + version
				+ ", but membership-spring-boot-starter needs Spring Boot "
				+ SpringBootVersionVerifier.MIN_MAJOR_VERSION + ".0 or newer.");
	}

}
