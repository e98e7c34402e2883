package io.membership.bus.internal.cache;

import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.membership.MemberChange;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.expression.spel.standard.SpelExpressionParser;

import static org.assertj.core.api.Assertions.assertThat;

/** Caches agree with the database after races and faults, in virtual time. */
@ExtendWith(OutputCaptureExtension.class)
class CacheConsistencyTests {

	private static final Prices.Key KEY = Prices.key(0);

	private final Shops shops = new Shops(2, 1);

	private final SimulatedCluster world = this.shops.world;

	private final Shops.Shop one = this.shops.start(this.world.member(1));

	private final Shops.Shop two = this.shops.start(this.world.member(2));

	@BeforeEach
	void letTheMembersLearnEachOthersScope() {
		this.shops.settle();
	}

	@AfterEach
	void close() {
		this.shops.close();
	}

	@Test
	void evictingAKeyWithTwoArgumentsKeepsTheOtherEntries() {
		for (int i = 0; i < 100; i++) {
			this.two.cache().putIfAbsent(Arrays.asList(Prices.key(i), LocalDate.EPOCH), i);
			this.one.cache().putIfAbsent(Arrays.asList(Prices.key(i), LocalDate.EPOCH), i);
		}
		this.one.cache().evict(Arrays.asList(Prices.key(7), LocalDate.EPOCH));
		this.shops.settle();
		assertThat(Shops.caffeine(this.two.cache()).asMap()).hasSize(99).doesNotContainValue(7);
	}

	@Test
	void evictingTheDefaultKeyOfTwoArgumentsClearsTheCacheAndSuggestsAKeyExpression(CapturedOutput output) {
		this.two.cache().putIfAbsent(new SimpleKey("tea", 1), 1);
		this.one.cache().evict(new SimpleKey("tea", 1));
		this.shops.settle();
		assertThat(Shops.caffeine(this.two.cache()).asMap()).isEmpty();
		assertThat(output).contains("{#first, #second}");

		Object suggested = new SpelExpressionParser().parseExpression("{#root, 1}").getValue("tea");
		List.of(suggested, KEY).forEach((key) -> this.two.cache().putIfAbsent(key, 1));
		this.one.cache().evict(suggested);
		this.shops.settle();
		assertThat(Shops.caffeine(this.two.cache()).asMap()).containsOnlyKeys(KEY);
	}

	@Test
	void aKeyWithUnusualCharactersOrNullsEvictsExactlyItsEntry() {
		List<Object> keys = List.of("\ud800", "\ud800a", "a\udc00", "\ud83d\ude00", "\0".repeat(60_000), '\ud800',
				Arrays.asList(null, null), Arrays.asList(null, "null"), Arrays.asList(new Prices.Key(1, null), ""));
		this.two.price(0);
		keys.forEach((key) -> this.two.cache().putIfAbsent(key, 1));
		keys.forEach(this.one.cache()::evict);
		this.shops.settle();
		assertThat(Shops.caffeine(this.two.cache()).asMap()).containsOnlyKeys(KEY);
	}

	@Test
	void aCacheableMethodEvictsNothingButAPutInsideItDoes() {
		this.two.price(0);
		this.two.price(1);
		this.one.prices().get(KEY, () -> {
			Cache cache = this.one.cache();
			assertThat(cache.get(Prices.key(1))).isNull();
			cache.put(Prices.key(1), 5);
		});
		this.shops.settle();
		assertThat(Shops.caffeine(this.two.cache()).asMap()).containsOnlyKeys(KEY);
	}

	@Test
	void aCachePutEvictsTheSameNameInOtherLocalManagers() {
		Cache other = ((CacheManager) new CacheManagerPostProcessor(this.one::caches)
			.postProcessAfterInitialization(new CaffeineCacheManager(), "other")).getCache("prices");
		other.putIfAbsent(KEY, 0);
		this.one.prices().raiseAndPut(KEY, Shops.NOTHING);
		assertThat(other.get(KEY)).isNull();
		this.shops.inTransaction(true, () -> {
			this.one.prices().raiseAndPut(KEY, Shops.NOTHING);
			this.shops.concurrently(() -> other.putIfAbsent(KEY, 1));
		});
		assertThat(other.get(KEY)).isNull();
		assertThat(this.one.cache().get(KEY, Integer.class)).isEqualTo(2);
	}

	@Test
	void anUnsupportedKeyClearsTheCacheAndIsLoggedOnceAndCounted(CapturedOutput output) {
		this.two.price(0);
		this.one.cache().evict(new StringBuilder());
		this.one.cache().evict(new StringBuilder());
		this.shops.settle();
		assertThat(this.two.has(0)).isFalse();
		assertThat(this.one.caches().clearCount(ClearReason.UNSUPPORTED_KEY)).isEqualTo(2);
		assertThat(output.getAll().lines().filter((line) -> line.contains("WARN")))
			.filteredOn((line) -> line.contains("StringBuilder is not supported"))
			.hasSize(1);
	}

	@Test
	void aKeyOfATypeThatAMemberHasNotUsedYetClearsItsCacheWithoutAWarning(CapturedOutput output) {
		Shops.caffeine(this.two.cache()).put(KEY, 0);
		raiseElsewhere();
		assertThat(Shops.caffeine(this.two.cache()).asMap()).isEmpty();
		assertThat(output.getAll().lines()).filteredOn((line) -> line.contains("has not used the type"))
			.singleElement()
			.asString()
			.contains("INFO");
	}

	@Test
	@Verifies("caches-scopes")
	void anotherApplicationKeepsItsCacheOfTheSameName() {
		Shops.Shop other = join("other", "billing", new CaffeineCacheManager());
		other.price(0);
		this.two.price(0);
		this.one.raise(0);
		this.one.cache().clear();
		this.shops.settle();
		assertThat(other.has(0)).isTrue();
		assertThat(this.two.has(0)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "leave", "crash", "restart" })
	@Verifies("caches-scopes")
	void aMemberOfAnotherApplicationComesAndGoesWithoutClearingAnything(String end) {
		this.one.price(0);
		Shops.Shop other = join("other", "billing", new CaffeineCacheManager());
		this.world.await(this.world.start("plain").join(this.one.member()));
		other.raise(1);
		if (end.equals("leave")) {
			other.member().stop();
		}
		else {
			other.member().crash();
		}
		if (end.equals("restart")) {
			other.member().start().join(this.one.member());
		}
		this.world.advance(Duration.ofMinutes(1));
		this.one.caches().onApplicationEvent(new RemoteEventsLostEvent(this, "other", 1));
		assertThat(this.one.has(0)).isTrue();
	}

	@Test
	void aMemberThatReplacesItsTagsStillSharesTheScope() {
		this.one.member().setTags(Map.of("role", "web"));
		this.shops.settle();
		Shops.Shop late = join("late", "shop", new CaffeineCacheManager());
		late.price(0);
		this.one.member().crash();
		this.world.advance(Duration.ofMinutes(1));
		assertThat(late.has(0)).isFalse();
	}

	@Test
	void fillingACacheEvictsNothingAndAQuietClusterClearsNothing() {
		this.one.price(0);
		this.two.price(0);
		this.two.prices().getOnce(Prices.key(1), Shops.NOTHING);
		this.world.advance(Duration.ofMinutes(2));
		assertThat(List.of(this.one.has(0), this.two.has(0), this.two.has(1))).containsOnly(true);
	}

	@Test
	@Verifies("caches-updates")
	void cachePutKeepsTheNewValueAndEvictsOnTheOtherMembers() {
		this.two.price(0);
		this.shops.inTransaction(true, () -> this.one.prices().raiseAndPut(KEY, Shops.NOTHING));
		this.shops.settle();
		assertThat(this.one.cache().get(KEY, Integer.class)).isEqualTo(1);
		assertThat(this.two.price(0)).isEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void otherMembersEvictImmediatelyAndAgainWhenTheTransactionEnds(boolean commit) {
		this.two.price(0);
		this.two.price(1);
		this.shops.inTransaction(commit, () -> {
			this.one.caches().evict("prices", KEY);
			this.shops.concurrently(this.shops::settle);
			assertThat(this.two.has(0)).isFalse();
			this.shops.concurrently(() -> this.two.price(0));
		});
		this.shops.settle();
		assertThat(List.of(this.two.has(0), this.two.has(1))).containsExactly(false, true);
	}

	@Test
	void aCachePutReplacesAValueThatWasCachedBeforeTheCommit() {
		this.shops.inTransaction(true, () -> {
			this.one.prices().raiseAndPut(KEY, Shops.NOTHING);
			Shops.caffeine(this.one.cache()).invalidateAll();
			this.shops.concurrently(() -> assertThat(this.one.price(0)).isZero());
		});
		assertThat(this.one.price(0)).isEqualTo(1);
	}

	@Test
	void aCachePutThatWasOvertakenIsNotKept() {
		this.two.prices().raiseAndPut(KEY, this::raiseElsewhere);
		assertThat(this.two.price(0)).isEqualTo(2);
	}

	@Test
	@Verifies("caches-loads")
	void valuesOfATransactionThatRollsBackAreNotKept() {
		this.shops.inTransaction(false, () -> {
			this.one.prices().raiseAndPut(KEY, Shops.NOTHING);
			this.one.raise(1);
			assertThat(this.one.price(1)).isEqualTo(1);
			this.one.price(2);
		});
		assertThat(List.of(this.one.price(0), this.one.price(1))).containsOnly(0);
		assertThat(this.one.has(2)).as("a value that was loaded without an eviction").isFalse();
	}

	@Test
	@Verifies("caches-loads")
	void aLoadThatWasOvertakenByAnEvictionIsNotKept() {
		assertThat(this.two.prices().get(KEY, () -> {
			raiseElsewhere();
			assertThat(this.two.price(0)).isEqualTo(1);
		})).isZero();
		assertThat(this.two.cache().get(KEY, Integer.class)).isEqualTo(1);
	}

	@Test
	void aSynchronizedLoadThatWasOvertakenByAClearIsNotKept() {
		this.two.prices().getOnce(KEY, () -> {
			this.one.prices().raise(Prices.key(1));
			this.one.cache().clear();
			this.shops.settle();
		});
		assertThat(this.two.has(0)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anAsynchronousLoadIsKeptUnlessItWasOvertaken(boolean sync) {
		CaffeineCacheManager manager = new CaffeineCacheManager();
		manager.setAsyncCacheMode(true);
		Prices prices = join("async", "shop", manager).prices();
		CompletableFuture<Object> gate = new CompletableFuture<>();
		List<CompletableFuture<Integer>> loads = Stream.of(KEY, Prices.key(1))
			.map((key) -> sync ? prices.getOnceLater(key, gate) : prices.getLater(key, gate))
			.toList();
		this.two.price(1);
		raiseElsewhere();
		CompletableFuture.runAsync(() -> gate.complete("open")).join();
		assertThat(loads).allMatch((load) -> load.join() == 0);
		assertThat(manager.getCache("prices").get(Prices.key(1))).isNotNull();
		assertThat(prices.getLater(KEY, gate).join()).isEqualTo(1);
		assertThat(this.two.has(1)).isTrue();
	}

	@Test
	void aPutThatIsDeferredUntilTheCommitIsNotKeptIfItWasOvertaken() {
		Shops.Shop shop = join("aware", "shop", new TransactionAwareCacheManagerProxy(new CaffeineCacheManager()));
		this.shops.inTransaction(true, () -> {
			shop.price(0);
			shop.price(1);
			this.shops.concurrently(this::raiseElsewhere);
		});
		assertThat(shop.has(1)).isTrue();
		assertThat(shop.price(0)).isEqualTo(1);
	}

	@Test
	void aCacheableMethodBehindADecoratorEvictsNothing() {
		Shops.Shop shop = join("aware", "shop", new TransactionAwareCacheManagerProxy(this.one.manager()));
		this.two.price(0);
		this.shops.inTransaction(true, () -> shop.price(0));
		this.shops.settle();
		assertThat(List.of(shop.has(0), this.two.has(0))).containsOnly(true);
	}

	@Test
	void aPutInsideACacheableMethodIsAnUpdate() {
		this.two.price(0);
		this.one.prices().get(Prices.key(1), () -> {
			Cache cache = this.one.cache();
			assertThat(cache.get(KEY)).isNull();
			cache.put(KEY, 1);
		});
		this.shops.settle();
		assertThat(this.two.has(0)).isFalse();
	}

	@Test
	void anAsynchronousLoadOfATransactionThatRollsBackIsNotKept() {
		CaffeineCacheManager manager = new CaffeineCacheManager();
		manager.setAsyncCacheMode(true);
		Shops.Shop shop = join("async", "shop", manager);
		this.shops.inTransaction(false,
				() -> shop.prices().getOnceLater(KEY, CompletableFuture.completedFuture("open")));
		assertThat(shop.has(0)).isFalse();
	}

	@Test
	void aCacheThatWasFilledBeforeTheFirstJoinIsCleared() {
		Shops.Shop late = this.shops.start(this.world.start("late"));
		late.price(0);
		raiseElsewhere();
		this.world.await(late.member().join(this.two.member()));
		this.shops.settle();
		assertThat(late.price(0)).isEqualTo(1);
	}

	@Test
	void aCacheThatWasFilledWhileTheBeansStartedIsCleared() {
		SimulatedMember member = this.world.start("late");
		Shops.Shop late = this.shops.create(member, "shop", new CaffeineCacheManager());
		this.world.await(member.join(this.two.member()));
		late.price(0);
		this.two.price(1);
		late.raise(1);
		raiseElsewhere();
		late.start();
		this.shops.settle();
		assertThat(List.of(late.price(0), this.two.price(1))).containsOnly(1);
	}

	@Test
	void aSenderThatLearnsOfANewMemberLateReportsItsEarlierEvictions() {
		this.world.advance(Duration.ofSeconds(10));
		Shops.Shop late = this.shops.start(this.world.start("late"));
		this.world.partition(this.one.member());
		this.world.await(late.member().join(this.two.member()));
		this.world.advance(Duration.ofMillis(200));
		late.price(0);
		this.one.raise(0);
		this.world.advance(Duration.ofMillis(100));
		this.world.heal();
		this.world.awaitAgreement(Duration.ofMinutes(2));
		this.shops.settle();
		assertThat(late.price(0)).isEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("caches-missed-evictions")
	void theCrashOfASenderWithAnUnsentEvictionClearsTheCache(boolean restart) {
		this.shops.settle();
		this.two.price(0);
		this.one.raise(0);
		this.world.partition(this.one.member());
		this.one.member().crash();
		if (restart) {
			this.one.member().start();
			this.world.heal();
			this.one.member().join(this.two.member());
		}
		this.world.advance(Duration.ofSeconds(restart ? 3 : 60));
		assertThat(this.two.price(0)).isEqualTo(1);
	}

	@Test
	@Verifies("caches-missed-evictions")
	void coalescingDoesNotHideTheRestartOfASenderWithAnUnsentEviction() {
		SimulatedCluster coalescing = SimulatedCluster.of(2)
			.seed(1)
			.settings((config) -> config
				.withEvents((events) -> events.withCoalescing((off) -> off.withMemberPeriod(Duration.ofSeconds(3))
					.withMemberQuiescentPeriod(Duration.ofSeconds(1)))))
			.start();
		try (Shops coalescingShops = new Shops(coalescing)) {
			Shops.Shop sender = coalescingShops.start(coalescing.member(1));
			Shops.Shop receiver = coalescingShops.start(coalescing.member(2));
			coalescing.advance(Duration.ofSeconds(10));
			receiver.price(0);
			receiver.member().clearEvents();
			sender.raise(0);
			coalescing.partition(sender.member());
			sender.member().crash();
			sender.member().start();
			coalescingShops.start(sender.member());
			coalescing.advance(Duration.ofMillis(10));
			coalescing.heal();
			sender.member().join(receiver.member());
			coalescing.advance(Duration.ofSeconds(10));
			assertThat(receiver.member().changesOf(sender.member().name())).doesNotContain(MemberChange.FAILED,
					MemberChange.JOINED);
			assertThat(receiver.price(0)).isEqualTo(1);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("caches-missed-evictions")
	void aJobThatRanWhileAMemberWasCutOffOrPausedLeavesNoStaleEntry(boolean pause) {
		if (pause) {
			this.two.price(0);
			this.two.member().pause(Duration.ofMinutes(3));
		}
		else {
			this.world.partition(this.two.member());
		}
		this.world.advance(Duration.ofMinutes(1));
		this.two.price(0);
		Shops.Shop job = join("job", "shop", new CaffeineCacheManager());
		job.raise(0);
		this.shops.settle();
		job.member().stop();
		this.world.advance(Duration.ofMinutes(2));
		this.world.heal();
		this.world.awaitAgreement(Duration.ofMinutes(2));
		this.shops.settle();
		assertThat(this.two.price(0)).isEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 4, 280 })
	@Verifies("caches-missed-evictions")
	void aChangeByATaskThatOutlastsItsMemberLeavesNoStaleEntry(int seconds) {
		this.one.events().stop(Shops.NOTHING);
		this.one.member().stop();
		this.world.advance(Duration.ofSeconds(seconds));
		this.two.price(0);
		raiseElsewhere();
		assertThat(this.two.price(0)).isZero();
		this.world.advance(Duration.ofSeconds(26));
		assertThat(this.two.price(0)).isEqualTo(1);
	}

	@Test
	void departuresInQuickSuccessionShareTwoLaterClears() {
		for (int i = 0; i < 3; i++) {
			join("job-" + i, "shop", new CaffeineCacheManager()).member().stop();
		}
		this.shops.settle();
		long before = this.two.caches().clearCount(ClearReason.MEMBERSHIP_CHANGE);
		this.world.advance(Duration.ofMinutes(15));
		assertThat(this.two.caches().clearCount(ClearReason.MEMBERSHIP_CHANGE)).isEqualTo(before + 2);
	}

	@Test
	void continualDeparturesDoNotPostponeTheLaterClearForever(CapturedOutput output) {
		for (int i = 0; i < 5; i++) {
			join("job-" + i, "shop", new CaffeineCacheManager()).member().stop();
			this.shops.settle();
			this.two.price(0);
			this.world.advance(Duration.ofSeconds(20));
		}
		assertThat(output).contains("routine precaution");
	}

	@Test
	void anEvictionBetweenTheLeaveAndTheStopArrivesOrIsLogged(CapturedOutput output) {
		this.world.await(this.one.member().cluster().leave());
		this.shops.settle();
		this.two.price(0);
		raiseElsewhere();
		assertThat(this.two.price(0) == 1 || output.getAll().contains("CacheEviction was not sent")).isTrue();
	}

	private Shops.Shop join(String name, String scope, CacheManager manager) {
		Shops.Shop shop = this.shops.create(this.world.start(name), scope, manager).start();
		this.world.await(shop.member().join(this.one.member()));
		this.shops.settle();
		return shop;
	}

	private void raiseElsewhere() {
		this.one.raise(0);
		this.shops.settle();
	}

}
