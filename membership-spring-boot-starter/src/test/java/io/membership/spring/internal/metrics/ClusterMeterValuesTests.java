package io.membership.spring.internal.metrics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

import io.membership.ClusterMember;
import io.membership.Keyring;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.ClusterFixture;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistFixture;
import io.membership.gossip.Membership;
import io.membership.gossip.internal.AddressStatus;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.gossip.internal.MemberlistMetrics.QueueKind;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MailboxFixture;
import io.membership.internal.spi.MemoryBudget;
import io.membership.spring.internal.lifecycle.JoinDiscovery;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Gives each source of a meter a different value and compares all series, so that a
 * swapped or omitted term fails. {@link ClusterMetersTests} causes the real conditions.
 */
class ClusterMeterValuesTests {

	private final Keyring keyring = Keyring.of(List.of(new byte[16]));

	private final InternalMemberlist memberlist = MemberlistFixture
		.memberlist(
				MemberlistConfig.lan("self")
					.withEncryption((encryption) -> encryption.withKeyring(this.keyring))
					.withSeeds((seeds) -> seeds.withProvider(
							new JoinDiscovery(List.of(), List.of(failingProvider(3000), failingProvider(400))))),
				MemberlistFixture.member("self", MemberStatus.ALIVE));

	private final MemberlistMetrics metrics = this.memberlist.metrics();

	private final List<BiConsumer<MemberChange, ClusterMember>> memberListeners = new ArrayList<>();

	private final Map<String, Double> expected = new TreeMap<>();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	/** The meters refer to it only weakly. */
	private LocalNode node;

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void eachSeriesShowsItsOwnSources(boolean serf) {
		setMembers();
		setQueues();
		setFailureDetection();
		setNetwork();
		setResources();
		bind(serf ? addSerfLayer() : this.memberlist);
		notifyOfMemberEvents();
		assertThat(this.expected.values()).as("the values that tell the series apart")
			.filteredOn((value) -> value != 0)
			.doesNotHaveDuplicates();
		assertThat(series()).containsExactlyInAnyOrderEntriesOf(this.expected);
	}

	private void setMembers() {
		expect("info:self", 1);
		given(this.memberlist.count(MemberStatus.ALIVE)).willReturn(11);
		expect("members:alive", 11);
		given(this.memberlist.count(MemberStatus.SUSPECT)).willReturn(12);
		expect("members:suspect", 12);
		expect("members:leaving", 0);
		given(this.memberlist.count(MemberStatus.LEFT)).willReturn(13);
		expect("members:left", 13);
		given(this.memberlist.count(MemberStatus.FAILED)).willReturn(14);
		expect("members:failed", 14);
		this.metrics.add(Counter.NAME_CONFLICTS, 15);
		expect("name.conflicts", 15);
		this.metrics.add(Counter.SEED_PROVIDER_FAILURES, 16);
		expect("seeds.failures", 16 + 3000 + 400);
	}

	private void setQueues() {
		MemberlistFixture.queues(this.memberlist, Map.of(QueueKind.MEMBERSHIP, 21, QueueKind.INTENT, 22,
				QueueKind.EVENT, 23, QueueKind.QUERY, 24, QueueKind.APPLICATION, 25), 50_000);
		repeat(100, () -> this.metrics.eventBacklog().add(7));
		repeat(26, () -> this.metrics.topicBacklog().add(3));
		expect("broadcast.queue.depth:membership", 21);
		expect("broadcast.queue.depth:intent", 22);
		expect("broadcast.queue.depth:event", 23 + 100);
		expect("broadcast.queue.depth:query", 24);
		expect("broadcast.queue.depth:application", 25);
		expect("broadcast.queue.depth:topic", 26);
		expect("broadcast.queue.bytes", 50_000 + 100 * 7 + 26 * 3);
		this.metrics.add(Counter.BROADCASTS_DROPPED, 27);
		expect("messages.dropped:broadcast_queue_full", 27);
		MailboxFixture.add(this.metrics.listenerMetrics(), 28, 200, 300);
		expect("event.queue.depth", 28);
		repeat(29, () -> this.metrics.increment(GossipDrop.APPLICATION_QUEUE_FULL));
		expect("messages.dropped:application_queue_full", 29 + 200);
		expect("messages.dropped:too_old", 0);
		expect("messages.dropped:query_skipped", 0);
		repeat(30, this.metrics.listenerMetrics()::recordFailure);
		expect("listener.errors", 30);
	}

	private void setFailureDetection() {
		MemberlistFixture.healthScore(this.memberlist, 41);
		expect("health.score", 41);
		AddressStatus address = new AddressStatus();
		address.setUnreachable(true);
		this.metrics.setAddressStatus(address);
		expect("reachable", 0);
		Map.of(ProbeOutcome.DIRECT, 42, ProbeOutcome.INDIRECT, 43, ProbeOutcome.TCP, 44, ProbeOutcome.FAILED, 45,
				ProbeOutcome.VOID, 46)
			.forEach((outcome, count) -> repeat(count, () -> this.metrics.increment(outcome)));
		expect("probes:direct", 42);
		expect("probes:indirect", 43);
		expect("probes:tcp", 44);
		expect("probes:failed", 45);
		this.metrics.add(Counter.REFUTATIONS, 47);
		expect("refutations", 47);
		this.metrics.add(Counter.STALLS, 48);
		expect("stalls", 48);
		given(this.memberlist.runtime().nanoTime()).willReturn(Duration.ofSeconds(100).toNanos());
		this.metrics.recordHeartbeat(Duration.ofMillis(98_500).toNanos());
		expect("heartbeat.age", 1.5);
		this.metrics.recordPushPullSuccess(Duration.ofMillis(97_500).toNanos());
		expect("push.pull.age", 2.5);
	}

	private void setNetwork() {
		this.metrics.addBytes(Direction.IN, 51);
		expect("traffic:in", 51);
		this.metrics.addBytes(Direction.OUT, 52);
		expect("traffic:out", 52);
		int count = 500;
		for (DropReason reason : MemberlistMetrics.dropReasons()) {
			if (reason != GossipDrop.APPLICATION_QUEUE_FULL) {
				repeat(++count, () -> this.metrics.increment(reason));
				expect("drops:" + reason.name().toLowerCase(Locale.ROOT), count);
			}
		}
	}

	private void setResources() {
		MemoryBudget budget = new MemoryBudget(10_000);
		budget.setFullestQueueUsage(0.75);
		this.metrics.setMemoryBudget(budget);
		expect("memory.usage", 0.75);
		repeat(61, this.keyring.snapshot().getFirst()::encrypted);
		expect("encryption.key.usage", 61 * (11 + 12) / 0x1p32);
	}

	/**
	 * Serf's layer has its own member list, in which suspected members count as alive.
	 */
	private Membership addSerfLayer() {
		ClusterMetrics serf = new ClusterMetrics((status) -> switch (status) {
			case ALIVE -> 71 + 72;
			case SUSPECT -> 72;
			case LEAVING -> 73;
			case LEFT -> 74;
			case FAILED -> 75;
		});
		expect("members:alive", 71);
		expect("members:suspect", 72);
		expect("members:leaving", 73);
		expect("members:left", 74);
		expect("members:failed", 75);
		expect("encryption.key.usage", 61 * (71 + 72 + 73) / 0x1p32);
		serf.add(ClusterMetrics.Counter.EVENTS_NOT_SENT, 7000);
		expect("messages.dropped:broadcast_queue_full", 27 + 7000);
		serf.add(ClusterMetrics.Counter.EVENTS_TOO_OLD, 76);
		expect("messages.dropped:too_old", 76);
		serf.add(ClusterMetrics.Counter.QUERIES_SKIPPED, 77);
		expect("messages.dropped:query_skipped", 77);
		serf.add(ClusterMetrics.Counter.SNAPSHOT_ERRORS, 78);
		expect("snapshot.errors", 78);
		return ClusterFixture.cluster(this.memberlist, serf);
	}

	private void notifyOfMemberEvents() {
		int count = 80;
		for (MemberChange change : MemberChange.values()) {
			repeat(++count, () -> notifyOf(change, "other"));
			expect("member.events:" + change.name().toLowerCase(Locale.ROOT), count);
		}
		// Changes of the local member do not count.
		notifyOf(MemberChange.UPDATED, "self");
	}

	private void notifyOf(MemberChange change, String name) {
		ClusterMember member = MemberlistFixture.member(name, MemberStatus.ALIVE).toClusterMember();
		this.memberListeners.forEach((listener) -> listener.accept(change, member));
	}

	@Test
	void aMemberThatLostItsAddressWithoutPeersCountsAsReachable() {
		MemberlistFixture.loseAddress(this.memberlist);
		bind(this.memberlist);
		assertThat(series()).containsEntry("reachable", 1.0);
	}

	@Test
	void aStoppedMemberHasNoAges() {
		given(this.memberlist.isRunning()).willReturn(false);
		bind(this.memberlist);
		assertThat(series()).containsEntry("heartbeat.age", Double.NaN).containsEntry("push.pull.age", Double.NaN);
	}

	private void bind(Membership member) {
		given(member.subscribeToMembers(any())).willAnswer((call) -> {
			this.memberListeners.add(call.getArgument(0));
			return null;
		});
		this.node = new LocalNode(member);
		new ClusterMeters(this.node, Tags.empty()).bindTo(this.registry);
	}

	private void expect(String id, double value) {
		this.expected.put(id, value);
	}

	private Map<String, Double> series() {
		Map<String, Double> values = new HashMap<>();
		for (Meter meter : this.registry.getMeters()) {
			values.put(WatchedSeries.id(meter.getId().getName(), meter.getId().getTags().stream().map(Tag::getValue)),
					meter.measure().iterator().next().getValue());
		}
		return values;
	}

	private static AnnouncingSeedProvider failingProvider(long failures) {
		AnnouncingSeedProvider provider = mock();
		given(provider.backgroundFailures()).willReturn(failures);
		return provider;
	}

	private static void repeat(int times, Runnable action) {
		for (int i = 0; i < times; i++) {
			action.run();
		}
	}

}
