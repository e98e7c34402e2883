package io.membership.spring.autoconfigure;

import java.util.Map;

import io.membership.ConfigException;
import io.membership.cluster.Cluster;
import io.membership.spring.internal.properties.MembershipProperties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/** The startup checks judge only the values that Spring Boot binds. */
class EffectiveSettingsTests {

	@Test
	void aListOfPlaceholdersCanBeReplacedByAProfile() {
		withDefaults(Map.of("membership.join[0]", "${SEED_A}", "membership.join[1]", "${SEED_B}",
				"membership.transport.cidrs-allowed[0]", "${NET_A}", "membership.transport.cidrs-allowed[1]",
				"${NET_B}", "membership.event-handlers[0]", "./needs-a-module.sh"))
			.withPropertyValues("membership.join=", "membership.transport.cidrsAllowed[0]=127.0.0.0/8",
					"membership.event-handlers=")
			.run((context) -> assertThat(context.getBean(MembershipProperties.class).transport().cidrsAllowed())
				.containsExactly("127.0.0.0/8"));
	}

	@Test
	void anOverriddenValueIsNeverDecrypted() {
		// the unknown key makes the check search all values for a reference to it
		withDefaults(Map.of("membership.tags.token", "ENC(a)", "membership.node-name", "ENC(b)", "other", "ENC(c)"))
			.withPropertyValues("membership.tags.token=none", "membership.node-name=local", "membership.fee=10")
			.run((context) -> assertThat(context.getBean(Cluster.class).member("local").orElseThrow().tags())
				.containsEntry("token", "none"));
	}

	@Test
	void anEmptyJsonObjectIsAnEmptyMap() {
		// the result of {"membership":{"tags":{}}} in SPRING_APPLICATION_JSON
		withDefaults(Map.of("membership.tags", Map.of()))
			.run((context) -> assertThat(context.getBean(MembershipProperties.class).tags()).isEmpty());
	}

	@Test
	void aPlaceholderOfADisabledFeatureOrOfTheApplicationsOwnKeyNeedsNoValue() {
		withDefaults(Map.of("membership.seeds.jdbc.platform", "${DATABASE}", "membership.greeting", "Hello ${who}"))
			.withPropertyValues("membership.seeds.jdbc.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void overridingOneTagLeavesTheOthersInEffect() {
		withDefaults(Map.of("membership.tags.zone", "${ZONE}"))
			.withPropertyValues("membership.tags.role=web", "membership.tags.enabled=false")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(ConfigException.class)
				.hasMessageContaining("${ZONE}"));
	}

	@ParameterizedTest
	@CsvSource({ "encryption.key, MEMBERSHIP_ENCRYPTION_KEY", "encryption.key, UNRELATED",
			"encryption.key[0], MEMBERSHIP_ENCRYPTION_KEY", "encryption-key, MEMBERSHIP_ENCRYPTION_KEY" })
	void aMisspelledSecuritySettingIsNotExcusedByAVariableOfTheSameName(String name, String variable) {
		withDefaults(Map.of("membership." + name, "${MEMBERSHIP_ENCRYPTION_KEY}"))
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", Map.of(variable, "secret"))))
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(ConfigException.class)
				.hasMessageContaining("could leave the cluster unprotected"));
	}

	@Test
	void aSourceThatCannotListItsNamesOverridesAPlaceholder() {
		PropertySource<Object> lookup = new PropertySource<>("lookup") {
			@Override
			public @Nullable Object getProperty(String name) {
				return name.equals("membership.node-name") ? "found" : null;
			}
		};
		withDefaults(Map.of("membership.node-name", "${NODE}"))
			.withInitializer((context) -> context.getEnvironment().getPropertySources().addFirst(lookup))
			.run((context) -> assertThat(context.getBean(Cluster.class).member("found")).isPresent());
	}

	@Test
	void aMisspelledNameOverridesNothing() {
		withDefaults(Map.of("membership.cluster-name", "${CLUSTER}"))
			.withPropertyValues("membership.cluster.name=shop", "title=${membership.cluster.name}")
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("${CLUSTER}"));
	}

	/** Adds a source of the lowest precedence that, like Jasypt, decrypts on access. */
	private static ApplicationContextRunner withDefaults(Map<String, Object> values) {
		MapPropertySource source = new MapPropertySource("defaults", values) {

			@Override
			public Object getProperty(String name) {
				assertThat(String.valueOf(values.get(name))).as(name).doesNotStartWith("ENC(");
				return values.get(name);
			}

		};
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class))
			.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0")
			.withInitializer((context) -> context.getEnvironment().getPropertySources().addLast(source));
	}

}
