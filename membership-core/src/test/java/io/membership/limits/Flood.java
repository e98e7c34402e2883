package io.membership.limits;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

import io.membership.Keyring;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;

/** A kind of packet that a stranger can send in any number, each one different. */
enum Flood {

	/** Members with much metadata, of which none exists. */
	MEMBERS((number) -> MessageCodec.encode(new Message.Alive(1, "forged-" + number + "x".repeat(180),
			new byte[] { 127, 77, (byte) (number >> 8), (byte) number }, 1, new byte[500],
			new byte[] { 1, 5, 2, 2, 5, 5 }))),

	/** Accusations of one forged member, each from a different sender. */
	ACCUSATIONS(Flood::accusations),

	/** User events of the largest size that a member takes. */
	EVENTS((number) -> user(new SerfMessage.UserEvent(number / 4, "event-" + number, new byte[8 * 1024], false))),

	/** Queries with expressions that take long to match, and acks to this machine. */
	QUERIES((number) -> user(new SerfMessage.Query(number / 4, number, new byte[] { 127, 77, 1, 1 }, 1, "asker",
			filters(), SerfMessage.Query.FLAG_ACK, 3, 10_000_000_000L, "query", new byte[900]))),

	/** Packets that look encrypted. */
	CIPHERTEXTS((number) -> {
		byte[] packet = new byte[1400];
		new Random(number).nextBytes(packet);
		packet[0] = 1;
		return packet;
	});

	private final IntFunction<byte[]> packets;

	Flood(IntFunction<byte[]> packets) {
		this.packets = packets;
	}

	byte[] packet(int number) {
		return this.packets.apply(number);
	}

	private static byte[] accusations(int number) {
		List<byte[]> messages = new ArrayList<>();
		messages.add(MessageCodec.encode(new Message.Alive(1, "forged-suspect", new byte[] { 127, 77, 1, 1 }, 1, null,
				new byte[] { 1, 5, 2, 2, 5, 5 })));
		for (int i = 0; i < 28; i++) {
			messages
				.add(MessageCodec.encode(new Message.Suspect(1, "forged-suspect", number + "-" + i + "x".repeat(240))));
		}
		CodecSettings plain = new CodecSettings("", false, Keyring.empty(), true, true, false, 2, 1 << 20, 1 << 20);
		return new PacketCodec(plain).encode(messages, false).get(0);
	}

	private static byte[] user(SerfMessage message) {
		return MessageCodec.encode(new Message.User(SerfCodec.encode(message)));
	}

	private static List<byte[]> filters() {
		List<byte[]> filters = new ArrayList<>();
		for (int i = 0; i < 20; i++) {
			filters.add(SerfCodec.encodeFilter(new SerfMessage.TagFilter("role", "(a*)*(b|a?){20}" + i)));
		}
		return filters;
	}

}
