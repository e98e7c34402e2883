package io.membership.channel;

/** What a hostile node can say on the channels of a cluster, as payloads of gossip. */
public final class ForgedMessages {

	private ForgedMessages() {
	}

	/** A change of the state of a channel. */
	public static byte[] change(String channel, byte[] change) {
		return ChannelMessage.encode(new ChannelMessage.Change(channel, change));
	}

	/** The beginning of an exchange that the receiver has to answer with its digest. */
	public static byte[] exchange(String channel, String sender, long number) {
		return ChannelMessage
			.encode(new ChannelMessage.Summary(channel, sender, number, new byte[ChannelMessage.HASH_BYTES]));
	}

}
