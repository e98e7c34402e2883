package io.membership.channel.internal.topic;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the messages from consecutive segments; the counterpart of {@link SendQueue}.
 * Confined to the event loop.
 */
final class Reassembler {

	/**
	 * Lower bound of the memory for messages in progress. A sender that stops in the
	 * middle of a message must not block the fragmented messages of all others.
	 */
	private static final long MIN_MEMORY_BYTES = 4L * Topic.MAX_MESSAGE_BYTES;

	private final MemoryBudget.Share memory;

	/** The fragmented message in progress. */
	private @Nullable ByteBuffer partialMessage;

	Reassembler(MemoryBudget.Share memory) {
		this.memory = memory;
	}

	/** Parses the payload of a segment. */
	static Content parseSegment(Payload segment) throws WireException {
		byte[] payload = segment.array();
		ByteReader prefix = new ByteReader(payload, segment.offset());
		int continued = prefix.boundedVarint(segment.length());
		if (continued > prefix.remaining()) {
			throw WireException.malformed("malformed segment: truncated");
		}
		ByteBuffer continuation = ByteBuffer.wrap(payload, payload.length - prefix.remaining(), continued);
		ByteReader in = new ByteReader(payload, continuation.limit());
		List<byte[]> messages = new ArrayList<>();
		while (!in.isAtEnd()) {
			int length = in.boundedVarint(Topic.MAX_MESSAGE_BYTES);
			if (length > in.remaining()) {
				return new Content(continuation, messages,
						ByteBuffer.wrap(payload, payload.length - in.remaining(), in.remaining()), length);
			}
			messages.add(in.raw(length));
		}
		return new Content(continuation, messages, null, 0);
	}

	/** Returns whether there is memory for a segment. */
	boolean hasMemoryFor(Content content) {
		long used = this.memory.used() - reservedBytes();
		return content.firstFragment() == null
				|| used + content.fragmentedMessageLength() <= Math.max(MIN_MEMORY_BYTES, this.memory.limit());
	}

	/**
	 * Adds the next segment. A continuation without a beginning is ignored: the message
	 * was not meant for this member, or has been counted as lost.
	 * @param complete receives the messages that end in the segment
	 * @return the number of messages that were discarded because their fragments do not
	 * fit together
	 */
	@SuppressWarnings("ByteBufferBackingArray") // The buffer wraps a whole array.
	int addSegment(Content content, Consumer<byte[]> complete) {
		int discarded = 0;
		ByteBuffer message = this.partialMessage;
		if (message != null) {
			boolean fits = content.continuation().remaining() <= message.remaining();
			if (fits && !message.put(content.continuation()).hasRemaining()) {
				discardPartialMessage();
				complete.accept(message.array());
			}
			else if (!fits || content.startedMessageCount() > 0) {
				discarded = discardPartialMessage();
			}
		}
		content.wholeMessages().forEach(complete);
		if (content.firstFragment() != null) {
			this.partialMessage = ByteBuffer.wrap(new byte[content.fragmentedMessageLength()])
				.put(content.firstFragment());
			this.memory.adjustUsed(content.fragmentedMessageLength());
		}
		return discarded;
	}

	/** Discards the message in progress, and returns 1 if there was one. */
	int discardPartialMessage() {
		if (this.partialMessage == null) {
			return 0;
		}
		this.memory.adjustUsed(-this.partialMessage.capacity());
		this.partialMessage = null;
		return 1;
	}

	/** Returns the size of the message in progress, or 0. */
	int reservedBytes() {
		return (this.partialMessage != null) ? this.partialMessage.capacity() : 0;
	}

	boolean isIdle() {
		return this.partialMessage == null;
	}

	/**
	 * The parts of a segment. The fragments are views of its payload, and are read once.
	 *
	 * @param continuation the next fragment of an earlier message; may be empty
	 * @param wholeMessages the messages that are entirely in the segment
	 * @param firstFragment the first fragment of a message, if there is one
	 * @param fragmentedMessageLength the total length of that message
	 */
	record Content(ByteBuffer continuation, List<byte[]> wholeMessages, @Nullable ByteBuffer firstFragment,
			int fragmentedMessageLength) {

		int startedMessageCount() {
			return this.wholeMessages.size() + ((this.firstFragment != null) ? 1 : 0);
		}

	}

}
