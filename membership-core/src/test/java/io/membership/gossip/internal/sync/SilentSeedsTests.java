package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import io.membership.Addresses;
import io.membership.gossip.Delegates;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.SeedsConfig;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.node.GossipCore;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Eventually;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Seeds that never answer do not delay one that does. */
class SilentSeedsTests {

	private static final Duration LIMIT = Duration.ofSeconds(2);

	private final SimulatedCluster cluster = SimulatedCluster.of(1).seed(3).start();

	private final SimulatedMember live = this.cluster.members().get(0);

	@ParameterizedTest
	@ValueSource(ints = { 8, 40, 400 })
	@Verifies("members-silent-seeds")
	void aConfiguredSeedBehindSilentOnesIsJoinedWithinTwoSeconds(int silent) {
		List<String> seeds = seeds(silent);
		start((join) -> join.withAddresses(seeds));
		this.cluster.awaitAsserted(this::assertJoined, LIMIT);
	}

	@ParameterizedTest
	@ValueSource(ints = { 40, 400 })
	void aDiscoveredSeedAmongSilentOnesIsJoinedWithinTwoSeconds(int silent) {
		List<String> seeds = seeds(silent);
		start((join) -> join.withProvider(() -> seeds));
		this.cluster.awaitAsserted(this::assertJoined, LIMIT);
	}

	@Test
	void aJoinReportsItsResultWithoutWaitingForTheTimeoutsOfSilentSeeds() {
		SimulatedMember member = this.cluster.start("new");
		Duration start = this.cluster.now();
		JoinResult result = this.cluster.await(member.cluster().join(seeds(40), false));
		assertThat(this.cluster.now().minus(start)).isLessThan(LIMIT);
		assertThat(result.reached()).isOne();
		assertThat(result.failures().values()).hasSize(40).allMatch((reason) -> reason.startsWith("no answer yet"));
	}

	@Test
	void aSeedThatAnswersAfterTheResultIsStillJoined() {
		SimulatedMember member = this.cluster.start("new");
		SimulatedMember slow = this.cluster.start("slow");
		slow.pause(Duration.ofSeconds(3));
		assertThat(this.cluster.await(member.join(slow, this.live)).reached()).isOne();
		this.cluster.awaitAgreement(Duration.ofSeconds(10));
	}

	@Test
	@Tag("ci")
	void thousandsOfSilentSeedsAreTriedWithBoundedConcurrency() {
		SimulatedMember member = this.cluster.start("new");
		member.memberlist().join(seeds(5000));
		this.cluster.advance(Duration.ofSeconds(15));
		assertThat(InternalMemberlist.of(member.memberlist()).metrics().count(Counter.PUSH_PULLS_FAILED))
			.isEqualTo(Joiner.MAX_CONCURRENCY);
		this.cluster.awaitAsserted(this::assertJoined, Duration.ofMinutes(2));
	}

	@Test
	void theDiagnosisFindsTheSeedThatAnswersBehindSilentOnes() {
		List<String> seeds = seeds(400);
		SimulatedMember member = start((join) -> join.withAddresses(seeds));
		Diagnosis diagnosis = this.cluster.await(member.memberlist().diagnose());
		assertThat(diagnosis.seeds().get(400).targets()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 200 })
	@Tag("ci")
	@Verifies("members-silent-seeds")
	void aHostNameWhoseLookupHangsDoesNotDelayTheOtherSeeds(int names) throws IOException {
		CompletableFuture<Void> hung = new CompletableFuture<>();
		try (NettyTransportFactory transports = new NettyTransportFactory();
				Memberlist seed = InternalMemberlist.create(loopback("seed"), Delegates.none(), transports)) {
			seed.start();
			GossipCore core = new GossipCore(loopback("new"), Delegates.none(), null, transports, (host) -> {
				Futures.await(hung, Duration.ofMinutes(5));
				throw new UnknownHostException(host);
			});
			core.start();
			List<String> seeds = new ArrayList<>();
			for (int i = 0; i < names; i++) {
				seeds.add("hangs" + i + ".test");
				// earlier attempts have left their lookups behind
				CompletableFuture<JoinResult> unused = DefaultMemberlist.of(core).join(List.of(seeds.get(i)));
			}
			seeds.add("\nhangs.test");
			seeds.add(Addresses.format(seed.localMember().address()));
			JoinResult result = Eventually.result(DefaultMemberlist.of(core).join(seeds), "the join");
			assertThat(result.reached()).isOne();
			assertThat(result.failures().keySet()).noneMatch((text) -> text.contains("\n"));
			assertThat(result.failures().get("hangs0.test")).startsWith("no answer yet");
			hung.complete(null);
		}
	}

	@Test
	void repeatedAttemptsShareALookupUntilItEnds() {
		List<Runnable> lookups = new ArrayList<>();
		SeedResolver resolver = new SeedResolver(loopback("new"),
				(host) -> new InetAddress[] { InetAddress.getLoopbackAddress() }, lookups::add);
		List<CompletableFuture<SeedResolver.Lookup>> results = List.of(resolver.resolve("a"), resolver.resolve("a"));
		assertThat(lookups).hasSize(1);
		lookups.remove(0).run();
		assertThat(results).allMatch(CompletableFuture::isDone);
		assertThat(resolver.resolve("a")).isNotDone();
		assertThat(lookups).hasSize(1);
	}

	private static MemberlistConfig loopback(String name) {
		return MemberlistConfig.lan(name)
			.withEncryption((encryption) -> encryption.withRequired(false))
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
	}

	private SimulatedMember start(UnaryOperator<SeedsConfig> seeds) {
		return this.cluster.start("new", (config) -> config.withMemberlist((gossip) -> gossip.withSeeds(seeds)));
	}

	private void assertJoined() {
		assertThat(this.live.alive()).contains("new");
	}

	private List<String> seeds(int silent) {
		this.cluster.simulation().network().refuseConnections(false);
		List<String> seeds = new ArrayList<>();
		for (int i = 0; i < silent; i++) {
			seeds.add("10.9." + i / 250 + "." + (1 + i % 250) + ":7946");
		}
		seeds.add(this.live.joinAddress());
		return seeds;
	}

}
