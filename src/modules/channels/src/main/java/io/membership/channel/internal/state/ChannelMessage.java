package io.membership.channel.internal.state;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;

/**
 * A message of a {@link StateTransfer}: the body of an extension message on a stream.
 * <pre>
 * version 01 | kind | channel: text | sender: text | exchange: number | rest
 * </pre>
 */
sealed interface ChannelMessage {

	/** The first byte; there is only one version so far. */
	int VERSION = 1;

	/** Longest name of a channel, and of a member, in bytes. */
	int MAX_NAME_BYTES = 4096;

	int HASH_BYTES = 16;

	String channel();

	String sender();

	long exchange();

	/**
	 * Begins an exchange. The receiver answers with a {@link Digest} unless the hash
	 * equals its own.
	 *
	 * @param channel name of the channel
	 * @param sender name of the member that begins
	 * @param exchange number of the exchange
	 * @param hash hash of the sender's digest, or of its state if it has no digest
	 */
	record Summary(String channel, String sender, long exchange, byte[] hash) implements ChannelMessage {
	}

	/**
	 * Answers a {@link Request}, or a {@link Summary} if the states differ. The receiver
	 * answers with a {@link Difference}.
	 *
	 * @param channel name of the channel
	 * @param sender name of the sender
	 * @param exchange number of the exchange
	 * @param digest digest of the sender's state
	 */
	record Digest(String channel, String sender, long exchange, byte[] digest) implements ChannelMessage {
	}

	/**
	 * The part of the sender's state that the receiver lacks.
	 *
	 * @param channel name of the channel
	 * @param sender name of the sender
	 * @param exchange number of the exchange
	 * @param last whether this message ends the exchange; if not, the receiver sends back
	 * the part that the sender lacks
	 * @param digest digest of the sender's state. In the last message, it is the sender's
	 * {@link Standing} instead
	 * @param difference the part to merge; empty for nothing
	 */
	record Difference(String channel, String sender, long exchange, boolean last, byte[] digest,
			byte[] difference) implements ChannelMessage {

		static Difference last(String channel, String sender, long exchange, Standing standing, byte[] difference) {
			byte[] encoded = switch (standing) {
				case COMPLETE -> new byte[0];
				case LEAVING -> new byte[] { 0 };
				case INCOMPLETE -> new byte[] { 1 };
			};
			return new Difference(channel, sender, exchange, true, encoded, difference);
		}

		/** Returns the standing of the sender of a last message. */
		Standing standing() {
			if (this.digest.length == 0) {
				return Standing.COMPLETE;
			}
			return (this.digest[0] == 1) ? Standing.INCOMPLETE : Standing.LEAVING;
		}

	}

	/** What the copy of a member is worth to the one that has begun the exchange. */
	enum Standing {

		COMPLETE,

		/** The member has begun to leave. */
		LEAVING,

		/** The member has had no room for some entries. */
		INCOMPLETE

	}

	/**
	 * Begins the exchange of a {@link CatchUp} or a {@link Handover}. The receiver
	 * answers with a {@link Digest} even if the states are equal, or with
	 * {@link Unavailable}. It may also ignore the request, for example while it is
	 * catching up itself.
	 *
	 * @param channel name of the channel
	 * @param sender name of the member that begins
	 * @param exchange number of the exchange
	 * @param hasCopy whether the sender has had the state before; sent as an optional
	 * byte
	 * @param previous the exchange whose page a handover continues after, or
	 * {@link #NO_PREVIOUS}; sent as an optional number after that byte
	 * @param hash hash of the sender's digest, or empty; sent last. If the receiver's is
	 * equal, it answers with a digest that asks for no page
	 */
	record Request(String channel, String sender, long exchange, boolean hasCopy, long previous,
			byte[] hash) implements ChannelMessage {

		static final long NO_PREVIOUS = 0;

		Request(String channel, String sender, long exchange, boolean hasCopy, long previous) {
			this(channel, sender, exchange, hasCopy, previous, new byte[0]);
		}

	}

	/**
	 * Reports that the sender has not opened the channel, or has no state to catch up
	 * with.
	 *
	 * @param channel name of the channel
	 * @param sender name of the sender
	 * @param exchange number of the exchange
	 * @param open whether the sender has opened the channel; sent as an optional byte
	 * @param changesReceived if the sender is fetching the state, how many of the
	 * receiver's changes it has accepted since it last missed one, and otherwise 0; sent
	 * as an optional number after that byte
	 */
	record Unavailable(String channel, String sender, long exchange, boolean open,
			long changesReceived) implements ChannelMessage {
	}

	/** Encodes a message without copying its digest or difference. */
	static ExtensionMessage encode(ChannelMessage message) {
		return switch (message) {
			case Summary summary -> join(header(1, summary), summary.hash());
			case Digest digest -> join(header(2, digest), digest.digest());
			case Difference difference ->
				join(header(3, difference).u8(difference.last() ? 1 : 0).bytes(difference.digest()),
						difference.difference());
			case Request request -> join(header(4, request),
					(request.previous() == Request.NO_PREVIOUS && request.hash().length == 0)
							? optionalFlag(request.hasCopy())
							: new ByteWriter().u8(1).varint(request.previous()).raw(request.hash()).toByteArray());
			case Unavailable unavailable ->
				join(header(5, unavailable), (unavailable.changesReceived() == 0) ? optionalFlag(unavailable.open())
						: new ByteWriter().u8(1).varint(unavailable.changesReceived()).toByteArray());
		};
	}

	private static ByteWriter header(int kind, ChannelMessage message) {
		return new ByteWriter().u8(VERSION)
			.u8(kind)
			.text(message.channel())
			.text(message.sender())
			.varint(message.exchange());
	}

	private static byte[] optionalFlag(boolean set) {
		return set ? new byte[] { 1 } : new byte[0];
	}

	private static ExtensionMessage join(ByteWriter head, byte[] rest) {
		return new ExtensionMessage(ExtensionMessage.Kind.CHANNEL, head.toByteArray(), rest);
	}

	static ChannelMessage decode(byte[] message) throws WireException {
		ByteReader in = new ByteReader(message, 0);
		int version = in.u8();
		if (version != VERSION) {
			throw WireException.invalidVersion("channel message of version " + version);
		}
		int kind = in.u8();
		String channel = in.text(MAX_NAME_BYTES);
		return switch (kind) {
			case 1 -> new Summary(channel, in.text(MAX_NAME_BYTES), in.varint(), in.readRemaining());
			case 2 -> new Digest(channel, in.text(MAX_NAME_BYTES), in.varint(), in.readRemaining());
			case 3 -> new Difference(channel, in.text(MAX_NAME_BYTES), in.varint(), in.u8() == 1,
					in.bytes(Integer.MAX_VALUE - 8), in.readRemaining());
			case 4 -> new Request(channel, in.text(MAX_NAME_BYTES), in.varint(), !in.isAtEnd() && in.u8() == 1,
					in.isAtEnd() ? Request.NO_PREVIOUS : in.varint(), in.readRemaining());
			case 5 -> new Unavailable(channel, in.text(MAX_NAME_BYTES), in.varint(), !in.isAtEnd() && in.u8() == 1,
					in.isAtEnd() ? 0 : in.varint());
			default -> throw WireException.unknownType("channel message of kind " + kind);
		};
	}

}
