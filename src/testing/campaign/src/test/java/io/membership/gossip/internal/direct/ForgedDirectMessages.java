package io.membership.gossip.internal.direct;

import java.util.List;

import io.membership.gossip.internal.direct.DirectMessage.Data;
import io.membership.gossip.internal.direct.DirectMessage.Digest;
import io.membership.gossip.internal.direct.DirectMessage.Limits;
import io.membership.gossip.internal.direct.DirectMessage.Position;
import io.membership.gossip.internal.direct.DirectMessage.Stream;

/** What a hostile node can say about the direct broadcast of a member. */
public final class ForgedDirectMessages {

	private ForgedDirectMessages() {
	}

	/** A message that a member seems to have sent to all. */
	public static byte[] message(String sender, long run, long number, byte[] message) {
		return DirectMessage.encode(new Data(new Stream(sender, run), number, 0, List.of(message)));
	}

	/** A report that a member has sent messages up to a number. */
	public static byte[] report(String sender, long run, long next) {
		return DirectMessage.encode(new Digest(List.of(new Position(new Stream(sender, run), 1, next))));
	}

	/** An answer that a member cannot repeat messages before a number. */
	public static byte[] limits(String sender, long run, long first) {
		return DirectMessage.encode(new Limits(new Stream(sender, run), first, first));
	}

}
