package io.membership.testing.agents;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import io.membership.gossip.internal.ChannelSupport;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.SerfMessage.Query;
import io.membership.internal.wire.SerfMessage.QueryResponse;
import io.membership.internal.wire.Tags;
import io.membership.testing.Eventually;
import io.membership.testing.Ports;
import io.membership.testing.RequiresProgram;
import io.membership.testing.SerfAgent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares {@link AgentFilter} with a real agent. All other members have the address of
 * one socket, which therefore receives all of the agent's gossip.
 */
@RequiresProgram("serf")
@Timeout(120)
class AgentFilterTests {

	private static final String AGENT = "agent";

	private static final byte[] LOOPBACK = { 127, 0, 0, 1 };

	private static final byte[] VERSIONS = { 1, 5, 2, 2, 5, 5 };

	private static final byte[] PAYLOAD = { 1, 2, 3 };

	private static final long RUN = 7;

	private static final byte[] TAGS = Tags.encode(Map.of(ChannelSupport.TAG, Long.toString(RUN)), 5);

	private static final String TRACE = "00-" + "1".repeat(32) + "-" + "2".repeat(16) + "-01";

	private final List<Object> received = new ArrayList<>();

	private SerfAgent agent;

	private DatagramSocket socket;

	@BeforeEach
	void startAgent(@TempDir Path folder) throws Exception {
		this.socket = new DatagramSocket(Ports.reserve(), InetAddress.getByAddress(LOOPBACK));
		this.socket.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
		// The WAN profile tolerates that probes are answered only while a test reads.
		this.agent = new SerfAgent(folder, AGENT, Map.of("profile", "wan"));
		this.agent.start();
		introduce("peer");
	}

	@AfterEach
	void stopAgent() {
		this.socket.close();
		this.agent.close();
	}

	@Test
	void aliveAndDeadMessagesLoseTheirExtraFieldsButNotTheChannelsTag() throws Exception {
		Message.Alive relayed = introduce("other");
		assertFilterYields(node("other").toAlive(), relayed);
		assertThat(relayed.meta()).isEqualTo(TAGS);

		Message dead = new Message.Dead(1, "other", "peer", RUN);
		send(dead, "Exited");
		assertFilterYields(dead, receive(Message.Dead.class));
	}

	@Test
	void aPushPullLosesTheExtraFieldsOfNodesAndEvents() throws Exception {
		// An agent does not adopt a failure from a push/pull alone.
		introduce("exited");
		send(new Message.Dead(1, "exited", "peer"));
		receive(Message.Dead.class);
		var slot = new SerfMessage.EventSlot(3, List.of(new SerfMessage.Event("deploy", PAYLOAD, 1500)));
		var state = new Message.PushPull(false, List.of(node("other"), node("exited").withState(2, 1).withExit(RUN)),
				SerfCodec.encode(new SerfMessage.PushPull(1, Map.of(), List.of(), 4, List.of(slot), 1)));
		assertThat(Wire.extraFields(state)).containsExactly("Age", "Exited", "Ext", "Run");

		Message.PushPull filtered = (Message.PushPull) filter(state);
		// The agent replies before it merges.
		eventually(() -> {
			Message.PushPull returned = pushPull(state);
			assertThat(returned.nodes()).filteredOn((node) -> List.of("other", "exited").contains(node.name()))
				.containsExactlyInAnyOrderElementsOf(filtered.nodes());
			assertThat(eventsOf(returned)).usingRecursiveComparison().isEqualTo(eventsOf(filtered));
		});
	}

	@Test
	void gossipedEventsAndQueriesKeepTheirExtraFields() throws Exception {
		Message event = user(new SerfMessage.UserEvent(3, "deploy", PAYLOAD, false, TRACE, 1500));
		send(event, "Age", "TraceParent");
		assertFilterYields(event, receive(SerfMessage.UserEvent.class));

		Message query = user(query(Query.FLAG_REFUSALS | Query.FLAG_STREAMS, 0));
		send(query, "Run", "ToRun", "TraceParent");
		assertFilterYields(query, receive(Query.class));
	}

	@Test
	void theResponsesOfAnAgentHaveNoExtraField() throws Exception {
		// The agent picks a relay in a few random tries, and can miss a single candidate.
		for (int i = 0; i < 8; i++) {
			send(node("relay-" + i).toAlive(), "Ext", "Run");
		}
		eventually(() -> assertThat(this.agent.members()).hasSize(10));
		Query query = query(Query.FLAG_ACK | Query.FLAG_NO_BROADCAST, 1);
		send(user(query), "Run", "ToRun", "TraceParent");
		QueryResponse ack = query.reply(AGENT, QueryResponse.FLAG_ACK, null);
		assertThat(Wire.extraFields(user(ack))).containsExactly("ToRun");
		assertFilterYields(user(ack), receive(QueryResponse.class));

		SerfMessage.Relay filtered = (SerfMessage.Relay) unwrap(filter(relay(ack)));
		assertThat(SerfCodec.decode(filtered.message()))
			.isEqualTo(SerfCodec.decode(receive(SerfMessage.Relay.class).message()));
	}

	@Test
	void theResponseOfAnotherMemberIsRelayedUnchanged() throws Exception {
		Message envelope = relay(query(0, 1).reply("other", QueryResponse.FLAG_REFUSED, PAYLOAD));
		send(envelope, "ToRun");
		SerfMessage.Relay admitted = (SerfMessage.Relay) unwrap(AgentFilter.INBOUND.apply(envelope, AGENT));
		assertThat(unwrap(AgentFilter.OUTBOUND.apply(new Message.User(admitted.message()), AGENT)))
			.usingRecursiveComparison()
			.isEqualTo(receive(QueryResponse.class));
	}

	@Test
	void anExtensionMessageIsDropped() throws Exception {
		Message extension = new ExtensionMessage(ExtensionMessage.Kind.SEGMENT, PAYLOAD);
		send(extension);
		introduce("other");
		eventually(() -> assertThat(this.agent.errors()).singleElement().asString().contains("not supported"));
		assertThat(this.received).noneMatch(ExtensionMessage.class::isInstance);
		assertThat(AgentFilter.INBOUND.apply(extension, AGENT)).isNull();
	}

	@Test
	void anAgentIgnoresTheRequestForItsCapabilities() throws Exception {
		long incarnation = agentIncarnation();
		send(new Message.Suspect(0, AGENT, "peer"));
		// The agent has handled the request by the time that it gossips a later event.
		send(user(new SerfMessage.UserEvent(3, "deploy", PAYLOAD, false)));
		receive(SerfMessage.UserEvent.class);
		assertThat(agentIncarnation()).isEqualTo(incarnation);
		assertThat(this.agent.log()).doesNotContain("[WARN]", "[ERR");

		// As a control, it does refute a suspicion with its current incarnation.
		send(new Message.Suspect(incarnation, AGENT, "peer"));
		eventually(() -> assertThat(this.agent.log()).containsOnlyOnce("[WARN]"));
		assertThat(agentIncarnation()).isEqualTo(incarnation + 1);
	}

	private Message.NodeState node(String name) {
		return new Message.NodeState(name, LOOPBACK, this.socket.getLocalPort(), TAGS, 1, 0, VERSIONS,
				Message.Alive.CAPABILITY_CHANNELS | Message.Alive.CAPABILITY_RECIPIENT_CHECK, RUN);
	}

	private Query query(long flags, int relayFactor) {
		return new Query(3, 42, LOOPBACK, this.socket.getLocalPort(), "peer", List.of(), flags, relayFactor,
				Eventually.TIMEOUT.toNanos(), "stock", PAYLOAD, TRACE, RUN, RUN + 1);
	}

	private Message relay(QueryResponse response) {
		return user(
				new SerfMessage.Relay(LOOPBACK, this.socket.getLocalPort(), "", "peer", SerfCodec.encode(response)));
	}

	/** Announces a member, and returns the agent's gossip about it. */
	private Message.Alive introduce(String name) throws IOException, WireException {
		send(node(name).toAlive(), "Ext", "Run");
		return receive(Message.Alive.class, (alive) -> alive.node().equals(name));
	}

	private void send(Message message, String... expectedExtraFields) throws IOException {
		assertThat(Wire.extraFields(message)).containsExactly(expectedExtraFields);
		byte[] packet = Wire.encodePacket(message);
		this.socket.send(new DatagramPacket(packet, packet.length, this.socket.getLocalAddress(), this.agent.port()));
	}

	private <T> T receive(Class<T> type) throws IOException, WireException {
		return receive(type, (message) -> true);
	}

	private <T> T receive(Class<T> type, Predicate<T> condition) throws IOException, WireException {
		while (true) {
			for (Object message : this.received) {
				if (type.isInstance(message) && condition.test(type.cast(message))) {
					return type.cast(message);
				}
			}
			receivePacket();
		}
	}

	private void receivePacket() throws IOException, WireException {
		assertThat(Thread.currentThread().isInterrupted()).as("timed out after %s", this.received).isFalse();
		DatagramPacket packet = new DatagramPacket(new byte[2048], 2048);
		this.socket.receive(packet);
		for (Message message : Wire.decodePacket(Arrays.copyOf(packet.getData(), packet.getLength()))) {
			if (message instanceof Message.Ping ping) {
				send(new Message.Ack(ping.seqNo(), null));
			}
			this.received.add(unwrap(message));
		}
	}

	private Message.PushPull pushPull(Message.PushPull state) throws IOException, WireException {
		try (Socket stream = new Socket(this.socket.getLocalAddress(), this.agent.port())) {
			stream.setSoTimeout(this.socket.getSoTimeout());
			stream.getOutputStream().write(Wire.streams().encodeRequest(state));
			return (Message.PushPull) Wire.streams().decodeReply(stream.getInputStream().readAllBytes());
		}
	}

	private long agentIncarnation() throws IOException, WireException {
		List<Message.NodeState> nodes = pushPull(new Message.PushPull(false, List.of(), new byte[0])).nodes();
		return nodes.stream().filter((node) -> node.name().equals(AGENT)).findFirst().orElseThrow().incarnation();
	}

	private static void assertFilterYields(Message input, Object sentByAgent) throws WireException {
		assertThat(unwrap(filter(input))).usingRecursiveComparison().isEqualTo(sentByAgent);
	}

	private static Message filter(Message message) {
		return AgentFilter.OUTBOUND.apply(AgentFilter.INBOUND.apply(message, AGENT), AGENT);
	}

	private static List<SerfMessage.EventSlot> eventsOf(Message.PushPull state) throws WireException {
		SerfMessage.PushPull serfState = (SerfMessage.PushPull) SerfCodec.decode(state.userState());
		return serfState.events().stream().filter(Objects::nonNull).toList();
	}

	private static Message user(SerfMessage message) {
		return new Message.User(SerfCodec.encode(message));
	}

	private static Object unwrap(Message message) throws WireException {
		return (message instanceof Message.User user) ? SerfCodec.decode(user.payload()) : message;
	}

}
