package io.membership.repository;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.membership.repository.ConfigurationMetadata.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What editors offer follows Boot's rules for descriptions. */
@Tag("checks")
class ConfigurationMetadataTests {

	@ParameterizedTest
	@MethodSource
	void aPropertyDescriptionFollowsSpringBootConventions(Property property) {
		assertThat(property.description()).isNotBlank().endsWith(".").doesNotStartWith("The ").doesNotStartWith("A ");
		assertThat(property.description()).doesNotContain("<")
			.doesNotContain("{@")
			.doesNotContainIgnoringCase("default:");
		if (property.type().equals("java.lang.Boolean")) {
			assertThat(property.description()).startsWith("Whether ");
			// the absence of this one has a meaning that neither value has
			if (!property.name().equals("membership.encryption.required")) {
				assertThat(property.defaultValue()).isInstanceOf(Boolean.class);
			}
		}
		if (property.type().startsWith("java.util.Map")) {
			assertThat(property.description()).startsWith("Map of ");
		}
		else if (property.type().startsWith("java.util.")) {
			assertThat(property.description()).startsWith("Comma-separated list of ");
		}
		assertThat(property.type()).doesNotContain("long").doesNotContain("java.lang.Long");
	}

	static List<Property> aPropertyDescriptionFollowsSpringBootConventions() {
		return ConfigurationMetadata.properties();
	}

	@ParameterizedTest
	@ValueSource(strings = { "membership.enabled", "membership.protocol", "membership.node-name",
			"membership.cluster-name", "membership.profile", "membership.bind-address", "membership.bind-port",
			"membership.advertise-address", "membership.advertise-port", "membership.join",
			"membership.seeds.retry.enabled", "membership.metadata", "membership.tags", "membership.versions.serf",
			"membership.members.reconnect-timeout", "membership.members.tombstone-timeout",
			"membership.events.size-limit", "membership.queries.size-limit", "membership.queries.response-size-limit",
			"membership.queries.timeout-multiplier", "membership.events.coalesce.user-period",
			"membership.snapshot.path", "membership.snapshot.rejoin-after-leave", "membership.encryption.keyring-file",
			"membership.members.name-conflict-resolution", "membership.rpc.enabled", "membership.rpc.address",
			"membership.rpc.auth-key", "membership.event-handlers", "membership.event-handler.shell",
			"membership.seeds.dns", "membership.seeds.srv", "membership.seeds.file", "membership.seeds.mdns",
			"membership.coordinates", "membership.encryption.keys", "membership.encryption.verify-incoming",
			"membership.encryption.verify-outgoing", "membership.transport.cidrs-allowed",
			"membership.transport.compression", "membership.gossip.interval", "membership.probe.interval",
			"membership.suspicion.multiplier", "membership.push-pull.interval", "membership.leave.on-shutdown",
			"membership.leave.timeout", "management.health.cluster.enabled", "management.info.cluster.enabled",
			"management.endpoint.cluster.access", "membership.services.enabled",
			"membership.services.registration.enabled", "membership.services.registration.tags",
			"membership.services.registration.metadata", "membership.services.sync.interval",
			"membership.services.preservation.share", "membership.services.consul.url",
			"management.endpoint.clusterservices.access" })
	void theMetadataContainsTheProperty(String name) {
		assertThat(ConfigurationMetadata.properties()).extracting(Property::name).contains(name);
	}

	@Test
	void theEndpointsAreReadOnlyByDefault() {
		assertThat(ConfigurationMetadata.properties())
			.filteredOn((property) -> property.name().matches("management\\.endpoint\\.cluster(services)?\\.access"))
			.hasSize(2)
			.extracting(Property::defaultValue)
			.containsOnly("read_only");
	}

	@Test
	void editorsOfferTheProfilesAndTheProtocols() {
		assertThat(values("membership.profile")).containsExactly("lan", "wan", "local");
		assertThat(values("membership.protocol")).containsExactly("serf", "memberlist");
	}

	@Test
	void everyHintIsForAProperty() {
		assertThat(ConfigurationMetadata.items("hints")).hasSizeGreaterThan(10)
			.extracting((hint) -> ((String) hint.get("name")).replaceAll("\\.(keys|values)$", ""))
			.doesNotHaveDuplicates()
			.isSubsetOf(ConfigurationMetadata.properties().stream().map(Property::name).toList());
	}

	@Test
	void editorsCompleteThePathsOfFiles() {
		Set<Object> hinted = ConfigurationMetadata.items("hints")
			.stream()
			.filter((hint) -> String.valueOf(hint.get("providers")).contains("java.io.File"))
			.map((hint) -> hint.get("name"))
			.collect(Collectors.toSet());
		assertThat(ConfigurationMetadata.properties())
			.filteredOn((property) -> property.type().equals("java.nio.file.Path"))
			.extracting(Property::name)
			.isNotEmpty()
			.allMatch(hinted::contains);
	}

	@SuppressWarnings("unchecked")
	private static List<Object> values(String name) {
		Map<String, Object> hint = ConfigurationMetadata.items("hints")
			.stream()
			.filter((item) -> item.get("name").equals(name))
			.findFirst()
			.orElseThrow();
		return ((List<Map<String, Object>>) hint.get("values")).stream().map((value) -> value.get("value")).toList();
	}

}
