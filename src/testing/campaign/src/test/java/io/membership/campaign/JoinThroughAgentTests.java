package io.membership.campaign;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.bus.internal.MessageChannel;
import io.membership.channel.Channels;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.simulation.Network;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import io.membership.testing.agents.SimulatedAgents;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two members learn of each other through agents, and cannot reach each other directly
 * for the first two seconds.
 */
@Tag("ci")
class JoinThroughAgentTests {

	private SimulatedCluster world;

	private SimulatedMember agent;

	private SimulatedMember sender;

	private SimulatedMember newcomer;

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	@Verifies("serf-between-applications")
	void aRemoteEventArrivesAlthoughItsSenderKnewTheReceiverOnlyThroughAnAgent(long seed) {
		start(SimulatedCluster.of(0).seed(seed));
		List<String> received = new ArrayList<>();
		MessageChannel messages = openMessages(this.sender, received);
		openMessages(this.newcomer, received);
		sendDuringJoin(() -> messages.offer("hello".getBytes(StandardCharsets.UTF_8)));
		assertThat(received).containsExactly("hello from sender");
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void stateIsReplicatedAmongGoMembersAlthoughTheirProtocolHasNoTags(long seed) {
		start(SimulatedCluster.of(0).seed(seed).memberlist());
		GrowOnlySet original = new GrowOnlySet();
		GrowOnlySet replica = new GrowOnlySet();
		StateChannel channel = Channels.of(this.sender.memberlist()).open(StateChannelConfig.of("words"), original);
		Channels.of(this.newcomer.memberlist()).open(StateChannelConfig.of("words"), replica);
		sendDuringJoin(() -> {
			original.all().add("hello");
			channel.broadcast(GrowOnlySet.encode(List.of("hello")));
		});
		assertThat(replica.all()).containsExactly("hello");
	}

	private void start(SimulatedCluster.Builder builder) {
		this.world = builder.start();
		this.agent = SimulatedAgents.form(this.world, 20).get(0);
		this.sender = this.world.start("sender");
		this.world.await(this.sender.join(this.agent));
		this.newcomer = this.world.start("newcomer");
	}

	private void sendDuringJoin(Runnable send) {
		this.world.advance(Duration.ofSeconds(5));
		Network network = this.world.simulation().network();
		network.cut(this.sender.address(), this.newcomer.address());
		network.cut(this.newcomer.address(), this.sender.address());
		this.newcomer.join(this.agent);
		this.world.awaitAsserted(() -> assertThat(this.sender.alive()).contains("newcomer"), Duration.ofMinutes(1));
		send.run();
		this.world.advance(Duration.ofSeconds(2));
		network.heal();
		this.world.advance(Duration.ofSeconds(5));
	}

	private static MessageChannel openMessages(SimulatedMember member, List<String> received) {
		MessageChannel channel = MessageChannel.open("messages", member.cluster(), new MessageChannel.Receiver() {

			@Override
			public void onMessage(String from, byte[] content) {
				received.add(new String(content, StandardCharsets.UTF_8) + " from " + from);
			}

			@Override
			public void onMessagesLost(String from, long count) {
				received.add("lost " + count);
			}

		});
		channel.resume();
		return channel;
	}

}
