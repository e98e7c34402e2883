package io.membership.gossip.internal.send;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.gossip.Broadcast;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistListener;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.gossip.Memberlists;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** How an application on memberlist's protocol reaches all members. */
class UserBroadcastsTests {

	private final SimulatedCluster cluster = Memberlists.cluster(11);

	private final List<String> finished = new ArrayList<>();

	/** The memory of each member; 0 for the default. */
	private long limit;

	@Test
	void aDirectBroadcastTakesOneHopAndAboutTwoPacketsForEachMember() {
		List<SimulatedMember> members = form(50, 0, true);
		long idle = packetsOf(() -> run(10));
		long packets = packetsOf(() -> {
			for (int i = 0; i < 10; i++) {
				members.get(i).memberlist().broadcastDirect(Broadcast.unique(message(i)));
				this.cluster.advance(Duration.ofMillis(5));
				assertThat(numbers(members.get(49))).contains(i);
				this.cluster.advance(Duration.ofMillis(995));
			}
		});
		assertThat((packets - idle) / (10.0 * 49)).isBetween(2.0, 2.5);
		assertThat(members.subList(10, 50)).allSatisfy((member) -> assertThat(numbers(member)).isEqualTo(upTo(10)));
		assertThat(numbers(members.get(0))).doesNotContain(0);
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0.01, 0.05, 0.2 })
	void eachMemberGetsEachMessageOnceAndInOrderDespiteLossAndDuplicates(double loss) {
		List<SimulatedMember> members = form(20, 0, false);
		this.cluster.simulation()
			.network()
			.conditions(LinkConditions.GOOD.withLoss(loss)
				.withDuplication(0.05)
				.withLatency(Duration.ofMillis(1), Duration.ofMillis(40)));
		for (int i = 0; i < 100; i++) {
			members.get(0).memberlist().broadcastDirect(Broadcast.unique(message(i)));
			this.cluster.advance(Duration.ofMillis(50));
		}
		run(15);
		assertThat(members.subList(1, 20)).allSatisfy((member) -> assertThat(numbers(member)).isEqualTo(upTo(100)));
	}

	@Test
	void theSameBytesArriveAsOftenAsMembersSendThemDirectly() {
		List<SimulatedMember> members = form(3, 0, false);
		for (int sender : new int[] { 0, 0, 1 }) {
			members.get(sender).memberlist().broadcastDirect(Broadcast.unique(message(7)));
			this.cluster.advance(Duration.ofMillis(10));
		}
		assertThat(numbers(members.get(2))).containsExactly(7, 7, 7);
	}

	@Test
	void inAMixedClusterOnlyTheMembersWithoutDirectBroadcastGetGossip() {
		List<SimulatedMember> members = form(30, 3, false);
		members.get(0).memberlist().broadcastDirect(Broadcast.unique(message(1), () -> this.finished.add("sent")));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(members.subList(1, 33)).allSatisfy((member) -> assertThat(numbers(member)).containsOnly(1));
		assertThat(this.finished).isEmpty();
		run(5);
		assertThat(members.subList(1, 30)).allSatisfy((member) -> assertThat(numbers(member)).containsExactly(1));
		assertThat(this.finished).containsExactly("sent");
	}

	@Test
	void inAMixedClusterRelaysAreGossipedAndReachEveryMember() {
		List<SimulatedMember> members = form(10, 30, true);
		long before = transmits();
		members.get(0).memberlist().broadcastDirect(Broadcast.unique(message(1)));
		run(5);
		assertThat(members.subList(1, 40)).allSatisfy((member) -> assertThat(numbers(member)).contains(1));
		assertThat(transmits() - before).as("about eight by each member, as with gossip alone")
			.isBetween(8L * 30, 8L * 44);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void aDirectBroadcastAfterALeaveReachesTheOnlyMemberWithoutDirectBroadcast(int with) {
		List<SimulatedMember> members = form(with, 1, false);
		this.cluster.await(members.get(0).memberlist().leave(Duration.ofSeconds(5)));
		members.get(0).memberlist().broadcastDirect(Broadcast.unique(message(1)));
		run(2);
		assertThat(members.subList(1, with + 1)).allSatisfy((member) -> assertThat(numbers(member)).contains(1));
	}

	@Test
	void aMemberThatHasLeftStillRelaysToTheOnlyMemberWithoutDirectBroadcast() {
		List<SimulatedMember> members = form(2, 1, false);
		members.get(0).memberlist().broadcastDirect(Broadcast.unique(message(1)));
		this.cluster.simulation().network().cut(members.get(0).address(), members.get(2).address());
		// the message is under way while its receiver leaves
		members.get(1).memberlist().leave(Duration.ofSeconds(5));
		this.cluster.advance(Duration.ofMillis(10));
		members.get(1).memberlist().broadcast(Broadcast.unique(message(1)));
		run(2);
		assertThat(numbers(members.get(2))).contains(1);
	}

	@Test
	void aMemberThatHasDirectBroadcastSwitchedOffGossipsToAll() {
		List<SimulatedMember> members = form(2, 1, false);
		members.get(2).memberlist().broadcastDirect(Broadcast.unique(message(1)));
		run(2);
		assertThat(members.subList(0, 2)).allSatisfy((member) -> assertThat(numbers(member)).containsExactly(1, 1));
	}

	@Test
	void aDirectBroadcastReplacesTheWaitingBroadcastOfItsNameAndFinishesWhenItIsSent() {
		List<SimulatedMember> members = form(3, 0, false);
		Memberlist sender = members.get(0).memberlist();
		sender.broadcast(named("price", 1));
		sender.broadcast(named("stock", 2));
		sender.broadcastDirect(named("price", 3));
		sender.broadcastDirect(Broadcast.unique(message(4)));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(this.finished).containsExactly("price 1", "price 3");
		run(2);
		assertThat(numbers(members.get(1))).containsOnly(2, 3, 4);
		assertThat(this.finished).containsExactly("price 1", "price 3", "stock 2");
	}

	@Test
	void packetsForGossipOnlyMembersStayWithinTheConfiguredSize() {
		Memberlist sender = form(1, 1, false).get(0).memberlist();
		List<Integer> sizes = new ArrayList<>();
		this.cluster.simulation().network().observe((from, to, packet, outcome) -> sizes.add(packet.length));
		int limit = sender.config().gossip().udpBufferSize();
		for (int size = limit - 100; size < limit - 64; size++) {
			byte[] incompressible = new byte[size];
			new Random(size).nextBytes(incompressible);
			sender.broadcastDirect(Broadcast.unique(incompressible));
			sender.broadcastDirect(Broadcast.unique(message(size)));
			run(1);
		}
		assertThat(Collections.max(sizes)).isBetween(limit - 10, limit);
	}

	@Test
	void aLaterMessageOfTheSameNameEndsTheGossipOfADirectBroadcastButNotItsDelivery() {
		List<SimulatedMember> members = form(2, 1, false);
		Memberlist sender = members.get(0).memberlist();
		sender.broadcastDirect(named("price", 1));
		sender.broadcastDirect(named("price", 2));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(this.finished).containsExactly("price 1");
		sender.broadcast(named("price", 3));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(this.finished).containsExactly("price 1", "price 2");
		run(2);
		assertThat(numbers(members.get(1))).startsWith(1, 2, 3);
		assertThat(numbers(members.get(2))).contains(3);
	}

	@Test
	void aBroadcastDoesNotReplaceADirectBroadcastThatHasNotReachedTheEventLoop() {
		List<SimulatedMember> members = form(2, 1, false);
		Memberlist sender = members.get(0).memberlist();
		sender.broadcastDirect(named("price", 1));
		sender.broadcast(named("price", 2));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(this.finished).isEmpty();
		run(2);
		assertThat(numbers(members.get(2))).contains(1, 2);
		assertThat(this.finished).containsExactlyInAnyOrder("price 1", "price 2");
	}

	@Test
	void aBroadcastDecidesItselfWhichWaitingOnesItsDirectBroadcastReplaces() {
		Memberlist sender = form(2, 1, false).get(0).memberlist();
		sender.broadcastDirect(new Version(1, this.finished));
		this.cluster.advance(Duration.ofMillis(5));
		sender.broadcast(new Version(0, this.finished));
		sender.broadcast(Broadcast.unique(message(9)));
		sender.broadcastDirect(new Version(0, this.finished));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(this.finished).isEmpty();
		sender.broadcastDirect(new Version(2, this.finished));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(this.finished).containsExactlyInAnyOrder("0", "0", "1");
	}

	@Test
	void theGossipOfADirectBroadcastEndsWhenTheLastMemberThatNeedsItIsGone() {
		List<SimulatedMember> members = form(2, 1, false);
		Memberlist sender = members.get(0).memberlist();
		sender.broadcastDirect(named("price", 1));
		members.get(2).stop();
		run(5);
		assertThat(this.finished).containsExactly("price 1");
		assertThat(sender.metrics().broadcastQueueDepth()).isZero();
		assertThat(sender.metrics().count(Counter.BROADCASTS_DROPPED)).isZero();
	}

	@Test
	void aDeepQueueOfGossipStillReachesAMemberWithoutDirectBroadcastWhileAnotherHasFailed() {
		List<SimulatedMember> members = form(3, 1, false);
		members.get(2).crash();
		this.cluster.await("all know of the failure", this.cluster::agreed, Duration.ofSeconds(30));
		for (int i = 0; i < 800; i++) {
			members.get(0).memberlist().broadcastDirect(Broadcast.unique(message(i)));
		}
		run(10);
		assertThat(numbers(members.get(1))).isEqualTo(upTo(800));
		assertThat(Set.copyOf(numbers(members.get(3)))).hasSize(800);
	}

	@Test
	void theDirectBroadcastOfAMemberThatIsAloneFinishesAtOnce() {
		this.cluster.start("alone").memberlist().broadcastDirect(named("price", 1));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(this.finished).containsExactly("price 1");
	}

	@Test
	void aDirectBroadcastFailsIfTooManyWaitAndAllOthersArrive() {
		this.limit = 16 << 20;
		List<SimulatedMember> members = form(2, 0, false);
		Memberlist sender = members.get(0).memberlist();
		List<CompletableFuture<Void>> results = IntStream.range(0, 400)
			.mapToObj((i) -> sender.broadcastDirect(Broadcast.unique(ByteBuffer.allocate(100_000).putInt(i).array())))
			.toList();
		this.cluster.await(sender.flush());
		run(1);
		int refused = (int) results.stream().filter(CompletableFuture::isCompletedExceptionally).count();
		assertThat(refused).isPositive().isEqualTo(sender.metrics().count(Counter.DIRECT_REFUSED));
		assertThat(numbers(members.get(1))).isEqualTo(upTo(400 - refused));
	}

	@Test
	void aMessageThatIsTooLargeForGossipIsCountedAsDroppedForAGossipOnlyMember() {
		List<SimulatedMember> members = form(2, 1, false);
		this.cluster.await(members.get(0).memberlist().broadcastDirect(Broadcast.unique(new byte[5000])));
		run(2);
		assertThat(members.get(1).messages()).hasSize(1);
		assertThat(members.get(2).messages()).isEmpty();
		assertThat(members.get(0).memberlist().metrics().count(Counter.BROADCASTS_DROPPED)).isOne();
	}

	@Test
	void aMemberThatHasReceivedManyDirectBroadcastsStillHasRoomToSendSome() {
		this.limit = 16 << 20;
		List<SimulatedMember> members = form(2, 0, false);
		for (int i = 0; i < 1000; i++) {
			members.get(1).memberlist().broadcastDirect(Broadcast.unique(new byte[1000]));
			this.cluster.advance(Duration.ofMillis(1));
		}
		long before = transmits();
		for (int i = 0; i < 20; i++) {
			members.get(0).memberlist().broadcastDirect(Broadcast.unique(ByteBuffer.allocate(1000).putInt(i).array()));
		}
		run(2);
		assertThat(transmits()).as("transmissions by gossip").isEqualTo(before);
		assertThat(numbers(members.get(1))).isEqualTo(upTo(20));
	}

	@Test
	void aReplacedDirectBroadcastFinishesOnlyAfterItsDirectDelivery() {
		List<SimulatedMember> members = form(10, 1, false);
		Memberlist sender = members.get(0).memberlist();

		for (int i = 0; i < 100; i++) {
			sender.broadcastDirect(Broadcast.named("filler", new byte[1000], () -> {
			}));
		}
		sender.broadcastDirect(named("price", 1));
		sender.broadcastDirect(named("price", 2));
		this.cluster.advance(Duration.ofMillis(50));
		assertThat(this.finished).isEmpty();
		this.cluster.await("the first has finished", () -> this.finished.contains("price 1"), Duration.ofMinutes(1));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(numbers(members.get(1))).contains(1);
	}

	@Test
	void aFloodOfBroadcastsDoesNotDelayTheGossipOfADirectBroadcast() {
		List<SimulatedMember> members = form(2, 1, false);
		for (int i = 0; i < 2000; i++) {
			members.get(0).memberlist().broadcast(Broadcast.unique(message(0)));
		}
		members.get(0).memberlist().broadcastDirect(Broadcast.unique(message(1)));
		this.cluster.advance(Duration.ofMillis(250));
		assertThat(numbers(members.get(2))).contains(1);
	}

	@Test
	void theLargestDirectBroadcastNeedsNoGossipAndALargerOneIsRefused() {
		List<SimulatedMember> members = form(2, 0, false);
		Memberlist sender = members.get(0).memberlist();
		int max = sender.maxDirectBytes();
		sender.broadcastDirect(Broadcast.unique(new byte[max]));
		run(2);
		assertThat(members.get(1).messages()).containsExactly(new byte[max]);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> sender.broadcastDirect(Broadcast.unique(new byte[max + 1])))
			.withMessageContaining("limit of " + max + " bytes");
	}

	@Test
	void aMemberThatIsShutDownRefusesADirectBroadcast() {
		Memberlist sender = this.cluster.start("a").memberlist();
		this.cluster.await(sender.shutdown());
		assertThatIllegalStateException().isThrownBy(() -> sender.broadcastDirect(Broadcast.unique(message(1))));
	}

	/**
	 * Forms a cluster whose last members lack direct broadcast, and lets it come to rest.
	 */
	private List<SimulatedMember> form(int with, int without, boolean relaying) {
		for (int i = 0; i < with + without; i++) {
			boolean direct = i < with;
			SimulatedMember member = this.cluster.startMemberlist("m" + i,
					(config) -> config.withGossip((gossip) -> gossip.withDirect(direct))
						.withLimits((limits) -> limits.withMemory(this.limit)));
			if (relaying) {
				relay(member.memberlist());
			}
		}
		this.cluster.form(this.cluster.members());
		run(15);
		return this.cluster.members();
	}

	/** Passes each new message on, as applications of memberlist do. */
	private static void relay(Memberlist member) {
		Set<Integer> seen = new HashSet<>();
		member.subscribe(new MemberlistListener() {

			@Override
			public void directMessage(String sender, byte[] message) {
				seen.add(ByteBuffer.wrap(message).getInt());
			}

			@Override
			public void message(byte[] message) {
				if (seen.add(ByteBuffer.wrap(message).getInt())) {
					member.broadcast(Broadcast.unique(message));
				}
			}

		});
	}

	private Broadcast named(String name, int number) {
		return Broadcast.named(name, message(number), () -> this.finished.add(name + " " + number));
	}

	private static byte[] message(int number) {
		return ByteBuffer.allocate(64).putInt(number).array();
	}

	private static List<Integer> numbers(SimulatedMember member) {
		return member.messages().stream().map((message) -> ByteBuffer.wrap(message).getInt()).toList();
	}

	private static List<Integer> upTo(int end) {
		return IntStream.range(0, end).boxed().toList();
	}

	private void run(int seconds) {
		this.cluster.advance(Duration.ofSeconds(seconds));
	}

	private long packetsOf(Runnable script) {
		Traffic before = this.cluster.simulation().network().traffic();
		script.run();
		return this.cluster.simulation().network().traffic().since(before).packetsSent();
	}

	private long transmits() {
		return this.cluster.members()
			.stream()
			.mapToLong((member) -> member.memberlist().metrics().count(Counter.TRANSMITS))
			.sum();
	}

	/** A broadcast that replaces lower versions. */
	private record Version(int number, List<String> ended) implements Broadcast {

		@Override
		public byte[] message() {
			return UserBroadcastsTests.message(this.number);
		}

		@Override
		public boolean invalidates(Broadcast waiting) {
			return ((Version) waiting).number < this.number;
		}

		@Override
		public void finished() {
			this.ended.add(Integer.toString(this.number));
		}

	}

}
