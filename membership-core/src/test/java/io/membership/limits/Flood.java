package io.membership.limits;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;

/** A kind of packet that a stranger can send in any number, each one different. */
enum Flood {

	/** Members with much metadata, of which none exists. */
	MEMBERS((number) -> MessageCodec.encode(new Message.Alive(1, "forged-" + number + "x".repeat(180),
			new byte[] { 127, 77, (byte) (number >> 8), (byte) number }, 1, new byte[500],
			new byte[] { 1, 5, 2, 2, 5, 5 }))),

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
