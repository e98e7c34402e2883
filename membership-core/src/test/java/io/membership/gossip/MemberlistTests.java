package io.membership.gossip;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.QueueKind;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
		assertThat(metrics.broadcastQueueDepth(QueueKind.MEMBERSHIP)).isEqualTo(1);
		assertThat(metrics.broadcastQueueDepth(QueueKind.APPLICATION)).isEqualTo(2);
		assertThat(metrics.broadcastQueueBytes()).isGreaterThan(300);
		a.faults().stickBlocking(Duration.ofSeconds(10));
		new ScriptedPeer(this.cluster, "peer").tell(a, new Message.User(new byte[3]));
		assertThat(metrics.listenerMetrics().depth()).isPositive();
		this.cluster.advance(Duration.ofSeconds(11));
		assertThat(metrics.listenerMetrics().depth()).isZero();
		assertThat(a.messages()).hasSize(1);
	}

	@Test
	void aMemberIsNotRunningUntilItsStateCanBeRead() throws IOException {
		InetSocketAddress address = this.cluster.simulation().nextAddress();
		MemberlistConfig config = MemberlistConfig.lan("a")
			.withEncryption((encryption) -> encryption.withRequired(false))
			.withNetwork((network) -> network.withBindAddress(address.getAddress()));
		AtomicReference<InternalMemberlist> member = new AtomicReference<>();
		member.set(InternalMemberlist.create(config, Delegates.none(), (options) -> {
			// A push registry can read the meters at this point, from another thread.
			assertThat(member.get().isActive()).isFalse();
			assertThat(member.get().isRunning()).isFalse();
			return InternalSimulation.of(this.cluster.simulation()).transportFactory().bind(options);
		}));
		member.get().whenStarting(() -> assertThat(member.get().isActive()).isTrue());
		member.get().start();
		assertThat(member.get().isRunning()).isTrue();
	}

	@Test
	void eachKindOfMessageReachesItsAudienceOnly() {
		List<SimulatedMember> members = this.cluster.form(3);
		Memberlist sender = members.get(0).memberlist();
		Member recipient = sender.gossipMember("m1").orElseThrow();
		byte[] report = utf8("row;".repeat(50_000));
		sender.broadcast(Broadcast.unique(utf8("all")));
		this.cluster.await(sender.sendReliable(recipient, report));
		this.cluster.await(sender.sendReliable(members.get(2).address(), utf8("invoice")));
		this.cluster.await(sender.sendBestEffort(recipient, utf8("hint")));
		this.cluster.await(sender.sendBestEffort(members.get(2).address(), utf8("tick")));
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(members.get(0).messages()).isEmpty();
		assertThat(members.get(1).messages()).containsOnly(utf8("all"), report, utf8("hint"))
			.containsOnlyOnce(report, utf8("hint"));
		assertThat(members.get(2).messages()).containsOnly(utf8("all"), utf8("invoice"), utf8("tick"));
	}

	@Test
	void applicationDataTravelsWithExchangesAndAcks() {
		List<String> merged = new ArrayList<>();
		List<String> acks = new ArrayList<>();
		List<Duration> roundTrips = new ArrayList<>();
		this.cluster.simulation().network().latency(Duration.ofMillis(7), Duration.ofMillis(7));
		SimulatedMember shop = start("shop",
				Delegates.none().withUser(state("shop", merged)).withPing((member, roundTrip, payload) -> {
					acks.add(member.name() + ": " + new String(payload, StandardCharsets.UTF_8));
					roundTrips.add(roundTrip);
				}));
		SimulatedMember stock = start("stock", Delegates.none().withUser(state("stock", merged)));
		stock.memberlist().setAckPayload(utf8("busy"));
		this.cluster.await(stock.join(shop));
		this.cluster.advance(Duration.ofMillis(50));
		assertThat(merged).containsExactlyInAnyOrder("shop gets stock, join", "stock gets shop, join");
		merged.clear();
		this.cluster.advance(Duration.ofSeconds(65));
		assertThat(merged).containsOnly("shop gets stock", "stock gets shop");
		assertThat(acks).containsOnly("stock: busy");
		assertThat(roundTrips).extracting(Duration::toMillis).containsOnly(14L);
		stock.memberlist().setAckPayload(new byte[0]);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(acks).endsWith("stock: ");
	}

	@ParameterizedTest
	@CsvSource({ "leave, LEFT", "shutdown, FAILED", "crash, FAILED" })
	void listsCountsAndEventsFollowAWorkerFromStartToEnd(String exit, MemberStatus end) {
		List<Member> claimants = new ArrayList<>();
		SimulatedMember observer = start("observer",
				Delegates.none().withConflict((holder, other) -> claimants.addAll(List.of(holder, other))));
		Memberlist view = observer.memberlist();
		assertThat(view.members()).extracting(ClusterMember::name).containsExactly("observer");
		SimulatedMember worker = this.cluster.startMemberlist("worker",
				(config) -> config.withMetadata(utf8("warming up")));
		this.cluster.form(List.of(observer, worker));
		assertThat(view.count(MemberStatus.ALIVE)).isEqualTo(2);
		assertThat(view.gossipMember("worker").orElseThrow().metadataAsText()).isEqualTo("warming up");

		this.cluster.await(worker.memberlist().updateMetadata(utf8("w".repeat(512))));
		assertThatThrownBy(() -> this.cluster.await(worker.memberlist().updateMetadata(new byte[513])))
			.hasMessageContaining("512");
		ScriptedPeer twin = new ScriptedPeer(this.cluster, "worker");
		twin.acks = false;
		twin.tell(observer, twin.alive(30));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(claimants).extracting(Member::address).containsExactly(worker.address(), twin.address);
		assertThat(view.member("worker").orElseThrow().address()).isEqualTo(worker.address());
		assertThat(view.gossipMember("worker").orElseThrow().metadataAsText()).isEqualTo("w".repeat(512));

		if (exit.equals("leave")) {
			worker.stop();
		}
		else if (exit.equals("shutdown")) {
			this.cluster.await(worker.memberlist().shutdown());
		}
		else {
			worker.crash();
		}
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(view.members()).extracting(ClusterMember::name).containsExactly("observer");
		assertThat(view.allMembers()).extracting(ClusterMember::status)
			.containsExactlyInAnyOrder(MemberStatus.ALIVE, end);
		assertThat(view.count(MemberStatus.ALIVE)).isOne();
		assertThat(view.count(end)).isOne();
		assertThat(observer.memberEvents("worker"))
			.filteredOn((change) -> end == MemberStatus.LEFT || !change.isSuspicion())
			.containsExactly(MemberChange.JOINED, MemberChange.UPDATED, MemberChange.valueOf(end.name()));
	}

	private SimulatedMember start(String name, Delegates delegates) {
		return this.cluster.startMemberlist(name, this.cluster.simulation().nextAddress(), (config) -> config,
				delegates);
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
