package io.membership.bus.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireException;

/** Encodes and decodes the changes and digests of a {@link MessageLog}. */
final class MessageLogFormat {

	private static final int MAX_NAME_BYTES = 255;

	private static final int MAX_STREAMS = 100_000;

	private static final long NANOS = Duration.ofMillis(1).toNanos();

	private static final long MAX_AGE_MILLIS = Duration.ofDays(1).toMillis();

	private MessageLogFormat() {
	}

	static byte[] encode(List<Head> heads, List<Message> messages) {
		ByteWriter out = new ByteWriter();
		out.number(heads.size());
		heads.forEach((head) -> write(out, head.source()).number(head.last()));
		messages.forEach((message) -> write(out, message.source()).number(message.number())
			.number(message.ageNanos() / NANOS)
			.bytes(message.content()));
		return out.toByteArray();
	}

	static Decoded decode(byte[] bytes) throws WireException {
		ByteReader in = new ByteReader(bytes, 0);
		List<Head> heads = new ArrayList<>();
		for (int left = in.count(MAX_STREAMS); left > 0; left--) {
			heads.add(new Head(source(in), positive(in)));
		}
		List<Message> messages = new ArrayList<>();
		while (!in.isAtEnd()) {
			Source source = source(in);
			long number = positive(in);
			long age = Math.min(positive(in), MAX_AGE_MILLIS) * NANOS;
			messages.add(new Message(source, number, age, in.bytes(MessageLog.MAX_MESSAGE_BYTES)));
		}
		return new Decoded(heads, messages);
	}

	static byte[] encodeStates(Map<Source, MessageStream> streams) {
		ByteWriter out = new ByteWriter();
		streams.forEach((source, stream) -> {
			write(out, source).number(stream.complete()).number(stream.end()).number(stream.later().size());
			stream.later().forEach((number) -> out.number(number - stream.complete()));
		});
		return out.toByteArray();
	}

	static Map<Source, State> decodeStates(byte[] bytes) throws WireException {
		ByteReader in = new ByteReader(bytes, 0);
		Map<Source, State> streams = new TreeMap<>();
		while (!in.isAtEnd()) {
			Source source = source(in);
			long complete = positive(in);
			long end = positive(in);
			long[] later = new long[in.count(Math.min(MessageStream.MAX_LATER, in.remaining()))];
			for (int i = 0; i < later.length; i++) {
				later[i] = complete + positive(in);
			}
			Arrays.sort(later);
			streams.put(source, new State(complete, later, end));
		}
		return streams;
	}

	private static ByteWriter write(ByteWriter out, Source source) {
		return out.text(source.member()).number(source.run());
	}

	private static Source source(ByteReader in) throws WireException {
		return new Source(in.text(MAX_NAME_BYTES), positive(in));
	}

	/** Reads a non-negative number that is small enough not to overflow when added. */
	private static long positive(ByteReader in) throws WireException {
		return in.number() & Long.MAX_VALUE >>> 1;
	}

	/**
	 * One run of a member.
	 *
	 * @param member name of the member
	 * @param run the run ID, which is higher for a later run
	 */
	record Source(String member, long run) implements Comparable<Source> {

		private static final Comparator<Source> ORDER = Comparator.comparing(Source::member)
			.thenComparingLong(Source::run);

		@Override
		public int compareTo(Source other) {
			return ORDER.compare(this, other);
		}

	}

	/**
	 * A message.
	 *
	 * @param source its sender
	 * @param number its sequence number, starting at one
	 * @param ageNanos how long ago it was sent
	 * @param content its bytes
	 */
	record Message(Source source, long number, long ageNanos, byte[] content) {
	}

	/**
	 * The latest sequence number of a process.
	 * 
	 * @param source the run
	 * @param last the number of its last message
	 */
	record Head(Source source, long last) {
	}

	/**
	 * The messages of one run that another member has received.
	 *
	 * @param complete all messages up to this number were received or given up on
	 * @param later the numbers received after a gap, in ascending order
	 * @param end the highest number known to exist
	 */
	record State(long complete, long[] later, long end) {

		boolean contains(long number) {
			return number <= this.complete || Arrays.binarySearch(this.later, number) >= 0;
		}

	}

	/**
	 * A decoded change.
	 *
	 * @param heads the last sequence number of each run
	 * @param messages the messages
	 */
	record Decoded(List<Head> heads, List<Message> messages) {
	}

}
