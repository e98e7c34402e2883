package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.membership.MemberChange;
import io.membership.gossip.Broadcast;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.MemberlistListener;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The outcomes of the calls of an application. */
class MemberlistCallsTests {

	private final SimulatedCluster cluster = Memberlists.cluster(12, Memberlists::quiet);

	private final SimulatedMember a = this.cluster.startMemberlist("a",
			(config) -> config.withGossip((gossip) -> gossip.withNodes(0)));

	private final ScriptedPeer b = ScriptedPeer.joined(this.cluster, "b", this.a);

	@Test
	void aLeaveThatIsNotGossipedInTimeFails() {
		List<SimulatedMember> members = this.cluster.form(2);
		this.cluster.advance(Duration.ofSeconds(3));
		CompletableFuture<Void> leave = members.get(0).memberlist().leave(Duration.ofMillis(100));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThatThrownBy(() -> leave.getNow(null)).hasCauseInstanceOf(TimeoutException.class);
	}

	@Test
	void aLeaveThatIsCalledTwiceIsGossipedOnce() {
		SimulatedMember member = this.cluster.start("gossiping");
		ScriptedPeer peer = ScriptedPeer.joined(this.cluster, "peer", member);
		this.cluster.await(member.memberlist().leave(Duration.ofSeconds(2)));
		this.cluster.await(member.memberlist().leave(Duration.ofSeconds(2)));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(peer.heard(Message.Dead.class)).hasSize(1 + 4);
	}

	@Test
	void aMessageThatCannotBeSentFails() {
		InetSocketAddress nowhere = new InetSocketAddress("10.0.0.9", 0);
		assertThatThrownBy(() -> this.cluster.await(this.a.memberlist().sendBestEffort(nowhere, new byte[1])))
			.hasCauseInstanceOf(IOException.class);
		assertThatThrownBy(() -> this.cluster.await(this.a.memberlist().sendReliable(nowhere, new byte[1])))
			.hasCauseInstanceOf(IOException.class);
	}

	@Test
	void theLargestBroadcastFitsIntoAPacket() {
		SimulatedMember sender = this.cluster.startMemberlist("sender",
				(config) -> config.withLabel("l").withTransport((transport) -> transport.withCompression(false)));
		SimulatedMember receiver = this.cluster.startMemberlist("receiver", (config) -> config.withLabel("l"));
		this.cluster.await(receiver.join(sender));
		List<Integer> sizes = new ArrayList<>();
		this.cluster.simulation().network().observe((from, to, packet, outcome) -> sizes.add(packet.length));
		sender.memberlist().broadcast(Broadcast.unique(new byte[sender.memberlist().maxBroadcastBytes()]));
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(receiver.messages()).isNotEmpty();
		assertThat(Collections.max(sizes)).isBetween(1196, 1200);
	}

	@Test
	void aSubscriberReceivesChangesAndMessages() {
		List<Object> received = new ArrayList<>();
		this.a.memberlist().subscribe(new MemberlistListener() {

			@Override
			public void memberEvent(MemberlistEvent event) {
				received.add(event.type());
			}

			@Override
			public void message(byte[] message) {
				received.add(message.length);
			}

		});
		this.b.tell(this.a, new Message.User(new byte[3]), this.b.dead("b", 1));
		assertThat(received).containsExactly(3, MemberChange.LEFT);
	}

	/** Serf's layer updates its coordinate for every ack that arrives. */
	@Test
	void theEventLoopCanSetTheAckPayloadDuringShutdown() {
		Memberlist member = this.a.memberlist();
		CompletableFuture<Void> handled = CompletableFuture.runAsync(() -> {
			member.shutdown();
			member.setAckPayload(new byte[] { 4 });
		}, InternalMemberlist.of(member).runtime()::execute);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(handled).isCompleted();
	}

	@Test
	void aPingReportsThePayloadOfTheAck() {
		List<byte[]> payloads = new ArrayList<>();
		SimulatedMember c = this.cluster.startMemberlist("c", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withPing((member, roundTrip, payload) -> payloads.add(payload)));
		this.cluster.await(c.join(this.a));
		this.a.memberlist().setAckPayload(new byte[] { 4 });
		c.memberlist().ping(this.a.memberlist().localMember());
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(payloads).containsExactly(new byte[] { 4 });
	}

}
