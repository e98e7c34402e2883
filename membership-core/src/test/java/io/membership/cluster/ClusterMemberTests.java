package io.membership.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.internal.spi.MemberDetails;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.cfg.ConstructorDetector;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class ClusterMemberTests {

	private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946);

	private static final ProtocolVersions VERSIONS = new ProtocolVersions(1, 5, 2, 2, 5, 5);

	private static final Instant EARLIER = Instant.EPOCH;

	private static final Instant LATER = Instant.EPOCH.plusSeconds(60);

	@Test
	void tagsAreAnImmutableSortedCopy() {
		Map<String, String> source = new HashMap<>(Map.of("zone", "a", "role", "web", "", "b"));
		ClusterMember member = new MemberDetails("a", ADDRESS, source, MemberStatus.ALIVE, false, LATER, 0, VERSIONS,
				null, false, 0, false);
		source.clear();
		assertThat(member.tags()).hasToString("{=b, role=web, zone=a}")
			.isEqualTo(Map.of("zone", "a", "role", "web", "", "b"))
			.hasSameHashCodeAs(Map.of("zone", "a", "role", "web", "", "b"));
		assertThat(member.tags().get("role")).isEqualTo("web");
		assertThat(member.tags().get("web")).isNull();
		List<Consumer<Map<String, String>>> changes = List.of((tags) -> tags.put("new", "tag"), Map::clear,
				(tags) -> tags.remove("role"), (tags) -> tags.replace("role", "db"),
				(tags) -> tags.replaceAll((name, value) -> ""), (tags) -> tags.keySet().remove("role"),
				(tags) -> tags.values().remove("web"), (tags) -> tags.entrySet().iterator().next().setValue(""));
		assertThat(changes).allSatisfy((change) -> assertThatExceptionOfType(UnsupportedOperationException.class)
			.isThrownBy(() -> change.accept(member.tags())));
	}

	@ParameterizedTest
	@CsvSource({ "ALIVE, ALIVE, false", "SUSPECT, ALIVE, true", "FAILED, FAILED, false", "LEFT, LEFT, false" })
	void aPlainMemberlistMemberIsDescribedWithoutTags(MemberStatus status, MemberStatus state, boolean suspect) {
		assertThat(gossip(status).toClusterMember()).usingRecursiveComparison()
			.isEqualTo(new MemberDetails("a", ADDRESS, Map.of(), state, suspect, LATER, 0, VERSIONS, null, true, 0,
					false));
	}

	@ParameterizedTest
	@CsvSource({ "ALIVE, ALIVE, false, ALIVE", "ALIVE, SUSPECT, true, SUSPECT", "SUSPECT, ALIVE, false, ALIVE",
			"LEAVING, SUSPECT, true, LEAVING" })
	void aPresentMemberIsSuspectedIfTheGossipLayerSuspectsIt(MemberStatus state, MemberStatus status, boolean suspect,
			MemberStatus expected) {
		ClusterMember member = MemberDetails.of(member(state)).withSuspicion(status, LATER);
		assertThat(MemberDetails.of(member).suspect()).isEqualTo(suspect);
		assertThat(member.status()).isEqualTo(expected);
		assertThat(member.tags()).containsEntry("role", "web");
		assertThat(member.since()).isEqualTo(LATER);
	}

	@ParameterizedTest
	@CsvSource({ "FAILED, SUSPECT", "LEFT, ALIVE", "ALIVE, FAILED" })
	void serfWinsWhenItBrieflyDisagreesWithTheGossipLayer(MemberStatus state, MemberStatus status) {
		assertThat(MemberDetails.of(member(state)).withSuspicion(status, LATER)).usingRecursiveComparison()
			.isEqualTo(member(state));
	}

	@Test
	void aSetRecognizesAMemberWhoseStatusAndTagsHaveChanged() {
		Set<ClusterMember> members = new HashSet<>(Set.of(member(MemberStatus.ALIVE), ClusterMember.of("b", Map.of())));
		members.remove(ClusterMember.of("a", Map.of()).withStatus(MemberStatus.FAILED));
		assertThat(members).extracting(ClusterMember::name).containsExactly("b");
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.1:7946", "[fd00:0:0:0:0:0:0:1]:1" })
	void theJsonFormCanBeReadBackUnlessItsAddressNeedsALookup(String address) {
		String json = """
				{"name":"a","address":"%s","tags":{"role":"web"},"status":"FAILED",\
				"since":"1970-01-01T00:01:00Z","failureConfirmed":true}""";
		JsonMapper mapper = JsonMapper.shared();
		ClusterMember member = mapper.readValue(json.formatted(address), ClusterMember.class);
		assertThat(mapper.writeValueAsString(member)).isEqualTo(json.formatted(address));
		assertThat(mapper.writeValueAsString(Map.of(member, 1))).isEqualTo("{\"a\":1}");
		assertThatExceptionOfType(JacksonException.class)
			.isThrownBy(() -> mapper.readValue(json.formatted("localhost:1"), ClusterMember.class))
			.withMessageContaining("must be an IP address");
	}

	/** Schema generators, such as springdoc, see only the declared type. */
	@Test
	void theDeclaredTypeAloneDeterminesTheJsonForm() {
		ClusterMember member = member(MemberStatus.ALIVE);
		JsonMapper mapper = JsonMapper.shared();
		assertThat(mapper.writerFor(ClusterMember.class).writeValueAsString(member))
			.isEqualTo(mapper.writeValueAsString(member));
	}

	@Test
	void aMapKeyThatIsDeclaredAsAMemberIsWrittenAsItsName() {
		TypeReference<Map<ClusterMember, Integer>> type = new TypeReference<>() {
		};
		assertThat(JsonMapper.shared().writerFor(type).writeValueAsString(Map.of(member(MemberStatus.ALIVE), 1)))
			.isEqualTo("{\"a\":1}");
	}

	@Test
	void aMapperThatPrefersPropertiesBasedCreatorsReadsAMember() {
		JsonMapper mapper = JsonMapper.builder().constructorDetector(ConstructorDetector.USE_PROPERTIES_BASED).build();
		String json = mapper.writeValueAsString(member(MemberStatus.ALIVE));
		assertThat(mapper.readValue(json, ClusterMember.class).tags()).containsEntry("role", "web");
	}

	private static Member gossip(MemberStatus status) {
		return new DefaultMember("a", ADDRESS, status, new byte[0], 1, VERSIONS, LATER);
	}

	private static ClusterMember member(MemberStatus state) {
		return new MemberDetails("a", ADDRESS, Map.of("role", "web"), state, false, EARLIER, 7, VERSIONS, null, false,
				0, false);
	}

}
