package io.membership.gossip.internal.probe;

import java.time.Duration;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistMetrics;
import io.membership.gossip.MemberlistMetrics.Direction;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.wire.Message;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The connections with which members watch each other's processes. */
class SocketFailureDetectorTests {

	private final SimulatedCluster cluster = Memberlists.cluster(6,
			(config) -> Memberlists.unassisted(config).withTransport((transport) -> transport.withStrictSource(true)));

	@Test
	void eachMemberKeepsTwoConnectionsAndRenewsThemEveryFiveMinutes() {
		List<SimulatedMember> members = settled(5);
		MemberlistMetrics metrics = members.get(0).memberlist().metrics();
		long opened = metrics.streams(Direction.OUT);
		long accepted = metrics.streams(Direction.IN);
		this.cluster.advance(Duration.ofSeconds(305));
		assertThat(metrics.streams(Direction.OUT) - opened).isEqualTo(SocketFailureDetector.WATCHERS);
		assertThat(metrics.streams(Direction.IN) - accepted).isEqualTo(SocketFailureDetector.WATCHERS);
	}

	@Test
	void theRingClosesAfterEachCrash() {
		for (SimulatedMember member : settled(7).subList(1, 7)) {
			crashAndExpectTheVerdict(member);
			this.cluster.advance(Duration.ofSeconds(2));
		}
	}

	@Test
	void aMemberThatHasReturnedIsWatchedAgain() {
		List<SimulatedMember> members = settled(4);
		crashAndExpectTheVerdict(members.get(3));
		SimulatedMember returned = this.cluster.startMemberlist("m3", members.get(3).address(), (config) -> config,
				Delegates.none());
		returned.join(members.get(0));
		this.cluster.advance(Duration.ofSeconds(32));
		crashAndExpectTheVerdict(returned);
	}

	@Test
	void aMemberThatHasLeftStillWaitsForASecondAccuser() {
		List<SimulatedMember> members = settled(3);
		SimulatedMember left = members.get(0);
		this.cluster.await(left.memberlist().leave(Duration.ofSeconds(1)));
		members.get(1).pause(Duration.ofSeconds(2));
		members.get(2).crash();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(left.statusOf("m2")).isEqualTo(MemberStatus.SUSPECT);
	}

	/** A NAT that has dropped a connection does not pass on its end either. */
	@Test
	void aWatcherWithoutAConnectionLooksWhenAnotherMemberAccuses() {
		List<SimulatedMember> members = settled(2);
		SimulatedMember late = this.cluster.start("late");
		late.join(members.get(0));
		this.cluster.advance(Duration.ofMillis(20));
		members.get(1).crash();
		this.cluster.await("two looks, one after the other",
				() -> Memberlists.everyoneSees(this.cluster, "m1", MemberStatus.FAILED), Duration.ofMillis(250));
	}

	@Test
	void aMemberThatClosesTheConnectionButAnswersIsLeftAloneForAWhile() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer b = new ScriptedPeer(this.cluster, "b");
		b.tell(a, new Message.Alive(1, "b", b.address.getAddress().getAddress(), b.address.getPort(), null,
				ScriptedPeer.VSN, Message.Alive.EXIT_WATCH, 1));
		ScriptedPeer plain = ScriptedPeer.joined(this.cluster, "plain", a);
		this.cluster.advance(Duration.ofSeconds(70));
		assertThat(b.heard(Message.Extension.class)).hasSize(3)
			.allMatch((request) -> request.kind() == Message.Extension.Kind.WATCH);
		assertThat(plain.heard(Message.Extension.class)).isEmpty();
		assertThat(a.memberEvents("b")).containsExactly(MemberChange.JOINED);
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
			.as("before the second look")
			.isTrue();
		this.cluster.advance(Duration.ofMillis(30));
		assertThat(Memberlists.everyoneSees(this.cluster, member.name(), MemberStatus.FAILED)).as("after it").isTrue();
	}

}
