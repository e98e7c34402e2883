package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The table of all nodes: random choices, the probe order, and who is dropped. */
class MemberTableTests {

	private static final long SECOND = Duration.ofSeconds(1).toNanos();

	private final MemberView view = new MemberView();

	private final StillRuntime runtime = new StillRuntime();

	private final NodeContext context = NodeContext.create(
			MemberlistConfig.lan("self")
				.withGossip((gossip) -> gossip.withToTheDeadTime(Duration.ofSeconds(30)))
				.withMembers((members) -> members.withDeadMemberRetention(Duration.ofSeconds(30))),
			this.runtime, new RunningListeners(), new MemberlistMetrics(0, new MailboxMetrics()),
			new MemoryBudget(1L << 30), () -> 0);

	private final MemberTable table = new MemberTable(this.context, this.view, (node, status) -> {
	});

	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 4, 5, 8, 9, 10, 11, 50, 300 })
	void aRandomSelectionHasNoDuplicatesAndMatchesTheFilter(int size) {
		fill(size);
		for (int round = 0; round < 200; round++) {
			List<NodeRecord> chosen = this.table.pickRandom(3, (node) -> !node.name.equals("self"));
			assertThat(chosen).doesNotHaveDuplicates().hasSize(Math.min(3, size - 1));
			assertThat(chosen).extracting((node) -> node.name).doesNotContain("self");
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 4, 5, 9, 50 })
	void aSmallClusterNeverMissesTheOnlyCandidate(int size) {
		fill(size);
		for (int round = 0; round < 2000; round++) {
			assertThat(this.table.pickRandom(3, (node) -> node.name.equals("n1"))).hasSize(1);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 6, 100 })
	void aRandomChoiceIsFair(int size) {
		fill(size);
		Map<String, Integer> counts = new HashMap<>();
		int rounds = 2000 * size;
		for (int round = 0; round < rounds; round++) {
			this.table.pickRandom(3, (node) -> true).forEach((node) -> counts.merge(node.name, 1, Integer::sum));
		}
		int mean = rounds * 3 / size;
		assertThat(counts).hasSize(size);
		assertThat(counts.values()).allSatisfy((count) -> assertThat(count).isBetween(mean * 9 / 10, mean * 11 / 10));
	}

	@Test
	void noMemberIsChosenFromAnEmptyTable() {
		assertThat(this.table.pickRandom(3, (node) -> true)).isEmpty();
		fill(1);
		assertThat(this.table.pickRandom(0, (node) -> true)).isEmpty();
	}

	@Test
	void shufflingPermutesAndKeepsAllMembers() {
		fill(50);
		List<String> before = names();
		this.table.shuffleProbeOrder();
		List<String> after = names();
		assertThat(after).isNotEqualTo(before).containsExactlyInAnyOrderElementsOf(before);
		for (int i = 0; i < this.table.size(); i++) {
			assertThat(this.table.atProbeIndex(i).probeIndex).isEqualTo(i);
		}
	}

	@Test
	void aNewNodeGetsARandomPlaceInTheOrder() {
		fill(200);
		List<String> order = names();
		List<String> sorted = new ArrayList<>(order);
		sorted.sort(Collections.reverseOrder());
		assertThat(order).isNotEqualTo(sorted);
	}

	@Test
	void onlyMembersThatHaveBeenGoneForALongTimeAreDropped() {
		fill(6);
		goes("n1", MemberStatus.FAILED, 0);
		goes("n2", MemberStatus.LEFT, 0);
		goes("n3", MemberStatus.FAILED, 25 * SECOND);
		goes("n4", MemberStatus.LEFT, 25 * SECOND);
		this.runtime.now = 40 * SECOND;
		this.table.purgeExpired();
		assertThat(names()).containsExactlyInAnyOrder("self", "n3", "n4", "n5");
		assertThat(this.view.published().all()).extracting(ClusterMember::name)
			.containsExactlyInAnyOrder("self", "n3", "n4", "n5");
		assertThat(this.table.clusterSize()).isEqualTo(2);
	}

	@Test
	void aMemberThatReturnsInTimeIsNotDropped() {
		fill(3);
		goes("n1", MemberStatus.FAILED, 0);
		NodeRecord node = node("n1");
		change(node, MemberStatus.ALIVE, SECOND);
		this.runtime.now = 1000 * SECOND;
		this.table.purgeExpired();
		assertThat(names()).containsExactlyInAnyOrder("self", "n1", "n2");
		assertThat(this.table.clusterSize()).isEqualTo(3);
	}

	@Test
	void theLocalMemberIsNeverDroppedEvenAfterItHasLeft() {
		fill(2);
		goes("self", MemberStatus.LEFT, 0);
		this.runtime.now = 1000 * SECOND;
		this.table.purgeExpired();
		assertThat(names()).contains("self");
	}

	@Test
	void theNumberOfDepartedMembersIsBoundedButRecentOnesStay() {
		fill(3);
		for (int i = 0; i < 1000; i++) {
			NodeRecord node = add("old" + i, MemberStatus.ALIVE);
			goes(node.name, (i % 2 == 0) ? MemberStatus.LEFT : MemberStatus.FAILED, i * SECOND);
			trimAt(i * SECOND);
		}
		assertThat(this.table.size()).isEqualTo(3 + 256);
		assertThat(this.table.get("old999")).isNotNull();
		assertThat(this.table.get("old0")).isNull();
		for (int i = 0; i < 1000; i++) {
			add("new" + i, MemberStatus.ALIVE);
			goes("new" + i, MemberStatus.FAILED, 1000 * SECOND);
			trimAt(1000 * SECOND);
		}
		// those who are gone for a moment only must still be gossiped to
		assertThat(this.table.size()).isGreaterThanOrEqualTo(3 + 1000);
	}

	@Test
	void flappingDoesNotCorruptTheCount() {
		fill(3);
		for (int i = 0; i < 2000; i++) {
			goes("n1", MemberStatus.FAILED, i * SECOND);
			NodeRecord node = node("n1");
			change(node, MemberStatus.ALIVE, i * SECOND);
			trimAt(i * SECOND);
		}
		assertThat(names()).containsExactlyInAnyOrder("self", "n1", "n2");
		assertThat(this.table.clusterSize()).isEqualTo(3);
	}

	@Test
	void anAddressIsKnownUntilItsLastNodeHasMovedOrIsRemoved() {
		fill(3);
		InetSocketAddress shared = new InetSocketAddress("192.0.2.1", 1);
		InetSocketAddress next = new InetSocketAddress("192.0.2.2", 1);
		move(node("n1"), shared);
		move(node("n2"), shared);
		move(node("n1"), next);
		assertThat(this.table.containsAnyAddress(List.of(shared))).isTrue();
		goes("n2", MemberStatus.FAILED, 0);
		this.table.remove(node("n2"));
		assertThat(this.table.containsAnyAddress(List.of(shared))).isFalse();
		assertThat(this.table.presentAddresses()).contains(next).doesNotContain(shared);
		assertThat(this.table.clusterSize()).isEqualTo(2);
	}

	@Test
	void allLostMembersAreTriedTheLatestMostOftenAndCountAsRecentForAnHour() {
		LostMembers lost = lose(3);
		Map<String, Long> tries = Stream.generate(() -> lost.pickReconnectTargets(1, true).get(0).name())
			.limit(1000)
			.collect(Collectors.groupingBy((name) -> name, TreeMap::new, Collectors.counting()));
		assertThat(List.copyOf(tries.values())).hasSize(3).isSorted();
		this.runtime.now = 3600 * SECOND;
		assertThat(lost.pickReconnectTargets(1, true)).isEmpty();
		assertThat(lost.pickReconnectTargets(1, false)).hasSize(1);
	}

	@Test
	void onlyTheLatestLostMembersAreRemembered() {
		LostMembers lost = lose(1025);
		assertThat(lost.pickReconnectTargets(2000, true)).extracting(LostMembers.Lost::name)
			.hasSize(1024)
			.doesNotContain("lost0");
	}

	@Test
	void aReturnIsReportedWhileOthersAreStillLost() {
		LostMembers lost = lose(2);
		List<String> reported = new ArrayList<>();
		for (String name : List.of("never lost", "lost0", "lost1")) {
			lost.setReturnListener(() -> reported.add(name));
			lost.onMemberReturned(name);
		}
		assertThat(reported).containsExactly("lost0");
	}

	private LostMembers lose(int count) {
		LostMembers lost = new LostMembers(this.context, this.table);
		for (int i = 0; i < count; i++) {
			lost.remember("lost" + i, new InetSocketAddress("192.0.2.9", 1 + i));
		}
		return lost;
	}

	private void trimAt(long when) {
		this.runtime.now = when;
		this.table.trimGone();
	}

	private void fill(int size) {
		for (int i = 0; i < size; i++) {
			add((i == 0) ? "self" : "n" + i, MemberStatus.ALIVE);
		}
	}

	private NodeRecord add(String name, MemberStatus status) {
		NodeRecord node = new NodeRecord(name, new InetSocketAddress("10.0.0.1", 7946), 0, Instant.EPOCH);
		this.table.add(node);
		change(node, status, 0);
		return node;
	}

	private void goes(String name, MemberStatus status, long when) {
		change(node(name), status, when);
	}

	private void change(NodeRecord node, MemberStatus status, long when) {
		MemberStatus before = node.status();
		node.changeState(node.state().withState(StatusCodes.toMemberlistCode(status), 1), node.versions(), when,
				Instant.EPOCH);
		this.table.publish(node, before);
	}

	private void move(NodeRecord node, InetSocketAddress address) {
		this.table.changeState(node, new Message.NodeState(node.name, address.getAddress().getAddress(),
				address.getPort(), null, 1, StatusCodes.toMemberlistCode(node.status()), null), Instant.EPOCH);
	}

	private NodeRecord node(String name) {
		NodeRecord node = this.table.get(name);
		assertThat(node).isNotNull();
		return node;
	}

	@ParameterizedTest
	@CsvSource({ "10.1.0.2, 10.1.0.1, 1", "10.1.0.1, 10.1.0.2, 65535", "fd00::2, fd00::1, 7946" })
	void anAddressIsKnownUntilItsLastNodeIsRemoved(String host, String otherHost, int port) {
		InetSocketAddress address = new InetSocketAddress(host, port);
		NodeRecord first = new NodeRecord("first", address, 0, Instant.EPOCH);
		NodeRecord second = new NodeRecord("second", address, 0, Instant.EPOCH);
		this.table.add(first);
		this.table.add(second);
		this.table.remove(first);
		assertThat(this.table.containsAnyAddress(List.of(address))).isTrue();
		assertThat(this.table.containsAnyAddress(List.of(new InetSocketAddress(host, 80)))).isFalse();
		assertThat(this.table.containsAnyAddress(List.of(InetSocketAddress.createUnresolved(host, port)))).isFalse();
		assertThat(this.table.containsAnyAddress(List.of(new InetSocketAddress(otherHost, port)))).isFalse();
		this.table.remove(second);
		assertThat(this.table.containsAnyAddress(List.of(address))).isFalse();
	}

	private List<String> names() {
		return new ArrayList<>(this.table.all().stream().map((node) -> node.name).toList());
	}

	/** A runtime in which nothing happens: only its clock and random numbers are used. */
	private static final class StillRuntime implements NodeRuntime {

		private final SplittableRandom random = new SplittableRandom(42);

		private long now;

		@Override
		public long nanoTime() {
			return this.now;
		}

		@Override
		public Instant wallClock() {
			return Instant.EPOCH;
		}

		@Override
		public RandomGenerator random() {
			return this.random;
		}

		@Override
		public boolean inEventLoop() {
			return true;
		}

		@Override
		public void execute(Runnable task) {
			throw new UnsupportedOperationException();
		}

		@Override
		public Cancellable schedule(long delayNanos, Runnable task) {
			throw new UnsupportedOperationException();
		}

		@Override
		public Executor blockingExecutor() {
			throw new UnsupportedOperationException();
		}

	}

}
