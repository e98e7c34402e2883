package io.membership.jobs;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.SerfEvent;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member that gets too little CPU or network suspects healthy peers. With a majority
 * quorum, that must not cost the oldest member its place or its jobs.
 */
class StarvedMemberTests {

	private static final Duration FAULT_TIME = Duration.ofMinutes(1);

	private static final Duration STEP = Duration.ofMillis(250);

	private static final int SEEDS = 25;

	private static final List<String> KEYS = IntStream.range(0, 20).mapToObj((i) -> "job-" + i).toList();

	private SimulatedCluster cluster;

	private Coordinations coordinations;

	private SimulatedMember oldest;

	private SimulatedMember next;

	private List<String> jobsOfOldest;

	/** When the next in line last considered the oldest alive. */
	private Duration oldestLastSeen = Duration.ZERO;

	@ParameterizedTest
	@MethodSource("faults")
	void aStarvedMemberUnseatsNobody(int members, Fault fault) {
		starveTheNextInLine(members, fault, 1);
	}

	@Tag("slow")
	@ParameterizedTest
	@MethodSource("faultsWithSeeds")
	void aStarvedMemberUnseatsNobodyWithManySeeds(int members, Fault fault, int seed) {
		starveTheNextInLine(members, fault, seed);
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 5 })
	@Tag("ci")
	void theNextInLineTakesOverWhenTheOldestIsCutOff(int members) {
		cutOffTheOldest(members, 1);
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(ints = { 3, 5 })
	void theNextInLineTakesOverWhenTheOldestIsCutOffWithManySeeds(int members) {
		IntStream.rangeClosed(1, SEEDS).forEach((seed) -> cutOffTheOldest(members, seed));
	}

	static Stream<Arguments> faults() {
		return Stream.of(3, 5)
			.flatMap((members) -> Stream.of(Fault.values()).map((fault) -> Arguments.of(members, fault)));
	}

	static Stream<Arguments> faultsWithSeeds() {
		return faults().map(Arguments::get)
			.flatMap((fault) -> IntStream.rangeClosed(1, SEEDS)
				.mapToObj((seed) -> Arguments.of(fault[0], fault[1], seed)));
	}

	private void starveTheNextInLine(int members, Fault fault, int seed) {
		start(members, seed);
		// an open run pins its job, so the other jobs stay idle
		try (Job.Run run = job(this.oldest, this.jobsOfOldest.get(0)).tryStart().orElseThrow()) {
			starve(fault);
			watch(FAULT_TIME);
			assertThat(changesOfNext()).as("the effect of the fault").contains(fault.effect);
			endFaults();
			this.cluster.poll(() -> "all members have recovered", () -> {
				watch(STEP);
				return this.cluster.agreed() && this.cluster.members()
					.stream()
					.allMatch((member) -> owners(member).owners("any", members).size() == members);
			}, Duration.ofMinutes(5));
			watch(QuorumConfig.DEFAULT.grace());
			assertThat(run.isValid()).as("the run of the oldest may continue").isTrue();
		}
	}

	private void cutOffTheOldest(int members, int seed) {
		start(members, seed);
		this.cluster.partition(this.oldest);
		this.cluster.awaitAsserted(() -> assertThat(claimants()).containsExactly(this.next), Duration.ofSeconds(30));
		this.cluster.awaitAsserted(() -> assertThat(this.jobsOfOldest).allSatisfy((key) -> {
			assertThat(job(this.oldest, key).owner()).isEmpty();
			assertThat(job(this.next, key).owner().filter((owner) -> !owner.name().equals(this.oldest.name())))
				.isPresent();
		}), Duration.ofSeconds(30));
		this.cluster.heal();
		this.cluster.awaitAsserted(() -> assertThat(claimants()).containsExactly(this.oldest), Duration.ofMinutes(5));
	}

	/** The names descend, so that the order by name is not the order by age. */
	private void start(int members, int seed) {
		this.cluster = SimulatedCluster.of(0).seed(seed).start();
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize(members / 2 + 1));
		for (int number = members; number > 0; number--) {
			SimulatedMember member = this.cluster.start("member-" + number);
			this.coordinations.start(List.of(member));
			KEYS.forEach(this.coordinations.of(member)::job);
			if (number < members) {
				this.cluster.await(member.join(this.cluster.member(1)));
			}
			this.cluster.advance(Duration.ofSeconds(1));
		}
		this.cluster.advance(Duration.ofSeconds(10));
		this.oldest = this.cluster.member(1);
		this.next = this.cluster.member(2);
		this.jobsOfOldest = KEYS.stream().filter((key) -> is(this.oldest, job(this.oldest, key).owner())).toList();
		assertThat(this.jobsOfOldest).hasSizeGreaterThan(1);
		assertNobodyIsUnseated();
	}

	private void starve(Fault fault) {
		switch (fault) {
			case THROTTLE -> this.next.faults().throttle(Duration.ofMillis(30), Duration.ofSeconds(3));
			case PAUSE -> this.next.pause(FAULT_TIME);
			case CUT_OFF -> this.cluster.partition(this.next);
			case PACKET_LOSS -> setLinksOfNext(LinkConditions.GOOD.withLoss(0.7));
		}
	}

	private void endFaults() {
		this.next.faults().throttle(STEP, STEP);
		setLinksOfNext(LinkConditions.GOOD);
		this.cluster.heal();
	}

	private void setLinksOfNext(LinkConditions conditions) {
		this.cluster.simulation().network().inbound(this.next.address(), conditions);
		this.cluster.simulation().network().outbound(this.next.address(), conditions);
	}

	private void watch(Duration duration) {
		for (long step = 0; step < duration.dividedBy(STEP); step++) {
			this.cluster.advance(STEP);
			assertNobodyIsUnseated();
		}
	}

	private void assertNobodyIsUnseated() {
		for (SimulatedMember member : this.cluster.members()) {
			if (!mayBeWrongAboutTheOldest(member)) {
				assertIsOldest(member, "the oldest", owners(member).oldest());
			}
			this.jobsOfOldest.forEach((key) -> assertIsOldest(member, key, job(member, key).owner()));
		}
	}

	/**
	 * One of three members can declare the oldest failed while it still counts the third
	 * toward its quorum. Unlike a job, {@link Owners#oldest()} has no grace period, so
	 * that member names itself or the third for a few seconds.
	 */
	private boolean mayBeWrongAboutTheOldest(SimulatedMember member) {
		if (member != this.next || this.cluster.members().size() > 3) {
			return false;
		}
		if (!member.view(this.oldest.name()).orElseThrow().hasFailed()) {
			this.oldestLastSeen = this.cluster.now();
			return false;
		}
		return this.cluster.now().minus(this.oldestLastSeen).compareTo(QuorumConfig.DEFAULT.grace()) < 0;
	}

	/** Only the starved member may have no answer. */
	private void assertIsOldest(SimulatedMember asked, String question, Optional<ClusterMember> answer) {
		if (!is(this.oldest, answer) && (asked != this.next || answer.isPresent())) {
			throw new AssertionError("At %s, %s names %s for %s%n%s".formatted(this.cluster.now(), asked,
					answer.map(ClusterMember::name).orElse("nobody"), question, this.cluster.timeline()));
		}
	}

	/** Returns what the oldest member has noticed of the next, including suspicions. */
	private List<MemberChange> changesOfNext() {
		return this.oldest.events()
			.stream()
			.filter(SerfEvent.MembersChanged.class::isInstance)
			.map(SerfEvent.MembersChanged.class::cast)
			.filter((event) -> event.members().stream().map(ClusterMember::name).anyMatch(this.next.name()::equals))
			.map(SerfEvent.MembersChanged::type)
			.toList();
	}

	/** Returns the members that consider themselves the oldest. */
	private List<SimulatedMember> claimants() {
		return this.cluster.members().stream().filter((member) -> is(member, owners(member).oldest())).toList();
	}

	private Owners owners(SimulatedMember member) {
		return this.coordinations.of(member).owners();
	}

	private Job job(SimulatedMember member, String key) {
		return this.coordinations.of(member).job(key);
	}

	private static boolean is(SimulatedMember member, Optional<ClusterMember> answer) {
		return answer.isPresent() && answer.get().name().equals(member.name());
	}

	enum Fault {

		THROTTLE(MemberChange.SUSPECTED), PAUSE(MemberChange.FAILED), CUT_OFF(MemberChange.FAILED),
		PACKET_LOSS(MemberChange.SUSPECTED);

		private final MemberChange effect;

		Fault(MemberChange effect) {
			this.effect = effect;
		}

	}

}
