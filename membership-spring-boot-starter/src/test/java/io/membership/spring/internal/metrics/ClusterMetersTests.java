package io.membership.spring.internal.metrics;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.TlsEngines;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.gossip.Broadcast;
import io.membership.gossip.Delegates;
import io.membership.gossip.Membership;
import io.membership.gossip.NetworkConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.spring.internal.lifecycle.JoinDiscovery;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.testing.ExpectedError;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Causes the condition behind each meter in a simulated cluster. */
class ClusterMetersTests {

	/** The series whose scenarios publish too many events for the default build. */
	static final List<String> FLOODED_SERIES = List.of("broadcast.queue.depth:event", "broadcast.queue.bytes",
			"messages.dropped:broadcast_queue_full", "messages.dropped:too_old");

	private final SimulatedCluster cluster = SimulatedCluster.of(3).start();

	private final SimulatedMember peer = this.cluster.member(2);

	private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

	@TempDir
	private Path folder;

	static Stream<String> eachSeriesFollowsItsCondition() {
		return ClusterMeters.DEFINITIONS.stream()
			.flatMap((meter) -> meter.tagCombinations()
				.stream()
				.map((tags) -> WatchedSeries.id(meter.name(), tags.stream().map(Tag::getValue))))
			.filter((id) -> !FLOODED_SERIES.contains(id));
	}

	@ParameterizedTest
	@FieldSource("FLOODED_SERIES")
	@org.junit.jupiter.api.Tag("ci")
	void aFloodOfEventsRaisesTheSeries(String id) throws Exception {
		eachSeriesFollowsItsCondition(id);
	}

	@ParameterizedTest
	@MethodSource
	@ExpectedError("ClusterMetersTests) has thrown an exception")
	void eachSeriesFollowsItsCondition(String id) throws Exception {
		switch (id) {
			case "info" -> theTagFollowsTheName();
			case "drops" -> aReasonAppearsOnFirstUse();
			case "probe.round.trip" -> probesAreTimed();
			case "broadcast.queue.depth:application" -> {
				SimulatedMember self = this.cluster.startMemberlist("self", (config) -> config);
				bind(self.memberlist());
				self.memberlist().broadcast(Broadcast.unique(new byte[100]));
				this.cluster.advance(Duration.ofMillis(1));
				assertThat(value("broadcast.queue.depth", "queue", "application")).isEqualTo(1);
			}
			case "reachable" -> aWrongAddressIsUnreachable();
			case "certificate.expiry" -> theCertificateAges();
			case "encryption.key.usage" -> encryptedTrafficUsesTheKey();
			default -> {
				SimulatedMember self = this.cluster.start("self", (config) -> settings(id, config));
				WatchedSeries series = watch(self);
				this.cluster.await(self.join(this.peer));
				this.cluster.advance(Duration.ofSeconds(10));
				series.assertRise(cause(id, self), id);
			}
		}
	}

	private ClusterConfig settings(String id, ClusterConfig config) {
		return switch (id) {
			case "member.events:reaped" ->
				config.withMembers((members) -> members.withTombstoneTimeout(Duration.ofSeconds(1)));
			case "messages.dropped:application_queue_full" ->
				config.withEvents((events) -> events.withQueueCapacity(16));
			case "snapshot.errors" ->
				config.withSnapshot((snapshot) -> snapshot.withPath(this.folder.resolve("missing/snapshot")));
			case "seeds.failures" -> config.withMemberlist(
					(gossip) -> gossip.withSeeds((seeds) -> seeds.withProvider(new JoinDiscovery(List.of(() -> {
						throw new IOException("DNS is down");
					}), List.of()))));
			default -> config;
		};
	}

	private Runnable cause(String id, SimulatedMember self) {
		Network network = this.cluster.simulation().network();
		return switch (id) {
			case "members:alive", "member.events:joined", "memory.usage" -> () -> this.cluster.start("new").join(self);
			case "members:leaving" -> () -> this.peer.cluster().announceLeave();
			case "members:left", "member.events:left", "member.events:reaped" -> this.peer::stop;
			case "members:failed", "member.events:failed" -> this.peer::crash;
			case "members:suspect", "member.events:suspected", "probes:failed" ->
				() -> this.cluster.partition(this.peer);
			case "member.events:recovered" -> () -> pauseUntilSuspected(this.peer, self);
			case "member.events:updated" -> () -> this.peer.setTags(Map.of("version", "2"));
			case "refutations", "stalls" -> () -> pauseUntilSuspected(self, this.peer);
			case "heartbeat.age" -> () -> stall(self);
			case "health.score" -> () -> this.cluster.partition(self);
			case "probes:direct", "traffic:in", "traffic:out" -> () -> this.cluster.advance(Duration.ofSeconds(2));
			case "probes:indirect" ->
				() -> network.link(this.peer.address(), self.address(), LinkConditions.GOOD.withPacketsBlocked());
			case "probes:tcp" -> () -> network.inbound(self.address(), LinkConditions.GOOD.withPacketsBlocked());
			case "push.pull.age" -> () -> blockTcp(self);
			case "name.conflicts" -> () -> this.cluster.start(this.peer.name()).join(self);
			case "broadcast.queue.depth:membership" -> () -> self.setTags(Map.of("version", "2"));
			case "broadcast.queue.depth:intent" -> () -> self.cluster().announceLeave();
			case "broadcast.queue.depth:query" ->
				() -> self.cluster().query(QueryRequest.of("load", new byte[0]), new QueryListener() {
				});
			// Topics are in an optional module, whose TopicTests fill this backlog.
			case "broadcast.queue.depth:topic" ->
				() -> InternalMemberlist.of(self.memberlist()).metrics().topicBacklog().add(100);
			case "broadcast.queue.depth:event", "broadcast.queue.bytes" -> () -> flood(self);
			case "messages.dropped:broadcast_queue_full" -> () -> publish(self, 100_000);
			case "event.queue.depth", "messages.dropped:application_queue_full" -> () -> {
				self.faults().stickBlocking(Duration.ofSeconds(10));
				publish(this.peer, 100);
			};
			case "messages.dropped:query_skipped" -> () -> {
				self.onQuery((query) -> query.respond(new byte[0]));
				self.faults().stickBlocking(Duration.ofMinutes(1));
				this.peer.query("load", "");
			};
			case "messages.dropped:too_old" -> () -> {
				this.cluster.partition(self);
				publish(this.peer, 1000);
				this.cluster.advance(Duration.ofMinutes(1));
				this.cluster.heal();
			};
			case "listener.errors" -> () -> {
				self.cluster().subscribe((event) -> {
					throw new IllegalStateException("broken listener");
				});
				publish(this.peer, 1);
			};
			case "snapshot.errors" -> () -> publish(this.peer, 1);
			case "seeds.failures" -> () -> this.cluster.advance(Duration.ofMinutes(2));
			default -> fail("No scenario moves " + id + ". Add one, or remove the meter.");
		};
	}

	private void pauseUntilSuspected(SimulatedMember paused, SimulatedMember observer) {
		paused.faults().pause();
		this.cluster.awaitAsserted(() -> assertThat(observer.memberlist().count(MemberStatus.SUSPECT)).isPositive(),
				Duration.ofMinutes(1));
		paused.faults().resume();
	}

	private void stall(SimulatedMember self) {
		self.faults().pause();
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(value("heartbeat.age")).isBetween(20.0, 21.0);
	}

	private void blockTcp(SimulatedMember self) {
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(value("push.pull.age")).isLessThan(60);
		Network network = this.cluster.simulation().network();
		network.inbound(self.address(), LinkConditions.GOOD.withStreamsBlocked());
		network.outbound(self.address(), LinkConditions.GOOD.withStreamsBlocked());
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(value("push.pull.age")).isGreaterThanOrEqualTo(300);
	}

	private void flood(SimulatedMember self) {
		publish(self, 15_000);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(value("broadcast.queue.depth", "queue", "event")).isBetween(10_000.0, 15_000.0);
		assertThat(value("broadcast.queue.bytes")).isGreaterThan(10_000 * 100);
	}

	private static void publish(SimulatedMember member, int count) {
		for (int i = 0; i < count; i++) {
			member.cluster().publish("deploy", new byte[100], false);
		}
	}

	private void theTagFollowsTheName() throws IOException {
		ClusterConfig config = this.peer.cluster().config();
		NetworkConfig network = config.memberlist().network().withBindPort(7947);
		InternalCluster self = InternalCluster.create(config,
				InternalSimulation.of(this.cluster.simulation()).transportFactory());
		bind(self);
		assertThat(series("membership_info")).containsExactly("membership_info{membership_member=\"member-2\"} 1");
		self.setIdentity("restored", network);
		self.start();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(series("membership_info")).containsExactly("membership_info{membership_member=\"restored\"} 1");
	}

	private void aReasonAppearsOnFirstUse() {
		bind(this.peer.cluster());
		assertThat(series("membership_drops")).isEmpty();
		SimulatedMember foreign = this.cluster.start("foreign",
				(config) -> config.withMemberlist((gossip) -> gossip.withLabel("billing")));
		for (int attempt = 1; attempt <= 2; attempt++) {
			foreign.join(this.peer);
			this.cluster.advance(Duration.ofMillis(100));
			String expected = "membership_drops_total{reason=\"label_mismatch\"} " + attempt + ".0";
			eventually(() -> assertThat(series("membership_drops")).containsExactly(expected));
		}
	}

	private void probesAreTimed() {
		RoundTripTimer timer = new RoundTripTimer(Tags.empty());
		timer.bindTo(this.registry);
		this.cluster.simulation().network().latency(Duration.ofMillis(10), Duration.ofMillis(10));
		this.cluster
			.startMemberlist("self", this.cluster.simulation().nextAddress(), (config) -> config,
					Delegates.none().withObserver(timer))
			.join(this.cluster.startMemberlist("other", (config) -> config));
		this.cluster.advance(Duration.ofSeconds(10));
		Timer roundTrips = this.registry.get("membership.probe.round.trip").timer();
		assertThat(roundTrips.count()).isPositive();
		assertThat(roundTrips.mean(TimeUnit.MILLISECONDS)).isEqualTo(20);
	}

	private void encryptedTrafficUsesTheKey() {
		UnaryOperator<ClusterConfig> encrypted = (config) -> config.withMemberlist((gossip) -> gossip
			.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(new byte[32])))));
		SimulatedMember self = this.cluster.start("self", encrypted);
		watch(self).assertRise(() -> self.join(this.cluster.start("other", encrypted)), "encryption.key.usage");
	}

	private void aWrongAddressIsUnreachable() {
		SimulatedMember self = this.cluster.start("self", (config) -> config
			.withMemberlist((gossip) -> gossip.withNetwork((network) -> network.withAdvertisePort(9))));
		watch(self).assertFall(() -> self.join(this.peer), "reachable");
	}

	/** The simulator has no TLS; {@code MemberTlsTests} reads a real certificate. */
	private void theCertificateAges() {
		Instant expiry = Instant.parse("2030-01-01T00:00:00Z");
		TlsEngines tls = mock();
		given(tls.expiry()).willReturn(Optional.of(expiry));
		given(tls.clock()).willReturn(Clock.fixed(expiry.minusSeconds(60), ZoneOffset.UTC),
				Clock.fixed(expiry.plusSeconds(1), ZoneOffset.UTC));
		bind(InternalCluster.create(
				this.peer.cluster()
					.config()
					.withMemberlist((gossip) -> gossip.withTransport((transport) -> transport.withTls(tls))),
				InternalSimulation.of(this.cluster.simulation()).transportFactory()));
		assertThat(value("certificate.expiry")).isEqualTo(60);
		assertThat(value("certificate.expiry")).isEqualTo(-1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void fiveRestartsBetweenTwoScrapesAreCounted(boolean serf) {
		SimulatedCluster pair = (serf ? SimulatedCluster.of(2) : SimulatedCluster.of(2).memberlist()).start();
		bind(serf ? pair.member(1).cluster() : pair.member(1).memberlist());
		pair.advance(Duration.ofSeconds(10));
		for (int i = 0; i < 5; i++) {
			pair.member(2).crash();
			pair.advance(Duration.ofSeconds(1));
			pair.member(2).restart();
			pair.advance(Duration.ofSeconds(5));
		}
		assertThat(value("member.events", "event", "failed")).isEqualTo(5);
		assertThat(value("member.events", "event", "joined")).isEqualTo(5);
		assertThat(value("members", "status", "failed")).isZero();
	}

	@Test
	void aHealthyMemberHasAtMost60Series() {
		bindAll();
		assertThat(series("membership_")).as("the series that each instance adds to Prometheus")
			.hasSizeLessThanOrEqualTo(60);
	}

	@Test
	void histogramsForAllTimersLeaveAtMost100Series() {
		this.registry.config().meterFilter(new MeterFilter() {

			@Override
			public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
				return DistributionStatisticConfig.builder().percentilesHistogram(true).build().merge(config);
			}

		});
		bindAll();
		assertThat(series("membership_")).hasSizeLessThanOrEqualTo(100);
	}

	@Test
	void theBoundMetersMatchTheDefinitionsAndTheirDocumentedNames() {
		bindAll();
		List<MeterDefinition> expected = ClusterMeters.DEFINITIONS.stream()
			.filter((meter) -> !List.of("membership.drops", "membership.certificate.expiry").contains(meter.name()))
			.toList();
		assertThat(this.registry.getMeters())
			.hasSize(expected.stream().mapToInt((meter) -> meter.tagCombinations().size()).sum());
		assertThat(expected).allSatisfy((meter) -> assertThat(series(meter.prometheusName())).isNotEmpty());
	}

	@ParameterizedTest
	@ValueSource(strings = { "serf_message_invalid", "clock_jump", "reply_refused" })
	void aRejectedSerfMessageIsCountedByReason(String reason) {
		bind(this.peer.cluster());
		byte[] jump = SerfCodec.encode(new SerfMessage.Join(-2, "other"));
		byte[] message = switch (reason) {
			case "clock_jump" -> jump;
			case "reply_refused" -> SerfCodec.encode(new SerfMessage.Relay(new byte[4], 1, "", "other", jump));
			default -> new byte[] { 99 };
		};
		this.cluster.await(this.cluster.member(1).memberlist().sendReliable(this.peer.address(), message));
		this.cluster.advance(Duration.ofMillis(100));
		eventually(() -> assertThat(series("membership_drops"))
			.containsExactly("membership_drops_total{reason=\"" + reason + "\"} 1.0"));
	}

	private void bindAll() {
		bind(this.peer.cluster());
		new RoundTripTimer(Tags.empty()).bindTo(this.registry);
		this.cluster.advance(Duration.ofMinutes(1));
	}

	private void bind(Membership member) {
		new ClusterMeters(new LocalNode(member), Tags.empty()).bindTo(this.registry);
	}

	private List<String> series(String prefix) {
		return this.registry.scrape().lines().filter((line) -> line.startsWith(prefix)).toList();
	}

	private double value(String name, String... tags) {
		return this.registry.get("membership." + name).tags(tags).meter().measure().iterator().next().getValue();
	}

	private WatchedSeries watch(SimulatedMember member) {
		bind(member.cluster());
		WatchedSeries watched = new WatchedSeries(
				(what, condition) -> this.cluster.await(what, condition, Duration.ofMinutes(5)));
		for (MeterDefinition meter : ClusterMeters.DEFINITIONS) {
			for (Tags tags : meter.tagCombinations()) {
				watched.add(meter.name(), tags.stream().map(Tag::getValue),
						() -> this.registry.get(meter.name())
							.tags(tags)
							.meter()
							.measure()
							.iterator()
							.next()
							.getValue());
			}
		}
		return watched;
	}

}
