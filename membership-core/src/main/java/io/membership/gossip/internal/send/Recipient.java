package io.membership.gossip.internal.send;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;

import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;

/**
 * Names the recipient of a packet by the CRC-32 of its name. A sender cannot know that a
 * member has just crashed, so the node that inherits the address must recognize packets
 * that are not meant for it; otherwise their gossip would merge two clusters.
 */
public final class Recipient {

	/** Size of the encoded message: type, kind and checksum. */
	static final int ENCODED_BYTES = 2 + Integer.BYTES;

	private Recipient() {
	}

	static byte[] encode(String name) {
		return MessageCodec.encode(new ExtensionMessage(ExtensionMessage.Kind.RECIPIENT, checksum(name)));
	}

	/**
	 * Returns the message that opens a link to a member. The peer chooses the challenge,
	 * so it travels in a message that has no effect anywhere else.
	 */
	public static ExtensionMessage greeting(String name, byte[] challenge) {
		byte[] body = ByteBuffer.allocate(challenge.length + Integer.BYTES).put(challenge).put(checksum(name)).array();
		return new ExtensionMessage(ExtensionMessage.Kind.RECIPIENT, body);
	}

	/**
	 * Returns whether a message shows that the rest of its packet is for another node.
	 */
	public static boolean isOtherThan(String name, Message message) {
		if (message instanceof Message.Ping ping) {
			return !ping.node().isEmpty() && !ping.node().equals(name);
		}
		return message instanceof ExtensionMessage extension && extension.kind() == ExtensionMessage.Kind.RECIPIENT
				&& !Arrays.equals(extension.body(), checksum(name));
	}

	private static byte[] checksum(String name) {
		CRC32 crc = new CRC32();
		crc.update(name.getBytes(StandardCharsets.UTF_8));
		return ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
	}

}
