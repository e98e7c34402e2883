package io.membership.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.membership.gossip.internal.sync.Arrival;
import io.membership.internal.runtime.HostResolver;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.seeds.FileSeeds;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the start of a member that advertises loopback, because it has no network. */
class MissingNetworkTests {

	private static final String NO_NETWORK = "This machine had no network address when the member started";

	private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

	private final SimulatedCluster cluster = Memberlists.cluster(17);

	private final InetSocketAddress own = this.cluster.simulation().nextAddress();

	private final Map<String, InetAddress> hosts = new HashMap<>(Map.of("localhost", LOOPBACK));

	@AutoClose
	private final RecordedLog log = new RecordedLog(Arrival.class.getName());

	@BeforeEach
	void resolveHosts() {
		HostResolver resolver = (host) -> {
			if (!this.hosts.containsKey(host)) {
				throw new UnknownHostException(host);
			}
			return new InetAddress[] { this.hosts.get(host) };
		};
		InternalSimulation.of(this.cluster.simulation()).resolveHostsWith(() -> resolver, resolver);
	}

	@ParameterizedTest
	@ValueSource(strings = { "b,c", "a,b", "localhost:7956,b", "10.0.0.9" })
	@Verifies("startup-missing-answers")
	void seedsOnOtherHostsFailTheStart(String seeds) {
		this.hosts.put("a", LOOPBACK);
		assertFailsForTheNetwork(start(null, seeds.split(",")), 62);
	}

	@Test
	void aMissingSeedsFileFailsTheStart(@TempDir Path folder) {
		assertFailsForTheNetwork(start(new FileSeeds(folder.resolve("seeds"))), 62);
	}

	@Test
	void anotherSourceThatAnswersDoesNotExcuseTheNetwork() {
		assertFailsForTheNetwork(start(new Table(), "b"), 62);
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 20, 55 })
	void aSeedThatBecomesReachableDuringTheWaitDoesNotAdmitTheMember(int seconds) {
		SimulatedMember seed = established(this.cluster.simulation().nextAddress());
		SimulatedMember member = start(null, "b");
		advance(seconds);
		this.hosts.put("b", seed.address().getAddress());
		assertFailsForTheNetwork(member, 62 - seconds);
	}

	@Test
	void aClusterThatConnectsDuringTheWaitDoesNotAdmitTheMember() {
		SimulatedMember other = established(this.cluster.simulation().nextAddress());
		SimulatedMember member = start(null, "b");
		advance(20);
		other.memberlist().join(List.of(this.own.getHostString()));
		assertFailsForTheNetwork(member, 42);
	}

	@Test
	void aNameThatLeadsToTheMemberOnceTheNetworkIsUpDoesNotMakeItTheFirst() {
		SimulatedMember member = start(null, "a");
		advance(20);
		this.hosts.put("a", this.own.getAddress());
		assertFailsForTheNetwork(member, 42);
	}

	@Test
	void aFailedSeedTableIsReportedAsSuch() {
		SimulatedMember member = start(new Table() {

			@Override
			public List<String> seeds() throws IOException {
				throw new IOException("the database is down");
			}

		});
		advance(62);
		assertThat(failure(member)).contains("the database is down").doesNotContain(NO_NETWORK);
	}

	@Test
	void anApplicationWithoutStateStartsImmediately() {
		SimulatedMember member = start(null, "b", "c");
		List<CompletableFuture<?>> waits = List.of(await(member, ArrivalSteps::whenAttempted),
				await(member, ArrivalSteps::whenNotRefused));
		advance(1);
		assertThat(waits).allSatisfy((wait) -> assertThat(wait).isCompleted());
	}

	@ParameterizedTest
	@ValueSource(strings = { "localhost:7946,localhost:7956", "127.0.0.1:7956", "a" })
	void seedsOnLoopbackStartAfterTheGrace(String seeds) {
		this.hosts.put("a", InetAddress.ofLiteral("127.0.1.1"));
		assertIsFirstAfter(13, start(null, seeds.split(",")));
	}

	@Test
	void aMemberWithoutSeedsStartsAfterTheGrace() {
		assertIsFirstAfter(11, start(null));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aSeedTableStartsAfterTheGrace(boolean hasExpiredRow) {
		assertIsFirstAfter(13, start(hasExpiredRow ? new Table("10.0.0.9:7946") : new Table()));
	}

	@Test
	void aMemberThatIsBoundToLoopbackStarts() {
		assertIsFirstAfter(11, this.cluster.startMemberlist("new", new InetSocketAddress(LOOPBACK, 7946),
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("b", "c"))), Delegates.none()));
	}

	@Test
	void aMemberOnLoopbackAdmitsOneThatAlsoListsOtherHosts() {
		established(new InetSocketAddress(LOOPBACK, 7956));
		SimulatedMember member = start(null, "b", "10.0.0.9", "localhost:7956");
		advance(1);
		assertThat(state(member)).isEqualTo(ArrivalState.FOUND);
	}

	private void assertFailsForTheNetwork(SimulatedMember member, int seconds) {
		advance(seconds);
		assertThat(state(member)).isEqualTo(ArrivalState.FAILED);
		assertThat(failure(member)).startsWith(NO_NETWORK);
		assertThat(this.log.messages()).filteredOn((line) -> !line.contains("first of its cluster"))
			.hasSize(2)
			.allSatisfy((line) -> assertThat(line).contains(NO_NETWORK));
		advance(60);
		assertThat(state(member)).isEqualTo(ArrivalState.FAILED);
	}

	private void assertIsFirstAfter(int seconds, SimulatedMember member) {
		advance(seconds);
		assertThat(state(member)).isEqualTo(ArrivalState.FIRST);
	}

	private SimulatedMember established(InetSocketAddress address) {
		SimulatedMember member = this.cluster.startMemberlist("old", address, (config) -> config, Delegates.none());
		assertIsFirstAfter(11, member);
		return member;
	}

	private SimulatedMember start(SeedProvider provider, String... addresses) {
		return this.cluster.startMemberlist("new", this.own,
				(config) -> config.withNetwork((network) -> network.withAdvertiseAddress(LOOPBACK))
					.withSeeds((seeds) -> seeds.withAddresses(List.of(addresses)).withProvider(provider)),
				Delegates.none());
	}

	private String failure(SimulatedMember member) {
		return this.cluster
			.await(await(member, (steps) -> steps.whenDecided().handle((_, failure) -> failure.getMessage())))
			.toString();
	}

	private static CompletableFuture<?> await(SimulatedMember member,
			Function<ArrivalSteps, CompletableFuture<?>> step) {
		return InternalMemberlist.of(member.memberlist()).onArrival(step);
	}

	private static ArrivalState state(SimulatedMember member) {
		return InternalMemberlist.of(member.memberlist()).arrivalState();
	}

	private void advance(int seconds) {
		this.cluster.advance(Duration.ofSeconds(seconds));
	}

	/** A seed table on this machine, whose rows have all expired. */
	private static class Table implements AnnouncingSeedProvider {

		private final List<String> rows;

		Table(String... rows) {
			this.rows = List.of(rows);
		}

		@Override
		public List<String> seeds() throws IOException {
			return this.rows;
		}

		@Override
		public boolean isExpired(String seed) {
			return true;
		}

		@Override
		public void announce(String name, InetSocketAddress advertised) {
		}

		@Override
		public void close() {
		}

	}

}
