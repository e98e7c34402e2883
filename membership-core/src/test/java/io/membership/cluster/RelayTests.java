package io.membership.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.gossip.SentMessages;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Answers that are sent over other members, too. */
class RelayTests extends ClusterScenario {

	@Test
	void aLostAnswerArrivesThroughAnotherMember() {
		form(4);
		this.nodes.forEach(ClusterScenario::answerWithName);
		// nothing comes straight from n3 to n0
		this.simulation.network().cut(node(3).address(), node(0).address());
		QueryRequest request = QueryRequest.of("load", bytes("")).toNodes(List.of("n3")).withAck(true);
		assertThat(ask(request).answers()).isEmpty();
		QueryResult relayed = ask(request.withRelayFactor(2));
		assertThat(relayed.answers()).extracting(QueryAnswer::from).containsExactly("n3");
		assertThat(relayed.acks()).containsExactly("n3");
	}

	@Test
	void anAnswerThatArrivesDirectlyAndThroughARelayCountsOnce() {
		form(5);
		SentMessages packets = new SentMessages(this.simulation);
		this.nodes.forEach(ClusterScenario::answerWithName);
		QueryResult result = ask(QueryRequest.of("load", bytes("")).withRelayFactor(3));
		assertThat(result.answers()).extracting(QueryAnswer::from)
			.containsExactlyInAnyOrder("n0", "n1", "n2", "n3", "n4");
		assertThat(packets.serfMessages()).filteredOn(SerfMessage.Relay.class::isInstance).hasSize(4 * 3);
	}

	@Test
	void nothingIsRelayedInAClusterWithTooFewMembers() {
		form(3);
		SentMessages packets = new SentMessages(this.simulation);
		this.nodes.forEach(ClusterScenario::answerWithName);
		assertThat(ask(QueryRequest.of("load", bytes("")).withRelayFactor(3)).answers()).hasSize(3);
		assertThat(packets.serfMessages()).isNotEmpty().noneMatch(SerfMessage.Relay.class::isInstance);
	}

	@Test
	void anAnswerTooLargeToBeWrappedIsOnlySentDirectly() {
		form(4);
		SentMessages packets = new SentMessages(this.simulation);
		AtomicReference<CompletableFuture<Void>> sent = new AtomicReference<>();
		node(1).onQuery((query) -> sent.set(query.respond(new byte[950])));
		QueryResult result = ask(QueryRequest.of("load", bytes("")).withRelayFactor(1));
		assertThat(sent.get()).isCompleted();
		assertThat(result.answers()).hasSize(1);
		assertThat(packets.serfMessages()).isNotEmpty().noneMatch(SerfMessage.Relay.class::isInstance);
	}

	@Test
	void nothingIsRelayedToAnUnknownPeer() throws UnknownHostException {
		form(2);
		byte[] answer = SerfCodec.encode(new SerfMessage.QueryResponse(1, 1, "n1", 0, bytes("x")));
		inject(node(0), new SerfMessage.Relay(InetAddress.getByName("192.0.2.1").getAddress(), 53, "", "n1", answer));
		inject(node(0), new SerfMessage.Relay(node(1).address().getAddress().getAddress(), 53, "", "n1", answer));
		run(1);
		assertThat(InternalCluster.of(node(0).cluster()).memberlist().metrics().drops(GossipDrop.REPLY_REFUSED))
			.isEqualTo(2);
	}

	@Test
	void onlyAnswersAreRelayed() {
		form(2);
		byte[] event = SerfCodec.encode(new SerfMessage.UserEvent(5, "forged", bytes(""), false));
		inject(node(0), relay(node(1), event));
		inject(node(0), relay(node(1), SerfCodec.encode(relay(node(1), event))));
		run(1);
		assertThat(InternalCluster.of(node(0).cluster()).memberlist().metrics().drops(GossipDrop.REPLY_REFUSED))
			.isEqualTo(2);
		assertThat(node(1).userEvents()).isEmpty();
	}

	/** Older agents name no destination. */
	@ParameterizedTest
	@CsvSource({ "'', 0", "n1, 0", "n0, 1", "stranger, 1" })
	void theNameOfADestinationMustMatchItsAddress(String name, int refused) {
		form(2);
		byte[] answer = SerfCodec.encode(new SerfMessage.QueryResponse(1, 1, "n1", 0, bytes("x")));
		InetSocketAddress to = node(1).address();
		inject(node(0), new SerfMessage.Relay(to.getAddress().getAddress(), to.getPort(), "", name, answer));
		assertThat(InternalCluster.of(node(0).cluster()).memberlist().metrics().drops(GossipDrop.REPLY_REFUSED))
			.isEqualTo(refused);
	}

	@Test
	void garbageInsideARelayMessageIsCounted() {
		form(2);
		finish(node(1).cluster().memberlist().sendReliable(node(0).address(), new byte[] { 3, 0x7f }));
		inject(node(0), relay(node(1), new byte[] { 5, 0x7f }));
		assertThat(InternalCluster.of(node(0).cluster()).memberlist().metrics().drops(GossipDrop.SERF_MESSAGE_INVALID))
			.isEqualTo(2);
	}

	private static SerfMessage.Relay relay(SimulatedMember to, byte[] message) {
		return new SerfMessage.Relay(to.address().getAddress().getAddress(), to.address().getPort(), "",
				to.cluster().config().memberlist().name(), message);
	}

	private QueryResult ask(QueryRequest request) {
		return finish(node(0).cluster().query(request, new Answers()).result());
	}

}
