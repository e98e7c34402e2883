package io.membership.spring.internal.context;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.ConfigException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** Checks the settings of an application that has none of the optional modules. */
class PropertyCheckTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					membership.rpc.enabled=true | rpc.enabled | agent
					membership.event-handlers[0]=./a.sh | event-handlers[0] | agent
					MEMBERSHIP_EVENTHANDLERS_0=./a.sh | event-handlers[0] | agent
					membership.eventHandler.shell=true | event-handler.shell | agent
					membership.seeds.mdns=shop | seeds.mdns | agent
					MEMBERSHIP_REMOTEEVENTS_ENABLED=true | remote-events.enabled | bus
					MEMBERSHIP_REMOTE_EVENTS_CACHES=prices | remote-events.caches | bus
					management.endpoints.jmx.exposure.include=clusterrefresh | management.endpoints.jmx.exposure.include | bus
					management.endpoints.web.exposure.include=health,clusterconsole | management.endpoints.web.exposure.include | console
					MANAGEMENT_ENDPOINT_CLUSTERCONSOLE_ACCESS=read-only | management.endpoint.clusterconsole.access | console
					membership.services.registration.name=orders | services.registration.name | discovery
					membership.seeds.discovery-client=orders | seeds.discovery-client | discovery
					management.endpoints.web.exposure.include=clusterservices | management.endpoints.web.exposure.include | discovery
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
			"membership.seeds.mdns=", "membership.tags.rpc=yes", "management.endpoints.web.exposure.include=*",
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

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			membership.clustr-name=s3cret | membership.cluster-name
			membership.bind.port=s3cret | membership.bind-port
			membership.joins[0]=s3cret | membership.join
			membership.probe.intervall=s3cret | membership.probe.interval
			membership.probe.itnerval=s3cret | membership.probe.interval
			membership.tag.zone=s3cret | membership.tags
			membership.enable=s3cret | membership.enabled
			membership.seed.dns[1]=s3cret | membership.seeds.dns
			MEMBERSHIP_TAG_ZONE=s3cret | membership.tags
			membership.seeds.retry.enabeld=s3cret | membership.seeds.retry.enabled
			MEMBERSHIP_CLUSTER_NAMES=s3cret | membership.cluster-name
			""")
	void aNearMissFailsStartupWithTheValidName(String property, String valid) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(property))
			.withMessageContaining("Write " + valid + ",")
			.withMessageNotContaining("s3cret");
	}

	/** Keys of the application, of other programs, and of a later release. */
	@ParameterizedTest
	@ValueSource(strings = { "membership.fee=10", "membership.coin=a", "membership.timeout=1s", "membership.tax.rate=1",
			"MEMBERSHIP_TAG=1.2", "MEMBERSHIP_VERSION=1.2", "MEMBERSHIP_SERVICE_URL=a", "membership.members.min=1",
			"membership.seeds.retry.min-delay=1s", "membership.probe.interval-jitter=1s",
			"membership.links.enabled=true" })
	void anUnrelatedKeyIsOnlyReported(String property) {
		assertThat(check(property)).singleElement().asString().contains("is unknown");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			membership.dns=s3cret | membership.seeds.dns
			membership.seeds.join=s3cret | membership.join
			MEMBERSHIP_MY_CLUSTER_NAME=s3cret | membership.cluster-name
			""")
	void anUnknownKeyIsReportedWithItsOriginAndTheNearestName(String property, String nearest) {
		assertThat(check(property)).singleElement()
			.asString()
			.contains("is unknown", "The nearest valid name is " + nearest + ". It is set by ")
			.containsPattern("mockProperties|MEMBERSHIP_MY_CLUSTER_NAME")
			.doesNotContain("s3cret");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			membership.encryption.key=s3cret | membership.encryption.keys
			membership.encryption.keys.first=s3cret | membership.encryption.keys
			membership.encrytion.keys[0]=s3cret | membership.encryption.keys
			membership.encrypt=s3cret | membership.encryption.keys
			membership.encryption=s3cret | membership.encryption.keys
			MEMBERSHIP_ENCRYPTION_KEY=s3cret | membership.encryption.keys
			membership.ssl.bundel=s3cret | membership.ssl.bundle
			membership.tls.bundle=s3cret | membership.ssl.bundle
			membership.transport.cidr-allowed=s3cret | membership.transport.cidrs-allowed
			membership.seeds=s3cret:7946 | membership.join
			membership.seeds[0]=s3cret:7946 | membership.join
			MEMBERSHIP_SEEDS=s3cret:7946 | membership.join
			""")
	void anUnknownSecurityKeyOrAValueOnAGroupFailsStartup(String property, String valid) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(property))
			.withMessageContaining(" " + valid)
			.withMessageNotContaining("s3cret");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			membership.tags=a | tags | membership.tags.<key>=<value>
			membership.tags[0]=a | tags | membership.tags.<key>=<value>
			membership.tags[0].role=a | tags | membership.tags.<key>=<value>
			membership.tags.role[0]=a | tags | membership.tags.<key>=<value>
			MEMBERSHIP_TAGS_ROLE_0=a | tags | membership.tags.<key>=<value>
			membership.join.host=7946 | join | membership.join[0]=<value>
			membership.join[0].host=7946 | join | membership.join[0]=<value>
			membership.cluster-name[0]=a | cluster-name | membership.cluster-name=<value>
			membership.cluster-name.prod=a | cluster-name | membership.cluster-name=<value>
			""")
	void aValueOfTheWrongShapeFailsStartupWithTheRightForm(String property, String setting, String form) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(property)).satisfies((ex) -> {
			assertThat(ex.setting()).isEqualTo(setting);
			assertThat(ex.action()).contains(form);
		});
	}

	@Test
	void anApplicationWithAddressesAsSeedsFailsWithTheAdviceToUseJoin() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class))
			.withPropertyValues("membership.seeds=a:7946")
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(ConfigException.class)
				.hasMessageContaining(".join for the addresses"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "MEMBERSHIP_SEEDS=s3cret membership.join=${MEMBERSHIP_SEEDS}",
			"MEMBERSHIP_MEMBERS=s3cret membership.join=${MEMBERSHIP_MEMBERS}",
			"MEMBERSHIP_SEEDS_0=s3cret membership.join[0]=${MEMBERSHIP_SEEDS_0:localhost}",
			"MEMBERSHIP_ENCRYPTION=s3cret membership.encryption.keys=${MEMBERSHIP_ENCRYPTION}",
			"MEMBERSHIP_METADATA=s3cret membership.tags.role=${MEMBERSHIP_METADATA}",
			"MEMBERSHIP_TAGS=s3cret membership.metadata=${MEMBERSHIP_TAGS} membership.protocol=memberlist",
			"MEMBERSHIP_SNAPSHOT_PATH=s3cret backup=${MEMBERSHIP_SNAPSHOT_PATH} membership.protocol=memberlist",
			"membership.seeds=s3cret membership.join=${membership.seeds}" })
	void aRejectedNameThatAPlaceholderReadsMustBeRenamed(String properties) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(properties))
			.withMessageNotContaining("s3cret")
			.satisfies((ex) -> assertThat(ex.action()).startsWith("Rename the variable"));
	}

	/** A start script can pass the variable on, which leaves no placeholder. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			MEMBERSHIP_SEEDS=a membership.join=a | Use membership.join | true
			MEMBERSHIP_MEMBERS=a | Set a property of the group | true
			MEMBERSHIP_METADATA=a | Use membership.tags | true
			membership.seeds=a MEMBERSHIP_SEEDS_DNS=a | Use membership.join | false
			membership.metadata=a | Use membership.tags | false
			""")
	void withoutAPlaceholderRenamingIsAnAlternativeForAVariable(String properties, String action, boolean rename) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(properties)).satisfies((ex) -> {
			assertThat(ex.action()).startsWith(action);
			assertThat(ex.action().contains("rename")).as(ex.action()).isEqualTo(rename);
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "MEMBERSHIP", "MEMBERSHIP_SEEDS", "MEMBERSHIP_SSL", "MEMBERSHIP_RPC", "MEMBERSHIP_TAG",
			"MEMBERSHIP_BIN" })
	void theVariablesOfAKubernetesServiceAreHarmless(String service) {
		assertThat(check("""
				#_PORT=tcp://10.0.0.1:7946 #_SERVICE_HOST=10.0.0.1 #_SERVICE_PORT=7946 #_SERVICE_PORT_GOSSIP_UDP=7946 \
				#_PORT_7946_TCP=tcp://10.0.0.1:7946 #_PORT_7946_TCP_PROTO=tcp #_PORT_7946_TCP_PORT=7946 \
				#_PORT_7946_UDP_ADDR=10.0.0.1""".replace("#", service))).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "membership.bindPort=0 membership.node_name=a membership.join[0]=a membership.tags.a.b=c",
			"MEMBERSHIP_BIND_PORT=0 MEMBERSHIP_CLUSTERNAME=a MEMBERSHIP_JOIN_0=a MEMBERSHIP_SEEDS_RETRY_MAX_DELAY=1s",
			"MEMBERSHIP_ENCRYPTION_KEY=a membership.encryption.keys=${MEMBERSHIP_ENCRYPTION_KEY}",
			"membership.simulation.seed=1", "membership.seeds=",
			"membership.seeds.jdbc.enabled=true membership.seeds.jdbc.expiry=1m",
			"membership.seeds.srv[0]=a membership.seeds.name-servers=b",
			"membership.protocol=memberlist membership.metadata=a membership.services.enabled=false" })
	void validSettingsAreNotReported(String properties) {
		assertThat(check(properties)).isEmpty();
	}

	@Test
	void metadataIsReadInAnyLayoutAndOrder(@TempDir Path folder) throws IOException {
		Files.writeString(
				Files.createDirectory(folder.resolve("META-INF")).resolve("spring-configuration-metadata.json"),
				"""
						{"properties":[{"type":"java.lang.Boolean","deprecation":{"name":"a"},"name":"membership.enabled"},
						{"description":"A \\"}\\".","name":"membership.join","defaultValue":["a"],"type":"java.util.List<java.lang.String>"}]}""");
		try (URLClassLoader classes = new URLClassLoader(new URL[] { folder.toUri().toURL() }, null)) {
			PropertyCheck check = new PropertyCheck(
					new MockEnvironment().withProperty("membership.join[0]", "a").withProperty("membership.fee", "1"));
			assertThat(check.checkSettings(classes)).singleElement().asString().contains("membership.fee is unknown");
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void withoutMetadataNoKeyIsUnknownAndTheLogSaysSo(CapturedOutput output) throws IOException {
		MockEnvironment environment = new MockEnvironment().withProperty("membership.encryption.keys", "a");
		try (URLClassLoader shaded = new URLClassLoader(new URL[0], null)) {
			assertThat(new PropertyCheck(environment).checkSettings(shaded)).isEmpty();
		}
		assertThat(output).contains("Misspelled membership.* properties are not detected");
	}

	@Test
	void everyPropertyOfTheMetadataIsKnown() throws IOException {
		PropertyNames names = new PropertyNames(getClass().getClassLoader());
		JsonNode metadata = JsonMapper.shared()
			.readTree(Files.readString(Path.of("target/classes/META-INF/spring-configuration-metadata.json")));
		assertThat(metadata.get("properties").values()).map((property) -> property.get("name").asString())
			.filteredOn((name) -> name.startsWith("membership."))
			.isNotEmpty()
			.allMatch((name) -> names.contains(name.substring("membership.".length())));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			membership.metadata=a | metadata
			membership.protocol=memberlist membership.tags.role=web | tags
			membership.protocol=memberlist membership.snapshot.path=a | snapshot.path
			membership.protocol=memberlist membership.encryption.keyring-file=a | encryption.keyring-file
			""")
	void aFeatureOfTheOtherProtocolFailsStartup(String properties, String setting) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> check(properties))
			.satisfies((ex) -> assertThat(ex.setting()).isEqualTo(setting));
	}

	private static List<String> check(String properties) {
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
		return check(environment);
	}

	private static List<String> check(MockEnvironment environment) {
		return new PropertyCheck(environment).checkSettings(PropertyCheckTests.class.getClassLoader());
	}

}
