package io.membership.gossip.internal.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;

import ch.qos.logback.classic.Level;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.PingTimeoutException;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.internal.wire.Message;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** How a member probes the others, and what it learns of them and of itself. */
class ProbeTests {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private final SimulatedCluster cluster = Memberlists.cluster(5, Memberlists::unassisted);

	private SimulatedMember a = start((config) -> config);

	private final List<ScriptedPeer> helpers = new ArrayList<>();

	private final ScriptedPeer target = new ScriptedPeer(this.cluster, "target");

	private SimulatedMember start(UnaryOperator<MemberlistConfig> more) {
		return this.cluster.startMemberlist("a", this.cluster.simulation().nextAddress(), more, Delegates.none());
	}

	private void restart(UnaryOperator<MemberlistConfig> more) {
		this.a.crash();
		this.a = start(more);
	}

	private void helpers(int count) {
		for (int i = 0; i < count; i++) {
			this.helpers.add(ScriptedPeer.joined(this.cluster, "helper" + i, this.a));
		}
	}

	private void targetJoins() {
		this.target.tell(this.a, this.target.alive(1));
	}

	private void targetIsSilent() {
		this.target.acks = false;
		this.target.acksOnStreams = false;
	}

	private MemberStatus targetStatus() {
		return this.a.statusOf("target");
	}

	private Duration untilSuspected() {
		this.cluster.await("target is suspected", () -> targetStatus() == MemberStatus.SUSPECT, Duration.ofMinutes(2));
		return this.cluster.simulation().now();
	}

	/** Waits for the next ping of the target; returns when it came. */
	private Duration untilPinged() {
		int before = this.target.heard(Message.Ping.class).size();
		this.cluster.await("target is pinged", () -> this.target.heard(Message.Ping.class).size() > before,
				Duration.ofMinutes(2));
		return this.cluster.simulation().now();
	}

	@Test
	void aMemberThatAnswersStaysAliveAndTheSequenceAdvances() {
		helpers(2);
		targetJoins();
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(targetStatus()).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.a.memberEvents("target")).containsExactly(MemberChange.JOINED);
		List<Long> sequence = this.target.heard(Message.Ping.class).stream().map(Message.Ping::seqNo).toList();
		assertThat(sequence).hasSizeBetween(9, 11).doesNotHaveDuplicates().isSorted();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.DIRECT)).isBetween(29L,
				31L);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.FAILED)).isZero();
	}

	@Test
	void everyMemberIsProbedOncePerRound() {
		helpers(10);
		this.cluster.advance(Duration.ofSeconds(2));
		this.helpers.forEach((helper) -> helper.heard.clear());
		this.cluster.advance(Duration.ofSeconds(100));
		assertThat(this.helpers)
			.allSatisfy((helper) -> assertThat(helper.heard(Message.Ping.class)).hasSizeBetween(8, 12));
	}

	@Test
	void aPingContainsItsTargetAndReplyAddress() {
		targetJoins();
		untilPinged();
		assertThat(this.target.heard(Message.Ping.class)).allSatisfy((ping) -> {
			assertThat(ping.node()).isEqualTo("target");
			assertThat(ping.sourceNode()).isEqualTo("a");
			assertThat(ping.sourceAddr()).isEqualTo(this.a.address().getAddress().getAddress());
			assertThat(ping.sourcePort()).isEqualTo(this.a.address().getPort());
		});
	}

	@Test
	void aSilentMemberIsSuspectedAfterIndirectProbes() {
		helpers(3);
		targetIsSilent();
		targetJoins();
		Duration pinged = untilPinged();
		Duration suspected = untilSuspected();
		assertThat(suspected.minus(pinged)).isBetween(Duration.ofMillis(990), INTERVAL);
		long sequence = this.target.heard(Message.Ping.class).get(0).seqNo();
		assertThat(this.helpers).allSatisfy((helper) -> {
			assertThat(helper.heard(Message.IndirectPing.class)).singleElement().satisfies((request) -> {
				assertThat(request.seqNo()).isEqualTo(sequence);
				assertThat(request.node()).isEqualTo("target");
				assertThat(request.target()).isEqualTo(this.target.address.getAddress().getAddress());
				assertThat(request.port()).isEqualTo(this.target.address.getPort());
				assertThat(request.nack()).isTrue();
			});
		});
		this.cluster.advance(Duration.ofMillis(1));
		assertThat(this.a.memberEvents("target")).containsExactly(MemberChange.JOINED, MemberChange.SUSPECTED);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.FAILED)).isEqualTo(1);
	}

	@Test
	void aMemberThatAnswersAnIndirectProbeIsAlive() {
		helpers(3);
		this.helpers.get(1).reachesOthers = true;
		targetIsSilent();
		targetJoins();
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(this.a.memberEvents("target")).containsExactly(MemberChange.JOINED);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.INDIRECT)).isPositive();
		assertThat(this.a.memberlist().healthScore()).isZero();
	}

	@Test
	void noMoreHelpersAreAskedThanConfigured() {
		helpers(8);
		targetIsSilent();
		targetJoins();
		untilSuspected();
		assertThat(this.helpers.stream().mapToInt((helper) -> helper.heard(Message.IndirectPing.class).size()).sum())
			.isEqualTo(3);
	}

	@Test
	void aMemberThatAnswersOnlyOverTcpStaysAliveWithoutHurtingLocalHealth() {
		helpers(3);
		this.target.acks = false;
		targetJoins();
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.a.memberEvents("target")).containsExactly(MemberChange.JOINED);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.TCP)).isPositive();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.FAILED)).isZero();
		assertThat(this.a.memberlist().healthScore()).isZero();
	}

	@Test
	void aMemberThatPausesDuringEveryProbeStillDetectsAFailure() {
		targetIsSilent();
		targetJoins();
		this.a.faults().throttle(Duration.ofMillis(300), INTERVAL);
		this.cluster.awaitAsserted(() -> assertThat(this.a.statusOf("target")).isEqualTo(MemberStatus.FAILED),
				Duration.ofMinutes(1));
	}

	@Test
	void aRefusedConnectionEndsAProbeAfterOneIntervalDespitePoorLocalHealth() {
		targetJoins();
		for (int incarnation = 1; incarnation <= 7; incarnation++) {
			this.target.tell(this.a, this.target.suspect("a", incarnation));
		}
		targetIsSilent();
		this.cluster.simulation().network().middleboxes().reject(this.a.address(), this.target.address);
		this.cluster.advance(INTERVAL.multipliedBy(2));
		assertThat(this.a.statusOf("target")).isEqualTo(MemberStatus.SUSPECT);
	}

	@Test
	void aHelperSendsANackOnlyIfItIsAskedFor() {
		ScriptedPeer requester = ScriptedPeer.joined(this.cluster, "requester", this.a);
		ScriptedPeer silent = new ScriptedPeer(this.cluster, "silent", new InetSocketAddress("10.0.9.9", 9000), "");
		silent.acks = false;
		byte[] host = silent.address.getAddress().getAddress();
		requester.tell(this.a, new Message.IndirectPing(1, host, 9000, "silent", false, null, 0, "requester"),
				new Message.IndirectPing(2, host, 9000, "silent", true, null, 0, "requester"));
		this.cluster.advance(INTERVAL);
		assertThat(silent.heard(Message.Ping.class)).hasSize(2);
		assertThat(requester.heard(Message.Nack.class)).containsExactly(new Message.Nack(2));
	}

	@Test
	void theProbeOrderChangesFromRoundToRound() {
		helpers(5);
		this.cluster.advance(INTERVAL.multipliedBy(50));
		assertThat(this.helpers.get(0).heard.stream()
			.filter((heard) -> heard.message() instanceof Message.Ping)
			.map((heard) -> heard.at().toSeconds() % 5)
			.distinct()).hasSizeGreaterThan(2);
	}

	@Test
	void aMemberWhoseHostRefusesConnectionsFailsWithoutConfirmations() {
		helpers(4);
		targetIsSilent();
		this.cluster.simulation().network().middleboxes().reject(this.a.address(), this.target.address);
		targetJoins();
		untilSuspected();
		this.cluster.advance(INTERVAL.multipliedBy(5));
		assertThat(this.a.statusOf("target")).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void theAccuserInALargeClusterStartsPingingItsSuspectAtOnce() {
		helpers(30);
		targetIsSilent();
		targetJoins();
		this.cluster.awaitAsserted(() -> assertThat(this.a.statusOf("target")).isEqualTo(MemberStatus.SUSPECT),
				Duration.ofMinutes(2));
		this.cluster.advance(Duration.ofMillis(100));
		this.target.heard.clear();
		this.cluster.advance(Duration.ofMillis(500));
		assertThat(this.target.heard)
			.anyMatch((heard) -> heard.message() instanceof Message.Ping && heard.packet() >= 0);
	}

	@Test
	void blockedUdpIsLoggedEveryTenMinutesRegardlessOfTheNumberOfPeers() {
		List<SimulatedMember> members = this.cluster.form(4);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withPacketsBlocked());
		try (RecordedLog log = new RecordedLog("io.membership.gossip")) {
			this.cluster.advance(Duration.ofMinutes(15));
			assertThat(log.messagesAt(Level.WARN)).filteredOn((line) -> line.contains("not by UDP"))
				.hasSize(2 * members.size());
		}
	}

	@Test
	void withoutTcpFallbackAMemberThatAnswersOnlyOverTcpIsSuspectedOnTime() {
		restart((config) -> config.withProbe((probe) -> probe.withTcpFallback(false)));
		helpers(3);
		this.target.acks = false;
		targetJoins();
		Duration pinged = untilPinged();
		assertThat(untilSuspected().minus(pinged)).isLessThanOrEqualTo(INTERVAL);
		assertThat(this.target.heard).noneMatch((heard) -> heard.packet() < 0);
	}

	@Test
	void tcpFallbackCanBeDisabledForOneMember() {
		restart((config) -> config.withProbe((probe) -> probe.withTcpFallbackDisabledFor(Set.of("target"))));
		helpers(3);
		ScriptedPeer other = new ScriptedPeer(this.cluster, "other");
		other.acks = false;
		other.tell(this.a, other.alive(1));
		this.target.acks = false;
		targetJoins();
		untilSuspected();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.target.heard).noneMatch((heard) -> heard.packet() < 0);
		assertThat(other.heard).anyMatch((heard) -> heard.packet() < 0);
		assertThat(this.a.statusOf("other")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void aMemberWhoseProtocolHasNoTcpPingGetsNoneAndTheProbeTakesNoLonger() {
		helpers(3);
		this.target.vsn = new byte[] { 1, 2, 2, 0, 0, 0 };
		this.target.acks = false;
		targetJoins();
		Duration pinged = untilPinged();
		assertThat(untilSuspected().minus(pinged)).isLessThanOrEqualTo(INTERVAL);
		assertThat(this.target.heard).noneMatch((heard) -> heard.packet() < 0);
	}

	@Test
	void anUnhealthyMemberProbesMoreSlowlyAndNacksKeepItsScoreFromGettingWorse() {
		helpers(3);
		this.helpers.forEach((helper) -> helper.nacks = true);
		targetIsSilent();
		targetJoins();
		for (int i = 0; i < 7; i++) {
			this.helpers.get(0).tell(this.a, this.helpers.get(0).suspect("a", 100 + i));
		}
		assertThat(this.a.memberlist().healthScore()).isPositive();
		Duration pinged = untilPinged();
		int score = this.a.memberlist().healthScore();
		assertThat(score).isPositive();
		Duration suspected = untilSuspected();
		assertThat(suspected.minus(pinged)).isBetween(INTERVAL.multipliedBy(score + 1).minusMillis(10),
				INTERVAL.multipliedBy(score + 1));
		assertThat(this.a.memberlist().healthScore()).isEqualTo(score);
		assertThat(this.helpers)
			.allSatisfy((helper) -> assertThat(helper.heard(Message.IndirectPing.class)).isNotEmpty());
	}

	@Test
	void aProbeThatIsAnsweredImprovesTheScoreByOne() {
		targetJoins();
		this.target.tell(this.a, this.target.suspect("a", 1), this.target.suspect("a", 2), this.target.suspect("a", 3));
		assertThat(this.a.memberlist().healthScore()).isEqualTo(3);
		for (int score = 2; score >= 0; score--) {
			untilPinged();
			this.cluster.advance(Duration.ofMillis(5));
			assertThat(this.a.memberlist().healthScore()).isEqualTo(score);
		}
		untilPinged();
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(this.a.memberlist().healthScore()).isZero();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3 })
	void everyMissingNackWorsensTheScore(int nacks) {
		helpers(3);
		this.helpers.subList(0, nacks).forEach((helper) -> helper.nacks = true);
		targetIsSilent();
		targetJoins();
		Duration pinged = untilPinged();
		Duration suspected = untilSuspected();
		assertThat(suspected.minus(pinged)).isLessThanOrEqualTo(INTERVAL);
		assertThat(this.a.memberlist().healthScore()).isEqualTo(3 - nacks);
	}

	@Test
	void helpersTooOldForNacksDoNotCountAsMissingNacks() {
		for (int i = 0; i < 3; i++) {
			ScriptedPeer old = new ScriptedPeer(this.cluster, "old" + i);
			old.vsn = new byte[] { 1, 3, 2, 0, 0, 0 };
			old.tell(this.a, old.alive(1));
			this.helpers.add(old);
		}
		targetIsSilent();
		targetJoins();
		untilSuspected();
		assertThat(this.a.memberlist().healthScore()).isEqualTo(1);
		assertThat(this.helpers).allSatisfy((helper) -> assertThat(helper.heard(Message.IndirectPing.class))
			.allSatisfy((request) -> assertThat(request.nack()).isFalse()));
	}

	@Test
	void thePingToASuspectCarriesTheSuspicion() {
		helpers(3);
		targetJoins();
		this.helpers.get(0).tell(this.a, this.helpers.get(0).suspect("target", 1));
		this.target.heard.clear();
		untilPinged();
		ScriptedPeer.Heard ping = this.target.heard.stream()
			.filter((heard) -> heard.message() instanceof Message.Ping)
			.findFirst()
			.orElseThrow();
		this.cluster.advance(Duration.ofMillis(1));
		assertThat(this.target.heard.stream().filter((heard) -> heard.packet() == ping.packet()))
			.extracting(ScriptedPeer.Heard::message)
			.containsExactly(ping.message(), new Message.Suspect(1, "target", "a"));
	}

	@Test
	void aSuspectRefutesWithinOneRoundOfProbes() {
		SimulatedCluster real = Memberlists.cluster(6, Memberlists::unassisted);
		List<SimulatedMember> members = real.form(5);
		ScriptedPeer liar = new ScriptedPeer(real, "liar");
		liar.send(members.get(0).address(), liar.suspect("m3", 1));
		real.await("m3 is suspect", () -> members.get(0).statusOf("m3") == MemberStatus.SUSPECT, Duration.ofSeconds(1));
		real.await("m3 refutes", real::agreed, Duration.ofSeconds(5));
		// until the listener is told
		real.advance(Duration.ofMillis(10));
		assertThat(members.get(0).memberEvents("m3")).endsWith(MemberChange.SUSPECTED, MemberChange.RECOVERED);
		assertThat(members.get(3).memberlist().localMember().incarnation()).isEqualTo(2);
	}

	@Test
	void anApplicationPingMeasuresTheRoundTrip() {
		targetJoins();
		Duration roundTrip = this.cluster
			.await(this.a.memberlist().ping(this.a.memberlist().member("target").orElseThrow()));
		assertThat(roundTrip).isBetween(Duration.ofMillis(0).plusNanos(400_000), Duration.ofMillis(2));
	}

	@Test
	void anUnansweredApplicationPingFailsAfterTheProbeTimeout() {
		targetIsSilent();
		targetJoins();
		Duration start = this.cluster.simulation().now();
		CompletableFuture<Duration> ping = this.a.memberlist().ping(this.a.memberlist().member("target").orElseThrow());
		this.cluster.await("the ping ends", ping::isDone, Duration.ofSeconds(5));
		assertThatThrownBy(ping::join).isInstanceOf(CompletionException.class)
			.hasCauseInstanceOf(PingTimeoutException.class)
			.hasMessageContaining("No response from node target");
		assertThat(this.cluster.simulation().now().minus(start)).isBetween(Duration.ofMillis(500),
				Duration.ofMillis(501));
		assertThat(targetStatus()).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void indirectProbesStartImmediatelyWhenAPingCannotBeSent() {
		helpers(3);
		this.helpers.forEach((helper) -> helper.reachesOthers = true);
		targetJoins();
		this.cluster.simulation()
			.network()
			.link(this.a.address(), this.target.address, LinkConditions.GOOD.withoutRoute());
		Duration start = this.cluster.simulation().now();
		this.cluster.await("the helpers reach it",
				() -> InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.INDIRECT) > 0,
				Duration.ofSeconds(10));
		assertThat(this.cluster.simulation().now().minus(start)).isLessThan(Duration.ofSeconds(5));
		ScriptedPeer.Heard asked = this.helpers.stream()
			.flatMap((helper) -> helper.heard.stream())
			.filter((heard) -> heard.message() instanceof Message.IndirectPing)
			.findFirst()
			.orElseThrow();
		assertThat(this.cluster.simulation().now().minus(asked.at())).isLessThan(Duration.ofMillis(5));
		assertThat(this.a.memberEvents("target")).containsExactly(MemberChange.JOINED);
	}

	@Test
	void aMemberToWhichNothingCanBeSentIsSuspectedOnTime() {
		helpers(3);
		targetJoins();
		this.cluster.simulation()
			.network()
			.link(this.a.address(), this.target.address, LinkConditions.GOOD.withoutRoute());
		this.cluster.await("it is suspected", () -> targetStatus() == MemberStatus.SUSPECT, Duration.ofSeconds(6));
	}

	@Test
	void anApplicationPingThatCannotBeSentFailsWithTheCauseInsteadOfATimeout() {
		targetJoins();
		this.cluster.simulation()
			.network()
			.link(this.a.address(), this.target.address, LinkConditions.GOOD.withoutRoute());
		CompletableFuture<Duration> ping = this.a.memberlist().ping(this.a.memberlist().member("target").orElseThrow());
		this.cluster.await("the ping ends at once", ping::isDone, Duration.ofMillis(10));
		assertThatThrownBy(ping::join).hasCauseInstanceOf(IOException.class)
			.hasMessageContaining("Cannot send a ping")
			.cause()
			.isNotInstanceOf(PingTimeoutException.class);
	}

	@Test
	void aFailedProbeDoesNotSkipTheNextInterval() {
		helpers(4);
		this.helpers.forEach((helper) -> helper.nacks = true);
		Set<ScriptedPeer> silent = new HashSet<>();
		for (int i = 0; i < 4; i++) {
			ScriptedPeer peer = new ScriptedPeer(this.cluster, "silent" + i);
			peer.acks = false;
			peer.acksOnStreams = false;
			peer.tell(this.a, peer.alive(1));
			silent.add(peer);
		}
		this.cluster.advance(Duration.ofSeconds(20));
		long probes = 0;
		for (ProbeOutcome outcome : ProbeOutcome.values()) {
			probes += InternalMemberlist.of(this.a.memberlist()).metrics().probes(outcome);
		}
		assertThat(probes).isBetween(18L, 21L);
	}

	@Test
	void aLateAckOfAnEarlierProbeDoesNotAnswerThisOne() {
		helpers(3);
		targetIsSilent();
		targetJoins();
		untilPinged();
		long sequence = this.target.heard(Message.Ping.class).get(0).seqNo();
		untilSuspected();
		for (int i = 0; i < 3; i++) {
			this.target.tell(this.a, new Message.Ack(sequence, null));
		}
		this.cluster.advance(Duration.ofSeconds(60));
		assertThat(targetStatus()).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void aLoneMemberSendsNoProbesAndIsHealthy() {
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(this.a.memberlist().healthScore()).isZero();
		assertThat(this.a.memberlist().gossipMembers()).hasSize(1);
	}

}
