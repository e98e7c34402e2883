package io.membership.gossip.internal.sync;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

import io.membership.ConfigException;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.SafeText;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Seeds and lost members are tried for as long as a member runs (memberlist issue 222).
 */
@Tag("ci")
class ReconnectorTests {

	private final SimulatedCluster cluster = Memberlists.cluster(71);

	@Test
	@Verifies("members-merge")
	void aMemberWhoseSeedsAreNotUpYetStartsAndJoinsLater() {
		SimulatedMember early = this.cluster.startMemberlist("early", this.cluster.simulation().nextAddress(),
				(config) -> config
					.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.2:7946", "10.0.0.77", "10.0.0.78:1"))),
				Delegates.none());
		assertThat(early.memberlist().isRunning()).isTrue();
		this.cluster.advance(Duration.ofMinutes(30));
		assertThat(early.memberlist().gossipMembers()).hasSize(1);
		assertThat(InternalMemberlist.of(early.memberlist()).metrics().count(Counter.REJOIN_ATTEMPTS)).isBetween(20L,
				120L);
		SimulatedMember seed = this.cluster.start("seed");
		assertThat(seed.address().getAddress().getHostAddress()).isEqualTo("10.0.0.2");
		this.cluster.await("they find each other", this.cluster::agreed, Duration.ofSeconds(70));
	}

	@Test
	void aSeedThatComesUpTwelveSecondsLaterIsReachedWithinThree() {
		for (int seed = 0; seed < 20; seed++) {
			SimulatedCluster late = Memberlists.cluster(seed,
					(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.3:7946"))));
			Memberlists.startAll(late, 2);
			late.advance(Duration.ofSeconds(12));
			late.start("seed");
			late.await("all agree", late::agreed, Duration.ofSeconds(3));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", ":7946", "10.0.0.9:0", "10.0.0.9:99999", "10.0.0.9:x", "[::1", "[]:7946", "/",
			"name/", "[10.0.0.9]x", "\u0000" })
	void aMalformedAddressIsAConfigurationErrorAndFailsAJoin(String malformed) {
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> this.cluster.startMemberlist("member",
					(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1", malformed)))))
			.withMessageContaining("'" + SafeText.of(malformed) + "'")
			.satisfies((ex) -> assertThat(ex.setting()).isEqualTo("join"));
		this.cluster.start("seed");
		SimulatedMember member = this.cluster.start("other");
		JoinResult result = this.cluster.await(member.memberlist().join(List.of(malformed, "10.0.0.2:7946")));
		assertThat(result.reached()).isEqualTo(1);
		assertThat(result.failures()).containsOnlyKeys(SafeText.of(malformed));
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.0.0.99:7946", "fd00::77", "name/10.0.0.99:7946" })
	void anUnusableJoinAddressBlocksNeitherStartupNorTheOtherAddresses(String bad) {
		SimulatedMember seed = this.cluster.start("seed");
		SimulatedMember member = this.cluster.startMemberlist("member",
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of(bad, "10.0.0.1:7946"))));
		this.cluster.await("the good seed is joined", this.cluster::agreed, Duration.ofSeconds(15));
		JoinResult result = this.cluster.await(member.memberlist().join(List.of(bad, "10.0.0.1:7946")));
		assertThat(result.reached()).isEqualTo(1);
		assertThat(result.failures()).hasSize(1);
		assertThat(seed.memberlist().gossipMembers()).hasSize(2);
	}

	@Test
	void aJoinThatReachesNoMemberReportsTheReason() {
		SimulatedMember member = this.cluster.start("member");
		JoinResult result = this.cluster.await(member.memberlist().join(List.of("10.0.0.99:7946", "10.0.0.9:x")));
		assertThat(result.reached()).isZero();
		assertThat(result.failures()).containsOnlyKeys("10.0.0.99:7946", "10.0.0.9:x");
		assertThat(result.failures().values()).allSatisfy((reason) -> assertThat(reason).isNotBlank());
	}

	@Test
	void joiningOnlyItselfOrAnEmptyListDoesNotFail() {
		SimulatedMember member = this.cluster.start("member");
		assertThat(this.cluster.await(member.memberlist().join(List.of("10.0.0.1:7946", "10.0.0.1"))))
			.isEqualTo(new JoinResult(0, Map.of()));
		assertThat(this.cluster.await(member.memberlist().join(List.of()))).isEqualTo(new JoinResult(0, Map.of()));
	}

	@Test
	@Verifies("members-merge")
	void halvesThatHaveForgottenEachOtherMergeThroughTheirSeeds() {
		SimulatedCluster seeded = Memberlists.cluster(72, (config) -> config
			.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1:7946", "10.0.0.6:7946"))));
		List<SimulatedMember> members = Memberlists.startAll(seeded, 10);
		seeded.await("all agree", seeded::agreed, Duration.ofMinutes(1));
		seeded.partition(List.of(members.subList(0, 5), members.subList(5, 10)));
		seeded.advance(Duration.ofMinutes(2));
		// otherwise, they would also reconnect to the members that they have lost
		for (SimulatedMember member : members) {
			members.forEach((other) -> seeded.await(member.memberlist().forget(other.name())));
		}
		seeded.advance(Duration.ofMinutes(20));
		assertThat(members).allSatisfy((member) -> assertThat(member.memberlist().allMembers()).hasSize(5));
		seeded.heal();
		seeded.await("the halves are one again", seeded::agreed, Duration.ofMinutes(3));
	}

	@Test
	void halvesWithoutSeedsMergeBecauseTheyRememberLostMembers() {
		List<SimulatedMember> members = this.cluster.form(10);
		this.cluster.partition(List.of(members.subList(0, 5), members.subList(5, 10)));
		this.cluster.advance(Duration.ofMinutes(30));
		assertThat(members).allSatisfy((member) -> assertThat(member.memberlist().allMembers()).hasSize(5));
		this.cluster.heal();
		this.cluster.await("the halves are one again", this.cluster::agreed, Duration.ofMinutes(3));
	}

	@ParameterizedTest
	@CsvSource({ "2, 1", "5, 1", "5, 2", "20, 1", "20, 10" })
	@Tag("slow")
	void membersMergeWithinFifteenSecondsAfterAPartitionHeals(int size, int side) {
		for (int seed = 0; seed < 10; seed++) {
			SimulatedCluster quiet = Memberlists.cluster(seed);
			List<SimulatedMember> members = quiet.form(size);
			quiet.partition(List.of(members.subList(0, side), members.subList(side, size)));
			quiet.advance(Duration.ofSeconds(300 + 3 * seed));
			quiet.heal();
			quiet.await("all see each other again", quiet::agreed, Duration.ofSeconds(15));
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	void aPartitionOfTwoHoursHealsWithoutSeeds(boolean serf) {
		SimulatedCluster.Builder builder = SimulatedCluster.of(6);
		SimulatedCluster split = (serf ? builder : builder.memberlist()).start();
		split.partition(split.member(1), split.member(2), split.member(3));
		split.advance(Duration.ofHours(2));
		split.heal();
		split.awaitAgreement(Duration.ofSeconds(15));
	}

	@Test
	@Tag("slow")
	void oneSideOfAPartitionMakesFewAttemptsInTotalToReachLostMembers() {
		List<SimulatedMember> members = this.cluster.form(40);
		List<SimulatedMember> left = members.subList(0, 20);
		this.cluster.partition(List.of(left, members.subList(20, 40)));
		this.cluster.advance(Duration.ofMinutes(5));
		// 3 in each round of 5 seconds
		assertThat(attemptsInTenMinutes(left)).isBetween(300L, 420L);
		this.cluster.advance(Duration.ofMinutes(50));
		assertThat(attemptsInTenMinutes(left)).as("an hour later").isBetween(80L, 160L);
	}

	private long attemptsInTenMinutes(List<SimulatedMember> members) {
		LongSupplier attempts = () -> members.stream()
			.mapToLong((member) -> InternalMemberlist.of(member.memberlist()).metrics().count(Counter.REJOIN_ATTEMPTS))
			.sum();
		long before = attempts.getAsLong();
		this.cluster.advance(Duration.ofMinutes(10));
		return attempts.getAsLong() - before;
	}

	@Test
	@Tag("ci")
	void aMemberThatWasCutOffForALongTimeReturns() {
		List<SimulatedMember> members = this.cluster.form(20);
		this.cluster.partition(List.of(members.subList(0, 1), members.subList(1, 20)));
		this.cluster.advance(Duration.ofMinutes(40));
		assertThat(members.get(0).memberlist().gossipMembers()).hasSize(1);
		this.cluster.heal();
		this.cluster.await("it is back", this.cluster::agreed, Duration.ofMinutes(3));
	}

	@Test
	void aMemberThatHasLeftIsNotRetried() {
		List<SimulatedMember> members = this.cluster.form(4);
		members.get(3).stop();
		this.cluster.advance(Duration.ofHours(1));
		assertThat(this.cluster.running()).allSatisfy((member) -> assertThat(
				InternalMemberlist.of(member.memberlist()).metrics().count(Counter.REJOIN_ATTEMPTS))
			.isLessThanOrEqualTo(1));
	}

	@Test
	void aMemberThatLeavesNoLongerTriesItsSeeds() {
		SimulatedMember seed = this.cluster.start("seed");
		SimulatedMember member = this.cluster.startMemberlist("member", (config) -> config
			.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1:7946", "10.0.0.99:7946"))));
		this.cluster.await("joined", this.cluster::agreed, Duration.ofSeconds(15));
		this.cluster.await(member.memberlist().leave(Duration.ofSeconds(10)));
		this.cluster.advance(Duration.ofMinutes(9));
		assertThat(seed.statusOf("member")).isEqualTo(MemberStatus.LEFT);
		assertThat(seed.memberlist().gossipMembers()).hasSize(1);
	}

	@Test
	void aFailedMemberWhoseAddressWasReusedIsNotRetried() {
		List<SimulatedMember> members = this.cluster.form(3);
		members.get(1).crash();
		SimulatedMember renamed = this.cluster.startMemberlist("renamed", members.get(1).address(), (config) -> config,
				Delegates.none());
		renamed.join(members.get(0));
		this.cluster.await("the old name has failed", () -> members.get(0).statusOf("m1") == MemberStatus.FAILED,
				Duration.ofMinutes(2));
		this.cluster.advance(Duration.ofMinutes(5));
		long before = InternalMemberlist.of(members.get(0).memberlist())
			.metrics()
			.count(MemberlistMetrics.Counter.REJOIN_ATTEMPTS);
		this.cluster.advance(Duration.ofHours(1));
		assertThat(InternalMemberlist.of(members.get(0).memberlist())
			.metrics()
			.count(MemberlistMetrics.Counter.REJOIN_ATTEMPTS)).isEqualTo(before);
	}

	@Test
	void anOldMessageDoesNotBringAForgottenMemberBack() {
		SimulatedCluster quiet = Memberlists.cluster(72, Memberlists::unassisted);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer b = ScriptedPeer.joined(quiet, "b", a);
		b.tell(a, b.dead("b", 1));
		assertThat(quiet.await(a.memberlist().forget("b"))).isTrue();
		assertThat(quiet.await(a.memberlist().forget("b"))).isFalse();
		b.tell(a, b.alive(1));
		assertThat(a.memberlist().gossipMember("b")).isEmpty();
		b.tell(a, b.alive(2));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void aForgottenMemberIsNotTriedAgain() {
		List<SimulatedMember> members = this.cluster.form(3);
		members.get(2).crash();
		this.cluster.await("gone", () -> Memberlists.everyoneSees(this.cluster, "m2", MemberStatus.FAILED),
				Duration.ofMinutes(2));
		assertThat(this.cluster.await(members.get(0).memberlist().forget("m2"))).isTrue();
		assertThat(this.cluster.await(members.get(0).memberlist().forget("m1"))).isFalse();
		assertThat(this.cluster.await(members.get(0).memberlist().forget("m0"))).isFalse();
		assertThat(members.get(0).memberlist().gossipMember("m2")).isEmpty();
		long attempts = InternalMemberlist.of(members.get(0).memberlist()).metrics().count(Counter.REJOIN_ATTEMPTS);
		this.cluster.advance(Duration.ofMinutes(30));
		assertThat(InternalMemberlist.of(members.get(0).memberlist()).metrics().count(Counter.REJOIN_ATTEMPTS))
			.isEqualTo(attempts);
	}

	@Test
	void membersSoonFindTheOnlySeedAfterItHasLeftAndStartedAgain() {
		for (int seed = 0; seed < 10; seed++) {
			SimulatedCluster seeded = clusterWithoutItsSeed(seed);
			seeded.advance(Duration.ofSeconds(20));
			seeded.startMemberlist("m0", seeded.members().get(0).address(), (config) -> config, Delegates.none());
			seeded.await("the others join the seed", seeded::agreed, Duration.ofSeconds(10));
		}
	}

	@Test
	void aSeedThatStaysDownIsStillTriedEveryFiveSeconds() {
		SimulatedCluster seeded = clusterWithoutItsSeed(1);
		seeded.advance(Duration.ofMinutes(11));
		MemberlistMetrics metrics = InternalMemberlist.of(seeded.members().get(1).memberlist()).metrics();
		long before = metrics.count(Counter.REJOIN_ATTEMPTS);
		seeded.advance(Duration.ofMinutes(30));
		assertThat(metrics.count(Counter.REJOIN_ATTEMPTS) - before).isBetween(300L, 420L);
	}

	private static SimulatedCluster clusterWithoutItsSeed(long seed) {
		SimulatedCluster seeded = Memberlists.cluster(seed,
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1:7946"))));
		Memberlists.startAll(seeded, 3);
		seeded.await("all join the seed", seeded::agreed, Duration.ofSeconds(5));
		seeded.advance(Duration.ofSeconds(5));
		seeded.members().get(0).stop();
		return seeded;
	}

}
