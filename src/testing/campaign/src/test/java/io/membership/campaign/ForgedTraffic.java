package io.membership.campaign;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.channel.internal.state.ForgedMessages;
import io.membership.channel.internal.topic.ForgedDirectMessages;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;

/** Forged messages about the members of a cluster, on every layer. */
final class ForgedTraffic {

	private static final List<byte[]> VERSIONS = List.of(new byte[] { 1, 5, 2, 2, 5, 5 },
			new byte[] { 1, 5, 9, 0, 0, 0 }, new byte[] { 0, 0, 0, 0, 0, 0 }, new byte[] { 1, 5, 2 });

	private final CampaignCluster cluster;

	private final RandomGenerator random;

	/** Name and address of the node that the next message is about. */
	private String name = "";

	private InetSocketAddress address;

	/** When its process began, which some layers use as its number. */
	private long began;

	ForgedTraffic(CampaignCluster cluster, RandomGenerator random) {
		this.cluster = cluster;
		this.random = random;
		this.address = cluster.any().address();
	}

	/** A message for a packet. */
	Message next() {
		chooseNode();
		return switch (this.random.nextInt(16)) {
			case 0, 1 -> new Message.Suspect(number(), this.name, "intruder");
			case 2, 3 -> new Message.Dead(number(), this.name, this.random.nextBoolean() ? this.name : "x");
			case 4 -> serf(new SerfMessage.Leave(number(), this.name, this.random.nextBoolean()));
			case 5 -> serf(new SerfMessage.Join(number(), this.name));
			case 6 -> serf(new SerfMessage.UserEvent(number(), "forged", text(), false));
			case 7 -> service();
			case 8 -> onTopic("_channel/words", ForgedMessages.change(text()));
			case 9, 10 -> onTopic("messages", text());
			default -> new Message.Alive(number(), this.name, this.address.getAddress().getAddress(),
					this.address.getPort(), new byte[this.random.nextInt(600)], version());
		};
	}

	/** One side of an exchange of the whole state, or of a channel's. */
	Message exchange() {
		if (this.random.nextInt(4) == 0) {
			chooseNode();
			return new ExtensionMessage(ExtensionMessage.Kind.CHANNEL,
					ForgedMessages.exchange("words", this.name, number()));
		}
		List<Message.NodeState> nodes = new ArrayList<>();
		for (int i = this.random.nextInt(4); i > 0; i--) {
			chooseNode();
			nodes.add(new Message.NodeState(this.name, this.address.getAddress().getAddress(), this.address.getPort(),
					new byte[this.random.nextInt(600)], number(), this.random.nextInt(5), version()));
		}
		SerfMessage state = new SerfMessage.PushPull(number(), Map.of(this.name, number()),
				this.random.nextBoolean() ? List.of(this.name) : List.of(), number(),
				List.of(new SerfMessage.EventSlot(number(), List.of(new SerfMessage.Event("forged", text(), 0)))),
				number());
		return new Message.PushPull(this.random.nextBoolean(), nodes, SerfCodec.encode(state));
	}

	private void chooseNode() {
		MemberRun run = this.cluster.any().run();
		boolean ghost = this.random.nextInt(4) == 0;
		this.name = ghost ? "ghost" + this.random.nextInt(100) : run.node.name;
		this.address = ghost ? new InetSocketAddress("10.9.9.9", this.random.nextInt(1, 65536)) : run.node.address();
		this.began = run.began + this.random.nextInt(3) - 1;
	}

	private Message service() {
		long epoch = this.random.nextBoolean() ? this.began << 16 : number();
		return onTopic("_channel/" + ServiceDiscovery.CHANNEL_NAME,
				ForgedMessages.change(ForgedServices.of(this.name, epoch, 1 + number(), this.random.nextInt(500))));
	}

	private Message onTopic(String topic, byte[] message) {
		MemberRun target = this.cluster.any().run();
		return ForgedDirectMessages.message(ForgedDirectMessages.id(this.name, this.began),
				ForgedDirectMessages.id(target.node.name, target.began), topic, this.random.nextInt(3), 0, message);
	}

	private static Message serf(SerfMessage message) {
		return new Message.User(SerfCodec.encode(message));
	}

	private byte[] text() {
		return ("forged" + this.cluster.now()).getBytes(StandardCharsets.US_ASCII);
	}

	private byte[] version() {
		return VERSIONS.get(this.random.nextInt(VERSIONS.size()));
	}

	/** An incarnation, a number or a Lamport time: small, at a limit, or anything. */
	private long number() {
		return switch (this.random.nextInt(4)) {
			case 0 -> 0xFFFFFFFFL - this.random.nextInt(3);
			case 1 -> this.random.nextLong(1L << 32);
			default -> this.random.nextInt(50);
		};
	}

}
