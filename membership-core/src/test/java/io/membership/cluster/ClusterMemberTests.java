package io.membership.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
		ClusterMember member = new ClusterMember("a", ADDRESS, source, MemberStatus.ALIVE, false, LATER, 0, VERSIONS,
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
		assertThat(ClusterMember.of(gossip(status))).isEqualTo(
				new ClusterMember("a", ADDRESS, Map.of(), state, suspect, LATER, 0, VERSIONS, null, true, 0, false));
	}

	@ParameterizedTest
	@CsvSource({ "ALIVE, ALIVE, false, ALIVE", "ALIVE, SUSPECT, true, SUSPECT", "SUSPECT, ALIVE, false, ALIVE",
			"LEAVING, SUSPECT, true, LEAVING" })
	void aPresentMemberIsSuspectedIfTheGossipLayerSuspectsIt(MemberStatus state, MemberStatus status, boolean suspect,
			MemberStatus expected) {
		ClusterMember member = member(state).seenAs(gossip(status));
		assertThat(member.suspect()).isEqualTo(suspect);
		assertThat(member.status()).isEqualTo(expected);
		assertThat(member.tags()).containsEntry("role", "web");
		assertThat(member.since()).isEqualTo(LATER);
	}

	@ParameterizedTest
	@CsvSource({ "FAILED, SUSPECT", "LEFT, ALIVE", "ALIVE, FAILED" })
	void serfWinsWhenItBrieflyDisagreesWithTheGossipLayer(MemberStatus state, MemberStatus status) {
		assertThat(member(state).seenAs(gossip(status))).isEqualTo(member(state));
	}

	private static Member gossip(MemberStatus status) {
		return new Member("a", ADDRESS, status, new byte[0], 1, VERSIONS, LATER);
	}

	private static ClusterMember member(MemberStatus state) {
		return new ClusterMember("a", ADDRESS, Map.of("role", "web"), state, false, EARLIER, 7, VERSIONS, null);
	}

}
