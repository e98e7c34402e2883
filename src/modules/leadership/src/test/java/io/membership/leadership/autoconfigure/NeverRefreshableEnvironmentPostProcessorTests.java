package io.membership.leadership.autoconfigure;

import java.util.regex.Pattern;

import io.membership.leadership.internal.properties.MembershipLeadershipProperties;
import io.membership.spring.internal.properties.MembershipProperties;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.RegexPatternTypeFilter;

import static org.assertj.core.api.Assertions.assertThat;

class NeverRefreshableEnvironmentPostProcessorTests {

	private static final String PROPERTY = "spring.cloud.refresh.never-refreshable";

	@Test
	void aRefreshLeavesAllPropertiesOfTheStarterAndOfThisArtifactAlone() {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
		scanner.addExcludeFilter(new RegexPatternTypeFilter(Pattern.compile(".*Tests.*")));
		assertThat(value().split(","))
			.contains("com.zaxxer.hikari.HikariDataSource", MembershipLeadershipProperties.class.getName())
			.containsAll(scanner.findCandidateComponents("io.membership")
				.stream()
				.map(BeanDefinition::getBeanClassName)
				.toList());
	}

	@Test
	void theClassesThatTheApplicationExcludesAreKept() {
		assertThat(value("--" + PROPERTY + "=a.B").split(",")).startsWith("a.B")
			.contains(MembershipLeadershipProperties.class.getName(), MembershipProperties.class.getName())
			.doesNotHaveDuplicates();
	}

	private static String value(String... arguments) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Empty.class)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.run(arguments)) {
			return context.getEnvironment().getProperty(PROPERTY, "");
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Empty {

	}

}
