package io.membership.channel.internal.metrics;

import java.time.Duration;

import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.Topic;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** The meters of the topics follow what happens in a simulated cluster. */
class TopicMetersTests {

	private final SimulatedCluster cluster = SimulatedCluster.of(3)
		.memberlist()
		.settings((config) -> config
			.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(16 << 20))))
		.start();

	private final SimulatedMember sender = this.cluster.member(1);

	private final SimulatedMember receiver = this.cluster.member(3);

	private Topic topic;

	@BeforeEach
	void openTopics() {
		for (SimulatedMember member : this.cluster.members()) {
			Topic.Listener listener = mock();
			given(listener.isReady()).willReturn(true);
			given(listener.isReceiver(any())).willReturn(true);
			Channels channels = Channels.of(member.memberlist());
			InternalMemberlist.of(member.memberlist()).runtime().execute(() -> {
				Topic opened = InternalChannels.of(channels).topics().open("test", Topic.Kind.EVENTS, listener);
				this.topic = (member == this.sender) ? opened : this.topic;
			});
		}
		this.cluster.advance(Duration.ofSeconds(1));
	}

	@Test
	void aMessageOnALinkCountsTowardTheTrafficOfBothMembers() {
		send(1, 100_000);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(traffic(this.sender, Direction.OUT)).as("to two members").isBetween(200_000L, 220_000L);
		assertThat(traffic(this.receiver, Direction.IN)).isBetween(100_000L, 120_000L);
	}

	private static long traffic(SimulatedMember member, Direction direction) {
		return InternalMemberlist.of(member.memberlist()).metrics().bytes(direction);
	}

	@Test
	@org.junit.jupiter.api.Tag("ci")
	void eachSeriesFollowsItsCondition() {
		WatchedSeries series = watch();
		series.assertRise(this::packetLossCausesRetransmissionsButNoLostMessages, "topic.retransmits");
		this.cluster.heal();
		series.assertRise(this::aPausedReceiverCausesBackPressureThenRefusalsAndLosses, "topic.back.pressure",
				"topic.undelivered:refused", "topic.undelivered:lost");
		series.assertRise(this::aSenderThatStopsEarlyCountsItsUnacknowledgedMessages, "topic.undelivered:abandoned");
		series.assertAllMoved();
	}

	private void packetLossCausesRetransmissionsButNoLostMessages() {
		this.cluster.loss(0.2);
		for (int i = 0; i < 50; i++) {
			send(1, 1000);
			this.cluster.advance(Duration.ofMillis(1));
		}
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(value(this.sender, "retransmits")).isPositive();
		assertThat(value(this.receiver, "undelivered", "reason", "lost")).isZero();
	}

	private void aPausedReceiverCausesBackPressureThenRefusalsAndLosses() {
		this.receiver.pause(Duration.ofSeconds(3));
		send(100, 100_000);
		this.cluster.advance(Duration.ofMillis(2500));
		// The retained messages yield to these.
		send(100, 100_000);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(value(this.sender, "undelivered", "reason", "refused")).isPositive();
		assertThat(value(this.sender, "back.pressure")).isBetween(1.0, 4.0);
		assertThat(value(this.receiver, "undelivered", "reason", "lost")).isPositive();
	}

	private void aSenderThatStopsEarlyCountsItsUnacknowledgedMessages() {
		this.cluster.partition(this.receiver);
		send(7, 10);
		this.cluster.advance(Duration.ofMillis(10));
		this.cluster.await(this.sender.memberlist().shutdown());
		assertThat(value(this.sender, "undelivered", "reason", "abandoned")).isEqualTo(7);
	}

	private void send(int count, int size) {
		InternalMemberlist.of(this.sender.memberlist()).runtime().execute(() -> {
			for (int i = 0; i < count; i++) {
				this.topic.send(new byte[size], null);
			}
		});
	}

	private static double value(SimulatedMember member, String name, String... tags) {
		return value(member, "membership.topic." + name, Tags.of(tags));
	}

	private static double value(SimulatedMember member, String name, Tags tags) {
		MeterRegistry registry = new SimpleMeterRegistry();
		new TopicMeters(InternalChannels.of(Channels.of(member.memberlist())).metrics(), Tags.empty()).bindTo(registry);
		return registry.get(name).tags(tags).functionCounter().count();
	}

	/** Watches the sum of the sender's and the receiver's series. */
	private WatchedSeries watch() {
		WatchedSeries series = new WatchedSeries(
				(what, condition) -> this.cluster.await(what, condition, Duration.ofMinutes(5)));
		for (MeterDefinition meter : TopicMeters.DEFINITIONS) {
			for (Tags tags : meter.tagCombinations()) {
				series.add(meter.name(), tags.stream().map(Tag::getValue),
						() -> value(this.sender, meter.name(), tags) + value(this.receiver, meter.name(), tags));
			}
		}
		return series;
	}

}
