package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The messages that wait for the application's alive delegate. */
class AliveGateTests {

	private final SimulatedCluster cluster = Memberlists.cluster(1, Memberlists::quiet);

	private final List<Member> asked = new ArrayList<>();

	private final SimulatedMember a = this.cluster.startMemberlist("a", this.cluster.simulation().nextAddress(),
			(config) -> config, Delegates.none().withAlive((member) -> {
				this.asked.add(member);
				return (member.name().equals("b") && member.address().getPort() == 9000) ? null : "unknown";
			}));

	private final ScriptedPeer b = new ScriptedPeer(this.cluster, "b", new InetSocketAddress("10.0.9.9", 9000), "");

	@Test
	void anUpdateThatArrivesWhileTheDelegateRunsIsAppliedAfterward() {
		this.b.tell(this.a, this.b.alive(1), this.b.alive(2, new byte[] { 7 }));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().metadata()).containsExactly(7);
		assertThat(this.asked).map(Member::address).containsExactly(this.b.address, this.b.address);
	}

	@Test
	void theMessagesThatWaitForOneDecisionAreLimited() {
		this.a.faults().stickBlocking(Duration.ofSeconds(1));
		IntStream.rangeClosed(1, 70).forEach((incarnation) -> this.b.tell(this.a, this.b.alive(incarnation)));
		assertThat(drops(GossipDrop.APPLICATION_QUEUE_FULL)).isEqualTo(70 - 1 - 64);
	}

	@Test
	void aFloodOfNewNamesIsLimitedAndDoesNotBlockLaterMembers() {
		this.a.faults().stickBlocking(Duration.ofSeconds(1));
		for (int first = 0; first < 4100; first += 100) {
			this.b.tell(this.a,
					IntStream.range(first, first + 100)
						.mapToObj((i) -> ScriptedPeer.alive("n" + i, 1, this.b.address, new byte[0], ScriptedPeer.VSN))
						.toArray(Message[]::new));
		}
		assertThat(drops(GossipDrop.APPLICATION_QUEUE_FULL)).isEqualTo(4100 - 4096);
		this.cluster.advance(Duration.ofSeconds(30));
		this.b.tell(this.a, this.b.alive(1));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void invalidMessagesAreCountedAndDoNotReachTheDelegate() {
		this.b.tell(this.a, ScriptedPeer.alive("b", 1, this.b.address, new byte[0], new byte[1]),
				new Message.Alive(1, "b", new byte[4], 1, null, ScriptedPeer.VSN));
		this.b.exchange(this.a, true, this.b.entry(1, MemberStatus.ALIVE).withState(9, 1));
		assertThat(List.<DropReason>of(WireDrop.VERSION_INVALID, GossipDrop.ADDRESS_NOT_ALLOWED, WireDrop.MALFORMED))
			.map(this::drops)
			.containsOnly(1L);
		assertThat(this.asked).isEmpty();
	}

	@Test
	@Verifies("security-bounded-queues")
	void anOversizedMessageDoesNotWaitForTheDelegate() {
		this.b.tell(this.a, ScriptedPeer.alive("x".repeat(256), 1, this.b.address, new byte[0], ScriptedPeer.VSN),
				this.b.alive(1, new byte[513]));
		assertThat(this.asked).isEmpty();
		assertThat(List.of(GossipDrop.NAME_INVALID, GossipDrop.METADATA_TOO_LARGE)).map(this::drops).containsOnly(1L);
		assertThat(this.a.memberlist().gossipMembers()).hasSize(1);
	}

	@Test
	void aRejectedNodeCannotTakeOverTheNameOfAListedMember() {
		this.b.tell(this.a, this.b.alive(5));
		ScriptedPeer rejected = new ScriptedPeer(this.cluster, "b", new InetSocketAddress("10.0.9.8", 9001), "");
		rejected.tell(this.a, rejected.alive(1));
		this.cluster.simulation().node(this.b.address).crash();
		rejected.tell(this.a, new Message.Dead(5, "b", "b"));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.a.memberEvents()).noneMatch((event) -> event.member().address().equals(rejected.address));
		assertThat(this.asked).map(Member::address).contains(rejected.address);
	}

	private long drops(DropReason reason) {
		return InternalMemberlist.of(this.a.memberlist()).metrics().drops(reason);
	}

}
