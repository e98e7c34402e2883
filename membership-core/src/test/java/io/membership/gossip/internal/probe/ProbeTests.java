package io.membership.gossip.internal.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import ch.qos.logback.classic.Level;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.PingTimeoutException;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
	void eachAckRestoresOneHealthPointAndNoNumberIsUsedTwice() {
		targetJoinsAndWorsensHealthBy(3);
		for (int expected : new int[] { 2, 1, 0, 0 }) {
			untilPinged();
			this.cluster.advance(Duration.ofMillis(10));
			assertThat(this.a.memberlist().healthScore()).isEqualTo(expected);
		}
		assertThat(this.target.heard(Message.Ping.class)).extracting(Message.Ping::seqNo).doesNotHaveDuplicates();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.DIRECT)).isEqualTo(4);
		assertThat(this.a.memberEvents("target")).containsExactly(MemberChange.JOINED);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 4 })
	void eachHealthPointGivesASilentTargetOneMoreInterval(int score) {
		targetIsSilent();
		targetJoinsAndWorsensHealthBy(score);
		Duration pinged = untilPinged();
		assertThat(untilSuspected().minus(pinged)).isCloseTo(INTERVAL.multipliedBy(score + 1L), Duration.ofMillis(10));
	}

	/** Sends one packet and lets no time pass, so that no probe falls into the setup. */
	private void targetJoinsAndWorsensHealthBy(int points) {
		List<Message> messages = new ArrayList<>(List.of(this.target.alive(1)));
		for (int incarnation = 1; incarnation <= points; incarnation++) {
			messages.add(this.target.suspect("a", incarnation));
		}
		this.target.send(this.a.address(), messages.toArray(Message[]::new));
	}

	private void worsenHealthBy(int points) {
		for (int incarnation = 1; incarnation <= points; incarnation++) {
			this.target.tell(this.a, this.target.suspect("a", incarnation));
		}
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

	@ParameterizedTest
	@CsvSource(textBlock = """
			# helpers, the highest protocol that they understand, how many would nack, score
			3, 4, 3, 0
			3, 4, 2, 1
			3, 4, 0, 3
			3, 3, 3, 1
			0, 4, 0, 1
			""")
	void aFailedProbeCostsTheMissingNacksOrOnePointIfNoneWasDue(int count, byte understood, int nacking, int score) {
		helpers(count);
		for (ScriptedPeer helper : this.helpers) {
			helper.nacks = this.helpers.indexOf(helper) < nacking;
			helper.vsn = new byte[] { 1, understood, 2, 0, 0, 0 };
			helper.tell(this.a, helper.alive(2));
		}
		targetIsSilent();
		targetJoins();
		untilSuspected();
		assertThat(this.a.memberlist().healthScore()).isEqualTo(score);
		for (ScriptedPeer helper : this.helpers) {
			assertThat(helper.heard(Message.IndirectPing.class)).singleElement().satisfies((request) -> {
				assertThat(request.seqNo()).isEqualTo(this.target.heard(Message.Ping.class).get(0).seqNo());
				assertThat(request.node()).isEqualTo("target");
				assertThat(request.target()).isEqualTo(this.target.address.getAddress().getAddress());
				assertThat(request.port()).isEqualTo(this.target.address.getPort());
				assertThat(request.nack()).isEqualTo(understood >= 4);
			});
		}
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

	@ParameterizedTest
	@ValueSource(strings = { "lan", "wan", "local" })
	void aLostHostDoesNotRaiseTheHealthScoreOfItsProbers(String profile) {
		SimulatedCluster real = Memberlists.cluster(6, (config) -> (switch (profile) {
			case "wan" -> MemberlistConfig.wan(config.name());
			case "local" -> MemberlistConfig.local(config.name());
			default -> config;
		}).withNetwork((_) -> config.network()));
		SimulatedMember lost = real.form(5).getLast();
		real.simulation().network().silent(lost.address(), true);
		lost.crash();
		real.await("the failure", () -> {
			assertThat(real.running()).allMatch((member) -> member.memberlist().healthScore() == 0);
			return Memberlists.everyoneSees(real, lost.name(), MemberStatus.FAILED);
		}, Duration.ofMinutes(5));
	}

	@ParameterizedTest
	@CsvSource({ "190, 0", "210, 1" })
	void aHelperForwardsAnAckEvenAfterItsNack(long latencyMillis, int nacks) {
		restart(Memberlists::quiet);
		ScriptedPeer requester = ScriptedPeer.joined(this.cluster, "requester", this.a);
		Duration latency = Duration.ofMillis(latencyMillis);
		this.cluster.simulation().network().latency(latency, latency);
		requester.tell(this.a, new Message.IndirectPing(1, this.target.address.getAddress().getAddress(),
				this.target.address.getPort(), "target", true, null, 0, "requester"));
		this.cluster.advance(INTERVAL);
		assertThat(requester.heard(Message.Nack.class)).hasSize(nacks);
		assertThat(requester.heard(Message.Ack.class)).extracting(Message.Ack::seqNo).containsExactly(1L);
	}

	@Test
	void theProbeOrderChangesFromRoundToRound() {
		helpers(5);
		// By chance, 30 shuffles put a member in only two places once in 10^11 runs.
		this.cluster.advance(INTERVAL.multipliedBy(5 * 30));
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

	/**
	 * The suspicion lasts four seconds, and an ack takes 300 ms. With a probe timeout of
	 * 500 ms, no regular ping is due after the confirmations. With 650 ms, one is due at
	 * 3.9 s, which is too late.
	 */
	@ParameterizedTest
	@CsvSource({ "500, 3780, true, SUSPECT", "500, 3780, false, FAILED", "650, 3290, true, SUSPECT",
			"650, 3290, false, FAILED" })
	void anUnhealthyMemberPingsASuspectWhoseConfirmationsComeJustBeforeTheTimeout(int probeTimeoutMillis,
			int confirmedAfterMillis, boolean answers, MemberStatus status) {
		restart((config) -> config.withProbe((probe) -> probe.withTimeout(Duration.ofMillis(probeTimeoutMillis))));
		helpers(3);
		targetIsSilent();
		targetJoins();
		untilSuspected();
		worsenHealthBy(4);
		this.cluster.advance(Duration.ofMillis(confirmedAfterMillis));
		Duration latency = Duration.ofMillis(300);
		this.cluster.simulation()
			.network()
			.link(this.target.address, this.a.address(), LinkConditions.GOOD.withLatency(latency, latency));
		this.target.acks = answers;
		this.helpers.forEach((helper) -> helper.tell(this.a, helper.suspect("target", 1)));
		this.cluster.advance(INTERVAL);
		assertThat(targetStatus()).isEqualTo(status);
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
	@Tag("ci")
	void blockedUdpIsLoggedEveryTenMinutesRegardlessOfTheNumberOfPeers() {
		List<SimulatedMember> members = this.cluster.form(4);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withPacketsBlocked());
		try (RecordedLog log = new RecordedLog("io.membership.gossip")) {
			this.cluster.advance(Duration.ofMinutes(15));
			assertThat(log.messagesAt(Level.WARN)).filteredOn((line) -> line.contains("not by UDP"))
				.hasSize(2 * members.size());
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, 3, true", "true, 2, false", "false, 3, false" })
	void tcpSavesATargetWithoutUdpIfEnabledAndUnderstood(boolean enabled, byte understood, boolean saved) {
		restart((config) -> config.withProbe((probe) -> probe.withTcpFallback(enabled)));
		this.target.vsn = new byte[] { 1, understood, 2, 0, 0, 0 };
		this.target.acks = false;
		targetJoins();
		untilPinged();
		this.cluster.advance(INTERVAL.plusMillis(10));
		assertThat(targetStatus()).isEqualTo(saved ? MemberStatus.ALIVE : MemberStatus.SUSPECT);
		assertThat(InternalMemberlist.of(this.a.memberlist())
			.metrics()
			.probes(saved ? ProbeOutcome.TCP : ProbeOutcome.FAILED)).isOne();
		assertThat(this.target.heard.stream().anyMatch((heard) -> heard.packet() < 0)).isEqualTo(saved);
		assertThat(this.a.memberlist().healthScore()).isEqualTo(saved ? 0 : 1);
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
	void everyPingOfASuspectSharesItsPacketWithTheSuspicion() {
		targetJoins();
		this.target.tell(this.a, new Message.Suspect(1, "target", "accuser"));
		this.target.heard.clear();
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.target.heard).filteredOn((heard) -> heard.message() instanceof Message.Ping)
			.isNotEmpty()
			.allSatisfy((ping) -> assertThat(this.target.heard).filteredOn((heard) -> heard.packet() == ping.packet())
				.extracting(ScriptedPeer.Heard::message)
				.contains(new Message.Suspect(1, "target", "a")));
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
	void anApplicationPingMeasuresALinkUntilItIsSlowerThanTheProbeTimeout() {
		restart(Memberlists::quiet);
		targetJoins();
		Member member = this.a.memberlist().gossipMember("target").orElseThrow();
		this.cluster.simulation().network().latency(Duration.ofMillis(245), Duration.ofMillis(245));
		assertThat(this.cluster.await(this.a.memberlist().ping(member))).isCloseTo(Duration.ofMillis(490),
				Duration.ofMillis(2));
		this.cluster.simulation().network().latency(Duration.ofMillis(255), Duration.ofMillis(255));
		assertThatThrownBy(() -> this.cluster.await(this.a.memberlist().ping(member))).cause()
			.isInstanceOf(PingTimeoutException.class)
			.hasMessageContaining("target");
		assertThat(targetStatus()).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void indirectProbesStartImmediatelyWhenAPingCannotBeSent() {
		helpers(3);
		this.helpers.forEach((helper) -> helper.reachesOthers = true);
		this.cluster.advance(INTERVAL.multipliedBy(2));
		Duration asked = untilTargetWithoutRouteIsProbed();
		Duration previousProbe = heardByHelpers(Message.Ping.class).getLast();
		assertThat(asked.minus(previousProbe)).isCloseTo(INTERVAL, Duration.ofMillis(5));
		this.cluster.advance(Duration.ofMillis(5));
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().probes(ProbeOutcome.INDIRECT)).isOne();
		assertThat(this.a.memberEvents("target")).containsExactly(MemberChange.JOINED);
	}

	@Test
	void aMemberToWhichNothingCanBeSentIsSuspectedOnTime() {
		helpers(3);
		Duration asked = untilTargetWithoutRouteIsProbed();
		assertThat(untilSuspected().minus(asked)).isLessThanOrEqualTo(INTERVAL);
	}

	/** Returns when a helper was first asked. The target's turn comes in two rounds. */
	private Duration untilTargetWithoutRouteIsProbed() {
		this.cluster.simulation()
			.network()
			.link(this.a.address(), this.target.address, LinkConditions.GOOD.withoutRoute());
		targetJoins();
		this.cluster.await("a helper is asked", () -> !heardByHelpers(Message.IndirectPing.class).isEmpty(),
				INTERVAL.multipliedBy(2 * (this.helpers.size() + 1L)));
		return heardByHelpers(Message.IndirectPing.class).getFirst();
	}

	private List<Duration> heardByHelpers(Class<? extends Message> type) {
		return this.helpers.stream()
			.flatMap((helper) -> helper.heard.stream())
			.filter((heard) -> type.isInstance(heard.message()))
			.map(ScriptedPeer.Heard::at)
			.sorted()
			.toList();
	}

	@Test
	void anApplicationPingThatCannotBeSentFailsWithTheCauseInsteadOfATimeout() {
		targetJoins();
		this.cluster.simulation()
			.network()
			.link(this.a.address(), this.target.address, LinkConditions.GOOD.withoutRoute());
		CompletableFuture<Duration> ping = this.a.memberlist()
			.ping(this.a.memberlist().gossipMember("target").orElseThrow());
		this.cluster.await("the ping ends at once", ping::isDone, Duration.ofMillis(10));
		assertThatThrownBy(ping::join).hasCauseInstanceOf(IOException.class)
			.hasMessageContaining("Cannot send a ping")
			.cause()
			.isNotInstanceOf(PingTimeoutException.class);
	}

	@Test
	void aFailedProbeDoesNotSkipTheNextInterval() {
		// Silent peers that are asked to help send no nacks, which would slow the probes.
		restart((config) -> config.withProbe((probe) -> probe.withAwarenessMaxMultiplier(1)));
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
