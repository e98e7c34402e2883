package io.membership.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.Keyring;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Eventually;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how a member decides whether it has found its cluster. */
class ArrivalTests {

	private final SimulatedCluster cluster = Memberlists.cluster(7);

	private final Map<String, Store> stores = new HashMap<>();

	@Test
	void anEstablishedSeedAdmitsAMemberImmediately() {
		SimulatedMember member = start("new", holder().address());
		advance(0.5);
		assertFoundWithState(member);
	}

	@ParameterizedTest
	@CsvSource({ "orders, true", "billing, false" })
	void onlyAnAdmissionByTheOwnApplicationEndsTheWaitForASilentSeed(String application, boolean ends) {
		SimulatedMember old = start("old", (config) -> config, Delegates.none());
		InternalMemberlist.of(old.memberlist()).setApplicationName(application);
		SimulatedMember member = start("new", seeds(silentAddress(), old.address()), Delegates.none());
		InternalMemberlist.of(member.memberlist()).setApplicationName("orders");
		CompletableFuture<?> startup = startup(member);
		advance(0.1);
		assertThat(startup.isDone()).isEqualTo(ends);
		advance(1.5);
		assertThat(startup).isCompleted();
	}

	@Test
	void aDelegateStillGetsTheStateOfASlowSeedBeforeTheStartupContinues() {
		SimulatedMember slow = start("slow", (config) -> config, storing("slow", "late"));
		slow.pause(Duration.ofSeconds(3));
		CompletableFuture<Set<String>> keys = startup(start("new", holder().address(), slow.address()))
			.thenApply((_) -> Set.copyOf(this.stores.get("new").keys));
		assertThat(this.cluster.await(keys)).contains("key", "late");
	}

	@ParameterizedTest
	@CsvSource({ "paused, accepts connections", "without state, closes the connection", "without TCP, not by TCP",
			"source, the database is down" })
	void aStartThatWaitsBeyondTheGraceLogsWhyOnce(String fault, String reason) {
		SimulatedMember old = holder();
		start("new", (config) -> config.withSeeds((seeds) -> seeds.withProvider(() -> {
			if (fault.equals("source")) {
				throw new IOException("the database is down");
			}
			return List.of(old.joinAddress());
		})), storing("new"));
		switch (fault) {
			case "paused" -> old.pause(Duration.ofMinutes(2));
			case "without state" -> this.stores.get("old").broken = true;
			case "without TCP" ->
				this.cluster.simulation().network().inbound(old.address(), LinkConditions.GOOD.withStreamsBlocked());
			default -> assertThat(fault).isEqualTo("source");
		}
		assertThat(waitsLoggedWithin(9.9)).isEmpty();
		assertThat(waitsLoggedWithin(45)).singleElement().asString().contains(reason);
	}

	@Test
	void aStartThatEndsWithTheGraceLogsNoWait() {
		start("first", silentAddress());
		start("admitted", holder().address());
		assertThat(waitsLoggedWithin(70)).isEmpty();
	}

	@Test
	void aMemberOnLoopbackIsTheFirstAsSoonAsItsSeedsPortsAreClosed() {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		InetSocketAddress seed = new InetSocketAddress(loopback, 7001);
		this.cluster.startMemberlist("gone", seed, (config) -> config, Delegates.none()).stop();
		SimulatedMember member = this.cluster.startMemberlist("new", new InetSocketAddress(loopback, 7002), seeds(seed),
				Delegates.none());
		advance(0.5);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void silenceMakesAMemberTheFirstOnlyAfterTheGrace() {
		SimulatedMember member = start("new", unusedAddress());
		CompletableFuture<?> startup = startup(member);
		advance(9.9);
		assertThat(state(member)).isEqualTo(ArrivalState.SEARCHING);
		assertThat(startup).isNotDone();
		advance(0.2);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
		assertThat(startup).isCompleted();
	}

	@Test
	void aPauseOfTheMemberDoesNotUseUpItsGrace() {
		SimulatedMember member = start("new", unusedAddress());
		advance(0.1);
		member.pause(Duration.ofSeconds(12));
		advance(15);
		assertThat(state(member)).isEqualTo(ArrivalState.SEARCHING);
	}

	@ParameterizedTest
	@ValueSource(doubles = { 2.5, 8 })
	void newcomersThatFindOnlyEachOtherKeepSearching(double outageSeconds) {
		SimulatedMember old = holder();
		InetSocketAddress second = unusedAddress();
		SimulatedMember a = start("a", old.address(), second);
		SimulatedMember b = this.cluster.startMemberlist("b", second, seeds(old.address(), a.address()), storing("b"));
		this.cluster.partition(old);
		advance(outageSeconds);
		assertThat(a.alive()).containsExactly("a", "b");
		assertThat(List.of(state(a), state(b))).containsOnly(ArrivalState.SEARCHING);
		this.cluster.heal();
		advance(3);
		assertFoundWithState(a);
		assertFoundWithState(b);
	}

	@Test
	void aRestartedSeedWithoutOtherSeedsWaitsToBeFound() {
		InetSocketAddress address = unusedAddress();
		SimulatedMember seed = this.cluster.startMemberlist("seed", address, seeds(address), storing("seed"));
		start("old", address);
		this.stores.get("old").keys.add("key");
		advance(60);
		seed.crash();
		advance(60);
		this.stores.get("seed").keys.clear();
		seed.start();
		advance(9);
		assertFoundWithState(seed);
	}

	@ParameterizedTest
	@CsvSource({ "name, membership.cluster-name", "key, membership.encryption.keys",
			"other key, membership.encryption.keys" })
	void aSeedWithOtherSettingsFailsTheStartupAfterTheGrace(String difference, String property) {
		SimulatedMember old = start("old",
				(config) -> difference.equals("other key") ? withKey(config.withLabel("blue"), 1) : config,
				Delegates.none());
		SimulatedMember member = start("new", (config) -> seeds(old.address()).apply(switch (difference) {
			case "name" -> config.withLabel("blue");
			case "key" -> withKey(config, 2);
			default -> withKey(config.withLabel("blue"), 2);
		}), storing("new"));
		CompletableFuture<?> startup = startup(member);
		advance(9.9);
		assertThat(startup).isNotDone();
		advance(0.2);
		assertThat(state(member)).isEqualTo(ArrivalState.REFUSED);
		assertThat(failure(startup)).contains(property).doesNotContain("stop all members");
		assertThat(state(old)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void staleAndForeignSeedsAmongGoodOnesAreHarmless() {
		SimulatedMember member = start("new", unusedAddress(), foreign().address(), holder().address());
		CompletableFuture<?> startup = startup(member);
		advance(2);
		assertThat(startup).isCompleted();
		assertFoundWithState(member);
	}

	@Test
	void aForeignSeedThatDropsOutOfTheListDoesNotFailAColdStart() {
		List<String> listed = new ArrayList<>(List.of(foreign().joinAddress()));
		SimulatedMember member = start("new",
				(config) -> config.withSeeds((seeds) -> seeds.withProvider(() -> List.copyOf(listed))), storing("new"));
		CompletableFuture<?> startup = startup(member);
		advance(7);
		listed.clear();
		advance(3.1);
		assertThat(startup).isCompleted();
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void aRefusedMemberThatKeepsRunningCanStillFindItsCluster() {
		InetSocketAddress later = unusedAddress();
		SimulatedMember member = start("new", foreign().address(), later);
		advance(15);
		assertThat(state(member)).isEqualTo(ArrivalState.REFUSED);
		this.cluster.startMemberlist("old", later, (config) -> config, storing("old", "key"));
		advance(40);
		assertFoundWithState(member);
		CompletableFuture<?> startup = startup(member);
		advance(0.1);
		assertThat(startup).isCompleted();
	}

	@Test
	void aRunningSeedWhoseStateIsUnavailableIsAwaitedBeyondTheGrace() {
		SimulatedMember old = holder();
		this.stores.get("old").broken = true;
		SimulatedMember member = start("new", old.address());
		advance(20);
		assertThat(state(member)).isEqualTo(ArrivalState.FETCHING);
		this.stores.get("old").broken = false;
		advance(2);
		assertFoundWithState(member);
	}

	@Test
	void aPresentMemberIsAwaitedAlthoughItsStreamsFail() {
		SimulatedMember old = holder();
		this.stores.get("old").broken = true;
		SimulatedMember member = start("new", old.address());
		advance(5);
		old.memberlist().join(List.of(Addresses.format(member.address())));
		advance(1);
		assertThat(member.alive()).contains("old");
		this.cluster.simulation().network().inbound(old.address(), LinkConditions.GOOD.withStreamsBlocked());
		advance(30);
		assertThat(state(member)).isIn(ArrivalState.SEARCHING, ArrivalState.FETCHING);
		this.stores.get("old").broken = false;
		this.cluster.simulation().network().inbound(old.address(), LinkConditions.GOOD);
		advance(15);
		assertFoundWithState(member);
	}

	@Test
	void aSeedThatHasSentNoMembersIsAwaitedWhileItAnswersPackets() {
		SimulatedMember old = holder();
		this.stores.get("old").broken = true;
		SimulatedMember member = start("new", old.address());
		advance(5);
		this.cluster.simulation().network().inbound(old.address(), LinkConditions.GOOD.withStreamsBlocked());
		advance(25);
		assertThat(member.alive()).containsExactly("new");
		assertThat(state(member)).isEqualTo(ArrivalState.FETCHING);
		this.stores.get("old").broken = false;
		this.cluster.simulation().network().inbound(old.address(), LinkConditions.GOOD);
		advance(15);
		assertFoundWithState(member);
	}

	@Test
	void aMemberStopsFetchingWhenTheSeedIsGone() {
		SimulatedMember old = holder();
		this.stores.get("old").broken = true;
		SimulatedMember member = start("new", old.address());
		advance(15);
		assertThat(state(member)).isEqualTo(ArrivalState.FETCHING);
		old.crash();
		advance(15);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@ParameterizedTest
	@ValueSource(strings = { "old", "new" })
	void aStateThatCannotBeFetchedOrMergedFailsTheStartupAfterAMinute(String broken) {
		SimulatedMember member = start("new", holder().address());
		this.stores.get(broken).broken = true;
		CompletableFuture<?> startup = startup(member);
		advance(59);
		assertThat(startup).isNotDone();
		advance(2);
		assertThat(state(member)).isEqualTo(ArrivalState.FAILED);
		assertThat(failure(startup)).contains("The cluster is running");
	}

	@Test
	void joinersThatExceedTheMemoryOfTheirSeedAllGetItsState() {
		UnaryOperator<MemberlistConfig> small = (config) -> config.withLimits((limits) -> limits.withMemory(5_000_000));
		SimulatedMember old = start("old", small, storing("old", "key", "x".repeat(900_000)));
		List<SimulatedMember> joiners = Stream.of("a", "b", "c")
			.map((name) -> start(name, (config) -> small.apply(seeds(old.address()).apply(config)), storing(name)))
			.toList();
		for (SimulatedMember joiner : joiners) {
			this.cluster.await(startup(joiner));
			assertFoundWithState(joiner);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aSeedWithoutAStateDoesNotHideTheStateOfOtherMembers(boolean exists) {
		SimulatedMember seed = start("seed", (config) -> config, Delegates.none());
		start("plain", seeds(seed.address()), Delegates.none());
		start("old", seeds(seed.address()), exists ? storing("old", "key") : Delegates.none());
		advance(15);
		CompletableFuture<Set<String>> keysAtStartup = startup(start("new", seed.address()))
			.thenApply((done) -> Set.copyOf(this.stores.get("new").keys));
		advance(0.2);
		assertThat(keysAtStartup).isCompletedWithValue(exists ? Set.of("key") : Set.of());
	}

	@Test
	void theSearchDoesNotMergeAStateThatTheApplicationVetoes() {
		SimulatedMember old = start("old", Memberlists::unassisted, storing("old", "key"));
		SimulatedMember member = start("new",
				(config) -> seeds(old.address()).apply(config)
					.withPushPull((pushPull) -> pushPull.withInterval(Duration.ZERO)),
				storing("new").withMerge((members) -> "not this cluster"));
		advance(30);
		assertThat(this.stores.get("new").keys).isEmpty();
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void aDelegateThatMergesNoStateDoesNotWaitForAPausedSeed() {
		SimulatedMember paused = start("paused", (config) -> config, Delegates.none());
		SimulatedMember running = start("running", (config) -> config, Delegates.none());
		paused.pause(Duration.ofMinutes(1));
		SimulatedMember member = start("new", seeds(paused.address(), running.address()),
				Delegates.none().withUser(new UserDelegate() {
				}));
		CompletableFuture<?> startup = startup(member);
		advance(1.5);
		assertThat(startup).isCompleted();
	}

	@Test
	void theWaitForAPeerIncludesTheMergeOfItsState() {
		SimulatedMember old = holder();
		SimulatedMember first = start("first", (config) -> config, storing("first").withMerge((members) -> {
			this.cluster.member("first").faults().stickBlocking(Duration.ofSeconds(5));
			return null;
		}));
		CompletableFuture<Set<String>> keysWhenPresent = new CompletableFuture<>();
		InternalMemberlist.of(first.memberlist())
			.onArrival((arrival) -> arrival.whenPresent(2)
				.thenRun(() -> keysWhenPresent.complete(Set.copyOf(this.stores.get("first").keys))));
		old.join(first);
		assertThat(this.cluster.await(keysWhenPresent)).contains("key");
	}

	@Test
	void anEventReachesTheClusterHoweverLongTheSearchTakes() {
		SimulatedCluster serf = SimulatedCluster.of(1).seed(7).start();
		SimulatedMember old = serf.member(1);
		SimulatedMember member = serf.start("new", (config) -> config.withMemberlist((gossip) -> seeds(old.address())
			.apply(gossip.withSeeds((seeds) -> seeds.withGrace(Duration.ofSeconds(30))))));
		serf.partition(old);
		member.sendEvent("started", "");
		serf.advance(Duration.ofSeconds(25));
		assertThat(old.userEvents()).isEmpty();
		serf.heal();
		serf.advance(Duration.ofSeconds(4));
		assertThat(old.userEvents()).hasSize(1);
	}

	@Test
	@Tag("ci")
	void aColdStartOfManyMembersTakesOneGraceAndFewExchanges() {
		InetSocketAddress[] all = Stream.generate(this::unusedAddress).limit(50).toArray(InetSocketAddress[]::new);
		List<SimulatedMember> members = IntStream.range(0, all.length)
			.mapToObj((i) -> this.cluster.startMemberlist("m" + i, all[i], seeds(all), storing("m" + i)))
			.toList();
		advance(2);
		long firstAttempts = exchanges(members);
		advance(10);
		assertThat(members).allMatch((member) -> state(member).isEstablished());
		assertThat(exchanges(members) - firstAttempts).isLessThan(15L * all.length);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5 })
	@Tag("ci")
	void aColdStartWithEmptyStatesTakesOneGrace(int randomSeed) {
		SimulatedCluster cold = Memberlists.cluster(randomSeed);
		InetSocketAddress[] all = Stream.generate(cold.simulation()::nextAddress)
			.limit(10)
			.toArray(InetSocketAddress[]::new);
		Delegates empty = Delegates.none().withUser(new UserDelegate() {

			@Override
			public void mergeRemoteState(byte[] state, boolean join) {
			}

		});
		List<SimulatedMember> members = new ArrayList<>();
		for (InetSocketAddress address : all) {
			members.add(cold.startMemberlist("m" + members.size(), address, seeds(all), empty));
			cold.advance(Duration.ofMillis(30));
		}
		cold.advance(Duration.ofSeconds(13));
		assertThat(members).allMatch((member) -> state(member).isEstablished());
	}

	@ParameterizedTest
	@Tag("ci")
	@ValueSource(booleans = { false, true })
	void aMemberWhoseOwnStateIsSlowDoesNotTakeThatForSilence(boolean mismatch) throws IOException {
		CountDownLatch release = new CountDownLatch(1);
		Delegates slow = Delegates.none().withUser(new UserDelegate() {

			@Override
			public byte[] localState(boolean join) {
				Eventually.blockUntil(release, "the test");
				return new byte[0];
			}

		});
		try (Memberlist old = Memberlist.create(Memberlists.onLoopback("old").withLabel(mismatch ? "other" : ""),
				Delegates.none())) {
			old.start();
			try (Memberlist member = Memberlist.create(
					seeds(old.localMember().address()).apply(
							Memberlists.onLoopback("new").withSeeds((seeds) -> seeds.withGrace(Duration.ofSeconds(1)))),
					slow)) {
				member.start();
				InternalMemberlist internal = InternalMemberlist.of(member);
				Eventually.eventually(() -> assertThat(internal.arrivalState()).isNotEqualTo(ArrivalState.SEARCHING));
				ArrivalState reached = internal.arrivalState();
				release.countDown();
				assertThat(reached).isEqualTo(mismatch ? ArrivalState.REFUSED : ArrivalState.FETCHING);
			}
		}
	}

	private static long exchanges(List<SimulatedMember> members) {
		return members.stream()
			.mapToLong((member) -> InternalMemberlist.of(member.memberlist()).metrics().count(Counter.PUSH_PULLS))
			.sum();
	}

	private void assertFoundWithState(SimulatedMember member) {
		assertThat(state(member)).isEqualTo(ArrivalState.FOUND);
		assertThat(this.stores.get(member.name()).keys.contains("key")).as("has the state").isTrue();
	}

	private static String failure(CompletableFuture<?> startup) {
		assertThat(startup).isCompletedExceptionally();
		return startup.handle((result, failure) -> failure.toString()).join();
	}

	private static CompletableFuture<?> startup(SimulatedMember member) {
		return InternalMemberlist.of(member.memberlist()).onArrival(ArrivalSteps::whenAttempted);
	}

	private static ArrivalState state(SimulatedMember member) {
		return InternalMemberlist.of(member.memberlist()).arrivalState();
	}

	private void advance(double seconds) {
		this.cluster.advance(Duration.ofMillis((long) (seconds * 1000)));
	}

	private InetSocketAddress unusedAddress() {
		return this.cluster.simulation().nextAddress();
	}

	private InetSocketAddress silentAddress() {
		InetSocketAddress address = unusedAddress();
		this.cluster.simulation().network().silent(address, true);
		return address;
	}

	private List<String> waitsLoggedWithin(double seconds) {
		try (RecordedLog log = new RecordedLog("io.membership.gossip")) {
			advance(seconds);
			return log.messages().stream().filter((line) -> line.contains("is still looking for its cluster")).toList();
		}
	}

	private SimulatedMember holder() {
		return start("old", (config) -> config, storing("old", "key"));
	}

	private SimulatedMember foreign() {
		return start("foreign", (config) -> config.withLabel("other"), Delegates.none());
	}

	private SimulatedMember start(String name, InetSocketAddress... seeds) {
		return start(name, seeds(seeds), storing(name));
	}

	private SimulatedMember start(String name, UnaryOperator<MemberlistConfig> settings, Delegates delegates) {
		return this.cluster.startMemberlist(name, unusedAddress(), settings, delegates);
	}

	private static UnaryOperator<MemberlistConfig> seeds(InetSocketAddress... addresses) {
		return (config) -> config
			.withSeeds((seeds) -> seeds.withAddresses(Stream.of(addresses).map(Addresses::format).toList()));
	}

	private static MemberlistConfig withKey(MemberlistConfig config, int number) {
		byte[] key = new byte[16];
		key[0] = (byte) number;
		return config.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(key))));
	}

	private Delegates storing(String name, String... keys) {
		Store store = new Store();
		store.keys.addAll(List.of(keys));
		this.stores.put(name, store);
		return Delegates.none().withUser(store);
	}

	/** A replicated set, whose state is never empty on the wire. */
	private static final class Store implements UserDelegate {

		private final Set<String> keys = new TreeSet<>();

		private boolean broken;

		@Override
		public byte[] localState(boolean join) {
			failIfBroken();
			return ("keys," + String.join(",", this.keys)).getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public void mergeRemoteState(byte[] state, boolean join) {
			failIfBroken();
			Stream.of(new String(state, StandardCharsets.UTF_8).split(",")).skip(1).forEach(this.keys::add);
		}

		private void failIfBroken() {
			if (this.broken) {
				throw new IllegalStateException("test");
			}
		}

	}

}
