package io.membership.spring.internal.diagnostics;

import java.util.List;
import java.util.regex.Pattern;

import io.netty.util.Version;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Names the outdated Netty artifacts behind a missing class or method. Runs before Spring
 * Boot's analyzer of missing methods, which does not know the required version.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class NettyVersionFailureAnalyzer extends AbstractFailureAnalyzer<LinkageError> {

	private static final Pattern NETTY_PACKAGE_PATTERN = Pattern.compile("io[./]netty[./]");

	private static final Pattern OUTDATED_ARTIFACT_PATTERN = Pattern.compile("netty-[a-z-]+ 4\\.[01]\\..*");

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, LinkageError cause) {
		if (!NETTY_PACKAGE_PATTERN.matcher(cause + " " + cause.getCause()).find()) {
			return null;
		}
		List<String> outdated = Version.identify()
			.values()
			.stream()
			.map((version) -> version.artifactId() + " " + version.artifactVersion())
			.filter(OUTDATED_ARTIFACT_PATTERN.asMatchPredicate())
			.toList();
		if (outdated.isEmpty()) {
			return null;
		}
		return new FailureAnalysis(
				"membership-spring-boot-starter needs Netty 4.2 or newer, but the class path has "
						+ String.join(", ", outdated) + ".",
				"Use the Netty version that Spring Boot manages: remove the netty.version property, and any "
						+ "netty-bom or io.netty version that overrides it.",
				cause);
	}

}
