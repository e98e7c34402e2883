package io.membership.bus.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.bus.internal.TransactionTests.Changed;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Messages of a member that has not joined yet, in virtual time. */
@ExtendWith(OutputCaptureExtension.class)
class FirstContactTests implements MessageChannel.Receiver {

	private static final String WARNING = "published while no other member was reachable";

	private final SimulatedCluster world = SimulatedCluster.of(3).start();

	private final List<byte[]> received = new ArrayList<>();

	private long lost;

	private SimulatedMember job;

	@ParameterizedTest
	@ValueSource(ints = { 0, 5, 100, 2000 })
	@Verifies("remote-events-shutdown")
	void aJobThatEndsImmediatelyDeliversItsMessages(int millisUntilReachable, CapturedOutput output) {
		MessageChannel channel = startJob();
		channel.send(new byte[1]);
		CompletableFuture<?> released = channel.whenReceiversKnown();
		this.world.advance(Duration.ofMillis(millisUntilReachable));
		this.world.heal();
		this.world.await(released);
		shutDown(channel);
		assertThat(this.received).hasSize(3);
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void messagesAreHeldForALateJoin() {
		startJob().send(new byte[1]);
		this.world.advance(Duration.ofSeconds(8));
		this.world.heal();
		this.world.advance(Duration.ofSeconds(20));
		assertThat(this.received).hasSize(3);
		assertThat(this.lost).isZero();
	}

	@Test
	void theBroadcastQueueCountsHeldMessages() {
		MessageChannel channel = startJob();
		MemberlistMetrics metrics = InternalMemberlist.of(this.job.memberlist()).metrics();
		this.world.advance(Duration.ofSeconds(1));
		int depth = metrics.broadcastQueueDepth();
		long bytes = metrics.broadcastQueueBytes();
		channel.send(new byte[1000]);
		this.world.advance(Duration.ofSeconds(1));
		assertThat(metrics.broadcastQueueDepth()).isEqualTo(depth + 1);
		assertThat(metrics.broadcastQueueBytes()).isGreaterThanOrEqualTo(bytes + 1000);
		this.world.heal();
		this.world.advance(Duration.ofSeconds(20));
		assertThat(metrics.broadcastQueueDepth()).isZero();
		assertThat(metrics.broadcastQueueBytes()).isZero();
	}

	@Test
	void messagesAreReportedAsLostAfterAMuchLaterJoin() {
		startJob().send(new byte[1]);
		this.world.advance(Duration.ofSeconds(60));
		this.world.heal();
		this.world.awaitAsserted(() -> assertThat(this.lost).isEqualTo(3), Duration.ofMinutes(3));
		assertThat(this.received).isEmpty();
	}

	@Test
	@Verifies("remote-events-shutdown")
	void aJobThatNeverJoinsWaitsForTheGracePeriodAndWarns(CapturedOutput output) {
		MessageChannel channel = startJob();
		channel.send(new byte[1]);
		channel.send(new byte[1]);
		Duration start = this.world.now();
		this.world.await(channel.whenReceiversKnown());
		shutDown(channel);
		assertThat(this.world.now().minus(start)).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(12));
		assertThat(output).containsOnlyOnce(WARNING).contains("Shutting down with 2 remote events");
	}

	@ParameterizedTest
	@CsvSource({ "0, 10", "7, 10", "30, 30", "90, 90" })
	void aJobWhoseSeedSourceFailsWaitsOnlyUntilItsGracePeriodEnds(int runsFor, int endsAt, CapturedOutput output) {
		MessageChannel channel = startJobWithFailingSource();
		Duration start = this.world.now();
		this.world.advance(Duration.ofSeconds(runsFor));
		channel.send(new byte[1]);
		this.world.await(channel.whenReceiversKnown());
		shutDown(channel);
		assertThat(this.world.now().minus(start).toSeconds()).isBetween((long) endsAt, endsAt + 1L);
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	void messagesAreKeptWhileASeedSourceFailsButOnlyUntilTheSearchEnds() {
		MessageChannel channel = startJobWithFailingSource();
		MemberlistMetrics metrics = InternalMemberlist.of(this.job.memberlist()).metrics();
		this.world.advance(Duration.ofSeconds(1));
		long bytes = metrics.broadcastQueueBytes();
		channel.send(new byte[1000]);
		this.world.advance(Duration.ofSeconds(40));
		assertThat(metrics.broadcastQueueBytes()).isGreaterThanOrEqualTo(bytes + 1000);
		this.world.advance(Duration.ofSeconds(40));
		assertThat(metrics.broadcastQueueBytes()).isLessThanOrEqualTo(bytes);
	}

	@Test
	void aMemberThatNeverFindsItsClusterNeitherBlocksItsPublishersNorGrows() {
		MessageChannel channel = startJobWithFailingSource();
		MemberlistMetrics metrics = InternalMemberlist.of(this.job.memberlist()).metrics();
		for (int second = 0; second < 120; second++) {
			assertThat(channel.offer(new byte[200_000])).as("after %s seconds", second).isTrue();
			this.job.cluster().publish("changed", new byte[100], false);
			this.world.advance(Duration.ofSeconds(1));
			assertThat(metrics.broadcastQueueBytes()).isLessThan(1024 * 1024);
		}
		Duration start = this.world.now();
		shutDown(channel);
		assertThat(this.world.now().minus(start)).isLessThan(Duration.ofSeconds(2));
	}

	@Test
	void aJobWithoutMessagesNeitherWaitsNorWarns(CapturedOutput output) {
		MessageChannel channel = startJob();
		assertThat(channel.whenReceiversKnown()).isDone();
		shutDown(channel);
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void aMemberThatIsStillSearchingDoesNotBlockItsPublishers() {
		MessageChannel channel = startJob();
		channel.send(new byte[1024 * 1024]);
		assertThat(channel.offer(new byte[1])).isFalse();
		this.world.advance(Duration.ofSeconds(1));
		assertThat(channel.offer(new byte[1])).isTrue();
		this.world.advance(Duration.ofSeconds(5));
		this.world.heal();
		this.world.advance(Duration.ofSeconds(20));
		assertThat(this.received).hasSize(6);
		assertThat(this.lost).isZero();
	}

	@Test
	void aJobThatHasFoundOnlyAnotherNewcomerDeliversToItImmediatelyAndToTheClusterLater(CapturedOutput output) {
		MessageChannel channel = startJob();
		List<String> seeds = List.of(this.world.member(1).joinAddress(), this.job.joinAddress());
		SimulatedMember newcomer = this.world.start("newcomer",
				(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((join) -> join.withAddresses(seeds))));
		this.world.simulation().network().heal();
		this.world.simulation().network().partition(Set.of(this.job.address(), newcomer.address()));
		MessageChannel.open("messages", newcomer.cluster(), this).resume();
		this.world.advance(Duration.ofSeconds(1));
		channel.send(new byte[1]);
		CompletableFuture<?> known = channel.whenReceiversKnown();
		this.world.advance(Duration.ofMillis(100));
		assertThat(this.received).hasSize(1);
		this.world.advance(Duration.ofSeconds(6));
		assertThat(known).isNotDone();
		this.world.heal();
		this.world.await(known);
		shutDown(channel);
		assertThat(this.received).hasSize(4);
		assertThat(this.lost).isZero();
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void aMemberThatShutsDownDuringAPartitionWarns(CapturedOutput output) {
		MessageChannel channel = startJob();
		this.world.heal();
		this.world.advance(Duration.ofSeconds(20));
		this.world.partition(this.job);
		this.world.advance(Duration.ofSeconds(200));
		channel.send(new byte[1]);
		shutDown(channel);
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	@Tag("ci")
	@Verifies("remote-events-shutdown")
	void aClosingContextWaitsForItsSeedsAndThenForTheAcknowledgments() {
		startJob();
		this.world.members()
			.subList(0, 3)
			.forEach((member) -> MessageChannel.open("remote-events", member.cluster(), this).resume());
		GenericApplicationContext context = new GenericApplicationContext();
		RemoteEvents events = new RemoteEvents(context, this.job.cluster(), MessageObserver.NONE,
				new RemoteEventTypes(getClass().getClassLoader(), List.of()),
				new PayloadConverter(new JacksonPayloadCodec()));
		events.start();
		events.onApplicationEvent(new PayloadApplicationEvent<>(this, new Changed("held")));
		Thread closing = new Thread(() -> events.onApplicationEvent(new ContextClosedEvent(context)));
		closing.start();
		await("the wait for the seeds").until(closing::getState, Thread.State.WAITING::equals);
		this.world.heal();
		this.world.advance(Duration.ofSeconds(4));
		await("the end of the wait").until(() -> !closing.isAlive());
		events.onApplicationEvent(new PayloadApplicationEvent<>(this, new Changed("last")));
		CompletableFuture<Integer> receivedAtStop = new CompletableFuture<>();
		events.stop(() -> receivedAtStop.complete(this.received.size()));
		assertThat(this.world.await(receivedAtStop)).as("two events on three members").isEqualTo(6);
	}

	@Test
	void eventsFromTheInitializationOfBeansAreSentWhenTheMemberStarts() {
		try (SimulatedApplications applications = new SimulatedApplications()) {
			applications.start(1, MessageObserver.NONE);
			applications.start(0, MessageObserver.NONE, Migration.class);
			assertThat(applications.received()).containsExactly(new Changed("0"), new Changed("1"));
		}
	}

	private MessageChannel startJob() {
		this.world.members().forEach((member) -> MessageChannel.open("messages", member.cluster(), this).resume());
		String seed = this.world.members().get(0).joinAddress();
		this.world.advance(Duration.ofSeconds(1));
		this.job = this.world.start("job", (config) -> config
			.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of(seed)))));
		this.world.simulation().network().partition(Set.of(this.job.address()));
		return MessageChannel.open("messages", this.job.cluster(), this);
	}

	private MessageChannel startJobWithFailingSource() {
		this.job = this.world.start("job",
				(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withProvider(() -> {
					throw new IllegalStateException("The database is down");
				}))));
		return MessageChannel.open("messages", this.job.cluster(), this);
	}

	private void shutDown(MessageChannel channel) {
		this.world.await(this.job.cluster().leave());
		this.world.await(channel.close());
		this.job.crash();
	}

	@Override
	public void onMessage(String member, byte[] content) {
		this.received.add(content);
	}

	@Override
	public void onMessagesLost(String member, long count) {
		this.lost += count;
	}

	record Migration(ApplicationEventPublisher events) implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			IntStream.range(0, 2).forEach((i) -> this.events.publishEvent(new Changed(String.valueOf(i))));
		}

	}

}
