package io.membership.cluster.internal.base;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.membership.ConfigException;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.ClusterScenario;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.file.FileVectors;
import io.membership.cluster.internal.snapshot.Snapshot;
import io.membership.cluster.internal.snapshot.SnapshotFile;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.ProgramResult;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assumptions.assumeThat;

/** Clusters of which a member keeps a snapshot, in virtual time but with a real file. */
class ClusterSnapshotTests {

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(21).start();

	@TempDir
	private Path directory;

	private Path path;

	@BeforeEach
	void path() {
		this.path = this.directory.resolve("snapshot");
	}

	@Test
	void aCrashedMemberRejoinsItsClusterWithoutSeeds() {
		List<SimulatedMember> three = form();
		three.get(2).crash();
		SimulatedMember again = three.get(2).start();
		this.world.awaitAsserted(() -> assertThat(again.alive()).hasSize(3), Duration.ofSeconds(5));
		this.world.advance(Duration.ofSeconds(60));
		assertThat(three.get(0).cluster().member("n2").orElseThrow().status()).isEqualTo(MemberStatus.ALIVE);
	}

	@ParameterizedTest
	@CsvSource({ "3000, 3000", "1, 60000" })
	@Tag("ci")
	void anOversizedSnapshotIsRefusedAndKept(int nameLength, int members) throws IOException {
		Files.write(this.path,
				IntStream.range(0, members)
					.mapToObj((i) -> "alive: " + "n".repeat(nameLength) + i + " 10.0.0.1:1")
					.toList());
		long size = Files.size(this.path);
		assertThatExceptionOfType(ConfigException.class).isThrownBy(new ClusterSnapshot(this.path, false)::read)
			.withMessageContainingAll("snapshot.path", this.path.toString(), "8 MiB", "50,000 members");
		assertThat(this.path).hasSize(size);
	}

	@Test
	void aCrashedMemberReceivesNoEventTwiceAndMissesNone() {
		List<SimulatedMember> three = form();
		event(three.get(0), "before");
		this.world.advance(Duration.ofSeconds(2));
		assertThat(three.get(2).userEvents()).containsExactly("deploy=before");
		three.get(2).crash();
		three.get(2).clearEvents();
		event(three.get(0), "meanwhile");
		this.world.advance(Duration.ofSeconds(2));
		SimulatedMember again = three.get(2).start();
		this.world.awaitAsserted(() -> assertThat(again.alive()).hasSize(3), Duration.ofSeconds(5));
		event(three.get(1), "after");
		this.world.advance(Duration.ofSeconds(60));
		assertThat(again.userEvents()).containsExactly("deploy=meanwhile", "deploy=after");
	}

	/** The members restart before or after they notice that the network is down. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 120 })
	void membersThatRestartWhileTheNetworkIsDownReconnect(int secondsBefore) {
		List<SimulatedMember> three = new ArrayList<>();
		for (String name : List.of("n0", "n1", "n2")) {
			three.add(this.world.start(name,
					(config) -> config.withSnapshot((snapshot) -> snapshot.withPath(this.directory.resolve(name)))));
		}
		ClusterScenario.formAndSettle(this.world, three);
		this.world.simulation().network().partition(three.stream().map((member) -> List.of(member.address())).toList());
		this.world.advance(Duration.ofSeconds(secondsBefore));
		three.forEach(SimulatedMember::crash);
		three.forEach(SimulatedMember::start);
		this.world.advance(Duration.ofSeconds(60));
		this.world.simulation().network().heal();
		this.world.awaitAsserted(() -> three.forEach((member) -> assertThat(member.alive()).hasSize(3)),
				Duration.ofSeconds(300));
	}

	@Test
	void theClocksResumeFromTheirSavedValues() throws IOException {
		Files.writeString(this.path, "clock: 70\nevent-clock: 80\nquery-clock: 90\n");
		SimulatedMember member = this.world.start("n0", this::snapshot);
		this.world.advance(Duration.ofSeconds(1));
		assertThat(InternalCluster.of(member.cluster()).metrics().value(ClusterMetrics.Gauge.MEMBER_TIME))
			.isEqualTo(71);
		assertThat(InternalCluster.of(member.cluster()).metrics().value(ClusterMetrics.Gauge.EVENT_TIME)).isEqualTo(81);
		assertThat(InternalCluster.of(member.cluster()).metrics().value(ClusterMetrics.Gauge.QUERY_TIME)).isEqualTo(91);
	}

	/** As after a forged state: the member that joins takes only one other with it. */
	@Test
	void clocksThatAreFarAheadAreFollowedByAllSoThatNoMemberMissesLaterEvents() throws IOException {
		Files.writeString(this.path, "clock: 2100000000000\nevent-clock: 2100000000000\nquery-clock: 2100000000000\n");
		List<SimulatedMember> three = form();
		this.world.advance(Duration.ofSeconds(120));
		for (SimulatedMember from : three) {
			event(from, from.name());
			this.world.advance(Duration.ofSeconds(2));
		}
		assertThat(three)
			.allSatisfy((node) -> assertThat(node.userEvents()).containsExactly("deploy=n0", "deploy=n1", "deploy=n2"));
	}

	@Test
	void aMemberThatHasLeftDoesNotRejoin() throws IOException {
		List<SimulatedMember> three = form();
		this.world.await(three.get(2).cluster().leave());
		this.world.await(three.get(2).cluster().shutdown());
		assertThat(Files.readString(this.path)).endsWith("leave\n");
		// answers to its last packets would reveal the cluster to the new run
		this.world.advance(Duration.ofSeconds(1));
		SimulatedMember again = three.get(2).start();
		this.world.advance(Duration.ofSeconds(60));
		assertThat(again.alive()).hasSize(1);
	}

	@Test
	void aMemberThatHasLeftRejoinsIfConfiguredTo() {
		List<SimulatedMember> three = List.of(this.world.start("n0", (config) -> config),
				this.world.start("n1", (config) -> config), this.world.start("n2",
						(config) -> snapshot(config).withSnapshot((snapshot) -> snapshot.withRejoinAfterLeave(true))));
		ClusterScenario.formAndSettle(this.world, three);
		this.world.await(three.get(2).cluster().leave());
		this.world.await(three.get(2).cluster().shutdown());
		SimulatedMember again = three.get(2).start();
		this.world.awaitAsserted(() -> {
			assertThat(again.alive()).hasSize(3);
			assertThat(three.get(0).alive()).hasSize(3);
		}, Duration.ofSeconds(60));
	}

	@Test
	void aSnapshotThatARealAgentWroteLeadsToItsCluster() throws IOException {
		String agents = new String(FileVectors.bytes("snapshot_agent"), StandardCharsets.UTF_8);
		// as after a crash; the agent of the vector left in the end
		Files.writeString(this.path, agents.substring(0, agents.indexOf("leave\n")));
		SimulatedMember there = this.world.create("ag-b", new InetSocketAddress("127.0.0.1", 27942), (config) -> config)
			.start();
		SimulatedMember here = this.world.create("ag-a", new InetSocketAddress("127.0.0.1", 27941), this::snapshot)
			.start();
		this.world.awaitAsserted(() -> {
			assertThat(here.alive()).hasSize(2);
			assertThat(there.alive()).hasSize(2);
		}, Duration.ofSeconds(5));
		assertThat(InternalCluster.of(here.cluster()).metrics().value(ClusterMetrics.Gauge.MEMBER_TIME))
			.isGreaterThan(4);
	}

	@Test
	void theMembersInTheSnapshotAreTriedOneByOneUntilOneAnswers() throws IOException {
		SimulatedMember alive = this.world.start("slash/ed", (config) -> config);
		StringBuilder text = new StringBuilder(
				"alive: me 10.9.9.9:1\nalive: slash/ed " + alive.joinAddress() + "\ngarbage\n\0\0\nalive: torn 10.");
		for (int i = 0; i < 5; i++) {
			text.insert(0, "alive: gone" + i + " 10.200.0." + i + ":7946\n");
		}
		Files.writeString(this.path, text.toString());
		SimulatedMember me = this.world.start("me", this::snapshot);
		this.world.awaitAsserted(() -> assertThat(me.alive()).hasSize(2), Duration.ofSeconds(120));
	}

	@Test
	void aMemberRunsAloneAndEventuallyForgetsItsSnapshotPeersIfNoneAnswers() throws IOException {
		Files.writeString(this.path, "alive: gone 10.200.0.1:7946\n");
		SimulatedMember me = this.world.start("me", (config) -> snapshot(config)
			.withMembers((members) -> members.withReconnectTimeout(Duration.ofMinutes(10))));
		this.world.advance(Duration.ofSeconds(120));
		assertThat(me.alive()).hasSize(1);
		assertThat(me.cluster().member("gone")).isEmpty();
		assertThat(new SnapshotFile(this.path).read(false).aliveMembers()).containsOnlyKeys("gone", "me");
		this.world.advance(Duration.ofSeconds(500));
		assertThat(new SnapshotFile(this.path).read(false).aliveMembers()).containsOnlyKeys("me");
	}

	@Test
	void anUnreadableSnapshotFailsStartupWithTheFileName() throws IOException {
		Files.createDirectory(this.path);
		SimulatedMember me = this.world.create("me", this.world.simulation().nextAddress(), this::snapshot);
		assertThatExceptionOfType(ConfigException.class).isThrownBy(me.cluster()::start)
			.withMessageContaining("snapshot.path")
			.withMessageContaining(this.path.toString());
		Files.delete(this.path);
		me.cluster().start();
		this.world.advance(Duration.ofSeconds(1));
		assertThat(me.alive()).hasSize(1);
	}

	@Test
	void aSnapshotWriteErrorIsCountedAndDoesNotAffectOtherMembers() throws IOException {
		this.path = this.directory.resolve("missing/snapshot");
		List<SimulatedMember> three = form();
		event(three.get(0), "v1");
		this.world.advance(Duration.ofSeconds(60));
		SimulatedMember victim = three.get(2);
		assertThat(InternalCluster.of(victim.cluster()).metrics().count(ClusterMetrics.Counter.SNAPSHOT_ERRORS))
			.isBetween(2L, 5L);
		assertThat(victim.userEvents()).containsExactly("deploy=v1");
		assertThat(three.get(0).changesOf("n2")).containsExactly(MemberChange.JOINED);
		this.world.await(victim.cluster().leave());
		this.world.await(victim.cluster().shutdown());
		assertThat(three.get(0).cluster().member("n2").orElseThrow().status()).isEqualTo(MemberStatus.LEFT);
	}

	@RequiresProgram("mount")
	@Test
	void aFullDiskIsCountedAndTheSnapshotIsWrittenAgainOnceThereIsSpace() throws IOException {
		Path disk = Files.createDirectory(this.directory.resolve("disk"));
		assumeThat(ProgramResult.of("mount", "-t", "tmpfs", "-o", "size=16k", "tmpfs", disk.toString()).isSuccess())
			.as("may mount a disk")
			.isTrue();
		try {
			this.path = disk.resolve("snapshot");
			List<SimulatedMember> three = form();
			Path other = disk.resolve("other");
			assertThatIOException().isThrownBy(() -> Files.write(other, new byte[64 * 1024]));
			long before = InternalCluster.of(three.get(2).cluster())
				.metrics()
				.count(ClusterMetrics.Counter.SNAPSHOT_ERRORS);
			for (int i = 0; i < 300; i++) {
				event(three.get(0), "v" + i);
				this.world.advance(Duration.ofSeconds(1));
			}
			assertThat(
					InternalCluster.of(three.get(2).cluster()).metrics().count(ClusterMetrics.Counter.SNAPSHOT_ERRORS))
				.isGreaterThan(before);
			assertThat(three.get(2).userEvents()).hasSize(300);
			Files.delete(other);
			this.world.advance(Duration.ofSeconds(60));
			Snapshot written = new SnapshotFile(this.path).read(false);
			assertThat(written.eventClock()).isEqualTo(300);
			assertThat(written.aliveMembers()).containsOnlyKeys("n0", "n1", "n2");
		}
		finally {
			assertThat(ProgramResult.of("umount", "--lazy", disk.toString()).isSuccess()).isTrue();
		}
	}

	@Test
	void aHungDiskDelaysNoProbeAndDelaysShutdownByOnlyAQuarterOfASecond() {
		List<SimulatedMember> three = form();
		SimulatedMember victim = three.get(2);
		victim.faults().stickBlocking(Duration.ofMinutes(5));
		event(three.get(0), "v1");
		this.world.advance(Duration.ofSeconds(60));
		assertThat(three.get(0).changesOf("n2")).containsExactly(MemberChange.JOINED);
		victim.cluster().leave();
		this.world.advance(Duration.ofSeconds(1));
		victim.cluster().shutdown();
		this.world.simulation().runFor(Duration.ofMillis(200));
		assertThat(this.world.simulation().isBound(victim.address())).isTrue();
		this.world.simulation().runFor(Duration.ofMillis(100));
		assertThat(this.world.simulation().isBound(victim.address())).isFalse();
		this.world.advance(Duration.ofSeconds(10));
		assertThat(three.get(0).cluster().member("n2").orElseThrow().status()).isEqualTo(MemberStatus.LEFT);
	}

	@Test
	void theLatestChangesAreWrittenAtShutdown() throws IOException {
		List<SimulatedMember> three = form();
		event(three.get(2), "v1");
		this.world.await(three.get(2).cluster().shutdown());
		assertThat(Files.readString(this.path)).contains("event-clock: 1\n");
		Snapshot last = new SnapshotFile(this.path).read(false);
		assertThat(last.aliveMembers()).containsOnlyKeys("n0", "n1", "n2");
	}

	@Test
	void internalSerfQueriesAreRecordedToo() throws IOException {
		List<SimulatedMember> three = form();
		this.world.await(three.get(0).cluster().keys().list());
		this.world.advance(Duration.ofSeconds(2));
		assertThat(new SnapshotFile(this.path).read(false).queryClock()).isPositive();
	}

	@Test
	void aFailedMemberIsRemovedFromTheSnapshot() throws IOException {
		List<SimulatedMember> three = form();
		three.get(1).crash();
		this.world.awaitAsserted(() -> assertThat(three.get(2).alive()).hasSize(2), Duration.ofSeconds(60));
		this.world.advance(Duration.ofSeconds(1));
		assertThat(new SnapshotFile(this.path).read(false).aliveMembers()).containsOnlyKeys("n0", "n2");
	}

	private ClusterConfig snapshot(ClusterConfig config) {
		return config.withSnapshot((snapshot) -> snapshot.withPath(this.path));
	}

	/** The last of three keeps a snapshot. */
	private List<SimulatedMember> form() {
		List<SimulatedMember> three = List.of(this.world.start("n0", (config) -> config),
				this.world.start("n1", (config) -> config), this.world.start("n2", this::snapshot));
		ClusterScenario.formAndSettle(this.world, three);
		return three;
	}

	private void event(SimulatedMember from, String payload) {
		from.cluster().publish("deploy", payload.getBytes(StandardCharsets.UTF_8), false);
	}

}
