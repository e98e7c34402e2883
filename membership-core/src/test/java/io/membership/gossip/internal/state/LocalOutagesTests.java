package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link LocalOutages}. */
class LocalOutagesTests {

	/** The name of the member, for each report. */
	private final List<String> reports = new ArrayList<>();

	private SimulatedCluster cluster;

	@ParameterizedTest
	@CsvSource({ "SERF,2", "SERF,5", "MEMBERLIST,2", "MEMBERLIST,5" })
	void eachLongPauseIsReportedOnce(Protocol protocol, int size) {
		SimulatedMember paused = form(protocol, size);
		paused.pause(Duration.ofSeconds(12));
		run(20);
		assertThat(this.reports).containsExactly(paused.name());
		paused.pause(Duration.ofSeconds(12));
		run(120);
		assertThat(this.reports).containsExactly(paused.name(), paused.name());
	}

	@ParameterizedTest
	@CsvSource({ "SERF,2", "SERF,3", "SERF,5", "MEMBERLIST,2", "MEMBERLIST,3", "MEMBERLIST,5" })
	void eachIsolationIsReportedOnce(Protocol protocol, int size) {
		SimulatedMember isolated = form(protocol, size);
		isolate(isolated, 30);
		assertThat(this.reports).containsOnlyOnce(isolated.name());
		this.reports.clear();
		isolate(isolated, 30);
		assertThat(this.reports).containsOnlyOnce(isolated.name());
	}

	@ParameterizedTest
	@CsvSource({ "SERF,2,15", "SERF,3,15", "SERF,5,30", "MEMBERLIST,2,30", "MEMBERLIST,3,15", "MEMBERLIST,5,15" })
	void eachIsolationOfAMemberThatChangesItsTagsIsReportedOnce(Protocol protocol, int size, int seconds) {
		SimulatedMember member = form(protocol, size);
		for (int outage = 0; outage < 10; outage++) {
			this.cluster.partition(member);
			for (int second = 0; second < seconds + 60; second++) {
				if (second == seconds) {
					this.cluster.heal();
				}
				if (second % 5 == outage % 5) {
					changeTags(protocol, member, outage + "-" + second);
				}
				run(1);
			}
			assertThat(this.reports).as("outage %d", outage).containsOnlyOnce(member.name());
			this.reports.clear();
		}
	}

	/** An alive message that a Serf agent has relayed has the run ID 0. */
	@ParameterizedTest
	@CsvSource({ "3,new,7,1", "3,new,0,1", "4,old,7,1", "3,old,7,0", "3,old,0,0", "3,new,8,0" })
	void aRevivedMemberGetsTheVerdictUnlessItHasRefutedItOrRestarted(long incarnation, String tags, long run,
			int verdicts) {
		ScriptedPeer peer = scriptedPeer();
		SimulatedMember member = this.cluster.member(1);
		peer.tell(member, alive(peer, 2, "old", 7));
		peer.acks = false;
		peer.acksOnStreams = false;
		this.cluster.await("the peer fails", () -> member.statusOf(peer.name) == MemberStatus.FAILED,
				Duration.ofMinutes(1));
		run(5);
		peer.heard.clear();
		peer.tell(member, alive(peer, incarnation, tags, run));
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(member.statusOf(peer.name)).isEqualTo(MemberStatus.ALIVE);
		assertThat(peer.heard(Message.Dead.class)).hasSize(verdicts);
	}

	@ParameterizedTest
	@EnumSource
	void anIsolationOfFiveMinutesIsReportedOnce(Protocol protocol) {
		SimulatedMember isolated = form(protocol, 3);
		isolate(isolated, 300);
		assertThat(this.reports).containsOnlyOnce(isolated.name());
	}

	@ParameterizedTest
	@EnumSource
	void anIsolationSoonAfterAPauseIsAnotherOutage(Protocol protocol) {
		SimulatedMember member = form(protocol, 3);
		member.pause(Duration.ofSeconds(12));
		run(20);
		isolate(member, 30);
		assertThat(this.reports).filteredOn(member.name()::equals).hasSize(2);
	}

	@ParameterizedTest
	@EnumSource
	void aShortPauseIsNotReported(Protocol protocol) {
		form(protocol, 3).pause(Duration.ofSeconds(3));
		run(60);
		assertThat(this.reports).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void aPauseWithoutPeersIsNotReported(Protocol protocol) {
		SimulatedMember last = form(protocol, 2);
		this.cluster.member(2).stop();
		run(5);
		last.pause(Duration.ofSeconds(12));
		run(60);
		assertThat(this.reports).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void aColdStartAndARolloutAreNotReported(Protocol protocol) {
		form(protocol, 4);
		for (SimulatedMember old : List.copyOf(this.cluster.members())) {
			SimulatedMember replacement = watch(this.cluster.start("new-" + old.name()));
			this.cluster.await(replacement.join(old));
			run(5);
			old.stop();
		}
		run(60);
		assertThat(this.reports).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void packetLossIsNotReported(Protocol protocol) {
		form(protocol, 5);
		this.cluster.loss(0.1);
		run(300);
		assertThat(this.reports).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void aRestartUnderOneNameIsNotReported(Protocol protocol) {
		SimulatedMember member = form(protocol, 4);
		for (int downtime : new int[] { 0, 1, 5, 40 }) {
			for (Runnable end : List.<Runnable>of(member::stop, member::crash, () -> loseHost(member))) {
				end.run();
				run(downtime);
				this.cluster.heal();
				member.restart();
				watch(member);
				run(40);
			}
		}
		assertThat(this.reports).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void aRestartedSeedThatItsPeersFindLaterIsNotReported(Protocol protocol) {
		SimulatedMember seed = form(protocol, 4);
		loseHost(seed);
		run(60);
		watch(seed.start());
		run(20);
		this.cluster.heal();
		this.cluster.awaitAgreement(Duration.ofMinutes(2));
		run(60);
		assertThat(this.reports).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "SERF,0", "SERF,20", "MEMBERLIST,0", "MEMBERLIST,20" })
	void aRestartAtAnotherAddressIsNotReportedButALaterIsolationIs(Protocol protocol, int downtime) {
		SimulatedMember old = form(protocol, 4);
		loseHost(old);
		run(downtime);
		SimulatedMember moved = watch(this.cluster.start(old.name()));
		this.cluster.partition(old);
		this.cluster.await(moved.join(this.cluster.member(2)));
		run(120);
		assertThat(this.reports).isEmpty();
		isolate(moved, 30);
		assertThat(this.reports).containsOnlyOnce(moved.name());
	}

	@ParameterizedTest
	@EnumSource
	void aRestartWithinTheProcessIsNotReportedButALaterPauseIs(Protocol protocol) throws Exception {
		SimulatedMember member = form(protocol, 3);
		var membership = (protocol == Protocol.SERF) ? member.cluster() : member.memberlist();
		this.cluster.await(membership.shutdown());
		run(40);
		membership.start();
		run(60);
		assertThat(this.cluster.member(2).statusOf(member.name())).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.reports).isEmpty();
		member.pause(Duration.ofSeconds(12));
		run(60);
		assertThat(this.reports).containsExactly(member.name());
	}

	@Test
	void aForcedLeaveOfARunningMemberIsNotReported() {
		SimulatedMember member = form(Protocol.SERF, 3);
		this.cluster.await(this.cluster.member(2).cluster().forceLeave(member.name(), false));
		run(60);
		assertThat(this.reports).isEmpty();
	}

	@Test
	void aVerdictWithoutARunIsReportedOnceHoweverOftenAndLateItArrives() {
		ScriptedPeer agent = scriptedPeer();
		SimulatedMember member = this.cluster.member(1);
		long accused = incarnation();
		agent.tell(member, agent.suspect(member.name(), accused));
		run(1);
		assertThat(this.reports).isEmpty();
		agent.exchange(member, false, failedEntry(member.address(), accused, 0));
		run(1);
		assertThat(this.reports).hasSize(1);
		run(600);
		agent.tell(member, agent.dead(member.name(), accused));
		agent.exchange(member, false, failedEntry(member.address(), accused, 0));
		run(1);
		assertThat(this.reports).hasSize(1);
	}

	@Test
	void aLateVerdictOnAnotherProcessIsNotReported() {
		ScriptedPeer peer = scriptedPeer();
		SimulatedMember member = this.cluster.member(1);
		String name = member.name();
		peer.exchange(member, false, failedEntry(member.address(), incarnation(), 42));
		run(1);
		peer.exchange(member, false, failedEntry(this.cluster.simulation().nextAddress(), incarnation(), 0));
		run(1);
		peer.tell(member, peer.dead(name, incarnation() - 1));
		run(1);
		peer.tell(member, new Message.Dead(incarnation(), name, peer.name, 42));
		run(1);
		peer.tell(member, new Message.Dead(incarnation(), name, name));
		run(1);
		Message.Dead ahead = peer.dead(name, incarnation() + 5);
		peer.tell(member, ahead, ahead);
		run(1);
		assertThat(this.reports).isEmpty();
		peer.tell(member, peer.dead(name, incarnation()));
		run(1);
		assertThat(this.reports).hasSize(1);
	}

	@Test
	void aVerdictThatGreetsARestartedSeedIsNotReportedEvenIfItIsRepeatedLater() {
		this.cluster = Memberlists.cluster(1);
		SimulatedMember seed = watch(this.cluster.start("m0"));
		run(20);
		ScriptedPeer agent = ScriptedPeer.joined(this.cluster, "agent", seed);
		Message.Dead earlierRun = agent.dead(seed.name(), incarnation());
		agent.tell(seed, earlierRun);
		run(20);
		agent.tell(seed, earlierRun);
		run(1);
		assertThat(this.reports).isEmpty();
	}

	@Test
	void aPauseThatNoPeerHasNoticedDoesNotHideALaterOutage() {
		ScriptedPeer peer = scriptedPeer();
		SimulatedMember member = this.cluster.member(1);
		member.pause(Duration.ofSeconds(12));
		run(120);
		peer.tell(member, peer.dead(member.name(), incarnation()));
		run(1);
		assertThat(this.reports).hasSize(2);
	}

	@Test
	void nothingIsReportedAfterTheLeave() {
		ScriptedPeer peer = scriptedPeer();
		SimulatedMember member = this.cluster.member(1);
		this.cluster.await(member.memberlist().leave(Duration.ofMinutes(1)));
		peer.tell(member, peer.dead(member.name(), incarnation()));
		run(1);
		member.pause(Duration.ofSeconds(12));
		run(20);
		assertThat(this.reports).isEmpty();
	}

	/** Forms a cluster, and returns its first member. */
	private SimulatedMember form(Protocol protocol, int size) {
		SimulatedCluster.Builder builder = SimulatedCluster.of(0).seed(1);
		this.cluster = ((protocol == Protocol.SERF) ? builder : builder.memberlist()).start();
		List<SimulatedMember> members = Memberlists.startAll(this.cluster, size);
		members.forEach(this::watch);
		this.cluster.form(members);
		run(10);
		return members.getFirst();
	}

	private ScriptedPeer scriptedPeer() {
		this.cluster = Memberlists.cluster(1);
		ScriptedPeer peer = ScriptedPeer.joined(this.cluster, "peer", watch(this.cluster.start("m0")));
		run(10);
		return peer;
	}

	private SimulatedMember watch(SimulatedMember member) {
		InternalMemberlist.of(member.memberlist())
			.subscribeToOutagesPaused(() -> this.reports.add(member.name()))
			.resume();
		return member;
	}

	private void isolate(SimulatedMember member, int seconds) {
		this.cluster.partition(member);
		run(seconds);
		this.cluster.heal();
		run(120);
	}

	private static void changeTags(Protocol protocol, SimulatedMember member, String value) {
		if (protocol == Protocol.SERF) {
			member.cluster().updateTags(Map.of("load", value));
		}
		else {
			member.memberlist().updateMetadata(value.getBytes(StandardCharsets.UTF_8));
		}
	}

	private static Message.Alive alive(ScriptedPeer peer, long incarnation, String tags, long run) {
		return new Message.Alive(incarnation, peer.name, peer.address.getAddress().getAddress(), peer.address.getPort(),
				tags.getBytes(StandardCharsets.UTF_8), ScriptedPeer.VSN,
				(run != 0) ? Message.Alive.CAPABILITY_RECIPIENT_CHECK : 0, run);
	}

	/** Ends a process without the evidence of an exit. */
	private void loseHost(SimulatedMember member) {
		this.cluster.partition(member);
		member.crash();
	}

	private long incarnation() {
		return this.cluster.member(1).memberlist().localMember().incarnation();
	}

	private static Message.NodeState failedEntry(InetSocketAddress address, long incarnation, long run) {
		return new Message.NodeState("m0", address.getAddress().getAddress(), address.getPort(), null, incarnation,
				StatusCodes.MEMBERLIST_DEAD, ScriptedPeer.VSN, 0, run);
	}

	private void run(int seconds) {
		this.cluster.advance(Duration.ofSeconds(seconds));
	}

	enum Protocol {

		SERF, MEMBERLIST

	}

}
