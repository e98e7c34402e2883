package io.membership.discovery.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

import io.membership.discovery.internal.properties.MembershipServicesProperties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.RegexPatternTypeFilter;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class SpringCloudDefaultsEnvironmentPostProcessorTests {

	private static final String PROPERTY = "spring.cloud.loadbalancer.zone";

	private final MockEnvironment environment = new MockEnvironment().withProperty("membership.tags.zone", "a");

	/** {@code OtherRegistryTests} covers applications that have the Eureka client. */
	@Test
	void theZonePropertyOfEurekaIsIgnoredWithoutItsClient() {
		this.environment.setProperty("eureka.instance.metadata-map.zone", "b");
		process(new SpringApplication());
		assertThat(this.environment.getProperty(PROPERTY)).isEqualTo("a");
	}

	@Test
	void theZoneIsStrippedLikeTheTag() {
		this.environment.setProperty("membership.tags.zone", "a \r");
		process(new SpringApplication());
		assertThat(this.environment.getProperty(PROPERTY)).isEqualTo("a");
	}

	@Test
	void theZoneMetadataOverridesTheTagAsInTheRegistration() {
		this.environment.setProperty("membership.services.registration.metadata.zone", "b");
		process(new SpringApplication());
		assertThat(this.environment.getProperty(PROPERTY)).isEqualTo("b");
	}

	@Test
	void theZoneMetadataNeedsNoTagAndCanBeAnEnvironmentVariable() {
		MockEnvironment untagged = new MockEnvironment();
		untagged.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("systemEnvironment",
					Map.of("MEMBERSHIP_SERVICES_REGISTRATION_METADATA_ZONE", "b")));
		new SpringCloudDefaultsEnvironmentPostProcessor().postProcessEnvironment(untagged, new SpringApplication());
		assertThat(untagged.getProperty(PROPERTY)).isEqualTo("b");
	}

	@ParameterizedTest
	@ValueSource(strings = { "membership.enabled", "membership.services.enabled" })
	void anApplicationWithoutDiscoveryIsLeftAlone(String property) {
		this.environment.setProperty(property, "false");
		process(new SpringApplication());
		assertThat(this.environment.containsProperty(PROPERTY)).isFalse();
	}

	@Test
	void theZoneOfCallersIsTheOnlyLoadBalancerSettingThatChanges() {
		process(new SpringApplication());
		assertThat(Binder.get(this.environment)
			.bind("spring.cloud.loadbalancer", Bindable.mapOf(String.class, String.class))
			.get()).isEqualTo(Map.of("zone", "a"));
	}

	@Test
	void aRefreshLeavesAllPropertiesOfTheModuleAlone() {
		process(new SpringApplication());
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
		scanner.addExcludeFilter(new RegexPatternTypeFilter(Pattern.compile(".*Tests.*")));
		assertThat(this.environment.getProperty("spring.cloud.refresh.never-refreshable", "").split(","))
			.contains("com.zaxxer.hikari.HikariDataSource", MembershipServicesProperties.class.getName())
			.containsAll(scanner.findCandidateComponents("io.membership.discovery")
				.stream()
				.map(BeanDefinition::getBeanClassName)
				.toList());
	}

	@Test
	void classesThatTheApplicationExcludesFromARefreshAreAddedToThoseOfTheModule() {
		this.environment.setProperty("spring.cloud.refresh.never-refreshable", "com.example.Pool");
		process(new SpringApplication());
		assertThat(this.environment.getProperty("spring.cloud.refresh.never-refreshable", "").split(","))
			.contains("com.example.Pool", MembershipServicesProperties.class.getName());
	}

	@Test
	void anApplicationWithoutALoadBalancerIsLeftAlone() {
		process(new SpringApplication(
				new DefaultResourceLoader(new FilteredClassLoader(LoadBalancerCacheManager.class))));
		assertThat(this.environment.containsProperty(PROPERTY)).isFalse();
	}

	@Test
	@Tag("ci")
	void everyWayToSetThePropertyWins(@TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("zone.properties"), PROPERTY + "=b");
		assertThat(zone(new SpringApplicationBuilder(Empty.class))).isEqualTo("a");
		assertThat(zone(new SpringApplicationBuilder(Empty.class).properties(PROPERTY + "=b"))).isEqualTo("b");
		assertThat(zone(new SpringApplicationBuilder(Empty.class), "--" + PROPERTY + "=b")).isEqualTo("b");
		assertThat(zone(new SpringApplicationBuilder(Empty.class), "--spring.config.location=" + file.toUri()))
			.isEqualTo("b");
		assertThat(zone(new SpringApplicationBuilder(WithPropertySource.class), "--source=" + file.toUri()))
			.isEqualTo("b");
	}

	private static String zone(SpringApplicationBuilder application, String... arguments) {
		try (ConfigurableApplicationContext context = application.web(WebApplicationType.NONE)
			.properties("membership.tags.zone=a")
			.bannerMode(Banner.Mode.OFF)
			.run(arguments)) {
			return context.getEnvironment().getProperty(PROPERTY);
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Empty {

	}

	@Configuration(proxyBeanMethods = false)
	@PropertySource("${source}")
	static class WithPropertySource {

	}

	private void process(SpringApplication application) {
		new SpringCloudDefaultsEnvironmentPostProcessor().postProcessEnvironment(this.environment, application);
	}

}
