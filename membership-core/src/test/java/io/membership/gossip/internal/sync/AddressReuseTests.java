package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

import ch.qos.logback.classic.Level;
import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member of one cluster crashes, and a member of another cluster gets its address. The
 * names of the first cluster start with "a", those of the second with "b".
 */
class AddressReuseTests {

	private static final UnaryOperator<ClusterConfig> UNCHANGED = (config) -> config;

	private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

	private SimulatedCluster world = world(1, true, (config) -> config);

	@ParameterizedTest
	@CsvSource({ "true, true, false", "true, false, true", "false, true, true", "false, false, false" })
	@Tag("ci")
	void busyClustersStaySeparateWhenAnAddressIsReusedImmediately(boolean serf, boolean key, boolean direct) {
		reuseWhileBusy(1, serf, key, direct, Duration.ZERO);
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(ints = { 0, 700, 2_000, 10_000, 60_000 })
	void busyClustersStaySeparateWheneverAnAddressIsReused(int millis) {
		for (int variant = 0; variant < 8; variant++) {
			reuseWhileBusy(millis + variant, (variant & 1) != 0, (variant & 2) != 0, (variant & 4) != 0,
					Duration.ofMillis(millis));
		}
	}

	/** Updates, joins, indirect pings and push/pulls all reach the reused address. */
	private void reuseWhileBusy(long seed, boolean serf, boolean key, boolean direct, Duration after) {
		this.world = world(seed, serf, (config) -> config.withGossip((gossip) -> gossip.withDirect(direct))
			.withPushPull((pushPull) -> pushPull.withInterval(Duration.ofSeconds(1)))
			.withEncryption((encryption) -> key ? encryption.withKeyring(Keyring.ofBase64(List.of(KEY))) : encryption));
		List<SimulatedMember> a = form("a", 4);
		List<SimulatedMember> b = form("b", 3);
		update(a.get(0), serf, -1);
		SimulatedMember crashed = a.remove(3);
		crashed.crash();
		this.world.advance(after);
		b.add(join("b-heir", crashed.address(), b.get(0)));
		this.world.loss(0.1);
		for (int step = 0; step < 20; step++) {
			update(a.get(step % 3), serf, step);
			update(b.get(step % 4), serf, step);
			if (step % 8 == 1) {
				a.add(join("a-late" + step, this.world.simulation().nextAddress(), a.get(0)));
			}
			this.world.advance(Duration.ofMillis(400));
		}
		this.world.heal();
		this.world.advance(Duration.ofSeconds(40));
		assertSeparate(a, b);
		assertThat(drops(a, GossipDrop.ADDRESS_REUSED)).isPositive();
	}

	@ParameterizedTest
	@CsvSource({ "true, 1", "false, 1", "true, 120", "false, 120" })
	void anotherNodeAtALostAddressIsReportedOnceAndNotTriedAgain(boolean serf, int minutes) {
		this.world = world(2, serf, (config) -> config);
		List<SimulatedMember> a = form("a", 2);
		SimulatedMember crashed = a.remove(1);
		crashed.crash();
		this.world.advance(Duration.ofMinutes(minutes));
		List<SimulatedMember> b = form("b", 1);
		b.add(join("b-heir", crashed.address(), b.get(0)));
		try (RecordedLog log = new RecordedLog(Joiner.class.getName())) {
			this.world.advance(Duration.ofMinutes(3));
			assertThat(log.messagesAt(Level.INFO))
				.filteredOn((line) -> line
					.contains("Another node now has the address " + crashed.joinAddress() + " of member a1"))
				.hasSize(1);
		}
		long attempts = InternalMemberlist.of(a.get(0).memberlist()).metrics().count(Counter.REJOIN_ATTEMPTS);
		this.world.advance(Duration.ofMinutes(1));
		assertSeparate(a, b);
		assertThat(drops(a, GossipDrop.ADDRESS_REUSED)).isEqualTo(1);
		assertThat(InternalMemberlist.of(a.get(0).memberlist()).metrics().count(Counter.REJOIN_ATTEMPTS))
			.isEqualTo(attempts);
	}

	@Test
	void aSnapshotDoesNotLeadIntoAClusterThatUsesTheSameNameAtAnotherAddress(@TempDir Path directory)
			throws IOException {
		List<SimulatedMember> b = form("b", 2);
		Path path = Files.writeString(directory.resolve("snapshot"),
				"alive: a1 " + b.get(0).joinAddress() + "\nalive: b0 " + b.get(1).joinAddress() + "\n");
		List<SimulatedMember> a = List
			.of(this.world.start("a0", (config) -> config.withSnapshot((snapshot) -> snapshot.withPath(path))));
		this.world.advance(Duration.ofSeconds(30));
		assertSeparate(a, b);
		assertThat(drops(a, GossipDrop.ADDRESS_REUSED)).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aRestartedMemberDoesNotJoinNodesThatReuseTheAddressesOfItsFormerPeers(boolean serf) throws IOException {
		this.world = world(3, serf, (config) -> config);
		List<SimulatedMember> a = form("a", 2);
		List<SimulatedMember> b = form("b", 1);
		this.world.await(serf ? a.get(0).cluster().shutdown() : a.get(0).memberlist().shutdown());
		SimulatedMember crashed = a.remove(1);
		crashed.crash();
		b.add(join("b-heir", crashed.address(), b.get(0)));
		if (serf) {
			a.get(0).cluster().start();
		}
		else {
			a.get(0).memberlist().start();
		}
		this.world.advance(Duration.ofSeconds(40));
		assertSeparate(a, b);
		assertThat(drops(a, GossipDrop.ADDRESS_REUSED)).isPositive();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "b1" })
	void aPingFromAnotherClusterDoesNotLeadToAnExchange(String target) {
		List<SimulatedMember> a = form("a", 2);
		ScriptedPeer peer = new ScriptedPeer(this.world, "b0");
		peer.state = List.of(peer.entry(1, MemberStatus.ALIVE));
		peer.tell(a.get(0),
				new Message.Ping(1, target, peer.address.getAddress().getAddress(), peer.address.getPort(), "b0"));
		this.world.advance(Duration.ofSeconds(5));
		assertSeparate(a, List.of());
		assertThat(peer.heard(Message.PushPull.class)).isEmpty();
	}

	@Test
	void theReplyOfANodeThatDoesNotCheckItsPeersIsNotMerged() {
		this.world = world(6, false,
				(config) -> config.withPushPull((pushPull) -> pushPull.withInterval(Duration.ofMillis(100))));
		List<SimulatedMember> a = form("a", 2);
		SimulatedMember crashed = a.remove(1);
		crashed.crash();
		ScriptedPeer heir = new ScriptedPeer(this.world, "b0", crashed.address(), "");
		heir.state = List.of(heir.entry(1, MemberStatus.ALIVE));
		this.world.advance(Duration.ofMillis(300));
		assertThat(a.get(0).statusOf("b0")).isNull();
		assertThat(drops(a, GossipDrop.ADDRESS_REUSED)).isPositive();
	}

	@Test
	void theDiagnosisOfAFormerSeedAddressCarriesNoGossipInEitherDirection() {
		List<SimulatedMember> a = List.of(this.world.start("a0",
				(config) -> config
					.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.2"))
						.withRetry((retry) -> retry.withEnabled(false))))));
		this.world.advance(Duration.ofSeconds(20));
		List<SimulatedMember> b = form("b", 1);
		// both still have their own arrival queued
		assertThat(this.world.await(a.get(0).memberlist().diagnose()).seeds().get(0).toString())
			.contains("10.0.0.2:7946");
		this.world.advance(Duration.ofSeconds(5));
		assertSeparate(a, b);
	}

	@Test
	void gossipThatIsPiggybackedOnAPingForAnotherNodeIsDropped() {
		List<SimulatedMember> a = form("a", 2);
		ScriptedPeer peer = new ScriptedPeer(this.world, "b0");
		peer.tell(a.get(0), new Message.Ping(1, "b1", null, 0, ""), peer.alive(1));
		this.world.advance(Duration.ofSeconds(5));
		assertSeparate(a, List.of());
		assertThat(drops(a, GossipDrop.WRONG_NODE)).isEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 900 })
	void membersSoonFindASeedThatReturnsUnderAnotherName(int seconds) {
		this.world = world(4, false, (config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1"))));
		SimulatedMember seed = form("a", 3).get(0);
		this.world.advance(Duration.ofSeconds(1));
		seed.crash();
		this.world.advance(Duration.ofSeconds(seconds));
		this.world.create("renamed", seed.address(), UNCHANGED).start();
		this.world.awaitAgreement(Duration.ofSeconds(15));
	}

	@Test
	void aMemberDoesNotForwardPacketsToTheFormerHolderOfItsAddress() {
		List<SimulatedMember> a = form("a", 3);
		a.get(1).crash();
		SimulatedMember heir = join("a-heir", a.get(1).address(), a.get(0));
		List<InetSocketAddress> loops = new ArrayList<>();
		this.world.simulation().network().observe((from, to, packet, outcome) -> {
			if (from.equals(to)) {
				loops.add(to);
			}
		});
		this.world.advance(Duration.ofSeconds(10));
		assertThat(heir.alive()).containsExactlyInAnyOrder("a0", "a2", "a-heir");
		assertThat(loops).as("only probes of the former holder").hasSizeLessThan(50);
	}

	@Test
	void aFormerSeedAddressIsNotJoined() {
		AtomicReference<List<String>> discovered = new AtomicReference<>(List.of("10.0.0.1"));
		SimulatedMember seed = this.world.start("a-seed");
		List<SimulatedMember> a = List.of(this.world.start("a0", (config) -> config
			.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withProvider(discovered::get)))));
		this.world.awaitAgreement(Duration.ofSeconds(5));
		seed.crash();
		discovered.set(List.of());
		List<SimulatedMember> b = List.of(this.world.create("b0", seed.address(), UNCHANGED).start());
		this.world.advance(Duration.ofMinutes(2));
		assertSeparate(a, b);
	}

	@ParameterizedTest
	@CsvSource({ "a, true", "b, false" })
	@Verifies("kubernetes-address-reuse")
	void theSameNameAtTheSameAddressIsTheSameMemberUnlessTheClusterNameDiffers(String label, boolean merged) {
		this.world = world(5, true, (config) -> config.withLabel("a"));
		List<SimulatedMember> a = form("a", 2);
		a.get(1).crash();
		this.world.advance(Duration.ofMinutes(1));
		this.world
			.create("a1", a.get(1).address(), (config) -> config.withMemberlist((gossip) -> gossip.withLabel(label)))
			.start();
		this.world.advance(Duration.ofSeconds(20));
		assertThat(a.get(0).alive().contains("a1")).isEqualTo(merged);
	}

	private static SimulatedCluster world(long seed, boolean serf, UnaryOperator<MemberlistConfig> settings) {
		SimulatedCluster.Builder builder = SimulatedCluster.of(0)
			.seed(seed)
			.settings((config) -> config.withMemberlist(settings));
		return (serf ? builder : builder.memberlist()).start();
	}

	private List<SimulatedMember> form(String prefix, int count) {
		List<SimulatedMember> members = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			members.add(this.world.start(prefix + i));
		}
		this.world.form(members);
		return members;
	}

	private SimulatedMember join(String name, InetSocketAddress address, SimulatedMember seed) {
		SimulatedMember member = this.world.create(name, address, UNCHANGED).start();
		member.join(seed);
		return member;
	}

	private static void update(SimulatedMember member, boolean serf, int step) {
		if (serf) {
			member.setTags(Map.of("step", String.valueOf(step)));
		}
		else {
			member.memberlist().updateMetadata(new byte[] { (byte) step });
		}
	}

	private static long drops(List<SimulatedMember> members, GossipDrop reason) {
		return members.stream()
			.mapToLong((member) -> InternalMemberlist.of(member.memberlist()).metrics().drops(reason))
			.sum();
	}

	private void assertSeparate(List<SimulatedMember> a, List<SimulatedMember> b) {
		assertKnowOnly("a", a);
		assertKnowOnly("b", b);
	}

	private void assertKnowOnly(String prefix, List<SimulatedMember> members) {
		for (SimulatedMember member : members) {
			assertThat(member.memberlist().allMembers()).as("seed %d, %s", this.world.seed(), member)
				.allMatch((known) -> known.name().startsWith(prefix));
			assertThat(member.memberlist().gossipMembers()).hasSameSizeAs(members);
		}
	}

}
