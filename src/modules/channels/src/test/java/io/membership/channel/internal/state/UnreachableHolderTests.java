package io.membership.channel.internal.state;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.membership.Addresses;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.Audience;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.runtime.Transport;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the first fetch after the member that has admitted this one has failed. */
class UnreachableHolderTests {

	private static final UnaryOperator<MemberlistConfig> WRONG_ADDRESS = (config) -> config
		.withNetwork((network) -> network.withAdvertiseAddress(InetAddress.ofLiteral("203.0.113.9")));

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(5).start();

	@ParameterizedTest
	@ValueSource(ints = { 0, 20, 600 })
	@Verifies("maps-unreachable-holder")
	void theFetchFailsWithBothAddressesWheneverTheMapIsOpened(int secondsBefore) {
		SimulatedMember old = holder(WRONG_ADDRESS);
		SimulatedMember member = start("new", old.address());
		advance(secondsBefore);
		openMap(member, "orders");
		assertThatFetchFails(member, old);
	}

	/** If both addresses are wrong, the holder keeps failing and rejoining. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 7, 14, 21 })
	void theFailureNamesBothAddressesWhileTheHolderIsListedAsAlive(int secondsBefore) {
		SimulatedMember old = holder(WRONG_ADDRESS);
		SimulatedMember member = this.world.start("new",
				(config) -> config.withMemberlist((gossip) -> gossip
					.withNetwork((network) -> network.withAdvertiseAddress(InetAddress.ofLiteral("203.0.113.10")))
					.withSeeds((seeds) -> seeds.withAddresses(List.of(old.joinAddress())))));
		Channels.of(member.cluster());
		advance(secondsBefore);
		openMap(member, "orders");
		assertThatFetchFails(member, old);
	}

	@Test
	void aHolderThatHasBecomeReachableIsNotBlamedForAStateThatFails() {
		SimulatedMember old = holder(WRONG_ADDRESS);
		InternalChannels.of(Channels.of(old.cluster()))
			.open(StateChannelConfig.of("state"), new UnmergeableState(), Audience.APPLICATION);
		this.world.await(whenFetched(old));
		AtomicReference<InetSocketAddress> route = new AtomicReference<>(this.world.simulation().nextAddress());
		forward(route::get, old);
		SimulatedMember member = start("new", old.address());
		InternalChannels.of(Channels.of(member.cluster()))
			.open(StateChannelConfig.of("state"), new UnmergeableState(), Audience.APPLICATION);
		CompletableFuture<?> fetched = whenFetched(member);
		advance(20);
		assertThat(member.alive()).doesNotContain("old");
		route.set(new InetSocketAddress(InetAddress.ofLiteral("203.0.113.9"), 7946));
		advance(42);
		assertThat(fetched.exceptionNow()).hasMessageContaining("a state that fails")
			.hasMessageNotContaining("membership.advertise-address");
	}

	@Test
	void aHolderThatHasWithdrawnFromTheClusterIsAwaitedToo() {
		SimulatedMember old = holder(WRONG_ADDRESS);
		start("bystander", old.address());
		advance(120);
		SimulatedMember member = start("new", old.address());
		openMap(member, "orders");
		assertThatFetchFails(member, old);
	}

	@Test
	void aHolderThatWasStoppedAndStartedAmongOthersIsRecognized() throws IOException {
		SimulatedMember old = holder(WRONG_ADDRESS);
		List.of("a", "b", "c", "d").forEach((name) -> start(name, old.address()));
		advance(1);
		this.world.await(old.cluster().shutdown());
		old.cluster().start();
		SimulatedMember member = start("new", old.address());
		openMap(member, "orders");
		assertThatFetchFails(member, old);
	}

	@Test
	void aFewRejectedConnectionsDoNotEndTheWait() {
		SimulatedMember old = holder(WRONG_ADDRESS);
		SimulatedMember member = start("new", old.address());
		openMap(member, "orders");
		advance(30);
		this.world.simulation().network().middleboxes().reject(member.address(), old.address());
		advance(5);
		this.world.simulation().network().middleboxes().clear();
		assertThatFetchFails(member, old);
	}

	@Test
	void theWaitIsLoggedOnceAndEndsWithTheHolder() {
		SimulatedMember old = holder(WRONG_ADDRESS);
		SimulatedMember member = start("new", old.address());
		openMap(member, "orders");
		CompletableFuture<?> fetched = whenFetched(member);
		try (RecordedLog log = new RecordedLog(CatchUp.class.getName())) {
			advance(40);
			assertThat(fetched).isNotDone();
			old.crash();
			advance(15);
			assertThat(fetched).isCompleted();
			assertThat(log.messages()).singleElement().asString().contains("still waiting", "map", "old");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aReplacementStartsIfTheHostIsLostAfterTheAdmission(boolean behindNat) {
		SimulatedMember old = holder(UnaryOperator.identity());
		SimulatedMember member = start("new", behindNat ? secondAddressOf(old) : old.address());
		advance(1);
		assertThat(member.alive()).contains("old");
		this.world.partition(old);
		openMap(member, "orders");
		CompletableFuture<?> fetched = whenFetched(member);
		advance(25);
		assertThat(fetched).isCompleted();
	}

	@Test
	void aSeedWithASecondAddressDoesNotStandInForALostHolder() {
		SimulatedMember old = holder(UnaryOperator.identity());
		SimulatedMember seed = start("seed", old.address());
		advance(1);
		SimulatedMember member = start("new", secondAddressOf(seed));
		advance(1);
		this.world.partition(old);
		openMap(member, "orders");
		CompletableFuture<?> fetched = whenFetched(member);
		advance(25);
		assertThat(fetched).isCompleted();
	}

	@Test
	void aReachableHolderServesTheMapWithoutALoggedWait() {
		SimulatedMember member = start("new", secondAddressOf(holder(UnaryOperator.identity())));
		ReplicatedMap<String> map = openMap(member, "orders");
		try (RecordedLog log = new RecordedLog(CatchUp.class.getName())) {
			advance(0.5);
			assertThat(map.asMap()).containsKey("key");
			advance(20);
			assertThat(log.messages()).isEmpty();
		}
	}

	@Test
	void anUnreachableMemberOfAnotherApplicationIsNotAwaited() {
		SimulatedMember member = start("new", holder(WRONG_ADDRESS).address());
		openMap(member, "billing");
		CompletableFuture<?> fetched = whenFetched(member);
		advance(1);
		assertThat(fetched).isCompleted();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void onlyTheChannelOfAnApplicationWaits(boolean ofApplication) {
		SimulatedMember member = start("new", holder(WRONG_ADDRESS).address());
		InternalChannels.of(Channels.of(member.cluster()))
			.open(StateChannelConfig.of("state"), new EmptyState(),
					ofApplication ? Audience.APPLICATION : Audience.CLUSTER);
		CompletableFuture<?> fetched = whenFetched(member);
		advance(50);
		assertThat(fetched.isDone()).isEqualTo(!ofApplication);
	}

	private void assertThatFetchFails(SimulatedMember member, SimulatedMember holder) {
		CompletableFuture<?> fetched = whenFetched(member);
		advance(62);
		assertThat(fetched).isCompletedExceptionally();
		assertThat(fetched.exceptionNow()).hasMessageContainingAll(holder.joinAddress(), "203.0.113.9:7946",
				"membership.advertise-address");
	}

	private SimulatedMember holder(UnaryOperator<MemberlistConfig> settings) {
		SimulatedMember old = this.world.start("old", (config) -> config.withMemberlist(settings));
		ReplicatedMap<String> map = openMap(old, "orders");
		this.world.await(whenFetched(old));
		map.put("key", "value");
		return old;
	}

	private SimulatedMember start(String name, InetSocketAddress seed) {
		SimulatedMember member = this.world.start(name, (config) -> config.withMemberlist(
				(gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of(Addresses.format(seed))))));
		Channels.of(member.cluster());
		return member;
	}

	/** Returns another address at which the members that start later reach one. */
	private InetSocketAddress secondAddressOf(SimulatedMember member) {
		InetSocketAddress address = this.world.simulation().nextAddress();
		forward(() -> address, member);
		return address;
	}

	private void forward(Supplier<InetSocketAddress> from, SimulatedMember to) {
		InternalSimulation.of(this.world.simulation())
			.decorateTransports((factory) -> (options) -> forwarding(factory.bind(options), from, to.address()));
	}

	private static Transport forwarding(Transport transport, Supplier<InetSocketAddress> from, InetSocketAddress to) {
		return (Transport) Proxy.newProxyInstance(Transport.class.getClassLoader(), new Class<?>[] { Transport.class },
				(_, method, arguments) -> {
					if (arguments != null) {
						Collections.replaceAll(Arrays.asList(arguments), from.get(), to);
					}
					return method.invoke(transport, arguments);
				});
	}

	private void advance(double seconds) {
		this.world.advance(Duration.ofMillis((long) (seconds * 1000)));
	}

	private static ReplicatedMap<String> openMap(SimulatedMember member, String scope) {
		return new DefaultReplicatedMaps(member.cluster(), new PayloadConverter(null), scope, Duration.ofHours(1),
				(_) -> {
				})
			.create("map", String.class);
	}

	private static CompletableFuture<?> whenFetched(SimulatedMember member) {
		return InternalChannels.of(Channels.of(member.cluster())).whenFetched();
	}

	private static final class UnmergeableState implements ReplicatedState {

		@Override
		public void merge(byte[] change) {
			throw new IllegalStateException("Cannot merge");
		}

		@Override
		public byte[] snapshot() {
			return new byte[] { 1 };
		}

	}

	private static final class EmptyState implements ReplicatedState {

		@Override
		public void merge(byte[] change) {
		}

		@Override
		public byte[] snapshot() {
			return new byte[0];
		}

	}

}
