package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A name that returns with a new address (memberlist issue 157), and a name that another
 * node tries to steal.
 */
class NameReclaimTests {

	private SimulatedCluster cluster = Memberlists.cluster(21);

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 10, 40, 200 })
	void aContainerThatRestartsWithAnotherAddressGetsItsNameBack(int secondsDown) {
		List<SimulatedMember> members = this.cluster.form(6);
		members.get(4).crash();
		this.cluster.advance(Duration.ofSeconds(secondsDown));
		SimulatedMember returned = this.cluster.start("m4");
		returned.join(members.get(0));
		this.cluster.await("the name has moved",
				() -> this.cluster.agreed() && addressEverywhere("m4", returned.address()), Duration.ofSeconds(60));
		assertThat(returned.memberlist().gossipMembers()).hasSize(6);
	}

	@Test
	void aClaimMadeOnlyOnceBeforeTheOldHolderWasDeclaredDeadIsHonored() {
		SimulatedCluster quiet = Memberlists.cluster(22, Memberlists::unassisted);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(quiet, "witness", a);
		ScriptedPeer old = ScriptedPeer.joined(quiet, "b", a);
		ScriptedPeer returned = new ScriptedPeer(quiet, "b");
		returned.tell(a, returned.alive(1));
		assertThat(a.memberlist().gossipMember("b").orElseThrow().address()).isEqualTo(old.address);
		quiet.advance(Duration.ofSeconds(20));
		witness.tell(a, witness.exited("b", 1));
		quiet.advance(Duration.ofMillis(4900));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
		// the old address is asked first
		old.acks = false;
		quiet.advance(Duration.ofMillis(700));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(a.memberlist().gossipMember("b").orElseThrow().address()).isEqualTo(returned.address);
	}

	@Test
	void aNameDoesNotMoveWhileItsHolderAnswersRegardlessOfGossip() {
		SimulatedCluster quiet = Memberlists.cluster(25, Memberlists::unassisted);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer.joined(quiet, "witness", a);
		ScriptedPeer holder = ScriptedPeer.joined(quiet, "b", a);
		ScriptedPeer thief = new ScriptedPeer(quiet, "b");
		thief.tell(a, new Message.Dead(1, "b", "b"));
		for (int second = 0; second < 60; second++) {
			thief.tell(a, thief.alive(9));
			quiet.advance(Duration.ofSeconds(1));
			assertThat(a.memberlist().gossipMember("b").orElseThrow().address()).isEqualTo(holder.address);
		}
		// and it is told what is said of it
		assertThat(holder.heard(Message.Dead.class)).contains(new Message.Dead(1, "b", "b"));
	}

	@Test
	void aClaimByANodeThatDoesNotAnswerIsNotHonored() {
		SimulatedCluster quiet = Memberlists.cluster(26, Memberlists::unassisted);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(quiet, "witness", a);
		ScriptedPeer holder = ScriptedPeer.joined(quiet, "b", a);
		ScriptedPeer former = new ScriptedPeer(quiet, "b");
		former.acks = false;
		former.tell(a, former.alive(1));
		holder.acks = false;
		witness.tell(a, witness.dead("b", 1));
		quiet.advance(Duration.ofMinutes(3));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void anOldClaimIsNotHonored() {
		SimulatedCluster quiet = Memberlists.cluster(23, Memberlists::unassisted);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(quiet, "witness", a);
		ScriptedPeer.joined(quiet, "b", a);
		ScriptedPeer returned = new ScriptedPeer(quiet, "b");
		returned.tell(a, returned.alive(1));
		quiet.advance(Duration.ofMinutes(5));
		witness.tell(a, witness.dead("b", 1));
		quiet.advance(Duration.ofSeconds(10));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void aHolderThatReturnsInTimeKeepsItsName() {
		SimulatedCluster quiet = Memberlists.cluster(24, Memberlists::unassisted);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(quiet, "witness", a);
		ScriptedPeer holder = ScriptedPeer.joined(quiet, "b", a);
		ScriptedPeer thief = new ScriptedPeer(quiet, "b");
		witness.tell(a, witness.dead("b", 1));
		thief.tell(a, thief.alive(9));
		quiet.advance(Duration.ofSeconds(3));
		holder.tell(a, holder.alive(2));
		quiet.advance(Duration.ofMinutes(1));
		assertThat(a.memberlist().gossipMember("b").orElseThrow().address()).isEqualTo(holder.address);
	}

	@RepeatedTest(20)
	void aForgedSelfLeaveDoesNotHandTheNameToAnotherAddress(RepetitionInfo repetition) {
		this.cluster = Memberlists.cluster(100 + repetition.getCurrentRepetition());
		List<SimulatedMember> members = this.cluster.form(8);
		ScriptedPeer thief = new ScriptedPeer(this.cluster, "m5");
		for (SimulatedMember member : members) {
			if (!member.name().equals("m5")) {
				thief.tell(member, new Message.Dead(1, "m5", "m5"), thief.alive(2));
			}
		}
		for (int second = 0; second < 60; second++) {
			this.cluster.advance(Duration.ofSeconds(1));
			assertThat(addressEverywhere("m5", members.get(5).address())).as("second " + second).isTrue();
		}
		assertThat(this.cluster.agreed()).isTrue();
	}

	@Test
	void aForgedFailureDoesNotHandTheNameToAnotherAddressEither() {
		List<SimulatedMember> members = this.cluster.form(8);
		ScriptedPeer thief = new ScriptedPeer(this.cluster, "m5");
		for (SimulatedMember member : members) {
			if (!member.name().equals("m5")) {
				thief.tell(member, new Message.Dead(1, "m5", "m1"), thief.alive(2));
			}
		}
		for (int second = 0; second < 60; second++) {
			this.cluster.advance(Duration.ofSeconds(1));
			assertThat(addressEverywhere("m5", members.get(5).address())).isTrue();
		}
		assertThat(this.cluster.agreed()).isTrue();
	}

	@Test
	void aForgedClaimOfALiveNameChangesNothing() {
		List<SimulatedMember> members = this.cluster.form(5);
		ScriptedPeer thief = new ScriptedPeer(this.cluster, "m2");
		for (int i = 0; i < 30; i++) {
			members.forEach((member) -> thief.tell(member, thief.alive(1000)));
			this.cluster.advance(Duration.ofSeconds(1));
		}
		assertThat(this.cluster.agreed()).isTrue();
		assertThat(addressEverywhere("m2", members.get(2).address())).isTrue();
		assertThat(members)
			.allSatisfy((member) -> assertThat(member.memberEvents("m2")).containsExactly(MemberChange.JOINED));
	}

	private boolean addressEverywhere(String name, InetSocketAddress address) {
		return this.cluster.running()
			.stream()
			.allMatch((member) -> member.memberlist()
				.gossipMember(name)
				.map(Member::address)
				.filter(address::equals)
				.isPresent());
	}

}
