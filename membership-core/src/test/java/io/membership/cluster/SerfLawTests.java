package io.membership.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.MemberStatus;
import io.membership.cluster.internal.base.LamportClock;
import io.membership.cluster.internal.config.DefaultClusterConfig;
import io.membership.cluster.internal.members.IntentBuffer;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.UserDelegate;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What holds for every merge of Serf's layer, whatever a hostile member says: a bad
 * record is refused alone, a member can outbid what others have accepted about it, and no
 * decision is final.
 */
class SerfLawTests {

	@Property(tries = 20)
	@Tag("ci")
	void aMemberIsAuthoritativeAboutItselfAndItsUpdatesStillArrive(FuzzedDataProvider data) throws Exception {
		Draw draw = new Draw(data);
		World world = new World();
		for (int i = 0; i < 6; i++) {
			world.lie(draw.between(0, 2), lie(draw));
			world.simulation.runFor(Duration.ofMillis(draw.between(0, 3000)));
		}
		world.awaitAsserted(() -> world.assertAllSee("n1", MemberStatus.ALIVE), 120);
		// The lies spread by gossip, but a jump of a clock only by push/pull, whose
		// peers are random.
		world.run(180);
		world.awaitAsserted(world::assertClocksAgree, 3600);
		world.nodes.forEach(SimulatedMember::clearEvents);
		world.finish(world.node(1).cluster().publish("real", new byte[0], false));
		world.awaitAsserted(() -> world.nodes.forEach((node) -> assertThat(node.userEvents()).contains("real=")), 60);
		world.nodes.forEach(ClusterScenario::answerWithName);
		QueryRequest request = QueryRequest.of("who", new byte[0]);
		assertThat(
				world.finish(world.node(1).cluster().query(request, new ClusterScenario.Answers()).result()).answers())
			.hasSize(3);

		world.finish(world.node(1).cluster().leave());
		world.finish(world.node(1).cluster().shutdown());
		world.nodes.remove(1);
		world.awaitAsserted(() -> world.assertAllSee("n1", MemberStatus.LEFT), 60);
	}

	@Property(tries = 40)
	@Tag("ci")
	void aBadRecordInAStateDoesNotAffectTheOthers(FuzzedDataProvider data) throws Exception {
		Draw draw = new Draw(data);
		World world = new World();
		List<SerfMessage.EventSlot> events = draw.list(5,
				() -> new SerfMessage.EventSlot(draw.bool() ? draw.between(0, 100) : draw.u64() | 1L << 60,
						draw.list(3, () -> new SerfMessage.Event(draw.text(3000), draw.bytes(3000), 0))));
		events.add(draw.between(0, events.size()),
				new SerfMessage.EventSlot(50, List.of(new SerfMessage.Event("good", new byte[0], 0))));
		Map<String, Long> times = new HashMap<>(draw.map(5, () -> draw.text(400), draw::u64));
		times.put("n1", 60L);
		world.lie(0,
				new SerfMessage.PushPull(draw.u64(), times, draw.list(5, () -> draw.text(400)), 0, events, draw.u64()));
		world.awaitAsserted(() -> assertThat(world.node(0).userEvents()).contains("good="), 30);
		assertThat(world.node(0).view("n1").orElseThrow().status()).isEqualTo(MemberStatus.ALIVE);
	}

	@Property
	void reorderedAndDuplicateIntentsLeadToTheSameState(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		List<SerfMessage> heard = draw.list(20, () -> {
			long time = draw.between(1, 50);
			String name = "n" + draw.between(0, 2);
			// a member gives each of its intents a time of its own
			return (time % 2 == 0) ? new SerfMessage.Leave(time, name, false) : new SerfMessage.Join(time, name);
		});
		List<SerfMessage> again = new ArrayList<>(heard);
		again.addAll(heard.subList(0, draw.between(0, heard.size())));
		assertThat(intents(draw.shuffled(again))).isEqualTo(intents(heard));
	}

	private static Map<String, IntentBuffer.Intent> intents(List<SerfMessage> heard) {
		IntentBuffer buffer = new IntentBuffer(new MemoryBudget(1L << 30).share(MemoryBudget.Use.INTENTS));
		Map<String, IntentBuffer.Intent> latest = new HashMap<>();
		for (SerfMessage message : heard) {
			if (message instanceof SerfMessage.Leave leave) {
				buffer.store(IntentBuffer.Type.LEAVE, leave.node(), leave.ltime(), 0);
				latest.put(leave.node(), buffer.get(leave.node()));
			}
			else if (message instanceof SerfMessage.Join join) {
				buffer.store(IntentBuffer.Type.JOIN, join.node(), join.ltime(), 0);
				latest.put(join.node(), buffer.get(join.node()));
			}
		}
		return latest;
	}

	private static SerfMessage lie(Draw draw) {
		String name = draw.oneOf(List.of("n1", "n1", "n0", "ghost"));
		return switch (draw.between(0, 4)) {
			case 0 -> new SerfMessage.Leave(time(draw), name, draw.bool());
			case 1 -> new SerfMessage.Join(time(draw), name);
			case 2 -> new SerfMessage.UserEvent(time(draw), "forged", draw.bytes(10), draw.bool());
			default ->
				new SerfMessage.PushPull(time(draw), Map.of(name, time(draw)), draw.bool() ? List.of(name) : List.of(),
						time(draw), draw.list(3, () -> new SerfMessage.EventSlot(time(draw),
								List.of(new SerfMessage.Event("forged", new byte[0], 0)))),
						time(draw));
		};
	}

	private static long time(Draw draw) {
		return switch (draw.between(0, 3)) {
			case 0 -> draw.u64();
			case 1 -> LamportClock.BASE_PLAUSIBILITY_LIMIT + draw.between(-2, 2);
			case 2 -> draw.between(0L, 2 * LamportClock.MAX_JUMP);
			default -> draw.between(0, 100);
		};
	}

	/** Three members, and one of gossip only that says anything in Serf's part. */
	private static final class World extends ClusterScenario {

		private final Memberlist liar;

		private byte[] state = new byte[0];

		World() {
			form(3);
			this.liar = this.world.startMemberlist("liar", this.simulation.nextAddress(),
					(config) -> config
						.withVersions((versions) -> versions.withDelegateMin(DefaultClusterConfig.PROTOCOL_MIN)
							.withDelegateMax(DefaultClusterConfig.PROTOCOL_MAX)
							.withDelegateCurrent(DefaultClusterConfig.PROTOCOL_MAX)),
					Delegates.none().withUser(new UserDelegate() {

						@Override
						public byte[] localState(boolean join) {
							return World.this.state;
						}

					}))
				.memberlist();
			assertThat(finish(this.liar.join(List.of(node(0).joinAddress()))).reached()).isEqualTo(1);
			run(2);
		}

		void lie(int to, SerfMessage message) {
			if (message instanceof SerfMessage.PushPull) {
				this.state = SerfCodec.encode(message);
				finish(this.liar.join(List.of(node(to).joinAddress())));
				this.state = new byte[0];
			}
			else {
				finish(this.liar.sendReliable(node(to).address(), SerfCodec.encode(message)));
			}
		}

		void assertClocksAgree() {
			List<List<Long>> clocks = this.nodes.stream()
				.map((node) -> InternalCluster.of(node.cluster()).stats())
				.map((stats) -> List.of(stats.memberTime(), stats.eventTime(), stats.queryTime()))
				.toList();
			assertThat(clocks).containsOnly(clocks.getFirst());
		}

		void assertAllSee(String name, MemberStatus status) {
			assertThat(this.nodes).map((node) -> node.statusOf(name)).containsOnly(status);
		}

	}

}
