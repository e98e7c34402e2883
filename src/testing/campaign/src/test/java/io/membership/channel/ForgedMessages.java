package io.membership.channel;

import java.util.List;

import io.membership.channel.MessageLogFormat.Head;
import io.membership.channel.MessageLogFormat.Message;
import io.membership.channel.MessageLogFormat.Source;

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

	/** A message that another member seems to have sent on a {@link MessageChannel}. */
	public static byte[] message(String channel, String member, long run, long number, byte[] content) {
		Source source = new Source(member, run);
		return change(channel, MessageLogFormat.encode(List.of(new Head(source, number)),
				List.of(new Message(source, number, 0, content))));
	}

}
