package io.membership.channel.internal.topic;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.channel.internal.topic.TopicPacket.Route;
import io.membership.channel.internal.topic.TopicPacket.Segment;
import io.membership.channel.internal.topic.TopicPacket.Status;
import io.membership.channel.internal.topic.TopicPacket.StreamId;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.Capabilities;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.Transfer;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.Message;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Forged and mutated packets with valid member ids. The simulation fails on any exception
 * that a timer throws.
 */
class TopicFuzzTests {

	private static final String TOPIC = "test";

	/** The first byte of a real message. */
	private static final byte REAL = 0x55;

	private static final List<Long> NUMBERS = List.of(0L, 0L, 0L, 1L, 1L, 2L, 3L, 7L, 63L, 64L, 65L, 1000L, 1L << 31,
			TopicPacket.MAX_NUMBER - 1, TopicPacket.MAX_NUMBER);

	private static final List<Integer> LENGTHS = List.of(0, 0, 2, 4, 4, 6, 5000, SegmentPart.MAX_SEGMENT_LENGTH,
			Integer.MAX_VALUE);

	@Property(tries = 200)
	void aHostThatDoesNotKnowTheNonceCannotHarmAStream(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		World world = new World();
		for (int i = draw.between(1, 40); i > 0; i--) {
			if (draw.bool()) {
				world.sendReal(draw.oneOf(List.of(2, 1000, 5000)));
			}
			StreamId stream = new StreamId(world.anyId(draw), draw.oneOf(List.of(TOPIC, TOPIC, "other")),
					draw.between(0, 2));
			world.inject(draw, forge(draw, world, stream));
		}
		world.settle();
		world.assertRealMessagesArrived();
	}

	@Property(tries = 200)
	void mutatedPacketsOfARealStreamCauseNoErrorAndNoLeak(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		World world = new World();
		world.sendReal(5000);
		for (int i = draw.between(1, 40); i > 0; i--) {
			world.sendReal(draw.oneOf(List.of(2, 1000, 5000)));
			ExtensionMessage real = draw.oneOf(world.packets);
			byte[] body = Arrays.copyOf(real.body(), real.body().length - (draw.bool() ? 0 : draw.between(0, 20)));
			body[draw.between(0, Math.min(70, body.length - 1))] ^= (byte) draw.between(0, 255);
			world.inject(draw,
					draw.bool() ? new ExtensionMessage(real.kind(), body) : forge(draw, world, world.realStream()));
			if (draw.between(0, 9) == 9) {
				draw.oneOf(world.nodes).sees(draw.oneOf(world.nodes), draw.oneOf(List.of(MemberStatus.values())));
			}
		}
		world.nodes.forEach((node) -> world.nodes.forEach((other) -> node.sees(other, MemberStatus.LEFT)));
		world.settle();
	}

	@Test
	void aFloodOfForgedStreamsDoesNotDisplaceARealOne() {
		World world = new World();
		world.sendReal(2);
		for (int nonce = 0; nonce < 1280; nonce++) {
			world.forgeSegment((nonce % 2 == 0) ? TOPIC : "t" + nonce, nonce, new byte[1]);
			if (nonce % 200 == 199) {
				world.sendReal(2);
			}
		}
		world.settle();
		world.assertRealMessagesArrived();
		assertThat(world.nodes.get(1).lost).isZero();
	}

	@Test
	void forgedSegmentsThatCannotBeDeliveredStayWithinTheMemoryBudget() {
		World world = new World();
		world.sendReal(2);
		// many empty messages, and the beginning of a large one
		byte[] payload = new ByteWriter().raw(new byte[10_000]).varint(1 << 20).toByteArray();
		for (int nonce = 0; nonce < 1280; nonce++) {
			world.forgeSegment(TOPIC, nonce, payload);
		}
		world.assertMemoryIsBounded();
		world.sendReal(2);
		world.assertRealMessagesArrived();
		world.settle();
	}

	@Test
	void forgedPartsStayWithinTheMemoryBudgetAndExpire() {
		World world = new World();
		world.sendReal(2);
		byte[] part = new ByteWriter().varint(SegmentPart.MAX_SEGMENT_LENGTH).varint(0).u8(0).toByteArray();
		for (int nonce = 0; nonce < 1280; nonce++) {
			world.forgeSegment(TOPIC, nonce, part);
		}
		MemoryBudget.Share share = world.nodes.get(1).memory.share(MemoryBudget.Use.TOPIC_REORDER);
		assertThat(share.used()).isBetween(share.limit(), 2 * share.limit());
		world.sendReal(5000);
		world.settle();
		world.assertRealMessagesArrived();
	}

	private static ExtensionMessage forge(Draw draw, World world, StreamId stream) {
		Route route = new Route(world.anyId(draw), world.anyId(draw), draw.bool() ? world.anyId(draw) : 0);
		if (draw.between(0, 3) == 3) {
			return new Status(route, stream, draw.bool(), number(draw), number(draw), draw.u64(), number(draw),
					draw.oneOf(LENGTHS))
				.encode();
		}
		Range range = new Range(number(draw), position(draw), number(draw), position(draw));
		return new Data(route, stream, draw.bool(), number(draw), range,
				draw.orNull(() -> new Segment(draw.bool() ? range.firstAvailable().segment() : number(draw),
						number(draw), new Payload(draw.bool() ? payload(draw) : part(draw), 0))))
			.encode();
	}

	private static byte[] payload(Draw draw) {
		ByteWriter out = new ByteWriter().bytes(new byte[draw.between(0, 3)]);
		draw.list(3, () -> new byte[draw.between(0, 3)]).forEach(out::bytes);
		if (draw.bool()) {
			out.varint(draw.oneOf(List.of(1, 4, 100_000, Topic.MAX_MESSAGE_BYTES, Integer.MAX_VALUE)));
		}
		return out.toByteArray();
	}

	private static byte[] part(Draw draw) {
		return new ByteWriter().varint(draw.oneOf(LENGTHS))
			.varint(draw.oneOf(LENGTHS))
			.raw(draw.oneOf(List.of(new byte[0], new byte[2], new byte[] { 9, 9 })))
			.toByteArray();
	}

	private static Position position(Draw draw) {
		return new Position(number(draw), number(draw));
	}

	private static long number(Draw draw) {
		return draw.oneOf(NUMBERS);
	}

	/** Three members on one event loop, of which the first sends the real messages. */
	private static final class World {

		private final InternalSimulation simulation = InternalSimulation.of(Simulation.create(1));

		private final NodeRuntime runtime;

		private final List<Node> nodes;

		private final List<ExtensionMessage> packets = new ArrayList<>();

		private int sent;

		World() {
			try {
				this.runtime = this.simulation.transportFactory()
					.bind(TransportOptions.of(this.simulation.nextAddress(), Duration.ofSeconds(1)))
					.runtime();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			this.nodes = IntStream.range(0, 3).mapToObj((index) -> new Node(this, index)).toList();
			this.nodes.forEach((node) -> this.nodes.forEach((other) -> node.sees(other, MemberStatus.ALIVE)));
		}

		long anyId(Draw draw) {
			return draw.oneOf(this.nodes).id;
		}

		StreamId realStream() {
			try {
				return TopicPacket.decode(this.packets.get(0)).stream();
			}
			catch (WireException ex) {
				throw new AssertionError(ex);
			}
		}

		void sendReal(int size) {
			byte[] message = new byte[size];
			message[0] = REAL;
			message[1] = (byte) this.sent++;
			this.runtime.execute(() -> this.nodes.get(0).topic.send(message, null));
			this.simulation.runFor(Duration.ofMillis(3));
		}

		void forgeSegment(String topic, long nonce, byte[] payload) {
			long sender = this.nodes.get(0).id;
			Node receiver = this.nodes.get(1);
			Data data = new Data(new Route(sender, receiver.id, 0), new StreamId(sender, topic, nonce), false, 1,
					new Range(0, Position.START, 1, new Position(1, 0)), new Segment(0, 0, new Payload(payload, 0)));
			this.runtime.execute(() -> receiver.receive(data.encode()));
			this.simulation.runFor(Duration.ZERO);
		}

		void inject(Draw draw, ExtensionMessage packet) {
			this.runtime.execute(() -> this.nodes.forEach((node) -> node.receive(packet)));
			this.simulation.runFor(Duration.ofMillis(draw.oneOf(List.of(0, 0, 1, 10, 1500))));
			assertMemoryIsBounded();
		}

		void assertMemoryIsBounded() {
			this.nodes.forEach((node) -> assertThat(node.memory.used()).isBetween(0L, node.memory.limit() / 5));
		}

		/**
		 * Waits until forged streams have expired, which must release their memory and
		 * timers.
		 */
		void settle() {
			this.simulation.runFor(Duration.ofSeconds(100));
			long events = this.simulation.eventCount();
			this.simulation.runFor(Duration.ofSeconds(10));
			assertThat(this.simulation.eventCount()).as("events of an idle cluster").isEqualTo(events);
			this.nodes.forEach((node) -> assertThat(node.memory.used()).as("memory of %s", node.name).isZero());
		}

		void assertRealMessagesArrived() {
			List<Integer> expected = IntStream.range(0, this.sent).boxed().toList();
			this.nodes.subList(1, 3).forEach((node) -> assertThat(node.received).isEqualTo(expected));
		}

	}

	private static final class Node implements TopicNetwork, Topic.Listener {

		private final World world;

		private final String name;

		private final long id;

		private final InetSocketAddress address;

		private final MemoryBudget memory = new MemoryBudget(64 << 20);

		private final Topics broadcast;

		private final Topic topic;

		private final List<Integer> received = new ArrayList<>();

		private long lost;

		Node(World world, int index) {
			this.world = world;
			this.name = "n" + index;
			this.id = Peer.idOf(this.name, 1);
			this.address = InetSocketAddress.createUnresolved(this.name, index);
			this.broadcast = new Topics(this.name, 1, world.runtime, this, this.memory, new TopicMetrics());
			this.topic = this.broadcast.open(TOPIC, Topic.Kind.EVENTS, this);
		}

		void sees(Node other, MemberStatus status) {
			if (other != this) {
				Message.NodeState state = new Message.NodeState(other.name, null, 0, null, 1, 0, null,
						Message.Alive.CAPABILITY_CHANNELS | Message.Alive.CAPABILITY_LINKS, 1, false);
				this.world.runtime
					.execute(() -> this.broadcast.updatePeer(Capabilities.of(state), other.address, status));
			}
		}

		void receive(ExtensionMessage packet) {
			try {
				this.broadcast.receive(packet);
			}
			catch (WireException ex) {
				assertThat(ex.getMessage()).isEqualTo(SafeText.of(ex.getMessage()));
			}
		}

		@Override
		public boolean isLocalMemberUnreachable() {
			return false;
		}

		@Override
		public BacklogCounter backlog() {
			return new BacklogCounter();
		}

		@Override
		public int maxMessageBytes() {
			return 1400;
		}

		@Override
		public void send(InetSocketAddress to, ExtensionMessage message) {
			assertThat(this.world.packets).hasSizeLessThan(50_000);
			this.world.packets.add(message);
			this.world.runtime.schedule(1_000_000, () -> this.world.nodes.get(to.getPort()).receive(message));
		}

		@Override
		public void sendOnLink(String member, InetSocketAddress to, Transfer<ExtensionMessage> transfer) {
			this.world.runtime.execute(() -> {
				if ((Object) transfer.message() instanceof ExtensionMessage message) {
					send(to, message);
					this.world.runtime.schedule(2_000_000, transfer::acknowledged);
				}
			});
		}

		@Override
		public void sendAliveTo(String member) {
		}

		@Override
		public void onMessage(Topic.Delivery message) {
			if (message.payload().length > 1 && message.payload()[0] == REAL) {
				this.received.add((int) message.payload()[1]);
			}
		}

		@Override
		public void onMessagesLost(String sender, long count) {
			this.lost += count;
		}

	}

}
