package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The calls that wait for the states of all channels use one share of the budget. */
class ChannelMemoryTests {

	private static final int BUDGET = 4 << 20;

	private static final int SHARE = BUDGET / 100 * 25;

	private static final int DIGEST_BYTES = 50_000;

	private static final Duration STUCK = Duration.ofSeconds(20);

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(19).start();

	private SimulatedMember target;

	private SimulatedMember peer;

	private long exchange;

	@ParameterizedTest
	@ValueSource(ints = { 1, 4 })
	@Verifies("bound-state-exchanges")
	void theDigestsOfReplayedExchangesStayWithinOneShareForAllChannels(int channels) {
		List<State> states = open(BUDGET, channels);
		flood(states, 30);
		assertThat(used()).isBetween(SHARE / 3L, (long) SHARE);
		this.world.advance(STUCK);
		int queued = states.stream().mapToInt((state) -> state.merges).sum();
		assertThat(queued * DIGEST_BYTES).isBetween(SHARE / 3, SHARE);
		assertThat(states).allMatch((state) -> state.channel.metrics().count(Counter.OVERFLOWED) > 0);
		assertThat(used()).isZero();
	}

	@Test
	@Verifies("bound-state-exchanges")
	void aLargeDifferenceIsChargedWhileItIsComputedAndOnlyComputedIfItFits() {
		List<State> states = open(BUDGET, 2);
		State large = states.get(0);
		large.content = new byte[SHARE * 3 / 4];
		large.onDifference = () -> large.chargedBytes.add(used());
		requestDifference(large);
		this.world.advance(Duration.ofSeconds(5));
		large.chargedBytes.clear();
		requestDifference(large);
		// A periodic exchange may ask for another one.
		assertThat(large.chargedBytes).isNotEmpty().allMatch((bytes) -> bytes >= large.content.length);

		states.get(1).parts = 4000;
		replay(states.subList(1, 2), 8);
		large.chargedBytes.clear();
		requestDifference(large);
		assertThat(large.chargedBytes).as("differences while the share is half full").isEmpty();
		assertThat(large.channel.metrics().count(Counter.OVERFLOWED)).isPositive();
		this.world.awaitAsserted(() -> assertThat(used()).isZero(), Duration.ofSeconds(30));
	}

	private void requestDifference(State state) {
		String name = state.channel.name();
		deliver(state,
				new ChannelMessage.Request(name, "peer", ++this.exchange, false, ChannelMessage.Request.NO_PREVIOUS));
		deliver(state, new ChannelMessage.Difference(name, "peer", this.exchange, false, new byte[0], new byte[0]));
	}

	@Test
	void aFloodedChannelLeavesRoomForAnother() {
		List<State> states = open(BUDGET, 2);
		flood(states.subList(0, 1), 30);
		replay(states.subList(1, 2), 4);
		this.world.advance(STUCK);
		assertThat(states.get(0).merges).isLessThan(30);
		assertThat(states.get(1).merges).isEqualTo(4);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("bound-state-exchanges")
	void aDigestStaysChargedBetweenThePartsOfADifference(boolean onEventLoop) {
		start(BUDGET);
		State state = new State(this.target, "parts", onEventLoop);
		new State(this.peer, "parts", onEventLoop);
		this.world.advance(Duration.ofSeconds(5));
		state.parts = 4000;
		replay(List.of(state), 20);
		assertThat(used()).isBetween(SHARE / 3L, (long) SHARE);
		this.world.awaitAsserted(() -> assertThat(used()).isZero(), Duration.ofSeconds(30));
		assertThat(state.merges % state.parts).as("merges of unfinished differences").isZero();
		assertThat(state.merges / state.parts).isBetween(5, 11);
	}

	@Test
	void aStateOnTheEventLoopMergesEvenIfOtherChannelsHaveUsedUpTheShare() {
		List<State> states = open(BUDGET, 6);
		State onLoop = new State(this.target, "loop", true);
		new State(this.peer, "loop", true);
		onLoop.parts = 3;
		this.world.advance(Duration.ofSeconds(5));
		for (State state : states) {
			flood(List.of(state), 12);
		}
		assertThat(used()).isBetween(SHARE - (long) DIGEST_BYTES, (long) SHARE);
		replay(List.of(onLoop), 1);
		assertThat(onLoop.merges).isEqualTo(3);
	}

	@Test
	void anIdleChannelOffTheEventLoopDoesNotExceedTheShareEither() {
		List<State> states = open(BUDGET, 12);
		for (State state : states) {
			flood(List.of(state), 12);
		}
		assertThat(used()).isBetween(SHARE - (long) DIGEST_BYTES - 1000, (long) SHARE);
	}

	@Test
	void theMemoryUsageShowsHalfOfTheShareForOneStuckChannelAndAllOfItForMany() {
		List<State> states = open(BUDGET, 6);
		flood(states.subList(0, 1), 12);
		assertThat(states.get(0).channel.metrics().count(Counter.OVERFLOWED)).isPositive();
		assertThat(memoryUsage()).isBetween(0.45, 0.55);
		flood(states, 12);
		assertThat(memoryUsage()).isBetween(0.9, 1.0);
		this.world.advance(STUCK);
		assertThat(memoryUsage()).isLessThan(0.1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void aMergeThatThrowsReturnsItsMemory(int failingPart) {
		State state = open(BUDGET, 1).get(0);
		state.parts = 3;
		state.failingMerge = failingPart;
		flood(List.of(state), 1);
		assertThat(used()).isGreaterThan(DIGEST_BYTES);
		this.world.advance(STUCK);
		assertThat(state.merges).isEqualTo(failingPart);
		assertThat(used()).isZero();
	}

	@Test
	void aClosedChannelReturnsItsMemoryWhenItsCallsHaveRun() {
		State state = open(BUDGET, 1).get(0);
		state.parts = 3;
		flood(List.of(state), 5);
		state.channel.close();
		assertThat(used()).isGreaterThan(5L * DIGEST_BYTES);
		this.world.advance(STUCK);
		assertThat(used()).isZero();
	}

	@Test
	void callsThatFindTheMailboxFullReturnTheirMemory() {
		State state = open(100 * BUDGET, 1).get(0);
		this.target.faults().stickBlocking(STUCK);
		for (int i = 0; i < 10_100; i++) {
			state.remote.channel.broadcast(new byte[1]);
		}
		this.world.advance(Duration.ofSeconds(10));
		assertThat(state.channel.metrics().count(Counter.OVERFLOWED)).isPositive();
		assertThat(used()).isGreaterThan(1_000_000);
		this.world.advance(STUCK);
		assertThat(used()).isZero();
	}

	@Test
	void aSlowStateSlowsDownTheSenderBeforeItsMemoryIsUsedUp() {
		State state = open(BUDGET, 1).get(0);
		this.target.faults().stickBlocking(Duration.ofSeconds(3));
		for (int i = 0; i < 28; i++) {
			state.remote.channel.broadcast(new byte[20_000]);
			this.world.advance(Duration.ofMillis(20));
		}
		assertThat(used()).isBetween(SHARE / 3L, SHARE * 2L / 5);
		this.world.advance(Duration.ofSeconds(10));
		assertThat(state.channel.metrics().count(Counter.OVERFLOWED)).isZero();
	}

	@Test
	void theLargestChangeIsMergedEvenIfItExceedsTheShare() {
		State state = open(BUDGET, 1).get(0);
		state.remote.channel.broadcast(new byte[1024 * 1024 - 1]);
		this.world.awaitAsserted(() -> assertThat(state.content.length).isEqualTo(1024 * 1024 - 1), STUCK);
	}

	@Test
	void theLargestStateThatAStreamDeliversConvergesInFourChannels() {
		assertConverges(BUDGET, 4, BUDGET / 5);
	}

	/** The budgets of heaps of 128 and 512 MiB. */
	@ParameterizedTest
	@ValueSource(ints = { 32 << 20, 128 << 20 })
	@Tag("ci")
	void theLargestStateConvergesWithADefaultBudget(int budget) {
		assertConverges(budget, 1, Math.min(budget / 5, StateChannelConfig.of("any").maxStateBytes()));
	}

	private void assertConverges(int budget, int channels, int messageBytes) {
		List<State> states = open(budget, channels);
		int size = messageBytes - 100;
		for (State state : states) {
			state.parts = 3;
			state.remote.content = new byte[size];
			state.channel.exchangeSoon();
		}
		this.target.faults().stickBlocking(Duration.ofSeconds(1));
		this.world.awaitAsserted(() -> assertThat(states).allMatch((state) -> state.content.length == size),
				Duration.ofMinutes(2));
	}

	private void start(int budget) {
		this.target = start("target", budget);
		this.peer = start("peer", budget);
		this.world.await(this.peer.join(this.target));
	}

	private SimulatedMember start(String name, int budget) {
		return this.world.start(name, (config) -> config
			.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(budget))));
	}

	/** Opens channels on both members, and returns the states of the target. */
	private List<State> open(int budget, int channels) {
		start(budget);
		List<State> states = new ArrayList<>();
		for (int i = 0; i < channels; i++) {
			State state = new State(this.target, "c" + i, false);
			state.remote = new State(this.peer, "c" + i, false);
			states.add(state);
		}
		this.world.advance(Duration.ofSeconds(5));
		return states;
	}

	/** Replays exchanges while the states are stuck. */
	private void flood(List<State> states, int times) {
		this.target.faults().stickBlocking(STUCK.dividedBy(2));
		replay(states, times);
	}

	/** Delivers exchanges with a small difference and a large digest. */
	private void replay(List<State> states, int times) {
		for (int i = 0; i < times; i++) {
			for (State state : states) {
				String name = state.channel.name();
				deliver(state, new ChannelMessage.Request(name, "peer", ++this.exchange, false,
						ChannelMessage.Request.NO_PREVIOUS));
				deliver(state, new ChannelMessage.Difference(name, "peer", this.exchange, false, new byte[DIGEST_BYTES],
						new byte[1]));
			}
		}
	}

	/** Bypasses the codec, which runs on the same executor as a stuck state. */
	private void deliver(State state, ChannelMessage message) {
		InternalCluster.of(this.target.cluster())
			.runtime()
			.execute(() -> ((DefaultStateChannel) state.channel).current().receive(message, 0));
		this.world.advance(Duration.ofMillis(5));
	}

	private long used() {
		return InternalCluster.of(this.target.cluster()).memory().share(MemoryBudget.Use.STATE_CALLS).used();
	}

	private double memoryUsage() {
		return InternalMemberlist.of(this.target.memberlist()).metrics().memoryUsage();
	}

	/** A state in which the longest content wins. */
	private static final class State implements ReplicatedState {

		private final StateChannel channel;

		private final List<Long> chargedBytes = new ArrayList<>();

		private Runnable onDifference = () -> {
		};

		private State remote;

		private byte[] content = new byte[1];

		private int parts = 1;

		private int failingMerge;

		private int merges;

		private State(SimulatedMember member, String name, boolean onEventLoop) {
			StateChannelConfig config = StateChannelConfig.of(name);
			this.channel = Channels.of(member.cluster()).open(onEventLoop ? config.withEventLoop() : config, this);
		}

		@Override
		public void merge(byte[] change) {
			if (++this.merges == this.failingMerge) {
				throw new IllegalStateException("broken");
			}
			this.content = (change.length > this.content.length) ? change : this.content;
		}

		@Override
		public byte[] snapshot() {
			return this.content;
		}

		@Override
		public byte[] difference(byte[] remoteDigest) {
			this.onDifference.run();
			return (this.content.length > 1) ? this.content : null;
		}

		@Override
		public List<byte[]> split(byte[] difference) {
			List<byte[]> all = new ArrayList<>(Collections.nCopies(this.parts - 1, new byte[0]));
			all.add(difference);
			return all;
		}

	}

}
