package io.membership.gossip.internal.sync;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageType;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** When a member exchanges its state, and what an exchange leaves behind. */
class PushPullTests {

	private final SimulatedCluster cluster = Memberlists.cluster(9, Memberlists::quiet);

	private final SimulatedMember a = this.cluster.start("a");

	private final ScriptedPeer seed = new ScriptedPeer(this.cluster, "seed");

	@Test
	void oneMoreExchangeFollowsAJoinAfterASecondOrTwo() {
		join();
		this.cluster.advance(Duration.ofMillis(900));
		assertThat(exchanges(false)).isZero();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(exchanges(false)).isOne();
		assertThat(exchanges(true)).isOne();
	}

	@Test
	void aNewcomerExchangesOnceMoreHoweverManyOthersArrive() {
		join();
		for (int i = 0; i < 28; i++) {
			this.seed.tell(this.a, ScriptedPeer.alive("n" + i, 1, this.seed.address, new byte[0], ScriptedPeer.VSN));
			this.cluster.advance(Duration.ofMillis(90));
		}
		assertThat(exchanges(false)).isOne();
	}

	@Test
	void aMemberExchangesStateOncePerInterval() {
		SimulatedMember b = this.cluster.startMemberlist("b",
				(config) -> config.withPushPull((pushPull) -> pushPull.withInterval(Duration.ofSeconds(10))));
		this.seed.tell(b, this.seed.alive(1));
		this.cluster.advance(Duration.ofSeconds(50));
		assertThat(exchanges(false)).isEqualTo(5);
	}

	@Test
	@Verifies("bound-requests")
	void requestsReleaseTheirSlotsAndTheirMemory() {
		for (int i = 0; i < 130; i++) {
			this.seed.exchange(this.a, i == 0, this.seed.entry(1, MemberStatus.ALIVE));
		}
		this.seed.vsn = new byte[] { 9, 9, 9, 0, 0, 0 };
		this.seed.exchange(this.a, false, this.seed.entry(2, MemberStatus.ALIVE));
		this.cluster.start("b").memberlist().sendReliable(this.a.address(), new byte[100]);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().messagesReceived(MessageType.PUSH_PULL))
			.isEqualTo(131);
		assertThat(InternalMemberlist.of(this.a.memberlist()).memory().share(MemoryBudget.Use.STREAMS).used()).isZero();
	}

	@Test
	void aStateThatExceedsTheMemoryBudgetIsRejectedImmediately() {
		MemoryBudget.Share memory = InternalMemberlist.of(this.a.memberlist()).memory().share(MemoryBudget.Use.STREAMS);
		memory.adjustUsed(memory.limit());
		assertThat(this.cluster.await(this.cluster.start("b").join(this.a)).reached()).isZero();
		assertThat(this.cluster.simulation().now()).isLessThan(Duration.ofSeconds(1));
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(TransportDrop.BYTE_BUDGET)).isOne();
	}

	@Test
	void anOversizedEntryCountsTowardTheMemoryBudgetWithItsActualSize() {
		MemoryBudget.Share memory = InternalMemberlist.of(this.a.memberlist()).memory().share(MemoryBudget.Use.STREAMS);
		memory.adjustUsed(memory.limit() - 10_000);
		this.seed.exchange(this.a, false, this.seed.entry(1, MemberStatus.ALIVE));
		this.seed.vsn = new byte[100_000];
		assertThatThrownBy(() -> this.seed.exchange(this.a, false, this.seed.entry(1, MemberStatus.ALIVE)))
			.hasMessage("no reply");
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(TransportDrop.BYTE_BUDGET)).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "6000, 4, 0", "4, 12000, 0", "4, 4, 12000" })
	void anOversizedNameAddressOrMetadataCountsTowardTheMemoryBudget(int name, int address, int metadata) {
		MemoryBudget.Share memory = InternalMemberlist.of(this.a.memberlist()).memory().share(MemoryBudget.Use.STREAMS);
		memory.adjustUsed(memory.limit() - 10_000);
		Message.NodeState entry = new Message.NodeState("x".repeat(name), new byte[address], 7946, new byte[metadata],
				1, 0, ScriptedPeer.VSN);
		assertThatThrownBy(() -> this.seed.exchange(this.a, true, entry)).hasMessage("no reply");
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(TransportDrop.BYTE_BUDGET)).isOne();
	}

	@Test
	void aStateCountsTowardTheMemoryBudgetWhileItWaitsForTheMergeDelegate() {
		AtomicReference<MemoryBudget.Share> memory = new AtomicReference<>();
		AtomicLong usedDuringMerge = new AtomicLong();
		SimulatedMember b = this.cluster.startMemberlist("b", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withMerge((members) -> {
					usedDuringMerge.set(memory.get().used());
					return null;
				}));
		memory.set(InternalMemberlist.of(b.memberlist()).memory().share(MemoryBudget.Use.STREAMS));
		this.seed.exchange(b, true,
				IntStream.range(0, 100)
					.mapToObj((i) -> new Message.NodeState("m" + i, new byte[] { 10, 9, 0, (byte) (i + 1) }, 7946,
							new byte[500], 1, 0, ScriptedPeer.VSN))
					.toArray(Message.NodeState[]::new));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(usedDuringMerge).hasValueGreaterThan(100 * 500);
		assertThat(memory.get().used()).isZero();
	}

	private void join(Message.NodeState... others) {
		this.seed.state = Stream.concat(Stream.of(this.seed.entry(1, MemberStatus.ALIVE)), Stream.of(others)).toList();
		this.cluster.await(this.a.memberlist().join(List.of(Addresses.format(this.seed.address))));
	}

	private int exchanges(boolean join) {
		return this.seed.heard(Message.PushPull.class, (state) -> state.join() == join).size();
	}

}
