package io.membership.gossip.internal.state;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What keeps a member from failing a suspect whose refutation it has not received. */
class MissedRefutationTests {

	private final SimulatedCluster cluster = Memberlists.cluster(1, Memberlists::unassisted);

	private final SimulatedMember a = this.cluster.start("a");

	@Test
	void aMemberOfALargeClusterPingsTheSuspectBeforeItsVerdict() {
		List<ScriptedPeer> peers = addPeers(60);
		List<ScriptedPeer> suspects = peers.subList(1, 21);
		suspects.forEach((suspect) -> peers.get(0).tell(this.a, peers.get(0).dead(suspect.name, 1)));
		for (int second = 0; second < 20; second++) {
			this.cluster.advance(Duration.ofSeconds(1));
			suspects.stream()
				.filter((suspect) -> !suspect.heard(Message.Ping.class).isEmpty())
				.forEach((suspect) -> suspect.tell(this.a, suspect.alive(2)));
		}
		assertThat(this.a.memberEvents()).noneMatch((event) -> event.type() == MemberChange.FAILED);
	}

	@Test
	void theMembersOfALargeClusterDoNotPingASuspectAtTheSameMoment() {
		List<SimulatedMember> members = this.cluster.form(60);
		ScriptedPeer suspect = ScriptedPeer.joined(this.cluster, "suspect", members.toArray(SimulatedMember[]::new));
		suspect.acks = false;
		members.forEach((member) -> suspect.send(member.address(), new Message.Suspect(1, "suspect", "other")));
		this.cluster.advance(Duration.ofSeconds(6));
		Map<Long, Long> pingsPerTenthOfASecond = suspect.heard.stream()
			.filter((heard) -> heard.message() instanceof Message.Ping)
			.collect(Collectors.groupingBy((heard) -> heard.at().toMillis() / 100, Collectors.counting()));
		assertThat(pingsPerTenthOfASecond.values()).isNotEmpty().allMatch((pings) -> pings < members.size() / 2);
	}

	@Test
	void aMemberThatWasPausedLearnsOfTheRefutationFromAPeer() {
		List<ScriptedPeer> peers = addPeers(2);
		ScriptedPeer witness = peers.get(0);
		ScriptedPeer suspect = peers.get(1);
		witness.tell(this.a, witness.suspect(suspect.name, 1));
		suspect.acks = false;
		witness.reachesOthers = true;
		witness.state = List.of(witness.entry(1, MemberStatus.ALIVE), suspect.entry(2, MemberStatus.ALIVE));
		this.a.pause(Duration.ofMinutes(1));
		this.cluster.advance(Duration.ofSeconds(70));
		assertThat(this.a.memberEvents(suspect.name)).containsExactly(MemberChange.JOINED, MemberChange.SUSPECTED,
				MemberChange.RECOVERED);
	}

	@Test
	void aSuspectThatAnswersAfterAPauseGetsTimeToRefuteButDoesNotStaySuspectForever() {
		ScriptedPeer suspect = addPeers(1).get(0);
		suspect.tell(this.a, new Message.Suspect(1, suspect.name, "other"));
		this.cluster.advance(Duration.ofSeconds(2));
		this.a.pause(Duration.ofMinutes(1));
		this.cluster.advance(Duration.ofSeconds(63));
		assertThat(this.a.statusOf(suspect.name)).isEqualTo(MemberStatus.SUSPECT);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.a.statusOf(suspect.name)).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void aMemberOfALargeClusterKeepsPingingSuspectsThatAnswerAndOnlyFourSilentOnes() {
		List<ScriptedPeer> peers = addPeers(40);
		peers.forEach((peer) -> peer.reachesOthers = true);
		List<ScriptedPeer> suspects = peers.subList(0, 10);
		for (int incarnation = 1; incarnation <= 3; incarnation++) {
			boolean answering = incarnation == 2;
			for (ScriptedPeer suspect : suspects) {
				suspect.tell(this.a, suspect.alive(incarnation),
						new Message.Suspect(incarnation, suspect.name, "other"));
				suspect.acks = answering;
				suspect.heard.clear();
			}
			this.cluster.advance(Duration.ofSeconds(10));
			assertThat(suspects).filteredOn((suspect) -> suspect.heard(Message.Ping.class).size() > 8)
				.hasSize(answering ? 10 : 4);
		}
	}

	@Test
	void aSuspectThatAnswersJustBeforeItsDeadlineGetsTimeToRefute() {
		List<ScriptedPeer> peers = addPeers(2);
		peers.get(0).reachesOthers = true;
		ScriptedPeer suspect = peers.get(1);
		suspect.acks = false;
		suspect.tell(this.a, new Message.Suspect(1, suspect.name, "other"));
		this.cluster.advance(Duration.ofMillis(3200));
		suspect.acks = true;
		this.cluster.advance(Duration.ofSeconds(4));
		assertThat(this.a.statusOf(suspect.name)).isEqualTo(MemberStatus.SUSPECT);
	}

	@Test
	void twoRemainingMembersShortenOnlyTheSuspicionsThatTheyShare() {
		List<ScriptedPeer> peers = addPeers(3);
		ScriptedPeer witness = peers.get(0);
		witness.tell(this.a, witness.suspect("p1", 1), witness.suspect("p2", 1), new Message.Suspect(1, "p2", "a"));
		this.cluster.advance(Duration.ofSeconds(6));
		assertThat(this.a.statusOf("p1")).isEqualTo(MemberStatus.SUSPECT);
		assertThat(this.a.statusOf("p2")).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void anIsolatedMemberHoldsItsOwnVerdictsWhileItAssumesALocalFault() {
		for (ScriptedPeer peer : addPeers(9)) {
			this.cluster.simulation().network().cut(this.a.address(), peer.address);
		}
		this.cluster.advance(Duration.ofSeconds(35));
		assertThat(this.a.memberEvents()).map(MemberlistEvent::type)
			.contains(MemberChange.SUSPECTED)
			.doesNotContain(MemberChange.FAILED);
	}

	private List<ScriptedPeer> addPeers(int count) {
		return IntStream.range(0, count).mapToObj((i) -> ScriptedPeer.joined(this.cluster, "p" + i, this.a)).toList();
	}

}
