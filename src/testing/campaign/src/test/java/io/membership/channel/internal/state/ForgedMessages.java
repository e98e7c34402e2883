package io.membership.channel.internal.state;

import io.membership.internal.spi.ByteWriter;

/** What a hostile node can say on the channels of a cluster. */
public final class ForgedMessages {

	private ForgedMessages() {
	}

	/** A change of the state, as a message of the channel's topic. */
	public static byte[] change(byte[] change) {
		return new ByteWriter().u8(0).raw(change).toByteArray();
	}

	/** The beginning of an exchange that the receiver has to answer with its digest. */
	public static byte[] exchange(String channel, String sender, long number) {
		return ChannelMessage
			.encode(new ChannelMessage.Summary(channel, sender, number, new byte[ChannelMessage.HASH_BYTES]))
			.body();
	}

}
