package io.membership.gossip;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Members that come, change, talk and go, as the application sees them. */
class MemberlistTests {

	private final SimulatedCluster cluster = Memberlists.cluster(13);

	@Test
	void theQueueLengthsAreExposed() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withGossip((gossip) -> gossip.withInterval(Duration.ofHours(1))));
		a.memberlist().broadcast(Broadcast.unique(new byte[100]));
		a.memberlist().broadcast(Broadcast.unique(new byte[200]));
		this.cluster.advance(Duration.ofMillis(1));
		MemberlistMetrics metrics = InternalMemberlist.of(a.memberlist()).metrics();
		assertThat(metrics.broadcastQueueDepth()).as("with the announcement of itself").isEqualTo(3);
		assertThat(metrics.broadcastQueueBytes()).isGreaterThan(300);
		a.faults().stickBlocking(Duration.ofSeconds(10));
		new ScriptedPeer(this.cluster, "peer").tell(a, new Message.User(new byte[3]));
		assertThat(metrics.listenerMetrics().depth()).isPositive();
		this.cluster.advance(Duration.ofSeconds(11));
		assertThat(metrics.listenerMetrics().depth()).isZero();
		assertThat(a.messages()).hasSize(1);
	}

	@Test
	void aMemberThatStartsIsAliveAndAlone() {
		SimulatedMember a = this.cluster.start("a");
		assertThat(a.memberlist().gossipMembers()).singleElement().isEqualTo(a.memberlist().localMember());
		assertThat(a.memberlist().localMember().status()).isEqualTo(MemberStatus.ALIVE);
		assertThat(a.memberlist().localMember().incarnation()).isEqualTo(1);
		assertThat(a.memberlist().localMember().address()).isEqualTo(a.address());
		assertThat(a.memberlist().isRunning()).isTrue();
		this.cluster.advance(Duration.ofMinutes(10));
		assertThat(a.memberlist().gossipMembers()).hasSize(1);
		assertThat(a.memberEvents()).extracting(MemberlistEvent::type).containsExactly(MemberChange.JOINED);
	}

	@Test
	void failedAndDepartedMembersAreNoLongerListed() {
		List<SimulatedMember> members = this.cluster.form(4);
		members.get(2).crash();
		members.get(3).stop();
		this.cluster.await("two are left", () -> members.get(0).memberlist().gossipMembers().size() == 2,
				Duration.ofSeconds(60));
		assertThat(members.get(0).memberlist().gossipMembers()).extracting(Member::name)
			.containsExactlyInAnyOrder("m0", "m1");
		assertThat(members.get(0).memberlist().allMembers()).extracting(ClusterMember::name)
			.containsExactlyInAnyOrder("m0", "m1", "m2", "m3");
		assertThat(members.get(0).memberlist().count(MemberStatus.FAILED)).isEqualTo(1);
		assertThat(members.get(0).memberlist().count(MemberStatus.LEFT)).isEqualTo(1);
	}

	@Test
	void twoMembersThatJoinSeeEachOther() {
		SimulatedMember a = this.cluster.start("a");
		SimulatedMember b = this.cluster.start("b");
		assertThat(this.cluster.await(b.join(a))).isEqualTo(new JoinResult(1, Map.of()));
		assertThat(Memberlists.unsuspected(a)).containsExactly("a", "b");
		assertThat(Memberlists.unsuspected(b)).containsExactly("a", "b");
		assertThat(a.memberEvents("b")).containsExactly(MemberChange.JOINED);
	}

	@Test
	void aMemberThatLeavesIsSeenAsLeftAndIsNotSuspected() {
		List<SimulatedMember> members = this.cluster.form(5);
		members.get(4).stop();
		this.cluster.await("m4 has left", () -> Memberlists.everyoneSees(this.cluster, "m4", MemberStatus.LEFT),
				Duration.ofSeconds(5));
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(members.subList(0, 4)).allSatisfy((member) -> assertThat(member.memberEvents("m4"))
			.containsExactly(MemberChange.JOINED, MemberChange.LEFT));
	}

	@Test
	void aMemberThatShutsDownWithoutLeavingIsSeenAsFailed() {
		List<SimulatedMember> members = this.cluster.form(5);
		this.cluster.await(members.get(4).memberlist().shutdown());
		this.cluster.await("m4 has failed", () -> Memberlists.everyoneSees(this.cluster, "m4", MemberStatus.FAILED),
				Duration.ofSeconds(60));
		this.cluster.advance(Duration.ofSeconds(1));
		List<MemberChange> suspected = List.of(MemberChange.JOINED, MemberChange.SUSPECTED, MemberChange.FAILED);
		// the direct copy of the verdict can overtake the gossip of the suspicion
		assertThat(members.subList(0, 4)).extracting((member) -> member.memberEvents("m4"))
			.contains(suspected)
			.isSubsetOf(List.of(suspected, List.of(MemberChange.JOINED, MemberChange.FAILED)));
	}

	@Test
	void theMetadataThatAMemberStartsWithIsKnownToTheOthers() {
		SimulatedMember a = this.cluster.startMemberlist("a", (config) -> config.withMetadata(utf8("web")));
		SimulatedMember b = this.cluster.startMemberlist("b", (config) -> config.withMetadata(new byte[512]));
		this.cluster.await(b.join(a));
		assertThat(b.memberlist().member("a").orElseThrow().metadataAsText()).isEqualTo("web");
		assertThat(a.memberlist().member("b").orElseThrow().metadata()).hasSize(512);
	}

	@Test
	void changedMetadataReachesTheOthersAndIsAnUpdate() {
		List<SimulatedMember> members = this.cluster.form(5);
		this.cluster.await(members.get(1).memberlist().updateMetadata(utf8("changed")));
		this.cluster.await("all know the metadata", () -> members.stream()
			.allMatch((member) -> member.memberlist().member("m1").orElseThrow().metadataAsText().equals("changed")),
				Duration.ofSeconds(5));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(members.get(0).memberEvents("m1")).containsExactly(MemberChange.JOINED, MemberChange.UPDATED);
	}

	@Test
	void aBroadcastReachesTheOthersAndNotItsSender() {
		List<SimulatedMember> members = this.cluster.form(5);
		CompletableFuture<Void> finished = new CompletableFuture<>();
		members.get(0).memberlist().broadcast(Broadcast.unique(utf8("hello"), () -> finished.complete(null)));
		this.cluster.await("the broadcast has been gossiped", finished::isDone, Duration.ofSeconds(10));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(members.subList(1, 5)).filteredOn((member) -> !member.messages().isEmpty()).hasSizeGreaterThan(1);
		assertThat(members.get(0).messages()).isEmpty();
	}

	@Test
	void theApplicationStateIsExchangedInBothDirections() {
		List<String> merged = new ArrayList<>();
		SimulatedMember a = this.cluster.startMemberlist("a", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withUser(state("a", merged)));
		SimulatedMember b = this.cluster.startMemberlist("b", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withUser(state("b", merged)));
		this.cluster.await(b.join(a));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(merged).containsExactlyInAnyOrder("a gets b, join", "b gets a, join");
		merged.clear();
		this.cluster.advance(Duration.ofSeconds(60));
		assertThat(merged).contains("a gets b", "b gets a");
	}

	@Test
	void aMessageIsSentToOneMemberByPacketOrByStream() {
		List<SimulatedMember> members = this.cluster.form(3);
		Member m1 = members.get(0).memberlist().member("m1").orElseThrow();
		this.cluster.await(members.get(0).memberlist().sendBestEffort(m1, utf8("packet")));
		this.cluster.await(members.get(0).memberlist().sendReliable(m1, utf8("stream")));
		byte[] large = new byte[1_000_000];
		this.cluster.await(members.get(0).memberlist().sendReliable(m1, large));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(members.get(1).messages()).containsExactlyInAnyOrder(utf8("packet"), utf8("stream"), large);
		assertThat(members.get(2).messages()).isEmpty();
	}

	@Test
	void theApplicationIsNotifiedOfBothMembersThatClaimAName() {
		List<Member> told = new ArrayList<>();
		SimulatedMember a = this.cluster.startMemberlist("a", this.cluster.simulation().nextAddress(),
				(config) -> config,
				Delegates.none().withConflict((existing, other) -> told.addAll(List.of(existing, other))));
		SimulatedMember first = this.cluster.start("twin");
		SimulatedMember second = this.cluster.start("twin");
		this.cluster.await(first.join(a));
		this.cluster.await(second.join(a));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(told).extracting(Member::address).containsExactly(first.address(), second.address());
		assertThat(a.memberlist().member("twin").orElseThrow().address()).isEqualTo(first.address());
	}

	@Test
	void theApplicationIsNotifiedOfRoundTripsWithTheAckPayload() {
		List<String> told = new ArrayList<>();
		List<Duration> roundTrips = new ArrayList<>();
		SimulatedMember a = this.cluster.startMemberlist("a", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withPing((member, roundTrip, payload) -> {
					told.add(member.name() + " " + new String(payload, StandardCharsets.UTF_8));
					roundTrips.add(roundTrip);
				}));
		SimulatedMember b = this.cluster.start("b");
		this.cluster.await(b.join(a));
		this.cluster.advance(Duration.ofSeconds(5));
		b.memberlist().setAckPayload(utf8("coordinates"));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(told).contains("b ", "b coordinates");
		assertThat(roundTrips).allSatisfy(
				(roundTrip) -> assertThat(roundTrip).isBetween(Duration.ofNanos(400_000), Duration.ofMillis(2)));
	}

	private static UserDelegate state(String name, List<String> merged) {
		return new UserDelegate() {

			@Override
			public byte[] localState(boolean join) {
				return utf8(name);
			}

			@Override
			public void mergeRemoteState(byte[] state, boolean join) {
				merged.add(name + " gets " + new String(state, StandardCharsets.UTF_8) + (join ? ", join" : ""));
			}

		};
	}

	private static byte[] utf8(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
