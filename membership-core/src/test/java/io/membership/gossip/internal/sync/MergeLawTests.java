package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.rules.Incarnations;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What holds for every merge of gossip: a bad record is refused alone, and a member can
 * outbid whatever others have accepted about it.
 */
class MergeLawTests {

	private static final List<byte[]> VERSIONS = List.of(ScriptedPeer.VSN, new byte[] { 1, 5, 9, 0, 0, 0 },
			new byte[] { 1, 5, 2, 3, 4, 9 }, new byte[] { 5, 5, 5, 0, 0, 0 }, new byte[0], new byte[] { 1, 5, 2 });

	private static final List<Integer> EXTENSIONS = List.of(0, Message.Alive.CAPABILITY_RECIPIENT_CHECK,
			Message.Alive.CAPABILITY_EXIT_WATCH, 0xffff);

	@Property(tries = 30)
	void aMemberIsAuthoritativeAboutItself(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		SimulatedCluster cluster = Memberlists.cluster(5);
		List<SimulatedMember> members = cluster.form(3);
		ScriptedPeer liar = new ScriptedPeer(cluster, "liar");
		InetSocketAddress free = cluster.simulation().nextAddress();
		for (int i = 0; i < 6; i++) {
			SimulatedMember to = members.get(draw.between(0, 2));
			Message.NodeState lie = draw.bool() ? lie(draw, "m1", members.get(1).address()) : lie(draw, "late", free);
			if (draw.bool()) {
				liar.exchange(to, draw.bool(), lie);
			}
			else {
				liar.tell(to, message(lie));
			}
			cluster.advance(Duration.ofMillis(draw.between(0, 5000)));
		}
		SimulatedMember late = cluster.startMemberlist("late", free, (config) -> config, Delegates.none());
		late.join(members.get(0));
		cluster.await("all agree", cluster::agreed, Duration.ofMinutes(3));
		for (SimulatedMember spokenOf : List.of(members.get(1), late)) {
			cluster.await(spokenOf.memberlist().updateMetadata(new byte[] { 1, 2, 3 }));
			cluster.await("the metadata of " + spokenOf.name() + " is known to all",
					() -> isKnownToAll(cluster, spokenOf.name(), new byte[] { 1, 2, 3 }), Duration.ofMinutes(2));
		}
	}

	@Property(tries = 200)
	void aBadRecordInAnExchangeDoesNotAffectTheOthers(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		SimulatedCluster cluster = Memberlists.cluster(6, Memberlists::quiet);
		SimulatedMember member = cluster.start("a");
		ScriptedPeer good = new ScriptedPeer(cluster, "good");
		List<Message.NodeState> nodes = draw.list(10,
				() -> new Message.NodeState(draw.text(300), draw.orNull(() -> draw.bytes(17)), draw.between(0, 65535),
						draw.orNull(() -> draw.bytes(600)), draw.u32(), draw.between(-1, 5),
						draw.orNull(() -> draw.oneOf(VERSIONS))));
		nodes.add(draw.between(0, nodes.size()), good.entry(1, MemberStatus.ALIVE));
		good.exchange(member, draw.bool(), nodes.toArray(Message.NodeState[]::new));
		assertThat(member.statusOf("good")).isEqualTo(MemberStatus.ALIVE);
	}

	/** The name is announced before its holder starts. */
	@ParameterizedTest
	@ValueSource(longs = { Incarnations.RESERVED_RANGE_START - 1, Incarnations.RESERVED_RANGE_START,
			Incarnations.MAX - 1, Incarnations.MAX })
	void aMemberThatWasAnnouncedBeforeItStartedIsKnownWithItsActualState(long incarnation) {
		SimulatedCluster cluster = Memberlists.cluster(7);
		List<SimulatedMember> members = cluster.form(4);
		ScriptedPeer liar = new ScriptedPeer(cluster, "liar");
		InetSocketAddress free = cluster.simulation().nextAddress();
		SimulatedMember late = cluster.startMemberlist("late", free, (config) -> config, Delegates.none());
		liar.tell(members.get(2), ScriptedPeer.alive("late", incarnation, free, new byte[] { 66 }, ScriptedPeer.VSN));
		cluster.advance(Duration.ofSeconds(1));
		late.join(members.get(0));
		cluster.await(late.memberlist().updateMetadata(new byte[] { 1, 2, 3 }));
		cluster.await("the newcomer is known as it is",
				() -> cluster.agreed() && isKnownToAll(cluster, "late", new byte[] { 1, 2, 3 }),
				Duration.ofSeconds(60));
	}

	/** One member hears the accusation and gossips it; the refutation overtakes it. */
	@Test
	void aRefutationWithAReservedIncarnationIsAcceptedByMembersThatMissedTheAccusation() {
		SimulatedCluster cluster = Memberlists.cluster(8);
		List<SimulatedMember> members = cluster.form(4);
		ScriptedPeer liar = new ScriptedPeer(cluster, "liar");
		liar.tell(members.get(3), new Message.Suspect(Incarnations.RESERVED_RANGE_START - 1, "m3", "liar"));
		cluster.await(members.get(3).memberlist().updateMetadata(new byte[] { 1, 2, 3 }));
		cluster.await("all know the accused as it is",
				() -> cluster.agreed() && isKnownToAll(cluster, "m3", new byte[] { 1, 2, 3 }), Duration.ofSeconds(90));
		SimulatedMember late = cluster.start("late");
		late.join(members.get(0));
		cluster.await("a newcomer knows it, too",
				() -> cluster.agreed() && isKnownToAll(cluster, "m3", new byte[] { 1, 2, 3 }), Duration.ofSeconds(90));
	}

	@Test
	void aMemberThatWasPushedToTheLastIncarnationStartsOverAndIsAccepted() {
		SimulatedCluster cluster = Memberlists.cluster(9);
		List<SimulatedMember> members = cluster.form(4);
		ScriptedPeer liar = new ScriptedPeer(cluster, "liar");
		liar.tell(members.get(3), new Message.Suspect(Incarnations.RESERVED_RANGE_START - 1, "m3", "liar"));
		while (members.get(3).memberlist().localMember().incarnation() >= Incarnations.RESERVED_RANGE_START) {
			long next = members.get(3).memberlist().localMember().incarnation() + 1024;
			liar.tell(members.get(3), new Message.Suspect(Math.min(next, Incarnations.MAX), "m3", "liar"));
		}
		cluster.await(members.get(3).memberlist().updateMetadata(new byte[] { 1, 2, 3 }));
		cluster.await("all know the accused as it is",
				() -> cluster.agreed() && isKnownToAll(cluster, "m3", new byte[] { 1, 2, 3 }), Duration.ofSeconds(90));
	}

	/** No exchange starts during a merge, and nothing else would repeat the report. */
	@Test
	void anIncarnationResetThatIsLearnedByPushPullIsVerified() {
		SimulatedCluster cluster = Memberlists.cluster(9, Memberlists::unassisted);
		SimulatedMember member = cluster.start("member");
		ScriptedPeer peer = ScriptedPeer.joined(cluster, "peer", member);
		ScriptedPeer witness = ScriptedPeer.joined(cluster, "witness", member);
		for (long incarnation : new long[] { Incarnations.MAX, 2 }) {
			peer.state = List.of(peer.entry(incarnation, MemberStatus.ALIVE));
			witness.exchange(member, false, peer.entry(incarnation, MemberStatus.ALIVE));
			cluster.advance(Duration.ofSeconds(10));
			assertThat(member.memberlist().gossipMember("peer").orElseThrow().incarnation()).isEqualTo(incarnation);
		}
		assertThat(peer.heard(Message.PushPull.class)).hasSize(2);
	}

	private static Message.NodeState lie(Draw draw, String name, InetSocketAddress address) {
		long incarnation = switch (draw.between(0, 4)) {
			case 0 -> Incarnations.MAX - draw.between(0, 1);
			case 1 -> Incarnations.RESERVED_RANGE_START + draw.between(-2, 2);
			case 2 -> draw.between(1, 5);
			default -> draw.u32();
		};
		return new Message.NodeState(name, address.getAddress().getAddress(), address.getPort(), draw.bytes(20),
				incarnation, draw.between(0, 3), draw.oneOf(VERSIONS), draw.oneOf(EXTENSIONS), draw.between(0, 2));
	}

	private static Message message(Message.NodeState state) {
		return switch (state.state()) {
			case 0 -> new Message.Alive(state.incarnation(), state.name(), state.addr(), state.port(), state.meta(),
					state.vsn(), state.extensions(), state.run());
			case 1 -> new Message.Suspect(state.incarnation(), state.name(), "liar");
			case 2 -> new Message.Dead(state.incarnation(), state.name(), "liar");
			default -> new Message.Dead(state.incarnation(), state.name(), state.name());
		};
	}

	private static boolean isKnownToAll(SimulatedCluster cluster, String name, byte[] metadata) {
		return cluster.running()
			.stream()
			.allMatch((member) -> member.memberlist()
				.gossipMember(name)
				.filter((known) -> Arrays.equals(known.metadata(), metadata))
				.isPresent())
				&& cluster.running().stream().map((member) -> extensions(member, name)).distinct().count() == 1;
	}

	private static int extensions(SimulatedMember member, String name) {
		return ((DefaultMemberlist) member.memberlist()).core().parts().table.get(name).state().extensions();
	}

}
