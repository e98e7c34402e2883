package io.membership.gossip;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.internal.runtime.HostResolver;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the start of a member that has a network, but is set to advertise loopback. */
class AdvertisedLoopbackTests {

	private static final Map<String, String> HOSTS = Map.of("localhost", "127.0.0.1", "a", "10.9.0.1", "b", "10.9.0.2");

	private final SimulatedCluster cluster = Memberlists.cluster(29);

	private String advertised = "127.0.0.1";

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.membership.gossip");

	@BeforeEach
	void giveTheHostsANetwork() {
		new FakeNetwork().link("eth0", 2, "10.9.0.1", "10.9.0.2").installIn(this.cluster.simulation());
		HostResolver resolver = (host) -> {
			if (!HOSTS.containsKey(host)) {
				throw new UnknownHostException(host);
			}
			return new InetAddress[] { InetAddress.ofLiteral(HOSTS.get(host)) };
		};
		InternalSimulation.of(this.cluster.simulation()).resolveHostsWith(() -> resolver, resolver);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 20 })
	void twoHostsThatListEachOtherBothFail(int delay) {
		InternalMemberlist first = start("10.9.0.1", null, "10.9.0.1", "10.9.0.2");
		advance(delay);
		InternalMemberlist second = start("10.9.0.2", null, "10.9.0.1", "10.9.0.2");
		advance(62);
		assertFailed(first, "127.0.0.1:7946", "10.9.0.2:7946");
		assertFailed(second, "127.0.0.1:7946", "10.9.0.1:7946");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			127.0.0.1 | a,b              | 127.0.0.1:7946 | 10.9.0.2:7946
			127.0.1.1 | localhost:7956,b | 127.0.1.1:7946 | 10.9.0.2:7946
			127.0.0.1 | a:7946,a:7956    | 127.0.0.1:7946 | 10.9.0.1:7956
			""")
	void theFailureNamesTheAdvertisedAddressAndTheSeed(String configured, String seeds, String address, String seed) {
		this.advertised = configured;
		InternalMemberlist member = start("10.9.0.1", null, seeds.split(","));
		advance(62);
		assertFailed(member, address, seed);
		assertThat(this.log.messages()).filteredOn((line) -> line.contains("still looking for its cluster"))
			.singleElement()
			.asString()
			.contains("advertises " + address);
	}

	@ParameterizedTest
	@CsvSource({ "b, localhost:7956", "localhost:7956, b" })
	void anotherSourceThatAnswersIsNoExcuse(String provided, String configured) {
		InternalMemberlist member = start("10.9.0.1", () -> List.of(provided), configured);
		advance(62);
		assertFailed(member, "127.0.0.1:7946", "10.9.0.2:7946");
	}

	@Test
	void aRunningMemberAdmitsIt() {
		this.cluster.startMemberlist("old", new InetSocketAddress("10.9.0.2", 7946), (config) -> config,
				Delegates.none());
		advance(11);
		InternalMemberlist member = start("10.9.0.1", null, "b");
		advance(1);
		assertThat(member.arrivalState()).isEqualTo(ArrivalState.FOUND);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			10.9.0.1  | localhost:7946,localhost:7956
			10.9.0.1  | a,127.0.0.1:7956
			10.9.0.1  | a,missing
			127.0.0.1 | a,b
			""")
	void aMemberThatNeedsNoOtherHostStartsAfterTheGrace(String bound, String seeds) {
		InternalMemberlist member = start(bound, null, seeds.split(","));
		advance(13);
		assertThat(member.arrivalState()).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	void anApplicationWithoutStateStartsImmediately() {
		InternalMemberlist member = start("10.9.0.1", null, "a", "b");
		List<CompletableFuture<?>> waits = List.of(member.onArrival(ArrivalSteps::whenAttempted),
				member.onArrival(ArrivalSteps::whenNotRefused));
		advance(1);
		assertThat(waits).allSatisfy((wait) -> assertThat(wait).isCompleted());
	}

	private void assertFailed(InternalMemberlist member, String address, String seed) {
		assertThat(member.arrivalState()).isEqualTo(ArrivalState.FAILED);
		assertThat(this.cluster
			.await(member.onArrival((steps) -> steps.whenDecided().handle((_, failure) -> failure.getMessage()))))
			.asString()
			.startsWith("This member advertises " + address)
			.contains(seed, "membership.advertise-address");
	}

	private InternalMemberlist start(String bound, @Nullable SeedProvider provider, String... addresses) {
		InetAddress loopback = InetAddress.ofLiteral(this.advertised);
		SimulatedMember member = this.cluster.startMemberlist("on-" + bound, new InetSocketAddress(bound, 7946),
				(config) -> config.withNetwork((network) -> network.withAdvertiseAddress(loopback))
					.withSeeds((seeds) -> seeds.withAddresses(List.of(addresses)).withProvider(provider)),
				Delegates.none());
		return InternalMemberlist.of(member.memberlist());
	}

	private void advance(int seconds) {
		this.cluster.advance(Duration.ofSeconds(seconds));
	}

}
