package io.membership.internal.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import io.membership.Keyring;
import io.membership.testing.Draw;
import org.jspecify.annotations.Nullable;

/** Messages of memberlist and Serf with any contents, and bytes that resemble them. */
final class DrawnMessages {

	static final Keyring KEYRING = Keyring.of(List.of(Settings.KEY));

	private static final List<CodecSettings> SETTINGS = List.of(Settings.plain(), Settings.compressed(),
			Settings.encrypted(), Settings.labelled("label"), Settings.of("label", KEYRING, true, 1),
			Settings.of("label", KEYRING, true, 2), Settings.verifying(Settings.of("", KEYRING, true, 2), false, true),
			Settings.skippingLabelCheck(Settings.of("label", KEYRING, false, 2)));

	private static final List<byte[]> TOKENS = tokens();

	private final Draw draw;

	DrawnMessages(Draw draw) {
		this.draw = draw;
	}

	CodecSettings settings() {
		return this.draw.oneOf(SETTINGS);
	}

	/** At least one message, each of which fits into a packet. */
	List<Message> packetMessages() {
		List<Message> messages = this.draw.list(19, this::packetMessage);
		messages.add(packetMessage());
		return messages;
	}

	Message packetMessage() {
		return switch (this.draw.between(0, 7)) {
			case 0 -> ping();
			case 1 ->
				new Message.IndirectPing(u32(), bytes(), port(), text(), this.draw.bool(), bytes(), port(), text());
			case 2 -> ack();
			case 3 -> new Message.Nack(u32());
			case 4 -> new Message.Suspect(u32(), text(), text());
			case 5 -> new Message.Dead(u32(), text(), text());
			case 6 -> new Message.Alive(u32(), text(), bytes(), port(), bytes(), bytes());
			default -> user();
		};
	}

	Message streamMessage() {
		return switch (this.draw.between(0, 4)) {
			case 0 -> new Message.PushPull(this.draw.bool(), this.draw.list(30, this::nodeState), this.draw.bytes(600));
			case 1 -> new Message.ErrorReply(text());
			case 2 -> ping();
			case 3 -> ack();
			default -> user();
		};
	}

	private Message.NodeState nodeState() {
		return new Message.NodeState(text(), bytes(), port(), bytes(), u32(),
				this.draw.between(Integer.MIN_VALUE, Integer.MAX_VALUE), bytes());
	}

	private Message ping() {
		return new Message.Ping(u32(), text(), bytes(), port(), text());
	}

	private Message ack() {
		return new Message.Ack(u32(), bytes());
	}

	private Message user() {
		return new Message.User(this.draw.bytes(600));
	}

	SerfMessage serfMessage() {
		return switch (this.draw.between(0, 9)) {
			case 0 -> new SerfMessage.Leave(u64(), text(), this.draw.bool());
			case 1 -> new SerfMessage.Join(u64(), text());
			case 2 -> new SerfMessage.PushPull(u64(), this.draw.map(40, this::text, this::u64),
					this.draw.list(20, this::text), u64(), this.draw.list(20, () -> this.draw.orNull(this::slot)),
					u64());
			case 3 -> new SerfMessage.UserEvent(u64(), text(), bytes(), this.draw.bool(), text(), u64(), u64());
			case 4 -> new SerfMessage.Query(u64(), u32(), bytes(), port(), text(),
					this.draw.list(20, () -> SerfCodec.encodeFilter(filter())), u32(), u8(), u64(), text(), bytes(),
					text(), u64(), u64());
			case 5 -> new SerfMessage.QueryResponse(u64(), u32(), text(), u32(), bytes(), u64(), text());
			case 6 -> new SerfMessage.ConflictResponse(this.draw.orNull(this::memberRecord));
			case 7 -> new SerfMessage.KeyRequest(bytes());
			case 8 -> new SerfMessage.KeyResponse(this.draw.bool(), text(), this.draw.list(20, this::text), text());
			default -> {
				byte[] message = this.draw.bytes(300);
				yield new SerfMessage.Relay(bytes(), port(), text(), text(),
						(message.length > 0) ? message : new byte[1]);
			}
		};
	}

	private SerfMessage.EventSlot slot() {
		return new SerfMessage.EventSlot(u64(),
				this.draw.list(5, () -> new SerfMessage.Event(text(), bytes(), u64(), u64())));
	}

	private SerfMessage.MemberRecord memberRecord() {
		return new SerfMessage.MemberRecord(text(), bytes(), port(), this.draw.map(10, this::text, this::text),
				this.draw.between(Integer.MIN_VALUE, Integer.MAX_VALUE), u8(), u8(), u8(), u8(), u8(), u8());
	}

	SerfMessage.Filter filter() {
		return switch (this.draw.between(0, 2)) {
			case 0 -> new SerfMessage.NodeFilter(this.draw.list(20, this::text));
			case 1 -> new SerfMessage.TagFilter(text(), text());
			default -> new SerfMessage.UnknownFilter(this.draw.between(2, 255), this.draw.bytes(50));
		};
	}

	/** Bytes in no order, and tokens of msgpack after a type, with a label or without. */
	byte[] garbage() {
		if (this.draw.between(0, 4) == 0) {
			return this.draw.bytes(300);
		}
		byte[] typed = join(List.of(new byte[] { (byte) this.draw.between(0, 14) }, msgpackish()));
		return this.draw.bool() ? typed : join(List.of(new byte[] { (byte) 0xf4, 5, 'l', 'a', 'b', 'e', 'l' }, typed));
	}

	/** The same where a message of Serf can stand; 255 is the magic of tags. */
	byte[] serfGarbage() {
		if (this.draw.between(0, 4) == 0) {
			return this.draw.bytes(200);
		}
		int type = this.draw.between(0, 11);
		return join(List.of(new byte[] { (byte) ((type == 11) ? 0xff : type) }, msgpackish()));
	}

	/** Tokens of msgpack, with names that are known, in any order and number. */
	byte[] msgpackish() {
		return join(this.draw.list(40, () -> this.draw.oneOf(TOKENS)));
	}

	private static byte[] join(List<byte[]> parts) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		parts.forEach(out::writeBytes);
		return out.toByteArray();
	}

	private static List<byte[]> tokens() {
		List<byte[]> tokens = new ArrayList<>();
		for (String name : ("Addr Adjustment Algo Buf CC DelegateCur DelegateMax DelegateMin DestAddr DestName Error "
				+ "EventLTime Events Expr Filters Flags From Height ID IP Incarnation Join Key Keys LTime LeftMembers "
				+ "Message Meta Nack Name Node Nodes Payload Port PrimaryKey ProtocolCur ProtocolMax ProtocolMin Prune "
				+ "QueryLTime RelayFactor Result SeqNo SourceAddr SourceNode SourcePort State Status StatusLTimes Tag "
				+ "Tags Target Timeout UserMsgLen UserStateLen Vec Vsn Zone")
			.split(" ")) {
			tokens.add(join(List.of(new byte[] { (byte) (0xa0 | name.length()) },
					name.getBytes(StandardCharsets.US_ASCII), new byte[] { 7 })));
		}
		for (String hex : ("80 81 83 86 90 93 c0 c1 c2 c3 00 7f ff cc80 cd1f0a ce00100000 cfffffffffffffffff d0ff "
				+ "d3ffffffffffffffff a0 a161 bf d9ff da1000 dbffffffff db00100000 c400 c4ff c6ffffffff dc0010 dcffff "
				+ "ddffffffff de0010 dfffffffff c7ff01 c9ffffffff01 d40101 ca00000000")
			.split(" ")) {
			// the structure decides, so it must be as frequent as all the names
			tokens.add(HexFormat.of().parseHex(hex));
			tokens.add(HexFormat.of().parseHex(hex));
		}
		return tokens;
	}

	private long u32() {
		return this.draw.u32();
	}

	private long u64() {
		return this.draw.u64();
	}

	private int u8() {
		return this.draw.between(0, 255);
	}

	private int port() {
		return this.draw.between(0, 0xffff);
	}

	private String text() {
		return this.draw.text(300);
	}

	private byte @Nullable [] bytes() {
		return this.draw.orNull(() -> this.draw.bytes(520));
	}

}
