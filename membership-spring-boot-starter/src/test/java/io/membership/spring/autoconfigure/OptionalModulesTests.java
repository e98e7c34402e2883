package io.membership.spring.autoconfigure;

import java.util.HashMap;
import java.util.Map;

import io.membership.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** An application that has none of the optional modules. */
class OptionalModulesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					membership.rpc.enabled=true | rpc.enabled | agent
					membership.event-handlers[0]=./a.sh | event-handlers[0] | agent
					MEMBERSHIP_EVENTHANDLERS_0=./a.sh | event-handlers[0] | agent
					membership.eventHandler.shell=true | event-handler.shell | agent
					membership.seeds.mdns=shop | seeds.mdns | agent
					membership.clusters.wan.seeds.mdns=shop | clusters.wan.seeds.mdns | agent
					MEMBERSHIP_CLUSTERS_WAN_RPC_ENABLED=true | clusters.wan.rpc.enabled | agent
					membership.remedies.dry-run=false | remedies.dry-run | remedies
					MEMBERSHIP_REMOTEEVENTS_ENABLED=true | remote-events.enabled | bus
					MEMBERSHIP_REMOTE_EVENTS_CACHES=prices | remote-events.caches | bus
					management.endpoints.jmx.exposure.include=clusterrefresh | management.endpoints.jmx.exposure.include | bus
					management.endpoints.web.exposure.include=health,clusterconsole | management.endpoints.web.exposure.include | console
					MANAGEMENT_ENDPOINT_CLUSTERCONSOLE_ACCESS=read-only | management.endpoint.clusterconsole.access | console
					management.endpoint.clusterevents.access=READ_ONLY | management.endpoint.clusterevents.access | console
					membership.leadership.voter=true | leadership.voter | leadership
					""")
	void aPropertyOfAMissingModuleNamesTheArtifact(String property, String setting, String module) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(property)).satisfies((ex) -> {
			assertThat(ex.setting()).isEqualTo(setting);
			assertThat(ex.action()).isEqualTo("Add the dependency io.membership:membership-" + module + ".");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "membership.rpc.enabled=false membership.rpc.address=127.0.0.1:7373",
			"MEMBERSHIP_REMOTE_EVENTS_ENABLED=false", "MEMBERSHIP_RPC_ENABLED=0", "membership.rpc.enabled=off",
			"membership.seeds.mdns=", "membership.tags.rpc=yes", "membership.clusters.rpc.tags.remedies=yes",
			"membership.clusters.wan.enabled=false membership.clusters.wan.seeds.mdns=shop",
			"management.endpoints.web.exposure.include=*", "management.endpoint.clusterevents.access=unrestricted",
			"management.endpoints.web.exposure.include=clusterconsole management.endpoint.clusterconsole.access=none" })
	void aFeatureThatIsNotUsedRequiresNoModule(String properties) {
		assertThatNoException().isThrownBy(() -> check(properties));
	}

	@Test
	void aValueThatIsNotTextIsIgnored() {
		// the result of {"membership":{"tags":{}}} in SPRING_APPLICATION_JSON
		MockEnvironment environment = new MockEnvironment().withProperty("membership.tags", Map.of());
		assertThatNoException().isThrownBy(() -> check(environment));
		environment.setProperty("membership.rpc.enabled", true);
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(environment));
	}

	private static void check(String properties) {
		MockEnvironment environment = new MockEnvironment();
		Map<String, Object> variables = new HashMap<>();
		for (String property : properties.split(" ", -1)) {
			String[] pair = property.split("=", 2);
			if (Character.isUpperCase(property.charAt(0))) {
				variables.put(pair[0], pair[1]);
			}
			else {
				environment.setProperty(pair[0], pair[1]);
			}
		}
		environment.getPropertySources()
			.addLast(new SystemEnvironmentPropertySource(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
					variables));
		check(environment);
	}

	private static void check(MockEnvironment environment) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.setBeanClassLoader(new FilteredClassLoader("io.membership"));
		new OptionalModules(environment).postProcessBeanFactory(beans);
	}

}
