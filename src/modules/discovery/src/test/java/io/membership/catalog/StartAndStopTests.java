package io.membership.catalog;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.MemberStatus;
import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The catalog of a member that has just started, or is about to leave. */
class StartAndStopTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private CatalogCluster cluster = new CatalogCluster(1);

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5 })
	void membersThatStartTogetherAllCatchUpWithTheWholeCatalog(int seed) {
		this.cluster = new CatalogCluster(seed);
		form(4);
		// the seed has no catalog, and a member has crashed unnoticed
		Node plain = this.cluster.startWithoutCatalog("plain");
		Channels.of(plain.cluster).open(StateChannelConfig.of("other"), new NoState());
		plain.member.join(this.cluster.node(0).member);
		this.cluster.world.advance(Duration.ofSeconds(5));
		this.cluster.node(0).member.crash();
		List<CompletableFuture<Integer>> found = IntStream.range(0, 12).mapToObj((i) -> {
			ServiceDiscovery services = start("new" + i, plain.member.joinAddress());
			return services.components()
				.channel()
				.catchUp(TIMEOUT)
				.thenApply((merged) -> services.catalog().passing("stock").size());
		}).toList();
		this.cluster.awaitAsserted(() -> assertThat(found).allMatch(CompletableFuture::isDone), 2);
		assertThat(found).allSatisfy((instances) -> assertThat(instances.join()).isGreaterThanOrEqualTo(3));
	}

	@Test
	void aMemberWithAnEmptyCatalogAnswersToo() {
		Node first = this.cluster.start("first");
		assertCatchUp(start("new", first.member.joinAddress()), true, 1);
	}

	@Test
	void theFirstMemberDoesNotWait() {
		assertCatchUp(start("alone"), false, 1);
	}

	@Test
	void startupDoesNotWaitForMembersWithoutACatalog() {
		Node plain = this.cluster.startWithoutCatalog("plain");
		assertCatchUp(start("one", plain.member.joinAddress()), false, 1);
		Node other = this.cluster.startWithoutCatalog("other");
		Channels.of(other.cluster).open(StateChannelConfig.of("other"), new NoState());
		assertCatchUp(start("two", other.member.joinAddress()), false, 1);
	}

	@Test
	void aSilentSeedIsAwaitedOnlyIfNoOtherAnswers() {
		form(2);
		Node silent = this.cluster.start("silent");
		silent.member.pause(Duration.ofMinutes(5));
		assertCatchUp(start("one", silent.member.joinAddress(), this.cluster.node(0).member.joinAddress()), true, 1);
		// It may be a proxy, so after a minute nobody is there
		assertCatchUp(start("two", silent.member.joinAddress()), false, 61);
	}

	@Test
	void theMembersOfANewClusterDoNotWaitForEachOther() {
		SimulatedMember seed = this.cluster.startWithoutCatalog("seed").member;
		List<CompletableFuture<Boolean>> all = IntStream.range(0, 8)
			.mapToObj((i) -> start("new" + i, seed.joinAddress()).components().channel().catchUp(TIMEOUT))
			.toList();
		this.cluster.awaitAsserted(() -> assertThat(all).allMatch(CompletableFuture::isDone), 2);
		assertThat(all).noneMatch(CompletableFuture::isCompletedExceptionally);
	}

	@Test
	void aMemberThatHasAnnouncedItsLeaveGetsUpdatesButNoCallsForAsLongAsItStays() {
		form(3);
		Node leaving = this.cluster.node(2);
		this.cluster.world.await(leaving.cluster.announceLeave());
		this.cluster.world.advance(Duration.ofMillis(10));
		assertThat(this.cluster.node(0).passing("stock")).containsExactly("n0", "n1");

		Node late = this.cluster.start("late");
		late.member.join(this.cluster.node(0).member);
		late.register("stock", 8080);
		this.cluster.awaitAsserted(() -> assertThat(leaving.passing("stock")).contains("late"), 1);
		this.cluster.world.advance(Duration.ofSeconds(1));
		for (int second = 0; second < 300; second++) {
			assertThat(List.of(late, this.cluster.node(0))).allSatisfy((node) -> {
				assertThat(node.member.statusOf("n2")).isEqualTo(MemberStatus.LEAVING);
				assertThat(node.passing("stock")).containsExactly("late", "n0", "n1");
			});
			this.cluster.world.advance(Duration.ofSeconds(1));
		}

		this.cluster.world.await(leaving.cluster.leave());
		// The leave completes when its messages are sent, so the last may be in flight
		this.cluster.world.advance(Duration.ofMillis(10));
		assertThat(late.member.statusOf("n2")).isEqualTo(MemberStatus.LEFT);
	}

	@Test
	void changesOfManyServicesAreAllAcknowledgedWhenTheyHaveSpread() {
		form(2);
		Node owner = this.cluster.node(1);
		IntStream.range(0, 100).forEach((i) -> owner.register("s" + i, 80));
		CompletableFuture<Integer> known = owner.services.local()
			.whenSpread()
			.thenApply((nothing) -> this.cluster.node(0).services.catalog().services().size());
		assertThat(this.cluster.world.await(known)).isEqualTo(101);
	}

	@Test
	void aMemberThatIsKilledAfterAnnouncingItsLeaveGetsCallsAgainWhenItHasRestarted() {
		form(3);
		Node leaving = this.cluster.node(2);
		InetSocketAddress address = leaving.cluster.memberlist().localMember().address();
		this.cluster.world.await(leaving.cluster.announceLeave());
		this.cluster.world.advance(Duration.ofSeconds(30));
		leaving.member.crash();
		Node restarted = this.cluster.start("n2", address, true);
		restarted.member.join(this.cluster.node(0).member);
		restarted.register("stock", 8080);
		this.cluster.awaitAsserted(() -> {
			assertThat(this.cluster.node(1).passing("stock")).contains("n2");
			this.cluster.assertAgreement();
		}, 2);
	}

	@Test
	void theReasonForAHealthStatusLastsUntilTheStatusIsSetAgain() {
		form(2);
		ServiceCatalog catalog = this.cluster.node(0).services.catalog();
		LocalServices local = this.cluster.node(1).services.local();
		local.setHealth("stock", HealthStatus.CRITICAL, "database is down");
		Supplier<Stream<String>> reasons = () -> catalog.instances("stock")
			.stream()
			.flatMap((instance) -> instance.reason().stream());
		this.cluster.awaitAsserted(() -> assertThat(reasons.get()).contains("database is down"), 1);
		local.setHealth("stock", HealthStatus.CRITICAL);
		this.cluster.awaitAsserted(() -> assertThat(reasons.get()).doesNotContain("database is down"), 1);
	}

	private void form(int members) {
		this.cluster.form(members);
		this.cluster.nodes.forEach((node) -> node.register("stock", 8080));
		this.cluster.awaitAsserted(() -> assertThat(this.cluster.node(0).passing("stock")).hasSize(members), 30);
		this.cluster.awaitAgreement(30);
	}

	private ServiceDiscovery start(String name, String... seeds) {
		SimulatedMember member = this.cluster.world.start(name, (config) -> config
			.withMemberlist((gossip) -> gossip.withSeeds((given) -> given.withAddresses(List.of(seeds)))));
		ServiceDiscovery services = ServiceDiscovery.create(member.cluster(), CatalogConfig.DEFAULT);
		services.start();
		return services;
	}

	private void assertCatchUp(ServiceDiscovery services, boolean merged, int seconds) {
		CompletableFuture<Boolean> result = services.components().channel().catchUp(TIMEOUT);
		this.cluster.awaitAsserted(() -> assertThat(result).isDone(), seconds);
		assertThat(result).isCompletedWithValue(merged);
	}

	private static final class NoState implements ReplicatedState {

		@Override
		public void merge(byte[] change) {
		}

		@Override
		public byte[] snapshot() {
			return "none".getBytes(StandardCharsets.UTF_8);
		}

	}

}
