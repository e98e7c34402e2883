package io.membership.cluster;

import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import io.membership.cluster.internal.base.SerfBroadcastQueue;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.QueueKind;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static io.membership.cluster.internal.ClusterMetrics.Gauge.EVENT_QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

/** The limit of Serf's three broadcast queues, and the warning about their depth. */
class BroadcastQueueLimitTests extends ClusterScenario {

	@ParameterizedTest
	@CsvSource({ "INTENT, 10", "QUERY, 10", "EVENT, 10", "INTENT, 4200", "QUERY, 4200", "EVENT, 4200" })
	void aQueueKeepsTheConfiguredNumberOfBroadcasts(QueueKind queue, int limit) {
		SimulatedMember member = startAlone("member", limit);
		fill(member, queue, limit + 20);
		assertThat(metrics(member).broadcastQueueDepth(queue)).isEqualTo(limit);
		assertThat(metrics(member).count(Counter.BROADCASTS_DROPPED)).isEqualTo(20);
	}

	@ParameterizedTest
	@CsvSource({ "10, 10", "4400, 2500" })
	void ownEventsWaitWhileTheQueueIsHalfFull(int limit, int relayed) {
		SimulatedMember member = startAlone("member", limit);
		SimulatedMember peer = startAlone("peer", limit);
		finish(peer.join(member));
		fill(member, QueueKind.EVENT, relayed);
		long depth = InternalCluster.of(member.cluster()).metrics().value(EVENT_QUEUE);
		member.cluster().publish("own", bytes(""), false);
		this.simulation.runFor(Duration.ofMillis(1));
		assertThat(InternalCluster.of(member.cluster()).metrics().value(EVENT_QUEUE)).isLessThanOrEqualTo(depth);
		assertThat(metrics(member).eventBacklog().depth()).isOne();
		assertThat(metrics(member).count(Counter.BROADCASTS_DROPPED)).isZero();
	}

	@Test
	void ownEventsDoNotWaitBelowHalfOfARaisedLimit() {
		SimulatedMember member = startAlone("member", 10_000);
		finish(startAlone("peer", 10_000).join(member));
		fill(member, QueueKind.EVENT, 2500);
		assertThat(metrics(member).broadcastQueueDepth(QueueKind.EVENT)).isGreaterThan(2048);
		member.cluster().publish("own", bytes(""), false);
		this.simulation.runFor(Duration.ofMillis(1));
		assertThat(metrics(member).eventBacklog().depth()).isZero();
	}

	@ParameterizedTest
	@EnumSource(names = { "INTENT", "QUERY" })
	void warningsAboutADeepQueueAreRateLimited(QueueKind queue) {
		try (RecordedLog log = new RecordedLog(SerfBroadcastQueue.class.getName(), Level.WARN)) {
			fill(startAlone("shallow", 4096), queue, 127);
			run(60);
			assertThat(log.messages()).isEmpty();
			fill(startAlone("deep", 4096), queue, 128);
			run(9 * 60);
			assertThat(log.messages()).singleElement()
				.asString()
				.isEqualToIgnoringCase("The " + queue + " queue has 128 broadcasts waiting to be gossiped");
			run(10 * 60);
			assertThat(log.messages()).hasSize(2);
		}
	}

	/** Without gossip rounds, only probes take broadcasts from the queues. */
	private SimulatedMember startAlone(String name, int limit) {
		return start(name, (config) -> config,
				(memberlist) -> memberlist.withLimits((limits) -> limits.withMemory(1 << 30))
					.withGossip((gossip) -> gossip.withDirect(false).withNodes(0).withMaxBroadcasts(limit)));
	}

	/** Sends messages that the member must relay. */
	private void fill(SimulatedMember member, QueueKind queue, int count) {
		SimulatedMember outsider = start("outsider-" + this.nodes.size(), (config) -> config);
		for (int i = 1; i <= count; i++) {
			SerfMessage message = switch (queue) {
				case INTENT -> new SerfMessage.Join(i, "node-" + i);
				case EVENT -> new SerfMessage.UserEvent(i, "event", bytes(""), false);
				default -> new SerfMessage.Query(i, i, outsider.address().getAddress().getAddress(),
						outsider.address().getPort(), outsider.name(), List.of(), 0, 0, Duration.ofHours(1).toNanos(),
						"query", bytes(""));
			};
			outsider.memberlist().sendBestEffort(member.address(), SerfCodec.encode(message));
			this.simulation.runFor(Duration.ofNanos(100_000));
		}
		this.simulation.runFor(Duration.ofMillis(10));
	}

	private static MemberlistMetrics metrics(SimulatedMember member) {
		return InternalMemberlist.of(member.memberlist()).metrics();
	}

}
