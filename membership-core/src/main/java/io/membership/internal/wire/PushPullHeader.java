package io.membership.internal.wire;

import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader;
import io.membership.internal.spi.msgpack.MsgpackWriter;
import io.membership.internal.spi.msgpack.StructReader;
import io.membership.internal.spi.msgpack.StructWriter;

/**
 * The header of a push/pull, which precedes the nodes and the user state.
 *
 * @param nodes the declared number of nodes
 * @param userStateLength the declared length of the user state
 * @param join whether the initiator is joining
 * @param searching whether the sender has not found its cluster yet
 * @param application the hash of the name of the sender's application, or 0
 */
record PushPullHeader(int nodes, int userStateLength, boolean join, boolean searching, int application) {

	/** Reads a header and checks it against the limits. */
	static PushPullHeader read(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new PushPullHeader(
				MessageLimits.checkInbound("number of nodes", fields.i64("Nodes"), MessageLimits.MAX_NODES),
				MessageLimits.checkInbound("user state length", fields.i64("UserStateLen"),
						MessageLimits.MAX_USER_BYTES),
				fields.bool("Join"), fields.bool("Searching"), fields.u16("App"));
	}

	static void write(MsgpackWriter out, Message.PushPull message) {
		StructWriter fields = out.struct()
			.bool("Join", message.join())
			.i64("Nodes",
					MessageLimits.checkOutbound("Number of nodes", message.nodes().size(), MessageLimits.MAX_NODES))
			.i64("UserStateLen", MessageLimits.checkOutbound("User state", message.userState().length,
					MessageLimits.MAX_USER_BYTES));
		if (message.searching()) {
			fields.bool("Searching", true);
		}
		fields.optionalU16("App", message.application());
	}

}
