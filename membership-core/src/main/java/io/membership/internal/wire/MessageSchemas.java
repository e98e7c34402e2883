package io.membership.internal.wire;

import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader;
import io.membership.internal.spi.msgpack.MsgpackWriter;
import io.membership.internal.spi.msgpack.StructReader;
import io.membership.internal.wire.Message.Ack;
import io.membership.internal.wire.Message.Alive;
import io.membership.internal.wire.Message.Dead;
import io.membership.internal.wire.Message.ErrorReply;
import io.membership.internal.wire.Message.IndirectPing;
import io.membership.internal.wire.Message.Nack;
import io.membership.internal.wire.Message.NodeState;
import io.membership.internal.wire.Message.Ping;
import io.membership.internal.wire.Message.Suspect;

/**
 * Lists the fields of memberlist's messages. Fields are read in the order in which
 * memberlist declares them, and written in alphabetical order. "Exited", "Ext" and "Run"
 * are extensions of this library, which memberlist ignores.
 */
final class MessageSchemas {

	/**
	 * Shared by all empty entries. Each takes only one byte on the wire, so separate
	 * objects would let a small message allocate much more memory than its size.
	 */
	private static final NodeState EMPTY_NODE = new NodeState("", null, 0, null, 0, 0, null);

	private MessageSchemas() {
	}

	static Ping readPing(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Ping(fields.u32("SeqNo"), fields.text("Node"), fields.bytes("SourceAddr"), fields.u16("SourcePort"),
				fields.text("SourceNode"));
	}

	static void writePing(MsgpackWriter out, Ping ping) {
		out.struct()
			.text("Node", ping.node())
			.u32("SeqNo", ping.seqNo())
			.optionalBytes("SourceAddr", ping.sourceAddr())
			.optionalText("SourceNode", ping.sourceNode())
			.optionalU16("SourcePort", ping.sourcePort());
	}

	static IndirectPing readIndirectPing(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new IndirectPing(fields.u32("SeqNo"), fields.bytes("Target"), fields.u16("Port"), fields.text("Node"),
				fields.bool("Nack"), fields.bytes("SourceAddr"), fields.u16("SourcePort"), fields.text("SourceNode"));
	}

	static void writeIndirectPing(MsgpackWriter out, IndirectPing ping) {
		out.struct()
			.bool("Nack", ping.nack())
			.text("Node", ping.node())
			.u16("Port", ping.port())
			.u32("SeqNo", ping.seqNo())
			.optionalBytes("SourceAddr", ping.sourceAddr())
			.optionalText("SourceNode", ping.sourceNode())
			.optionalU16("SourcePort", ping.sourcePort())
			.bytes("Target", ping.target());
	}

	static Ack readAck(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Ack(fields.u32("SeqNo"), fields.bytes("Payload"));
	}

	static void writeAck(MsgpackWriter out, Ack ack) {
		out.struct().bytes("Payload", ack.payload()).u32("SeqNo", ack.seqNo());
	}

	static Nack readNack(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Nack(fields.u32("SeqNo"));
	}

	static void writeNack(MsgpackWriter out, Nack nack) {
		out.struct().u32("SeqNo", nack.seqNo());
	}

	static Suspect readSuspect(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Suspect(fields.u32("Incarnation"), fields.text("Node"), fields.text("From"));
	}

	static void writeSuspect(MsgpackWriter out, Suspect suspect) {
		out.struct()
			.text("From", suspect.from())
			.u32("Incarnation", suspect.incarnation())
			.text("Node", suspect.node());
	}

	static Dead readDead(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Dead(fields.u32("Incarnation"), fields.text("Node"), fields.text("From"), fields.u64("Exited"));
	}

	static void writeDead(MsgpackWriter out, Dead dead) {
		out.struct()
			.optionalU64("Exited", dead.exited())
			.text("From", dead.from())
			.u32("Incarnation", dead.incarnation())
			.text("Node", dead.node());
	}

	static Alive readAlive(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Alive(fields.u32("Incarnation"), fields.text("Node"), fields.bytes("Addr"), fields.u16("Port"),
				fields.bytes("Meta"), fields.bytes("Vsn"), fields.u16("Ext"), fields.u64("Run"));
	}

	static void writeAlive(MsgpackWriter out, Alive alive) {
		out.struct()
			.bytes("Addr", alive.addr())
			.optionalU16("Ext", alive.extensions())
			.u32("Incarnation", alive.incarnation())
			.bytes("Meta", alive.meta())
			.text("Node", alive.node())
			.u16("Port", alive.port())
			.optionalU64("Run", alive.run())
			.bytes("Vsn", alive.vsn());
	}

	static ErrorReply readErrorReply(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new ErrorReply(fields.text("Error"));
	}

	static void writeErrorReply(MsgpackWriter out, ErrorReply reply) {
		out.struct().text("Error", reply.error());
	}

	static NodeState readNodeState(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		if (fields == StructReader.EMPTY) {
			return EMPTY_NODE;
		}
		return new NodeState(fields.text("Name"), fields.bytes("Addr"), fields.u16("Port"), fields.bytes("Meta"),
				fields.u32("Incarnation"), fields.i32("State"), fields.bytes("Vsn"), fields.u16("Ext"),
				fields.u64("Run"), fields.u64("Exited") != 0);
	}

	static void writeNodeState(MsgpackWriter out, NodeState node) {
		out.struct()
			.bytes("Addr", node.addr())
			.optionalU64("Exited", node.exited() ? node.run() : 0)
			.optionalU16("Ext", node.extensions())
			.u32("Incarnation", node.incarnation())
			.bytes("Meta", node.meta())
			.text("Name", node.name())
			.u16("Port", node.port())
			.optionalU64("Run", node.run())
			.i64("State", node.state())
			.bytes("Vsn", node.vsn());
	}

}
