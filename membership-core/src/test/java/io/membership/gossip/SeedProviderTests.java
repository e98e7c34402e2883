package io.membership.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import ch.qos.logback.classic.Level;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.sync.SeedResolver;
import io.membership.gossip.internal.sync.SeedSource;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.CompositeSeedProvider;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A seed provider supplies the addresses to join; it can also fail, return wrong
 * addresses or never answer.
 */
class SeedProviderTests {

	private static final Duration A_ROUND = Duration.ofSeconds(100);

	private final SimulatedCluster cluster = Memberlists.cluster(91);

	private final AtomicInteger calls = new AtomicInteger();

	@AutoClose
	private final RecordedLog log = new RecordedLog(SeedSource.class.getName(), Level.INFO);

	@Test
	void providedSeedsAreJoinedTogetherWithConfiguredSeeds() {
		this.cluster.start("fixed");
		this.cluster.start("found");
		this.cluster.startMemberlist("member", (config) -> config.withSeeds(
				(join) -> join.withAddresses(List.of("10.0.0.1:7946")).withProvider(() -> List.of("10.0.0.2:7946"))));
		this.cluster.await("all three are one cluster", this.cluster::agreed, Duration.ofSeconds(15));
	}

	@Test
	void aProviderWithoutAddressesIsRetriedSoonAndThenLessOften() {
		List<String> known = new ArrayList<>();
		SimulatedMember member = start("member", () -> List.copyOf(known));
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.calls.get()).isBetween(15, 40);
		this.cluster.advance(Duration.ofHours(1));
		assertThat(this.calls.get()).isBetween(40, 200);
		assertThat(member.memberlist().gossipMembers()).hasSize(1);
		SimulatedMember found = this.cluster.start("found");
		known.add("10.0.0.2");
		this.cluster.await("it is asked again and the member joins", this.cluster::agreed, A_ROUND);
		assertThat(found.memberlist().gossipMembers()).hasSize(2);
	}

	@Test
	void aMemberThatFindsOnlyItselfKeepsPolling() {
		List<String> known = new ArrayList<>(List.of("10.0.0.1:7946"));
		start("first", () -> List.copyOf(known));
		this.cluster.advance(Duration.ofSeconds(5));
		int early = this.calls.get();
		assertThat(early).isGreaterThan(1);
		this.cluster.start("second");
		known.add("10.0.0.2:7946");
		this.cluster.await("soon, and not only a minute later", this.cluster::agreed, Duration.ofSeconds(15));
	}

	@Test
	void aProviderIsAskedForAsLongAsTheMemberRuns() {
		List<String> known = new ArrayList<>(List.of("10.0.0.1:7946"));
		this.cluster.start("seed");
		start("member", () -> List.copyOf(known));
		this.cluster.await("joined", this.cluster::agreed, Duration.ofSeconds(15));
		this.cluster.advance(Duration.ofMinutes(60));
		assertThat(this.calls.get()).isBetween(40, 130);
		this.cluster.start("island");
		known.add("10.0.0.3:7946");
		this.cluster.await("what is new is joined too", this.cluster::agreed, A_ROUND);
	}

	@Test
	void aMemberThatHasLeftStopsPolling() {
		this.cluster.start("seed");
		SimulatedMember member = start("member", () -> List.of("10.0.0.1:7946", "10.0.0.77:7946"));
		this.cluster.await("joined", this.cluster::agreed, Duration.ofSeconds(15));
		this.cluster.await(member.memberlist().leave(Duration.ofSeconds(10)));
		int before = this.calls.get();
		this.cluster.advance(Duration.ofMinutes(10));
		assertThat(this.calls.get()).isEqualTo(before);
	}

	@Test
	@Verifies("members-silent-seeds")
	void aProviderThatThrowsDoesNotAffectConfiguredSeeds() {
		for (SeedProvider failing : List.<SeedProvider>of(() -> {
			throw new IOException("no answer");
		}, () -> {
			throw new IllegalStateException();
		}, () -> {
			throw new StackOverflowError();
		}, () -> {
			throw new NoClassDefFoundError("com/example/Registry");
		}, () -> null)) {
			SimulatedCluster world = Memberlists.cluster(92);
			world.start("seed");
			world.startMemberlist("member", (config) -> config
				.withSeeds((join) -> join.withAddresses(List.of("10.0.0.1:7946")).withProvider(failing)));
			world.await("the seed of the settings is joined", world::agreed, Duration.ofSeconds(15));
			world.advance(Duration.ofMinutes(10));
			assertThat(world.agreed()).isTrue();
		}
	}

	@Test
	void aFailingProviderIsLoggedPeriodicallyAndWhenItRecovers() {
		AtomicReference<String> problem = new AtomicReference<>("bad\nINFO forged");
		start("member", () -> {
			if (problem.get() != null) {
				throw new IOException(problem.get());
			}
			return List.of("10.0.0.1:7946");
		});
		this.cluster.advance(Duration.ofMinutes(61));
		assertThat(this.calls.get()).isGreaterThan(40);
		assertThat(warnings()).hasSizeBetween(5, 8)
			.allSatisfy((line) -> assertThat(line).contains("bad\\nINFO forged").doesNotContain("\n"));
		problem.set(null);
		this.cluster.advance(A_ROUND);
		assertThat(this.log.messagesAt(Level.INFO)).singleElement().asString().endsWith("has recovered");
	}

	@Test
	void eachProviderIsReportedAndCountedSeparately() {
		this.cluster.start("seed");
		CompositeSeedProvider both = () -> List.<SeedProvider>of(() -> {
			this.calls.incrementAndGet();
			throw new IOException("down");
		}, () -> List.of("10.0.0.1:7946"));
		SimulatedMember member = this.cluster.startMemberlist("member",
				(config) -> config.withSeeds((seeds) -> seeds.withProvider(both)));
		this.cluster.await("joined", this.cluster::agreed, Duration.ofSeconds(1));
		assertThat(this.cluster.await(member.memberlist().diagnose()).providers())
			.extracting((provider) -> provider.last().error())
			.containsExactly("java.io.IOException: down", null);
		assertThat(InternalMemberlist.of(member.memberlist()).metrics().count(Counter.SEED_PROVIDER_FAILURES))
			.isEqualTo(this.calls.get());
		assertThat(warnings()).hasSize(1);
	}

	@Test
	void aFailingProviderBesideAnEmptyOneDoesNotShowThatTheMemberIsFirst() {
		SimulatedMember failing = startOnLoopback("failing",
				(CompositeSeedProvider) () -> List.<SeedProvider>of(List::of, () -> {
					throw new IOException("down");
				}));
		SimulatedMember empty = startOnLoopback("empty",
				(CompositeSeedProvider) () -> List.<SeedProvider>of(List::of, ArrayList::new));
		this.cluster.advance(Duration.ofSeconds(8));
		assertThat(InternalMemberlist.of(empty.memberlist()).arrivalState()).isEqualTo(ArrivalState.FIRST);
		assertThat(InternalMemberlist.of(failing.memberlist()).arrivalState()).isEqualTo(ArrivalState.SEARCHING);
	}

	@Test
	void overlappingRunsShareACallAndAllEnd() {
		CompletableFuture<Void> announced = new CompletableFuture<>();
		SeedProvider slow = () -> List.of("127.0.0.1:" + this.calls.incrementAndGet());
		SimulatedMember member = startOnLoopback("member", new CompositeSeedProvider() {

			@Override
			public List<SeedProvider> parts() {
				return List.of(slow);
			}

			@Override
			public CompletableFuture<?> whenAnnounced(SeedProvider part) {
				return announced;
			}

		});
		this.cluster.advance(Duration.ofSeconds(4));
		MemberlistMetrics metrics = InternalMemberlist.of(member.memberlist()).metrics();
		assertThat(metrics.count(Counter.REJOIN_ATTEMPTS)).isZero();
		assertThat(this.calls).hasValue(0);
		announced.complete(null);
		this.cluster.await("all runs end", () -> metrics.count(Counter.REJOIN_ATTEMPTS) >= 3, Duration.ofMillis(500));
		assertThat(this.calls).hasValue(1);
	}

	@Test
	void anInvalidAddressDoesNotAffectTheOthers() {
		this.cluster.start("seed");
		start("member", () -> Arrays.asList(null, "", " ", ":1", "[::", "a/b/c", "\u0000", "x".repeat(5000),
				"10.0.0.9:99999", "no.such.host.invalid:1", "10.0.0.1:7946"));
		this.cluster.await("the good one is joined", this.cluster::agreed, Duration.ofSeconds(15));
		assertThat(warnings()).isEmpty();
	}

	@Test
	void onlyARandomSubsetOfALongAddressListIsContactedAtATime() {
		List<String> many = new ArrayList<>();
		for (int i = 0; i < 5000; i++) {
			many.add("10.9." + i / 250 + "." + (1 + i % 250) + ":7946");
		}
		SimulatedMember member = start("member", () -> many);
		this.cluster.await("the first attempt ends",
				() -> InternalMemberlist.of(member.memberlist()).metrics().count(Counter.REJOIN_ATTEMPTS) == 1,
				Duration.ofMinutes(10));
		assertThat(InternalMemberlist.of(member.memberlist()).metrics().count(Counter.PUSH_PULLS_FAILED))
			.isEqualTo(SeedResolver.MAX_DISCOVERED_SEEDS);
		assertThat(many).as("what the provider returned is left as it was").hasSize(5000).startsWith("10.9.0.1:7946");
	}

	@Test
	void aLateAnswerIsUsedInTheNextAttempt() {
		this.cluster.start("seed");
		SimulatedMember member = start("member", () -> List.of("10.0.0.1:7946"));
		member.faults().stickBlocking(Duration.ofMinutes(2));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.calls.get()).isZero();
		assertThat(warnings()).hasSize(1).first().asString().contains("no answer within 5 s");
		this.cluster.await("what it said in the end is joined", this.cluster::agreed, Duration.ofMinutes(3));
	}

	@Test
	@Tag("ci")
	void aProviderThatNeverReturnsIsCalledOnceAndDoesNotBlockConfiguredSeeds() throws Exception {
		CountDownLatch release = new CountDownLatch(1);
		AtomicReference<Thread> asker = new AtomicReference<>();
		try (NettyTransportFactory transports = new NettyTransportFactory();
				Memberlist seed = real("seed", transports, List.of(), null)) {
			SeedProvider stuck = () -> {
				this.calls.incrementAndGet();
				asker.set(Thread.currentThread());
				release.await();
				return List.of();
			};
			int port = seed.localMember().address().getPort();
			try (Memberlist member = real("member", transports, List.of("127.0.0.1:" + port), stuck)) {
				eventually(() -> assertThat(member.gossipMembers()).hasSize(2));
				assertThat(asker.get()).isNotNull();
				await("an attempt to rejoin")
					.until(() -> InternalMemberlist.of(member).metrics().count(Counter.REJOIN_ATTEMPTS) >= 1);
				assertThat(this.calls.get()).isEqualTo(1);
			}
		}
		finally {
			release.countDown();
		}
	}

	private SimulatedMember start(String name, SeedProvider provider) {
		return this.cluster.startMemberlist(name, (config) -> config.withSeeds((join) -> join.withProvider(() -> {
			this.calls.incrementAndGet();
			return provider.seeds();
		})));
	}

	/** Starts a member on loopback, which need not wait for the grace. */
	private SimulatedMember startOnLoopback(String name, SeedProvider provider) {
		return this.cluster.startMemberlist(name,
				(config) -> config
					.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
					.withSeeds((seeds) -> seeds.withProvider(provider).withGrace(Duration.ofSeconds(10))));
	}

	private static Memberlist real(String name, NettyTransportFactory transports, List<String> seeds,
			SeedProvider provider) throws IOException {
		Memberlist list = InternalMemberlist.create(
				MemberlistConfig.local(name)
					.withEncryption((encryption) -> encryption.withRequired(false))
					.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
					.withSeeds((join) -> join.withRetry((retry) -> retry.withInterval(Duration.ofMillis(200))))
					.withSeeds((join) -> join.withAddresses(seeds).withProvider(provider)),
				Delegates.none(), transports);
		list.start();
		return list;
	}

	private List<String> warnings() {
		return this.log.messagesAt(Level.WARN);
	}

}
