package io.membership.channel;

/** Gives tests access to the wire format of channels. */
public final class ChannelPayloads {

	private ChannelPayloads() {
	}

	/** Encodes a change as the payload of a user message. */
	public static byte[] change(String channel, byte[] change) {
		return ChannelMessage.encode(new ChannelMessage.Change(channel, change));
	}

}
