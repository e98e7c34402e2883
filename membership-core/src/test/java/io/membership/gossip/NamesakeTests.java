package io.membership.gossip;

import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import io.membership.Addresses;
import io.membership.cluster.LifecycleState;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the start of instances that have one name, and no other member to vote on it. */
class NamesakeTests {

	private static final String NAME = "ubuntu";

	private static final String WARNING = "has the same name as this member";

	private final SimulatedCluster cluster = SimulatedCluster.of(0).seed(23).start();

	private final List<InetSocketAddress> hosts = Stream.generate(this.cluster.simulation()::nextAddress)
		.limit(5)
		.toList();

	private UnaryOperator<MemberlistConfig> settings = UnaryOperator.identity();

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.membership", Level.INFO);

	@ParameterizedTest(name = "{0} clones, {1} s apart, each clock {2} h ahead of the previous")
	@CsvSource({ "2, 0, 0", "2, 3, -1", "2, 15, -1", "3, 0, 1", "3, 9, -1", "5, 0, 0" })
	@Verifies("startup-namesake")
	void onlyOneCloneStarts(int count, int delay, int skew) {
		List<SimulatedMember> clones = startClones(count, delay, skew);
		advance(70);
		assertOnlyOneHasStarted(clones);
	}

	@ParameterizedTest(name = "{0} clones, {1} s apart, each clock {2} h ahead of the previous")
	@CsvSource({ "2, 0, -1", "3, 15, 1", "5, 0, -1", "5, 3, 1", "5, 9, -1", "5, 15, 0" })
	@Tag("ci")
	void clonesStartOneAfterTheOtherDespitePacketLoss(int count, int delay, int skew) {
		this.cluster.loss(0.1);
		List<SimulatedMember> clones = new ArrayList<>(startClones(count, delay, skew));
		while (!clones.isEmpty()) {
			advance(130);
			SimulatedMember started = assertOnlyOneHasStarted(clones);
			started.stop();
			clones.remove(started);
		}
	}

	@Test
	void aCloneWaitsWithMemberlistsProtocol() {
		List<SimulatedMember> clones = IntStream.range(0, 2)
			.mapToObj((host) -> this.cluster.startMemberlist(NAME, this.hosts.get(host), seeds(0, 1), Delegates.none()))
			.toList();
		advance(20);
		assertOnlyOneHasStarted(clones);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void oneOfTheTwoAsTheSeedIsEnough(int seed) {
		established(seeds(seed));
		SimulatedMember second = start(NAME, 1, seeds(seed));
		advance(70);
		assertThat(state(second)).isEqualTo(ArrivalState.SEARCHING);
	}

	@Test
	void aCloneThatHasAlsoCopiedTheAdvertisedAddressWaits() {
		this.settings = (config) -> config
			.withNetwork((network) -> network.withAdvertiseAddress(this.hosts.get(0).getAddress()));
		established(seeds(0, 1));
		waiting();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("startup-namesake")
	void theNextCloneStartsSoonAfterAStopOrAKill(boolean killed) {
		SimulatedMember first = established(seeds(0, 1, 2));
		List<SimulatedMember> others = List.of(start(NAME, 1, seeds(0, 1, 2)), start(NAME, 2, seeds(0, 1, 2)));
		advance(20);
		end(first, killed);
		advance(5);
		assertOnlyOneHasStarted(others);
	}

	@Test
	void theNextCloneStartsAfterTheHostOfTheFirstIsLost() {
		SimulatedMember first = established(seeds(0, 1));
		SimulatedMember second = waiting();
		this.cluster.partition(first);
		advance(10);
		assertThat(state(second)).isEqualTo(ArrivalState.SEARCHING);
		advance(10);
		assertThat(state(second)).isEqualTo(ArrivalState.FIRST);
	}

	@ParameterizedTest
	@CsvSource({ "0, 10", "35, 10", "55, 10", "0, 30" })
	void aPausedInstanceIsAwaitedForAMinuteRegardlessOfTheWaitSoFar(int waited, int tcpTimeout) {
		this.settings = (config) -> config
			.withTransport((transport) -> transport.withTcpTimeout(Duration.ofSeconds(tcpTimeout)));
		SimulatedMember first = established(seeds(0, 1));
		SimulatedMember second = waiting();
		advance(waited);
		first.faults().pause();
		advance(47);
		assertThat(state(second)).isEqualTo(ArrivalState.SEARCHING);
		advance(13);
		assertThat(state(second)).isEqualTo(ArrivalState.FIRST);
	}

	@ParameterizedTest
	@CsvSource({ "true, 40", "false, 300" })
	void theWaitContinuesAfterAPause(boolean ofTheFirst, int seconds) {
		SimulatedMember first = established(seeds(0, 1));
		SimulatedMember second = waiting();
		(ofTheFirst ? first : second).pause(Duration.ofSeconds(seconds));
		advance(seconds + 60);
		assertThat(state(second)).isEqualTo(ArrivalState.SEARCHING);
	}

	@Test
	void aCloneDoesNotWaitForOneThatHasRestartedAndNowWaitsForIt() {
		SimulatedMember first = established(seeds(0, 1));
		SimulatedMember second = waiting();
		first.crash();
		SimulatedMember restarted = start(NAME, 0, seeds(0, 1));
		advance(5);
		assertThat(state(second)).isEqualTo(ArrivalState.FIRST);
		advance(20);
		assertThat(state(restarted)).isEqualTo(ArrivalState.SEARCHING);
	}

	@ParameterizedTest
	@CsvSource({ "false, 0", "false, 2", "true, 0", "true, 2" })
	void aRestartBesideAPeerIsAdmittedImmediately(boolean killed, int newHost) {
		SimulatedMember former = established(seeds(0, 1));
		start("peer", 1, seeds(0, 1));
		advance(3);
		end(former, killed);
		SimulatedMember restarted = start(NAME, newHost, seeds(0, 1));
		advance(1);
		assertThat(state(restarted)).isEqualTo(ArrivalState.FOUND);
		assertThat(this.log.messages()).noneMatch((line) -> line.contains(WARNING));
	}

	@ParameterizedTest
	@CsvSource({ "false, 0", "false, 1", "true, 0", "true, 1" })
	void aRestartWithoutPeersTakesOnlyTheGrace(boolean killed, int newHost) {
		end(established(seeds(0, 1)), killed);
		SimulatedMember restarted = start(NAME, newHost, seeds(0, 1));
		advance(13);
		assertThat(state(restarted)).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void anInstanceThatHasLeftButStillAnswersIsNotAwaited() {
		SimulatedMember first = established(seeds(0, 1));
		SimulatedMember second = waiting();
		this.cluster.await(first.cluster().leave());
		advance(3);
		assertThat(state(second).isEstablished()).isTrue();
	}

	@Test
	void aMemberThatMeetsItselfThroughAnAliasDoesNotWait() {
		UnaryOperator<Object> forward = (argument) -> this.hosts.get(1).equals(argument) ? this.hosts.get(0) : argument;
		decorateTransports((transport) -> (Transport) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { Transport.class }, (_, method, arguments) -> method.invoke(transport,
						(arguments != null) ? Stream.of(arguments).map(forward).toArray() : null)));
		SimulatedMember member = established(seeds(1));
		assertThat(InternalMemberlist.of(member.memberlist()).metrics().count(Counter.PUSH_PULLS)).isPositive();
		assertThat(this.log.messages()).noneMatch((line) -> line.contains(WARNING));
	}

	/** Such a seed omits itself from its state, which then begins with this member. */
	@Test
	void aRestartThroughAnUnreachableSeedIsSoonAdmitted() {
		start("peer", 1, (config) -> config
			.withNetwork((network) -> network.withAdvertiseAddress(this.hosts.get(4).getAddress())));
		SimulatedMember former = start(NAME, 0, seeds(1));
		this.cluster.awaitAsserted(
				() -> assertThat(this.log.messages())
					.anyMatch((line) -> line.startsWith("Other members cannot reach this member")),
				Duration.ofMinutes(2));
		// The seed must not notice the crash, or it would list the member as failed.
		this.cluster.partition(former);
		former.crash();
		this.cluster.advance(Duration.ofMillis(10));
		this.cluster.heal();
		SimulatedMember restarted = start(NAME, 0, seeds(1));
		advance(3);
		assertThat(state(restarted)).isEqualTo(ArrivalState.FOUND);
	}

	@Test
	void anotherApplicationWithTheSameNameIsNotAwaited() {
		established(seeds(0, 1));
		SimulatedMember other = start(NAME, 1, seeds(0, 1));
		InternalMemberlist.of(other.memberlist()).setApplicationName("billing");
		advance(1);
		assertThat(state(other)).isEqualTo(ArrivalState.FOUND);
	}

	@Test
	void aCloneJoinsTheClusterOnceAThirdMemberCanVote() {
		established(seeds(0, 1));
		SimulatedMember second = waiting();
		start("peer", 2, seeds(0));
		this.cluster.awaitAsserted(
				() -> assertThat(this.log.messages()).anyMatch((line) -> line.startsWith("Name conflict lost")),
				Duration.ofMinutes(1));
		assertThat(second.cluster().state()).isEqualTo(LifecycleState.NAME_LOST);
	}

	@Test
	@Verifies("startup-namesake")
	void anApplicationWithoutStateDoesNotWait() {
		established(seeds(0, 1));
		InternalMemberlist second = InternalMemberlist.of(start(NAME, 1, seeds(0, 1)).memberlist());
		List<CompletableFuture<?>> waits = List.of(second.onArrival(ArrivalSteps::whenAttempted),
				second.onArrival(ArrivalSteps::whenNotRefused));
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(waits).allSatisfy((wait) -> assertThat(wait).isCompleted());
	}

	@Test
	void theLogNamesTheOtherInstanceAndTheFixOnce() {
		SimulatedMember first = established(seeds(0, 1));
		waiting();
		advance(120);
		assertThat(this.log.messagesAt(Level.WARN)).filteredOn((line) -> line.contains(WARNING))
			.singleElement()
			.asString()
			.contains(first.joinAddress(), "membership.node-name");
		assertThat(this.log.messages())
			.noneMatch((line) -> line.matches(".*(keeps (its|the) name|is kept|up to a minute).*"));
	}

	@Test
	void theWaitDoesNotFillTheBroadcastQueues() {
		List<SimulatedMember> clones = List.of(established(seeds(0, 1)), waiting());
		advance(120);
		assertThat(clones)
			.allSatisfy((clone) -> assertThat(InternalMemberlist.of(clone.memberlist()).metrics().broadcastQueueDepth())
				.isLessThan(5));
	}

	private SimulatedMember assertOnlyOneHasStarted(List<SimulatedMember> clones) {
		List<SimulatedMember> decided = clones.stream()
			.filter((clone) -> state(clone) != ArrivalState.SEARCHING)
			.toList();
		assertThat(decided).singleElement().matches((clone) -> state(clone).isEstablished());
		return decided.getFirst();
	}

	private List<SimulatedMember> startClones(int count, int delay, int skew) {
		List<SimulatedMember> clones = new ArrayList<>();
		decorateTransports((transport) -> {
			Duration offset = Duration.ofHours(skew).multipliedBy(clones.size());
			this.cluster.simulation().node(transport.boundAddress()).stepWallClock(offset);
			return transport;
		});
		for (int host = 0; host < count; host++) {
			clones.add(start(NAME, host, seeds(IntStream.range(0, count).toArray())));
			advance(delay);
		}
		assertThat(clones.getLast().memberlist().runId() < clones.getFirst().memberlist().runId())
			.as("the last clone seems to be the oldest")
			.isEqualTo(skew < 0);
		return clones;
	}

	private void decorateTransports(UnaryOperator<Transport> decorator) {
		InternalSimulation.of(this.cluster.simulation())
			.decorateTransports((factory) -> (options) -> decorator.apply(factory.bind(options)));
	}

	private SimulatedMember established(UnaryOperator<MemberlistConfig> seeds) {
		SimulatedMember member = start(NAME, 0, seeds);
		advance(13);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
		return member;
	}

	private SimulatedMember waiting() {
		SimulatedMember member = start(NAME, 1, seeds(0, 1));
		advance(15);
		assertThat(state(member)).isEqualTo(ArrivalState.SEARCHING);
		return member;
	}

	private SimulatedMember start(String name, int host, UnaryOperator<MemberlistConfig> seeds) {
		SimulatedMember member = this.cluster
			.create(name, this.hosts.get(host), (config) -> config.withMemberlist(seeds).withMemberlist(this.settings))
			.start();
		InternalMemberlist.of(member.memberlist()).setApplicationName("orders");
		return member;
	}

	private UnaryOperator<MemberlistConfig> seeds(int... numbers) {
		List<String> addresses = IntStream.of(numbers).mapToObj(this.hosts::get).map(Addresses::format).toList();
		return (config) -> config.withSeeds((seeds) -> seeds.withAddresses(addresses));
	}

	private static void end(SimulatedMember member, boolean killed) {
		if (killed) {
			member.crash();
		}
		else {
			member.stop();
		}
	}

	private static ArrivalState state(SimulatedMember member) {
		return InternalMemberlist.of(member.memberlist()).arrivalState();
	}

	private void advance(int seconds) {
		this.cluster.advance(Duration.ofSeconds(seconds));
	}

}
