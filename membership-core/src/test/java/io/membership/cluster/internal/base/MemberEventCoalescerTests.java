package io.membership.cluster.internal.base;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.internal.base.MemberEventCoalescer.Group;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Many events of members become few, and none that matters is lost. */
class MemberEventCoalescerTests {

	private static final long SECOND = 1_000_000_000L;

	private final MemberEventCoalescer coalescer = new MemberEventCoalescer(3 * SECOND, SECOND);

	@Test
	void eventsOfOneTypeAreDeliveredTogether() {
		add(MemberChange.JOINED, "a");
		add(MemberChange.JOINED, "c");
		add(MemberChange.JOINED, "b");
		assertThat(flush()).containsExactly(Map.entry(MemberChange.JOINED, List.of("a", "c", "b")));
	}

	@Test
	void aWindowEndsWhenNoEventArrivesForTheQuiescentPeriod() {
		assertThat(this.coalescer.hasPendingEvents()).isFalse();
		this.coalescer.add(MemberChange.JOINED, member("a"), 10 * SECOND);
		assertThat(this.coalescer.hasPendingEvents()).isTrue();
		assertThat(this.coalescer.nanosUntilFlush(10 * SECOND)).isEqualTo(SECOND);
		this.coalescer.add(MemberChange.JOINED, member("b"), 10 * SECOND + SECOND / 2);
		assertThat(this.coalescer.nanosUntilFlush(11 * SECOND)).isEqualTo(SECOND / 2);
		assertThat(this.coalescer.nanosUntilFlush(12 * SECOND)).isNegative();
	}

	@Test
	void aWindowEndsAfterThePeriodEvenIfEventsKeepComing() {
		for (int i = 0; i < 6; i++) {
			this.coalescer.add(MemberChange.JOINED, member("a" + i), i * SECOND / 2);
		}
		assertThat(this.coalescer.nanosUntilFlush(5 * SECOND / 2)).isEqualTo(SECOND / 2);
	}

	@Test
	void aFlushBeginsANewWindow() {
		this.coalescer.add(MemberChange.JOINED, member("a"), 0);
		this.coalescer.flush();
		assertThat(this.coalescer.hasPendingEvents()).isFalse();
		assertThat(this.coalescer.flush()).isEmpty();
		this.coalescer.add(MemberChange.JOINED, member("b"), 100 * SECOND);
		assertThat(this.coalescer.nanosUntilFlush(100 * SECOND)).isEqualTo(SECOND);
	}

	/** What was delivered before, what comes within the window, and what is delivered. */
	@ParameterizedTest
	@CsvSource(nullValues = "-",
			value = { "-, JOINED, JOINED", "-, JOINED UPDATED, JOINED", "-, JOINED FAILED, JOINED FAILED",
					"-, JOINED LEFT, JOINED LEFT", "-, JOINED LEFT REAPED, JOINED LEFT REAPED",
					"-, JOINED FAILED JOINED, JOINED", "-, JOINED FAILED JOINED LEFT, JOINED LEFT", "-, FAILED, FAILED",
					"-, FAILED JOINED, JOINED", "-, REAPED, REAPED", "-, UPDATED, UPDATED", "-, UPDATED FAILED, FAILED",
					"JOINED, JOINED, -", "JOINED, UPDATED, UPDATED", "JOINED, UPDATED UPDATED, UPDATED",
					"JOINED, FAILED, FAILED", "JOINED, FAILED JOINED, -", "JOINED, FAILED JOINED UPDATED, UPDATED",
					"JOINED, UPDATED FAILED JOINED, UPDATED", "JOINED, UPDATED LEFT, LEFT", "JOINED, FAILED LEFT, LEFT",
					"JOINED, LEFT REAPED, LEFT REAPED", "JOINED, FAILED REAPED, FAILED REAPED",
					"JOINED, REAPED, REAPED", "JOINED, LEFT REAPED JOINED, -", "JOINED FAILED, JOINED, JOINED",
					"JOINED FAILED, JOINED FAILED, -", "JOINED FAILED, LEFT, LEFT",
					"JOINED FAILED, LEFT REAPED, LEFT REAPED", "JOINED FAILED, REAPED, REAPED",
					"JOINED FAILED, JOINED LEFT, LEFT", "JOINED LEFT, JOINED, JOINED", "JOINED LEFT, LEFT, -",
					"JOINED LEFT REAPED, JOINED, JOINED", "JOINED LEFT REAPED, JOINED FAILED, JOINED FAILED" })
	void theEventsOfAMemberAreReducedToTheShortestValidSequence(String before, String within, String delivered) {
		types(before).forEach((type) -> {
			add(type, "a");
			this.coalescer.flush();
		});
		types(within).forEach((type) -> add(type, "a"));
		assertThat(this.coalescer.flush()).extracting(Group::type).isEqualTo(types(delivered).toList());
	}

	@Test
	void anUpdateIsNotRepeatedAtLaterFlushes() {
		add(MemberChange.JOINED, "a");
		this.coalescer.flush();
		add(MemberChange.UPDATED, "a");
		assertThat(this.coalescer.flush()).hasSize(1);
		add(MemberChange.JOINED, "b");
		assertThat(flush()).containsExactly(Map.entry(MemberChange.JOINED, List.of("b")));
	}

	@Test
	void aMemberThatFlapsAndReturnsChangedIsReportedAsUpdated() {
		this.coalescer.add(MemberChange.JOINED, member("a", "v1"), 0);
		this.coalescer.flush();
		this.coalescer.add(MemberChange.FAILED, member("a", "v1"), 0);
		this.coalescer.add(MemberChange.JOINED, member("a", "v2"), 0);
		assertThat(flush()).containsExactly(Map.entry(MemberChange.UPDATED, List.of("a v2")));
	}

	@Test
	void aMemberThatFlapsAndReturnsWithOnlyANewStatusIsReportedAsRecovered() {
		this.coalescer.add(MemberChange.JOINED, member("a").withStatus(MemberStatus.SUSPECT), 0);
		this.coalescer.flush();
		add(MemberChange.FAILED, "a");
		add(MemberChange.JOINED, "a");
		assertThat(flush()).containsExactly(Map.entry(MemberChange.RECOVERED, List.of("a")));
	}

	@Test
	void eachEventShowsTheMemberAsItWasThen() {
		this.coalescer.add(MemberChange.JOINED, member("a", "v1"), 0);
		this.coalescer.add(MemberChange.UPDATED, member("a", "v2"), 0);
		this.coalescer.add(MemberChange.FAILED, member("a", "failed"), 0);
		this.coalescer.add(MemberChange.REAPED, member("a", "gone"), 0);
		assertThat(flush()).containsExactly(Map.entry(MemberChange.JOINED, List.of("a v2")),
				Map.entry(MemberChange.FAILED, List.of("a failed")), Map.entry(MemberChange.REAPED, List.of("a gone")));
	}

	@Test
	void groupingPreservesTheEventOrderOfEachMember() {
		add(MemberChange.JOINED, "b");
		add(MemberChange.LEFT, "b");
		add(MemberChange.JOINED, "a");
		add(MemberChange.REAPED, "b");
		assertThat(flush()).containsExactly(Map.entry(MemberChange.JOINED, List.of("a", "b")),
				Map.entry(MemberChange.LEFT, List.of("b")), Map.entry(MemberChange.REAPED, List.of("b")));
	}

	@Test
	void theTypesHaveSerfsNames() {
		assertThat(MemberChange.values()).filteredOn((type) -> !type.isSuspicion())
			.extracting(MemberChange::serfName)
			.containsExactlyInAnyOrder("member-join", "member-leave", "member-failed", "member-update", "member-reap");
	}

	private void add(MemberChange type, String name) {
		this.coalescer.add(type, member(name), 0);
	}

	/** Returns each group with the names of its members, followed by their versions. */
	private Stream<Map.Entry<MemberChange, List<String>>> flush() {
		return this.coalescer.flush()
			.stream()
			.map((group) -> Map.entry(group.type(),
					group.members().stream().map(MemberEventCoalescerTests::describe).toList()));
	}

	private static String describe(ClusterMember member) {
		return member.tags().isEmpty() ? member.name() : member.name() + " " + member.tags().get("version");
	}

	private static ClusterMember member(String name) {
		return ClusterMember.of(name, Map.of());
	}

	private static ClusterMember member(String name, String version) {
		return ClusterMember.of(name, Map.of("version", version));
	}

	private static Stream<MemberChange> types(String names) {
		return (names == null) ? Stream.empty() : Arrays.stream(names.split(" ")).map(MemberChange::valueOf);
	}

}
