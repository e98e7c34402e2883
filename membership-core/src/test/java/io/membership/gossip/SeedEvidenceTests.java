package io.membership.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.Keyring;
import io.membership.gossip.internal.sync.Arrival;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.CompositeSeedProvider;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which refusals stop a start, and which missing answers keep a member from
 * concluding that it is the first.
 */
class SeedEvidenceTests {

	private static final String RIGHT = "right";

	private static final String WRONG = "wrong";

	private final SimulatedCluster cluster = Memberlists.cluster(11);

	private int count;

	@Test
	void aRefusalFailsOnlyTheWaitsOfApplicationsThatNeedTheCluster() {
		SimulatedMember member = start("orders", WRONG, established("orders", RIGHT).address());
		CompletableFuture<?> plain = await(member, ArrivalSteps::whenAttempted);
		CompletableFuture<?> bus = await(member, ArrivalSteps::whenNotRefused);
		advance(1);
		assertThat(plain).isCompleted();
		assertThat(bus).isNotDone();
		advance(10);
		assertThat(bus).isCompletedExceptionally();
		CompletableFuture<?> later = await(member, ArrivalSteps::whenNotRefused);
		advance(1);
		assertThat(later).isCompletedExceptionally();
		assertThat(failure(member)).contains("membership.cluster-name");
	}

	/**
	 * The old member connects first, and the new one can read its state in both cases.
	 */
	@ParameterizedTest
	@CsvSource({ "false, REFUSED", "true, FOUND" })
	void aStateThatOnlyOneSideCanReadAdmitsNobody(boolean oldHasNewKey, ArrivalState expected) {
		byte[] oldKey = new byte[16];
		byte[] newKey = new byte[32];
		InetSocketAddress address = unusedAddress();
		SimulatedMember old = this.cluster.startMemberlist("old",
				(config) -> config.withEncryption((encryption) -> encryption
					.withKeyring(Keyring.of(oldHasNewKey ? List.of(oldKey, newKey) : List.of(oldKey)))));
		this.cluster.simulation().network().middleboxes().reject(address, old.address());
		SimulatedMember member = this.cluster.startMemberlist("new", address,
				(config) -> config
					.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(newKey, oldKey))))
					.withSeeds((seeds) -> seeds.withProvider(listing(old.address()))),
				Delegates.none());
		old.join(member);
		advance(1);
		this.cluster.simulation().network().middleboxes().clear();
		advance(11);
		assertThat(state(member)).isEqualTo(expected);
	}

	/** The simulator splits half of all replies, which can separate the trailer. */
	@Test
	void aRefusalWithoutItsTrailerDoesNotChangeWhoseItIs() {
		InetSocketAddress foreign = established("billing", WRONG).address();
		List<SimulatedMember> members = Stream.generate(this::unusedAddress)
			.limit(20)
			.map((own) -> startAt(own, "orders", "", listing(own, foreign)))
			.toList();
		advance(12);
		assertThat(members).allMatch((member) -> state(member) == ArrivalState.FIRST);
	}

	@Test
	@Verifies("startup-refusal")
	void anotherApplicationAtAStaleAddressBlocksNoColdStart() {
		// TCP can deliver the hash of the application apart from the refusal.
		InternalSimulation.of(this.cluster.simulation()).splitWritesInto(4);
		InetSocketAddress stale = established("billing", WRONG).address();
		InetSocketAddress own = unusedAddress();
		try (RecordedLog log = new RecordedLog(Arrival.class.getName())) {
			SimulatedMember member = startAt(own, "orders", RIGHT, listing(stale, own));
			CompletableFuture<?> bus = await(member, ArrivalSteps::whenNotRefused);
			advance(1);
			assertThat(bus).isCompleted();
			advance(10);
			assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
			advance(120);
			assertThat(log.messages()).filteredOn((line) -> line.contains(Addresses.format(stale))).hasSize(1);
		}
	}

	@Test
	void dedicatedSeedsOfAnotherApplicationRefuseAWrongMember() {
		SimulatedMember member = start("orders", WRONG, established("seed", RIGHT).address(), unusedAddress());
		advance(11);
		assertThat(state(member)).isEqualTo(ArrivalState.REFUSED);
	}

	@ParameterizedTest
	@CsvSource({ "true, FIRST", "false, REFUSED" })
	void anExpiredAddressCannotRefuse(boolean expired, ArrivalState expected) {
		SimulatedMember member = startAt(unusedAddress(), "orders", RIGHT,
				new Row(established("orders", WRONG).joinAddress(), expired));
		advance(11);
		assertThat(state(member)).isEqualTo(expected);
	}

	/** Each answer comes after the timeout, and stands in for the next one. */
	@ParameterizedTest
	@CsvSource({ "true, FIRST", "false, REFUSED" })
	void anExpiredAddressOfASlowSourceCannotRefuse(boolean expired, ArrivalState expected) {
		SimulatedMember stranger = startAt(new InetSocketAddress("127.0.0.1", 7001), "orders", WRONG, listing());
		advance(11);
		SimulatedMember member = startAt(new InetSocketAddress("127.0.0.1", 7002), "orders", RIGHT,
				new CompositeSeedProvider() {

					@Override
					public List<SeedProvider> parts() {
						return List.of(new Row(stranger.joinAddress(), expired));
					}

					@Override
					public CompletableFuture<?> whenAnnounced(SeedProvider part) {
						CompletableFuture<Void> late = new CompletableFuture<>();
						InternalMemberlist.of(stranger.memberlist())
							.runtime()
							.schedule(Duration.ofSeconds(6).toNanos(), () -> late.complete(null));
						return late;
					}

				});
		advance(30);
		assertThat(state(member)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "orders, false, FIRST", "billing, false, FIRST", "orders, true, REFUSED" })
	@Verifies("startup-refusal")
	void anAddressOfTheSnapshotCannotRefuse(String application, boolean alsoASeed, ArrivalState expected,
			@TempDir Path directory) throws IOException {
		SimulatedCluster serf = SimulatedCluster.of(0).seed(11).start();
		SimulatedMember stranger = serf.start("stranger",
				(config) -> config.withMemberlist((gossip) -> gossip.withLabel(WRONG)));
		InternalMemberlist.of(stranger.memberlist()).setApplicationName(application);
		serf.advance(Duration.ofSeconds(11));
		Path file = Files.writeString(directory.resolve("snapshot"), "alive: former " + stranger.joinAddress() + "\n");
		SeedProvider provider = alsoASeed ? listing(stranger.address()) : listing();
		SimulatedMember member = serf.start("new",
				(config) -> config.withSnapshot((snapshot) -> snapshot.withPath(file))
					.withMemberlist(
							(gossip) -> gossip.withLabel(RIGHT).withSeeds((seeds) -> seeds.withProvider(provider))));
		InternalMemberlist.of(member.memberlist()).setApplicationName("orders");
		serf.advance(Duration.ofSeconds(12));
		assertThat(state(member)).isEqualTo(expected);
		member.stop();
	}

	@ParameterizedTest
	@CsvSource({ "true, FIRST", "false, REFUSED" })
	void aRefusalEndsWithItsMemberButNotWithABrokenConnection(boolean exits, ArrivalState expected) {
		SimulatedMember refusing = established("orders", RIGHT);
		SimulatedMember member = start("orders", WRONG, refusing.address());
		advance(2);
		if (exits) {
			refusing.stop();
		}
		else {
			refusing.pause(Duration.ofMinutes(5));
			advance(3);
			this.cluster.simulation().network().middleboxes().closeConnections(refusing.address());
		}
		advance(12);
		assertThat(state(member)).isEqualTo(expected);
	}

	@Test
	void anExpiredAddressCanAdmit() {
		SimulatedMember member = startAt(unusedAddress(), "orders", RIGHT,
				new Row(established("orders", RIGHT).joinAddress(), true));
		advance(1);
		assertThat(state(member)).isEqualTo(ArrivalState.FOUND);
	}

	@Test
	void aWrongInstanceThatStartsLaterLocksNobodyOut() {
		InetSocketAddress[] all = { unusedAddress(), unusedAddress(), unusedAddress() };
		SimulatedMember a = startAt(all[0], "orders", RIGHT, listing(all));
		SimulatedMember b = startAt(all[1], "orders", RIGHT, listing(all));
		advance(4);
		SimulatedMember wrong = startAt(all[2], "orders", WRONG, listing(all));
		advance(11);
		assertThat(List.of(state(a), state(b))).allMatch(ArrivalState::isEstablished);
		assertThat(state(wrong)).isEqualTo(ArrivalState.REFUSED);
	}

	@ParameterizedTest
	@CsvSource({ "billing, REFUSED", "orders, FOUND" })
	void afterARefusalByItsOwnApplicationOnlyAClusterThatRunsItCounts(String youngest, ArrivalState expected) {
		SimulatedMember refusing = established("orders", RIGHT);
		SimulatedMember admitting = established("billing", WRONG);
		for (int i = 0; i < 20; i++) {
			start("billing", WRONG, admitting.address());
		}
		advance(1);
		start(youngest, WRONG, admitting.address());
		advance(5);
		SimulatedMember member = start("orders", WRONG, admitting.address(), refusing.address());
		advance(13);
		assertThat(state(member)).isEqualTo(expected);
	}

	@Test
	@Verifies("startup-missing-answers")
	void aFailingSourceMeansWaitingUntilItAnswers() {
		SimulatedMember old = established("orders", RIGHT);
		AtomicBoolean down = new AtomicBoolean(true);
		SimulatedMember member = startAt(unusedAddress(), "orders", RIGHT, failingWhile(down, old.address()));
		CompletableFuture<?> bus = await(member, ArrivalSteps::whenNotRefused);
		advance(1);
		assertThat(bus).isCompleted();
		advance(40);
		assertThat(state(member)).isEqualTo(ArrivalState.SEARCHING);
		down.set(false);
		advance(2);
		assertThat(state(member)).isEqualTo(ArrivalState.FOUND);
	}

	@Test
	void aSourceThatFailsForAMinuteFailsTheStartWithItsCause() {
		AtomicBoolean down = new AtomicBoolean(true);
		SimulatedMember member = startAt(unusedAddress(), "orders", RIGHT, failingWhile(down));
		advance(61);
		assertThat(state(member)).isEqualTo(ArrivalState.FAILED);
		assertThat(failure(member)).contains("the database is down");
		down.set(false);
		advance(15);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void anotherSourceThatAnswersLetsAMemberStartAfterTheMinute() {
		SimulatedMember member = this.cluster.startMemberlist("new", unusedAddress(),
				(config) -> config.withSeeds((seeds) -> seeds.withProvider(failingWhile(new AtomicBoolean(true)))
					.withAddresses(List.of(Addresses.format(unusedAddress())))),
				Delegates.none());
		advance(59);
		assertThat(state(member)).isEqualTo(ArrivalState.SEARCHING);
		advance(2);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void theFirstAnswerAfterAnOutageDoesNotDecide() {
		SimulatedMember old = established("orders", RIGHT);
		List<String> rows = new ArrayList<>();
		AtomicBoolean down = new AtomicBoolean(true);
		SimulatedMember member = startAt(unusedAddress(), "orders", RIGHT,
				() -> Stream.concat(failingWhile(down).seeds().stream(), rows.stream()).toList());
		advance(20);
		down.set(false);
		advance(1.5);
		rows.add(old.joinAddress());
		advance(2);
		assertThat(state(member)).isEqualTo(ArrivalState.FOUND);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Verifies("startup-missing-answers")
	void aPausedSeedIsAwaited(boolean staysListed) {
		SimulatedMember old = established("orders", RIGHT);
		old.pause(Duration.ofSeconds(40));
		List<String> listed = new ArrayList<>(List.of(old.joinAddress()));
		SimulatedMember member = startAt(unusedAddress(), "orders", RIGHT, () -> List.copyOf(listed));
		advance(3);
		listed.removeIf((seed) -> !staysListed);
		advance(36);
		assertThat(state(member)).isEqualTo(ArrivalState.SEARCHING);
		advance(4);
		assertThat(state(member)).isEqualTo(ArrivalState.FOUND);
	}

	@ParameterizedTest
	@CsvSource({ "billing, FETCHING", "orders, FOUND" })
	void aPausedSeedIsAwaitedUnlessAnotherInstanceAdmitsTheMember(String thirdApplication, ArrivalState expected) {
		SimulatedMember billing = established("billing", RIGHT);
		SimulatedMember old = start("orders", RIGHT, billing.address());
		start(thirdApplication, RIGHT, billing.address());
		advance(5);
		old.pause(Duration.ofSeconds(30));
		SimulatedMember member = start("orders", RIGHT, billing.address(), old.address());
		advance(3);
		assertThat(state(member)).isEqualTo(expected);
		advance(26);
		assertThat(state(member)).isEqualTo(expected);
		advance(4);
		assertThat(state(member)).isEqualTo(ArrivalState.FOUND);
		assertThat(member.alive()).contains(old.name());
	}

	@Test
	void aConnectionThatStaysSilentForAMinuteIsNobody() {
		SimulatedMember proxy = established("orders", RIGHT);
		proxy.pause(Duration.ofMinutes(5));
		SimulatedMember member = start("orders", RIGHT, proxy.address());
		advance(61);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	@Verifies("startup-missing-answers")
	void aSeedThatAnswersOnlyByUdpFailsTheStartAfterAMinute() {
		SimulatedMember old = established("orders", RIGHT);
		this.cluster.simulation().network().inbound(old.address(), LinkConditions.GOOD.withStreamsBlocked());
		SimulatedMember member = start("orders", RIGHT, old.address());
		advance(59);
		assertThat(state(member)).isEqualTo(ArrivalState.FETCHING);
		advance(2);
		assertThat(failure(member)).contains(old.joinAddress(), "Allow TCP");
	}

	@Test
	void aColdStartBesideAnUnreachableAddressTakesOnlyTheGrace() {
		InetSocketAddress silent = unusedAddress();
		this.cluster.simulation().network().silent(silent, true);
		SimulatedMember member = start("orders", RIGHT, silent);
		advance(11.1);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void aMemberThatOtherHostsCanReachWaitsForThemAlthoughItsSeedsAreOnLoopback() {
		InetSocketAddress address = unusedAddress();
		SimulatedMember old = start("orders", RIGHT, address);
		advance(11);
		SimulatedMember seed = this.cluster.startMemberlist("seed", address, (config) -> config.withLabel(RIGHT)
			.withSeeds((seeds) -> seeds.withAddresses(List.of("127.0.0.1:7946"))), Delegates.none());
		advance(9);
		assertThat(List.of(state(old), state(seed))).containsExactly(ArrivalState.FIRST, ArrivalState.FOUND);
	}

	@Test
	void aMemberWithoutANetworkDoesNotTakeItsSeedsForAbsent() {
		InetSocketAddress seed = unusedAddress();
		SimulatedMember member = this.cluster.startMemberlist("offline", unusedAddress(),
				(config) -> config
					.withNetwork((network) -> network.withAdvertiseAddress(InetAddress.getLoopbackAddress()))
					.withSeeds((seeds) -> seeds.withProvider(listing(seed))),
				Delegates.none());
		advance(61);
		assertThat(failure(member)).contains("no network address");
	}

	@Test
	void newcomersOnLoopbackThatFindEachOtherDoNotWait() {
		InetSocketAddress[] all = { new InetSocketAddress("127.0.0.1", 7001),
				new InetSocketAddress("127.0.0.1", 7002) };
		List<SimulatedMember> members = Stream.of(all)
			.map((own) -> startAt(own, "orders", RIGHT, listing(all)))
			.toList();
		advance(0.5);
		assertThat(members).allMatch((member) -> state(member).isEstablished());
	}

	private SimulatedMember established(String application, String clusterName) {
		SimulatedMember member = start(application, clusterName);
		advance(11);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
		return member;
	}

	private SimulatedMember start(String application, String clusterName, InetSocketAddress... seeds) {
		return startAt(unusedAddress(), application, clusterName, listing(seeds));
	}

	private SimulatedMember startAt(InetSocketAddress address, String application, String clusterName,
			SeedProvider provider) {
		SimulatedMember member = this.cluster.startMemberlist(application + "-" + ++this.count, address,
				(config) -> config.withLabel(clusterName).withSeeds((seeds) -> seeds.withProvider(provider)),
				Delegates.none());
		InternalMemberlist.of(member.memberlist()).setApplicationName(application);
		return member;
	}

	private static SeedProvider listing(InetSocketAddress... addresses) {
		return failingWhile(new AtomicBoolean(), addresses);
	}

	private static SeedProvider failingWhile(AtomicBoolean down, InetSocketAddress... addresses) {
		return () -> {
			if (down.get()) {
				throw new IOException("the database is down");
			}
			return Stream.of(addresses).map(Addresses::format).toList();
		};
	}

	private String failure(SimulatedMember member) {
		return this.cluster.await(await(member, ArrivalSteps::whenDecided).handle((state, failure) -> "" + failure));
	}

	private static CompletableFuture<?> await(SimulatedMember member,
			Function<ArrivalSteps, CompletableFuture<?>> step) {
		return InternalMemberlist.of(member.memberlist()).onArrival(step);
	}

	private static ArrivalState state(SimulatedMember member) {
		return InternalMemberlist.of(member.memberlist()).arrivalState();
	}

	private InetSocketAddress unusedAddress() {
		return this.cluster.simulation().nextAddress();
	}

	private void advance(double seconds) {
		this.cluster.advance(Duration.ofMillis((long) (seconds * 1000)));
	}

	/** A seed table with one row. */
	private record Row(String address, boolean expired) implements AnnouncingSeedProvider {

		@Override
		public List<String> seeds() {
			return List.of(this.address);
		}

		@Override
		public boolean isExpired(String seed) {
			return this.expired;
		}

		@Override
		public void announce(String name, InetSocketAddress advertised) {
		}

		@Override
		public void close() {
		}

	}

}
