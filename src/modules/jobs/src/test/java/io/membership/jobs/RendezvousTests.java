package io.membership.jobs;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.internal.spi.MemberDetails;
import io.membership.testing.Allocations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The choice of owners from one view of the members. */
class RendezvousTests {

	private static final int KEYS = 10_000;

	/** Members of two versions must agree, so these never change. */
	@ParameterizedTest
	@CsvSource({ "billing, node-1", "report, node-1", "'', node-4", "käse, node-3" })
	void theOwnerOfAKeyIsTheSameInEveryVersion(String key, String owner) {
		assertThat(owner(key, members(5))).isEqualTo(owner);
	}

	@Test
	@Tag("slow")
	void findingAnOwnerDoesNotAllocate() {
		Rendezvous assignment = new Rendezvous(members(1000), Map.of());
		assertThat(Allocations.of(() -> {
			for (int i = 0; i < 10_000; i++) {
				assignment.owner("billing");
			}
		})).isLessThan(10_000);
	}

	@Test
	void theKeysAreSpreadEvenly() {
		Map<String, Integer> counts = new HashMap<>();
		List<ClusterMember> members = members(10);
		IntStream.range(0, KEYS).forEach((key) -> counts.merge(owner("key-" + key, members), 1, Integer::sum));
		assertThat(counts).hasSize(10);
		assertThat(counts.values())
			.allSatisfy((count) -> assertThat(count).isBetween(KEYS / 10 - 150, KEYS / 10 + 150));
	}

	@Test
	void aDepartingMemberMovesOnlyItsOwnKeys() {
		List<ClusterMember> before = members(10);
		List<ClusterMember> after = before.subList(1, 10);
		for (int key = 0; key < KEYS; key++) {
			String owner = owner("key-" + key, before);
			if (!owner.equals("node-1")) {
				assertThat(owner("key-" + key, after)).isEqualTo(owner);
			}
		}
	}

	@Test
	void theOrderOfTheMembersDoesNotMatterAndTheNextOwnerIsTheSecondChoice() {
		List<ClusterMember> members = new ArrayList<>(members(5));
		List<ClusterMember> choice = new Rendezvous(members, Map.of()).owners("billing", 3);
		assertThat(choice).hasSize(3).doesNotHaveDuplicates();
		Collections.reverse(members);
		assertThat(new Rendezvous(members, Map.of()).owners("billing", 3)).isEqualTo(choice);
		members.remove(choice.get(0));
		assertThat(owner("billing", members)).isEqualTo(choice.get(1).name());
		assertThat(new Rendezvous(members, Map.of()).owners("billing", 9)).hasSize(4);
	}

	@Test
	void onlyMembersThatAreAliveAndHaveTheTagsCanBeOwners() {
		List<ClusterMember> members = List.of(member("leaving", MemberStatus.LEAVING, Map.of("role", "worker")),
				member("failed", MemberStatus.FAILED, Map.of("role", "worker")),
				member("web", MemberStatus.ALIVE, Map.of("role", "web")),
				member("worker", MemberStatus.ALIVE, Map.of("role", "worker", "zone", "a")));
		assertThat(new Rendezvous(members, Map.of("role", "worker")).owners("billing", 9))
			.extracting(ClusterMember::name)
			.containsExactly("worker");
		assertThat(new Rendezvous(members, Map.of("role", "cleaner")).owners("billing", 9)).isEmpty();
	}

	private static String owner(String key, List<ClusterMember> members) {
		return new Rendezvous(members, Map.of()).owner(key).orElseThrow().name();
	}

	private static List<ClusterMember> members(int count) {
		return IntStream.rangeClosed(1, count)
			.mapToObj((number) -> member("node-" + number, MemberStatus.ALIVE, Map.of()))
			.toList();
	}

	private static ClusterMember member(String name, MemberStatus state, Map<String, String> tags) {
		return new MemberDetails(name, new InetSocketAddress(7946), tags, state, false, Instant.EPOCH, 0,
				new ProtocolVersions(1, 5, 2, 2, 5, 5), null, false, 0, false);
	}

}
