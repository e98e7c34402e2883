package io.membership.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Memberlists;
import io.membership.gossip.Membership;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.node.GossipParts;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Counts the work of one member among many, which a scripted peer stands in for. */
class LargeMemberListTests {

	private static final byte[] VERSIONS = { 1, 5, 2, 2, 5, 5 };

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(71).start();

	private final ScriptedPeer peer = new ScriptedPeer(this.world, "peer");

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aChangeRebuildsOneMemberAndAReadNone(boolean serf) {
		SimulatedMember member = start(1000);
		this.world.await(join(member, 200));
		this.world.advance(Duration.ofSeconds(1));
		Membership membership = serf ? member.cluster() : member.memberlist();
		List<ClusterMember> before = membership.members();
		assertThat(membership.members() == before).as("the same list").isTrue();
		this.peer.tell(member, entry(200).toAlive(), leave(7));
		Set<ClusterMember> rebuilt = Collections.newSetFromMap(new IdentityHashMap<>());
		rebuilt.addAll(membership.members());
		before.forEach(rebuilt::remove);
		assertThat(rebuilt).extracting(ClusterMember::name).containsExactly("m200");
		assertThat(membership.members()).extracting(ClusterMember::name).hasSize(201).isSorted().doesNotContain("m7");
		assertThat(before).extracting(ClusterMember::name).contains("m7").doesNotContain("m200");
	}

	@Test
	void aJoinMergesInSlicesLogsOneLineAndGossipsOnlyTheLocalMember() {
		SimulatedMember member = start(2000);
		try (RecordedLog log = new RecordedLog("io.membership")) {
			CompletableFuture<?> joined = join(member, 1000);
			while (!joined.isDone()) {
				int before = member.memberlist().count(MemberStatus.ALIVE);
				this.world.simulation().step();
				assertThat(member.memberlist().count(MemberStatus.ALIVE) - before).as("members in one task")
					.isLessThan(200);
			}
			assertThat(log.messagesAt(Level.INFO)).noneMatch((line) -> line.startsWith("Member m999 "))
				.contains("The cluster has 1001 members, which are not logged individually");
		}
		assertThat(member.cluster().members()).hasSize(1001);
		this.world.advance(Duration.ofSeconds(1));
		assertThat(this.peer.heard(Message.Alive.class)).extracting(Message.Alive::node).containsOnly("a");
	}

	@ParameterizedTest
	@CsvSource({ "10, 12", "1500, 4" })
	void theLargerTheStateIsTheLessOftenItIsRequested(int size, int requests) {
		SimulatedMember member = start(2000);
		this.world.await(join(member, size));
		this.world.advance(Duration.ofSeconds(5));
		MemberlistMetrics metrics = InternalMemberlist.of(member.memberlist()).metrics();
		long before = metrics.count(MemberlistMetrics.Counter.PUSH_PULLS);
		GossipParts parts = ((DefaultMemberlist) member.memberlist()).core().parts();
		for (int stall = 0; stall < 12; stall++) {
			parts.context.runtime().execute(parts::exchangeStateWithRandomPeer);
			this.world.advance(Duration.ofMillis(1500));
		}
		assertThat(metrics.count(MemberlistMetrics.Counter.PUSH_PULLS) - before).isEqualTo(requests);
	}

	@Test
	void aQuickReplacementOfAllMembersInAFullListEvictsOnlyDepartedOnes() {
		SimulatedMember member = start(110);
		this.world.await(join(member, 100));
		IntStream.range(0, 100).forEach((i) -> this.peer.tell(member, entry(100 + i).toAlive(), leave(i)));
		for (int i = 0; i < 100; i++) {
			assertThat(member.changesOf("m" + i)).containsExactly(MemberChange.JOINED, MemberChange.LEFT);
			assertThat(member.changesOf("m" + (100 + i))).containsExactly(MemberChange.JOINED);
		}
	}

	@Test
	void aLiveMemberThatDoesNotFitIsNamedInTheLogAndNotReportedAsFailed() {
		SimulatedMember member = start(11);
		this.world.await(join(member, 10));
		try (RecordedLog log = new RecordedLog("io.membership")) {
			this.peer.tell(member, entry(10).toAlive());
			assertThat(member.changesOf("m0")).containsExactly(MemberChange.JOINED, MemberChange.REAPED);
			assertThat(log.messagesAt(Level.WARN)).anyMatch((line) -> line.matches(".*m0 .* does not fit .*"));
		}
		assertThat(member.cluster().allMembers()).extracting(ClusterMember::name).contains("m10").doesNotContain("m0");
	}

	@Test
	void aStateThatDoesNotFitReplacesOnlyAFewMembers() {
		SimulatedMember member = start(300);
		this.world.await(join(member, 305));
		this.world.advance(Duration.ofMillis(100));
		member.clearEvents();
		this.world.await(join(member, 305));
		this.world.advance(Duration.ofMillis(100));
		assertThat(member.events()).hasSizeBetween(2, 32);
	}

	@Test
	void theClocksOfTheClusterApplyFromTheFirstSlice() {
		SimulatedMember seed = start(1000);
		IntStream.range(0, 600).forEach((i) -> seed.sendEvent("old", "" + i));
		this.world.advance(Duration.ofMinutes(1));
		this.world.await(join(seed, 400));
		SimulatedMember late = this.world.start("late");
		CompletableFuture<?> joined = late.join(seed);
		while (late.cluster().members().size() < 10) {
			this.world.simulation().step();
		}
		assertThat(joined).isNotDone();
		late.cluster().publish("new", new byte[] { '1' }, false);
		this.world.advance(Duration.ofSeconds(1));
		assertThat(seed.userEvents()).endsWith("new=1");
	}

	private SimulatedMember start(int maxMembers) {
		return this.world.start("a", (config) -> config.withMemberlist(
				(gossip) -> Memberlists.quiet(gossip).withMembers((members) -> members.withMax(maxMembers))));
	}

	private CompletableFuture<?> join(SimulatedMember member, int size) {
		this.peer.state = IntStream.range(0, size).mapToObj(this::entry).toList();
		return member.cluster().join(List.of(Addresses.format(this.peer.address)), false);
	}

	private Message.NodeState entry(int number) {
		return new Message.NodeState("m" + number, this.peer.address.getAddress().getAddress(),
				this.peer.address.getPort(), null, 1, 0, VERSIONS);
	}

	private static Message leave(int number) {
		return new Message.Dead(1, "m" + number, "m" + number);
	}

}
