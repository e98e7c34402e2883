package io.membership.bus.log;

import java.util.List;

import io.membership.bus.log.MessageLogFormat.Head;
import io.membership.bus.log.MessageLogFormat.Message;
import io.membership.bus.log.MessageLogFormat.Source;
import io.membership.channel.ForgedMessages;

/** Gossip payloads that a hostile node can send on a {@link MessageChannel}. */
public final class ForgedLogMessages {

	private ForgedLogMessages() {
	}

	/** A message that appears to come from another member. */
	public static byte[] message(String channel, String member, long run, long number, byte[] content) {
		Source source = new Source(member, run);
		return ForgedMessages.change(channel, MessageLogFormat.encode(List.of(new Head(source, number)),
				List.of(new Message(source, number, 0, content))));
	}

}
