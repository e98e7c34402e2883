package io.membership.channel.internal.topic;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.Topic.Kind;
import io.membership.channel.internal.topic.TopicMetrics.Counter;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What the topics of a member share: memory, streams and peers. In virtual time. */
class ManyTopicsTests {

	/** The budget of a heap of 128 MB. */
	private static final long MEMORY = 32 << 20;

	/** The memory for the states, and also that for the events. */
	private static final long LIMIT = MEMORY / 4;

	private SimulatedCluster cluster;

	@ParameterizedTest
	@CsvSource({ "20, 50000, 1.3", "256, 1000, 1.6", "256, 50000, 2.2", "256, 1000000, 2.3" })
	@Tag("ci")
	void statesShareOneLimitWhileAReceiverIsPaused(int count, int size, double limits) {
		start(2);
		List<Endpoint> maps = openStates(1, count);
		Endpoint jobs = new Endpoint(1, "_channel/jobs", Kind.STATE);
		Endpoint events = new Endpoint(1, "events", Kind.EVENTS);
		this.cluster.member(2).pause(Duration.ofSeconds(4));
		byte[] change = new byte[size];
		try (RecordedLog log = new RecordedLog(LocalTopic.class.getName())) {
			for (int round = 0; round < 6; round++) {
				maps.forEach((map) -> map.send(change, 20));
				run(500);
				assertThat(Math.max(memory(1).used(), channels(1).topics().backlog().bytes()))
					.isLessThan((long) (limits * LIMIT));
			}
			assertThat(log.messagesAt(Level.WARN)).isEmpty();
		}
		assertThat(channels(1).metrics().count(Counter.REFUSED)).isZero();
		jobs.send(new byte[100], 20);
		events.send(new byte[100_000], 20);
		run(20_000);
		assertThat(List.of(jobs.accepted, events.accepted)).containsOnly(20);
		assertThat(maps).allMatch((map) -> map.topic.isAcknowledged());
		assertThat(memory(1).used()).isLessThan(100_000);
	}

	@Test
	void aFloodedStateLeavesRoomForTheOthers() {
		start(3);
		List<Endpoint> senders = openStates(1, 2);
		List<Endpoint> receivers = openStates(2, 2);
		this.cluster.member(3).pause(Duration.ofSeconds(4));
		senders.get(0).send(new byte[50_000], 1000);
		run(100);
		senders.get(0).send(new byte[50_000], 1000);
		senders.get(1).send(new byte[10_000], 30);
		run(100);
		assertThat(senders.get(0).accepted).isBetween(70, 200);
		assertThat(receivers.get(1).received).isEqualTo(30);
	}

	@Test
	void anEmptyQueueAcceptsTheLargestMessageWhileOtherStatesHaveFilledTheMemory() {
		start(2);
		List<Endpoint> maps = openStates(1, 21);
		this.cluster.member(2).pause(Duration.ofSeconds(4));
		maps.subList(1, 21).forEach((map) -> map.send(new byte[50_000], 200));
		maps.get(0).send(new byte[Topic.MAX_MESSAGE_BYTES], 2);
		run(1);
		assertThat(memory(1).used()).isGreaterThan(LIMIT);
		assertThat(maps.get(0).accepted).isOne();
	}

	@Test
	void blockedStatesShareOneLimitForWhatTheyReceive() {
		start(3);
		List<Endpoint> blocked = openStates(1, 100);
		blocked.forEach((each) -> each.pace = Duration.ofHours(1));
		Endpoint events = new Endpoint(1, "events", Kind.EVENTS);
		openStates(2, 100).forEach((each) -> each.send(new byte[50_000], 1));
		run(500);
		new Endpoint(3, "events", Kind.EVENTS).send(new byte[50_000], 1);
		run(500);
		MemoryBudget.Share share = memory(1).share(MemoryBudget.Use.TOPIC_REORDER);
		assertThat(share.used()).isLessThan(5 * share.limit());
		assertThat(events.received).isOne();
		blocked.forEach((each) -> each.pace = Duration.ZERO);
		run(5000);
		assertThat(blocked).allMatch((each) -> each.received == 1);
	}

	@Test
	void aFloodedStateDoesNotKeepAnotherFromBeingRelayed() {
		start(4);
		Endpoint flood = new Endpoint(4, "_channel/flood", Kind.STATE);
		Endpoint sender = new Endpoint(1, "_channel/jobs", Kind.STATE);
		Endpoint receiver = new Endpoint(3, "_channel/jobs", Kind.STATE);
		run(1);
		this.cluster.member(3).pause(Duration.ofSeconds(4));
		for (int i = 0; i < 3500; i++) {
			flood.send(new byte[700], 1);
			run(1);
		}
		this.cluster.simulation().network().cut(this.cluster.member(1).address(), this.cluster.member(3).address());
		this.cluster.simulation().network().cut(this.cluster.member(1).address(), this.cluster.member(4).address());
		sender.send(new byte[900], 1);
		run(2);
		this.cluster.member(1).crash();
		run(5000);
		assertThat(receiver.received).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "4, 100000, false", "30, 20000, false", "30, 100000, true" })
	void aPausedReceiverLosesEventsOnlyWhenTheirMemoryIsUsedUp(int seconds, int size, boolean loses) {
		start(3);
		Endpoint sender = new Endpoint(1, "events", Kind.EVENTS);
		Endpoint healthy = new Endpoint(2, "events", Kind.EVENTS);
		Endpoint paused = new Endpoint(3, "events", Kind.EVENTS);
		run(1);
		this.cluster.member(3).pause(Duration.ofSeconds(seconds));
		for (int i = 0; i < 10 * seconds; i++) {
			sender.send(new byte[size], 1);
			run(100);
			assertThat(memory(1).used()).isLessThan(LIMIT + 200_000);
		}
		assertThat(healthy.received).isEqualTo(10 * seconds);
		run(30_000);
		assertThat(paused.received + paused.lost).isEqualTo(10 * seconds);
		assertThat(paused.received).isGreaterThanOrEqualTo(loses ? (int) (LIMIT * 9 / 10 / size) : 10 * seconds);
		assertThat(paused.lost > 0).isEqualTo(loses);
	}

	@Test
	void aSlowReceiverThatReturnsFarBehindSlowsDownTheSenderButDoesNotStopIt() {
		start(3);
		Endpoint sender = new Endpoint(1, "events", Kind.EVENTS);
		Endpoint healthy = new Endpoint(2, "events", Kind.EVENTS);
		Endpoint slow = new Endpoint(3, "events", Kind.EVENTS);
		run(1);
		this.cluster.member(3).pause(Duration.ofSeconds(4));
		sender.send(new byte[20_000], 380);
		slow.pace = Duration.ofMillis(100);
		run(6000);
		sender.send(new byte[20_000], 200);
		for (int second = 0; second < 5; second++) {
			int before = healthy.received;
			run(1000);
			assertThat(healthy.received - before).isBetween(2, 45);
		}
		run(90_000);
		assertThat(slow.received).isEqualTo(580);
	}

	@ParameterizedTest
	@CsvSource({ "258, true", "600, true", "258, false", "600, false" })
	void noStreamIsLostToOtherTopicsOfItsSender(int count, boolean opened) {
		start(2);
		List<Endpoint> senders = openStates(1, count);
		List<Endpoint> receivers = openStates(2, opened ? count : 0);
		Endpoint sender = new Endpoint(1, "events", Kind.EVENTS);
		sender.send(new byte[10], 1);
		run(50);
		senders.forEach((each) -> each.send(new byte[10], 1));
		run(50);
		Endpoint receiver = new Endpoint(2, "events", Kind.EVENTS);
		for (int round = 0; round < 3; round++) {
			sender.send(new byte[10], 1);
			senders.forEach((each) -> each.send(new byte[10], 1));
			run(200);
			assertThat(senders).allMatch((each) -> each.topic.isAcknowledged());
		}
		assertThat(receiver.lost).isZero();
		assertThat(receiver.received).isEqualTo(3);
		assertThat(receivers).allMatch((each) -> each.received == 4 && each.lost == 0);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aMemberThatIsNoReceiverGetsNothingAndDelaysNothing(boolean closed) {
		start(3);
		Endpoint sender = new Endpoint(1, "events", Kind.EVENTS, 3);
		Endpoint receiver = new Endpoint(2, "events", Kind.EVENTS, 3);
		Endpoint other = new Endpoint(3, "events", Kind.EVENTS);
		if (closed) {
			sender.execute(() -> sender.topic.close());
		}
		change(3);
		this.cluster.member(3).pause(Duration.ofSeconds(20));
		sender.send(new byte[100_000], 20);
		CompletableFuture<Void> flushed = new CompletableFuture<>();
		sender.execute(() -> sender.topic.flush(() -> flushed.complete(null)));
		run(500);
		assertThat(flushed).isDone();
		run(15_000);
		sender.send(new byte[100_000], 20);
		run(500);
		assertThat(memory(1).used()).isLessThan(100_000);
		run(30_000);
		assertThat(receiver.received).isEqualTo(40);
		assertThat(other.received + other.lost).isZero();
	}

	@Test
	void aMemberIsAddedAndRemovedWhenItChanges() {
		start(2);
		Endpoint sender = new Endpoint(1, "_channel/map", Kind.STATE, 2);
		Endpoint other = new Endpoint(2, "_channel/map", Kind.STATE);
		sender.send(new byte[10], 1);
		run(5000);
		sender.excluded.clear();
		change(2);
		sender.send(new byte[10], 2);
		run(100);
		sender.excluded.add(this.cluster.member(2).name());
		change(2);
		sender.send(new byte[10], 4);
		run(100);
		assertThat(other.received).isEqualTo(2);
		assertThat(other.lost).isZero();
	}

	@Test
	void aFewReceiversAmongManyMembersCompleteTheStreamOfASilentSender() {
		// Without probes there is no suspicion, so only a watcher can notice.
		start(30, (gossip) -> gossip.withProbe((probe) -> probe.withInterval(Duration.ofHours(6))));
		int[] others = IntStream.rangeClosed(4, 30).toArray();
		for (int round = 0; round < 8; round++) {
			String name = "_channel/" + round;
			List<Endpoint> all = IntStream.rangeClosed(1, 30)
				.mapToObj((member) -> new Endpoint(member, name, Kind.STATE, others))
				.toList();
			run(500);
			this.cluster.simulation().network().cut(this.cluster.member(1).address(), this.cluster.member(3).address());
			all.get(0).send(new byte[10], 1);
			run(3);
			this.cluster.partition(this.cluster.member(1));
			// It asks the sender three times, more slowly after earlier partitions.
			run(3000);
			assertThat(all.subList(1, 3)).allMatch((each) -> each.received == 1);
			assertThat(all.subList(3, 30)).allMatch((each) -> each.received == 0);
			this.cluster.heal();
			run(3000);
		}
	}

	private void start(int members) {
		start(members, (gossip) -> gossip);
	}

	private void start(int members, UnaryOperator<MemberlistConfig> more) {
		this.cluster = SimulatedCluster.of(members)
			.seed(1)
			.memberlist()
			.settings((config) -> config
				.withMemberlist((gossip) -> more.apply(gossip).withLimits((limits) -> limits.withMemory(MEMORY))))
			.start();
		IntStream.rangeClosed(1, members).forEach((member) -> new Endpoint(member, "unused", Kind.STATE));
		run(3000);
	}

	private List<Endpoint> openStates(int member, int count) {
		return IntStream.range(0, count).mapToObj((i) -> new Endpoint(member, "_channel/" + i, Kind.STATE)).toList();
	}

	private void change(int member) {
		this.cluster.member(member).memberlist().updateMetadata(new byte[] { (byte) this.cluster.now().toSeconds() });
		run(1000);
	}

	private void run(int millis) {
		this.cluster.advance(Duration.ofMillis(millis));
	}

	private MemoryBudget memory(int member) {
		return InternalMemberlist.of(this.cluster.member(member).memberlist()).memory();
	}

	private InternalChannels channels(int member) {
		return InternalChannels.of(Channels.of(this.cluster.member(member).memberlist()));
	}

	/** One member's side of a topic. */
	private final class Endpoint implements Topic.Listener {

		private final SimulatedMember member;

		private final Set<String> excluded = new HashSet<>();

		private Topic topic;

		private int accepted;

		private int received;

		private long lost;

		/** The time that the listener needs for each message. */
		private Duration pace = Duration.ZERO;

		private Duration latest = Duration.ZERO;

		Endpoint(int member, String name, Kind kind, int... excluded) {
			this.member = ManyTopicsTests.this.cluster.member(member);
			IntStream.of(excluded)
				.forEach((each) -> this.excluded.add(ManyTopicsTests.this.cluster.member(each).name()));
			execute(() -> this.topic = channels(member).topics().open(name, kind, this));
		}

		void send(byte[] message, int count) {
			execute(() -> {
				for (int i = 0; i < count; i++) {
					this.accepted += this.topic.send(message, null) ? 1 : 0;
				}
			});
		}

		void execute(Runnable task) {
			InternalMemberlist.of(this.member.memberlist()).runtime().execute(task);
		}

		@Override
		public void onMessage(Topic.Delivery message) {
			this.received++;
			this.latest = ManyTopicsTests.this.cluster.now();
		}

		@Override
		public void onMessagesLost(String sender, long count) {
			this.lost += count;
		}

		@Override
		public boolean isReceiver(String member) {
			return !this.excluded.contains(member);
		}

		@Override
		public boolean isReady() {
			return ManyTopicsTests.this.cluster.now().minus(this.latest).compareTo(this.pace) >= 0;
		}

	}

}
