package io.membership.internal.wire;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader;
import io.membership.internal.spi.msgpack.MsgpackWriter;
import io.membership.internal.spi.msgpack.StructReader;
import io.membership.internal.spi.msgpack.StructWriter;
import io.membership.internal.wire.SerfMessage.Event;
import io.membership.internal.wire.SerfMessage.EventSlot;
import io.membership.internal.wire.SerfMessage.Join;
import io.membership.internal.wire.SerfMessage.KeyRequest;
import io.membership.internal.wire.SerfMessage.KeyResponse;
import io.membership.internal.wire.SerfMessage.Leave;
import io.membership.internal.wire.SerfMessage.MemberRecord;
import io.membership.internal.wire.SerfMessage.PushPull;
import io.membership.internal.wire.SerfMessage.Query;
import io.membership.internal.wire.SerfMessage.QueryResponse;
import io.membership.internal.wire.SerfMessage.Relay;
import io.membership.internal.wire.SerfMessage.TagFilter;
import io.membership.internal.wire.SerfMessage.UserEvent;
import org.jspecify.annotations.Nullable;

/**
 * Lists the fields of Serf's messages. Fields are read in the order in which Serf
 * declares them, and written in ASCII order. "Age", "EID", "Run", "Thrown", "ToRun" and
 * "TraceParent" are extensions of this library, which Serf agents ignore.
 */
final class SerfSchemas {

	private SerfSchemas() {
	}

	static Leave readLeave(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Leave(fields.u64("LTime"), fields.text("Node"), fields.bool("Prune"));
	}

	static void writeLeave(MsgpackWriter out, Leave leave) {
		out.struct().u64("LTime", leave.ltime()).text("Node", leave.node()).bool("Prune", leave.prune());
	}

	static Join readJoin(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Join(fields.u64("LTime"), fields.text("Node"));
	}

	static void writeJoin(MsgpackWriter out, Join join) {
		out.struct().u64("LTime", join.ltime()).text("Node", join.node());
	}

	@SuppressWarnings("NullAway") // NullAway ignores nullable type arguments.
	static PushPull readPushPull(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new PushPull(fields.u64("LTime"),
				fields.field("StatusLTimes", (times) -> times.map(MsgpackReader::unsigned64), Map.of()),
				fields.texts("LeftMembers"), fields.u64("EventLTime"),
				fields.field("Events", (slots) -> slots.list(SerfSchemas::readEventSlot), List.of()),
				fields.u64("QueryLTime"));
	}

	static void writePushPull(MsgpackWriter out, PushPull state) {
		StructWriter fields = out.struct().u64("EventLTime", state.eventLtime());
		fields.field("Events").list(state.events(), SerfSchemas::writeEventSlot);
		fields.u64("LTime", state.ltime());
		fields.field("LeftMembers").list(state.leftMembers(), MsgpackWriter::text);
		fields.u64("QueryLTime", state.queryLtime());
		fields.field("StatusLTimes").map(state.statusLtimes(), MsgpackWriter::unsigned64);
	}

	private static @Nullable EventSlot readEventSlot(MsgpackReader in) throws WireException {
		if (in.skipNil()) {
			return null;
		}
		StructReader fields = in.struct();
		return new EventSlot(fields.u64("LTime"),
				fields.field("Events", (events) -> events.list(SerfSchemas::readEvent), List.of()));
	}

	private static void writeEventSlot(MsgpackWriter out, @Nullable EventSlot slot) {
		if (slot == null) {
			out.nil();
			return;
		}
		StructWriter fields = out.struct();
		fields.field("Events").list(slot.events(), SerfSchemas::writeEvent);
		fields.u64("LTime", slot.ltime());
	}

	private static Event readEvent(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Event(fields.text("Name"), fields.bytes("Payload"), fields.u64("Age"), fields.u64("EID"));
	}

	private static void writeEvent(MsgpackWriter out, Event event) {
		out.struct()
			.optionalU64("Age", event.ageMillis())
			.optionalU64("EID", event.id())
			.text("Name", event.name())
			.bytes("Payload", event.payload());
	}

	static UserEvent readUserEvent(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new UserEvent(fields.u64("LTime"), fields.text("Name"), fields.bytes("Payload"), fields.bool("CC"),
				fields.text("TraceParent"), fields.u64("Age"), fields.u64("EID"));
	}

	static void writeUserEvent(MsgpackWriter out, UserEvent event) {
		out.struct()
			.optionalU64("Age", event.ageMillis())
			.bool("CC", event.coalesce())
			.optionalU64("EID", event.id())
			.u64("LTime", event.ltime())
			.text("Name", event.name())
			.bytes("Payload", event.payload())
			.optionalText("TraceParent", event.traceParent());
	}

	static Query readQuery(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new Query(fields.u64("LTime"), fields.u32("ID"), fields.bytes("Addr"), fields.u16("Port"),
				fields.text("SourceNode"),
				fields.field("Filters", (filters) -> filters.list(MsgpackReader::bytes), List.of()),
				fields.u32("Flags"), fields.u8("RelayFactor"), fields.i64("Timeout"), fields.text("Name"),
				fields.bytes("Payload"), fields.text("TraceParent"), fields.u64("Run"), fields.u64("ToRun"));
	}

	static void writeQuery(MsgpackWriter out, Query query) {
		StructWriter fields = out.struct().bytes("Addr", query.addr());
		writeListOrNil(fields.field("Filters"), query.filters(), MsgpackWriter::bytes);
		fields.u32("Flags", query.flags())
			.u32("ID", query.id())
			.u64("LTime", query.ltime())
			.text("Name", query.name())
			.bytes("Payload", query.payload())
			.u16("Port", query.port())
			.u8("RelayFactor", query.relayFactor())
			.optionalU64("Run", query.run())
			.text("SourceNode", query.sourceNode())
			.i64("Timeout", query.timeoutNanos())
			.optionalU64("ToRun", query.toRun())
			.optionalText("TraceParent", query.traceParent());
	}

	static TagFilter readTagFilter(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new TagFilter(fields.text("Tag"), fields.text("Expr"));
	}

	static void writeTagFilter(MsgpackWriter out, TagFilter filter) {
		out.struct().text("Expr", filter.expr()).text("Tag", filter.tag());
	}

	static QueryResponse readQueryResponse(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new QueryResponse(fields.u64("LTime"), fields.u32("ID"), fields.text("From"), fields.u32("Flags"),
				fields.bytes("Payload"), fields.u64("ToRun"), fields.text("Thrown"));
	}

	static void writeQueryResponse(MsgpackWriter out, QueryResponse response) {
		out.struct()
			.u32("Flags", response.flags())
			.text("From", response.from())
			.u32("ID", response.id())
			.u64("LTime", response.ltime())
			.bytes("Payload", response.payload())
			.optionalText("Thrown", response.thrown())
			.optionalU64("ToRun", response.toRun());
	}

	/** Reads the header of a relay and the relayed message that follows it. */
	static Relay readRelay(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		StructReader address = fields.struct("DestAddr");
		Relay relay = new Relay(address.bytes("IP"), address.u16("Port"), address.text("Zone"), fields.text("DestName"),
				in.raw(in.remaining()));
		if (relay.message().length == 0) {
			throw new WireException(WireDrop.EMPTY, "nothing to relay");
		}
		return relay;
	}

	static void writeRelay(MsgpackWriter out, Relay relay) {
		if (relay.message().length == 0) {
			throw new IllegalArgumentException("A relay must contain a message");
		}
		StructWriter fields = out.struct();
		fields.field("DestAddr")
			.struct()
			.bytes("IP", relay.destAddr())
			.u16("Port", relay.destPort())
			.text("Zone", relay.destZone());
		fields.text("DestName", relay.destName());
		out.raw(relay.message());
	}

	/** Reads the body of a conflict response: a member, or nil. */
	static @Nullable MemberRecord readMember(MsgpackReader in) throws WireException {
		if (in.skipNil()) {
			return null;
		}
		StructReader fields = in.struct();
		return new MemberRecord(fields.text("Name"), fields.bytes("Addr"), fields.u16("Port"), fields.textMap("Tags"),
				fields.i32("Status"), fields.u8("ProtocolMin"), fields.u8("ProtocolMax"), fields.u8("ProtocolCur"),
				fields.u8("DelegateMin"), fields.u8("DelegateMax"), fields.u8("DelegateCur"));
	}

	static void writeMember(MsgpackWriter out, @Nullable MemberRecord member) {
		if (member == null) {
			out.nil();
			return;
		}
		out.struct()
			.bytes("Addr", member.addr())
			.u8("DelegateCur", member.delegateCur())
			.u8("DelegateMax", member.delegateMax())
			.u8("DelegateMin", member.delegateMin())
			.text("Name", member.name())
			.u16("Port", member.port())
			.u8("ProtocolCur", member.protocolCur())
			.u8("ProtocolMax", member.protocolMax())
			.u8("ProtocolMin", member.protocolMin())
			.i64("Status", member.status())
			.field("Tags")
			.map(member.tags(), MsgpackWriter::text);
	}

	static KeyRequest readKeyRequest(MsgpackReader in) throws WireException {
		return new KeyRequest(in.struct().bytes("Key"));
	}

	static void writeKeyRequest(MsgpackWriter out, KeyRequest request) {
		out.struct().bytes("Key", request.key());
	}

	static KeyResponse readKeyResponse(MsgpackReader in) throws WireException {
		StructReader fields = in.struct();
		return new KeyResponse(fields.bool("Result"), fields.text("Message"), fields.texts("Keys"),
				fields.text("PrimaryKey"));
	}

	static void writeKeyResponse(MsgpackWriter out, KeyResponse response) {
		StructWriter fields = out.struct();
		writeListOrNil(fields.field("Keys"), response.keys(), MsgpackWriter::text);
		fields.text("Message", response.message())
			.text("PrimaryKey", response.primaryKey())
			.bool("Result", response.result());
	}

	/** Writes nil for an empty list, where Serf has a nil slice. */
	private static <E> void writeListOrNil(MsgpackWriter out, List<E> list, BiConsumer<MsgpackWriter, E> element) {
		if (list.isEmpty()) {
			out.nil();
		}
		else {
			out.list(list, element);
		}
	}

}
