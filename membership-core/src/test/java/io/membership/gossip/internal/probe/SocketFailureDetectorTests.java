package io.membership.gossip.internal.probe;

import java.time.Duration;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The connections with which members watch each other's processes. */
class SocketFailureDetectorTests {

	private final SimulatedCluster cluster = Memberlists.cluster(6, Memberlists::unassisted);

	@Test
	void eachMemberWatchesAFewOthersAndRenewsTheConnectionsEveryThreeMinutes() {
		List<SimulatedMember> members = settled(8);
		long opened = this.cluster.simulation().network().traffic(members.get(0).address()).framesSent();
		this.cluster.advance(Duration.ofSeconds(180));
		assertThat(this.cluster.simulation().network().traffic(members.get(0).address()).framesSent() - opened)
			.as("two requests and two replies for each neighbor")
			.isEqualTo(4 * SocketFailureDetector.WATCHERS_PER_MEMBER);
	}

	@Test
	void theRingClosesAfterEachCrash() {
		for (SimulatedMember member : settled(7).subList(1, 7)) {
			crashAndExpectTheVerdict(member);
			this.cluster.advance(Duration.ofSeconds(2));
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 50, 2000 })
	void eachRunOfACrashLoopIsWatchedFromItsFirstSecond(int downMillis) {
		List<SimulatedMember> members = settled(8);
		SimulatedMember looping = members.get(7);
		looping.crash();
		for (int run = 0; run < 10; run++) {
			this.cluster.advance(Duration.ofMillis(downMillis));
			this.cluster.await(looping.start().join(members.get(0)));
			// Gossip can miss a member, which could then not confirm the exit of this
			// run.
			looping.memberlist().updateMetadata(new byte[] { (byte) run });
			this.cluster.advance(Duration.ofMillis(990));
			crashAndExpectTheVerdict(looping);
		}
	}

	@Test
	void aRunThatReplacesAnotherUnnoticedIsWatched() {
		List<SimulatedMember> members = settled(4);
		members.get(3).crash();
		members.get(3).start().join(members.get(0));
		this.cluster.advance(Duration.ofSeconds(1));
		crashAndExpectTheVerdict(members.get(3));
	}

	@Test
	void aWatcherThatWasPausedDuringARestartDoesNotAccuseTheNewRun() {
		List<SimulatedMember> members = settled(4);
		members.get(1).pause(Duration.ofSeconds(2));
		members.get(3).crash();
		members.get(3).start().join(members.get(0));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(members.subList(0, 3)).allSatisfy((member) -> assertThat(member.memberEvents("m3"))
			.containsExactly(MemberChange.JOINED, MemberChange.FAILED, MemberChange.JOINED));
	}

	@Test
	void aLiveMemberThatCannotBeWatchedIsReportedAndRetriedWithBackoff() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer b = new ScriptedPeer(this.cluster, "b");
		b.tell(a, new Message.Alive(1, "b", b.address.getAddress().getAddress(), b.address.getPort(), null,
				ScriptedPeer.VSN, Message.Alive.CAPABILITY_EXIT_WATCH, 1));
		ScriptedPeer plain = ScriptedPeer.joined(this.cluster, "plain", a);
		this.cluster.advance(Duration.ofSeconds(70));
		assertThat(b.heard(ExtensionMessage.class)).hasSizeBetween(20, 32);
		assertThat(plain.heard(ExtensionMessage.class)).isEmpty();
		assertThat(a.memberEvents("b")).containsExactly(MemberChange.JOINED);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(GossipDrop.WATCH_FAILED)).isPositive();
		assertThat(this.cluster.await(a.memberlist().diagnose()).findings())
			.anyMatch((finding) -> finding.problem().contains("cannot be watched"));
	}

	@Test
	void aMemberThatMissedTheVerdictLearnsOfTheExitByPushPull() {
		List<SimulatedMember> members = settled(4);
		SimulatedMember isolated = members.get(0);
		this.cluster.simulation().network().partition(List.of(isolated.address()));
		members.get(3).crash();
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(isolated.memberlist().gossipMember("m3")).get()
			.returns(MemberStatus.FAILED, Member::status)
			.returns(false, Member::failureConfirmed);
		this.cluster.simulation().network().heal();
		this.cluster.await(isolated.join(members.get(1)));
		assertThat(isolated.memberlist().gossipMember("m3")).get().returns(true, Member::failureConfirmed);
		assertThat(isolated.memberEvents("m3")).containsOnlyOnce(MemberChange.FAILED);
	}

	@Test
	@Verifies("members-confirmed-failure")
	void theExitOfAnotherRunConfirmsNothing() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer b = new ScriptedPeer(this.cluster, "b");
		b.tell(a, new Message.Alive(1, "b", b.address.getAddress().getAddress(), b.address.getPort(), null,
				ScriptedPeer.VSN, 0, 8));
		b.tell(a, new Message.Dead(1, "b", "c", 7));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
		b.tell(a, new Message.Dead(1, "b", "c", 8));
		assertThat(a.memberlist().gossipMember("b")).get().returns(true, Member::failureConfirmed);
		b.tell(a, b.alive(2));
		b.tell(a, b.suspect("b", 2), new Message.Dead(2, "b", "c"));
		b.acks = false;
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(a.memberlist().gossipMember("b")).get()
			.returns(MemberStatus.FAILED, Member::status)
			.returns(false, Member::failureConfirmed);
	}

	private List<SimulatedMember> settled(int size) {
		List<SimulatedMember> members = this.cluster.form(size);
		this.cluster.advance(Duration.ofSeconds(5));
		return members;
	}

	private void crashAndExpectTheVerdict(SimulatedMember member) {
		member.crash();
		this.cluster.advance(Duration.ofMillis(90));
		assertThat(Memberlists.everyoneSees(this.cluster, member.name(), MemberStatus.ALIVE))
			.as("while a restarted process may still answer")
			.isTrue();
		this.cluster.advance(Duration.ofMillis(30));
		assertThat(this.cluster.running())
			.allSatisfy((other) -> assertThat(other.memberlist().gossipMember(member.name())).get()
				.returns(MemberStatus.FAILED, Member::status)
				.returns(true, Member::failureConfirmed));
	}

}
