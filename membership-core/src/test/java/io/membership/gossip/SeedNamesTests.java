package io.membership.gossip;

import java.time.Duration;
import java.util.List;

import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.SimulatedNames;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Neither a failed lookup nor a cached one makes a member the first. */
class SeedNamesTests {

	private static final Duration JUST_OVER_THE_GRACE = Duration.ofSeconds(11);

	private final SimulatedCluster cluster = Memberlists.cluster(7);

	private final SimulatedNames names = new SimulatedNames(this.cluster::now);

	@BeforeEach
	void installNames() {
		InternalSimulation.of(this.cluster.simulation())
			.resolveHostsWith(() -> this.names.newCache()::resolve, this.names::resolve);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 9, 15, 40 })
	void aMemberFindsItsClusterAfterTheNameServerHasFailed(int seconds) {
		register("orders", established());
		this.names.setFailing(true);
		SimulatedMember member = start("orders");
		this.cluster.advance(Duration.ofSeconds(seconds));
		assertThat(state(member)).isEqualTo(ArrivalState.SEARCHING);
		this.names.setFailing(false);
		assertThat(awaitVerdict(member)).isEqualTo(ArrivalState.FOUND);
	}

	@Test
	void aNameServerThatKeepsFailingFailsTheStart() {
		this.names.setFailing(true);
		assertThat(awaitVerdict(start("orders"))).isEqualTo(ArrivalState.FAILED);
	}

	@Test
	void aCachedAddressOfADeadMemberDoesNotHideTheCluster() {
		SimulatedMember old = established();
		this.names.set("orders", List.of(this.cluster.simulation().nextAddress().getAddress()));
		SimulatedMember member = start("orders");
		this.cluster.advance(Duration.ofSeconds(1));
		register("orders", old);
		assertThat(awaitVerdict(member)).isEqualTo(ArrivalState.FOUND);
	}

	@Test
	void aCachedAddressDoesNotHideThatTheNameServerHasFailedSince() {
		this.names.set("orders", List.of(this.cluster.simulation().nextAddress().getAddress()));
		SimulatedMember member = start("orders");
		this.cluster.advance(Duration.ofSeconds(1));
		this.names.setFailing(true);
		assertThat(awaitVerdict(member)).isEqualTo(ArrivalState.FAILED);
	}

	@Test
	void aColdStartBehindANameThatDoesNotExistYetTakesOnlyTheGrace() {
		SimulatedMember member = start("orders");
		this.cluster.advance(JUST_OVER_THE_GRACE);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void aColdStartWithHostsOfWhichSomeDoNotExistYetTakesOnlyTheGrace() {
		SimulatedMember member = start("one", "two", "three");
		register("one", member);
		this.cluster.advance(JUST_OVER_THE_GRACE);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	private SimulatedMember established() {
		return this.cluster.startMemberlist("old", (config) -> config);
	}

	private void register(String host, SimulatedMember member) {
		this.names.set(host, List.of(member.address().getAddress()));
	}

	private SimulatedMember start(String... hosts) {
		return this.cluster.startMemberlist("new",
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of(hosts))));
	}

	private ArrivalState awaitVerdict(SimulatedMember member) {
		this.cluster.await("a verdict",
				() -> state(member) != ArrivalState.SEARCHING && state(member) != ArrivalState.FETCHING,
				Duration.ofSeconds(90));
		return state(member);
	}

	private static ArrivalState state(SimulatedMember member) {
		return InternalMemberlist.of(member.memberlist()).arrivalState();
	}

}
