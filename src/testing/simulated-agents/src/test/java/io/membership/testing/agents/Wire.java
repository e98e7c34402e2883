package io.membership.testing.agents;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.membership.Keyring;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.StreamCodec;

/** Encodes and inspects unencrypted traffic. */
final class Wire {

	private static final CodecSettings SETTINGS = new CodecSettings("", false, Keyring.empty(), true, true, false, 2,
			CodecSettings.DEFAULT_MAX_PACKET_DECOMPRESSED_BYTES, CodecSettings.DEFAULT_MAX_STREAM_DECOMPRESSED_BYTES);

	private Wire() {
	}

	static StreamCodec streams() {
		return new StreamCodec(SETTINGS);
	}

	static byte[] encodePacket(Message message) {
		return new PacketCodec(SETTINGS).encodeUncompressed(MessageCodec.encode(message));
	}

	static List<Message> decodePacket(byte[] packet) {
		List<Message> messages = new ArrayList<>();
		new PacketCodec(SETTINGS).decode(packet, new PacketCodec.PacketSink() {

			@Override
			public void onMessage(Message message) {
				messages.add(message);
			}

			@Override
			public void onDropped(DropReason reason) {
				throw new AssertionError("Could not decode a packet: " + reason);
			}

		});
		return messages;
	}

	/** Finds this library's extra fields by their MessagePack keys, at any depth. */
	static List<String> extraFields(Message message) {
		byte[] bytes = (message instanceof Message.PushPull) ? MessageCodec.encodeStream(message)
				: MessageCodec.encode(message);
		String text = new String(bytes, StandardCharsets.ISO_8859_1);
		return Stream.of("Age", "Exited", "Ext", "Run", "ToRun", "TraceParent")
			.filter((key) -> text.contains((char) (0xa0 + key.length()) + key))
			.toList();
	}

}
