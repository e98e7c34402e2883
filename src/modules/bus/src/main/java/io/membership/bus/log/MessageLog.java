package io.membership.bus.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.bus.log.MessageLogFormat.Head;
import io.membership.bus.log.MessageLogFormat.Message;
import io.membership.bus.log.MessageLogFormat.Source;
import io.membership.bus.log.MessageLogFormat.State;
import io.membership.channel.ReplicatedState;
import io.membership.runtime.MemoryBudget;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages of any size, once each, to all members that have the same channel
 * open. Members retain the messages of the last few minutes, and the channel's exchanges
 * recover missed ones. A member that was unreachable for longer is notified of the loss.
 * Messages sent before a member created its log are not delivered to it. Messages are
 * delivered in arrival order. Confined to the event loop.
 */
final class MessageLog implements ReplicatedState {

	/** Largest message in bytes. */
	static final int MAX_MESSAGE_BYTES = 1024 * 1024;

	private final String self;

	private final LongSupplier clock;

	private final long created;

	private final MessageChannel.Receiver receiver;

	private final MessageStreams streams;

	/** The messages of all members. */
	private final KeptMessages kept;

	private Source own;

	/**
	 * Creates an empty log.
	 * @param self the name of this member
	 * @param started the wall-clock time in milliseconds, which identifies this run of
	 * the member
	 * @param clock monotonic nanoseconds
	 * @param memory the memory for messages and their numbers
	 * @param receiver receives the messages of other members
	 */
	MessageLog(String self, long started, LongSupplier clock, MemoryBudget.Share memory,
			MessageChannel.Receiver receiver) {
		this.self = self;
		this.own = new Source(self, started);
		this.clock = clock;
		this.created = clock.getAsLong();
		this.kept = new KeptMessages(memory);
		this.receiver = receiver;
		this.streams = new MessageStreams(this.own, clock, memory, receiver);
	}

	/**
	 * Adds a message of this member.
	 * @param content the message; must not change
	 * @return the change to broadcast on the channel
	 */
	byte[] add(byte[] content) {
		MessageStream stream = this.streams.own(this.own);
		Message message = new Message(this.own, stream.end() + 1, 0, content);
		stream.take(message.number(), this.clock.getAsLong());
		this.kept.add(message, this.clock.getAsLong());
		return MessageLogFormat.encode(List.of(), List.of(message));
	}

	@Override
	public byte @Nullable [] merge(byte[] change) {
		List<Message> fresh = new ArrayList<>();
		long now = this.clock.getAsLong();
		MessageLogFormat.Decoded decoded = decode(change);
		for (Message message : decoded.messages()) {
			claimed(message.source(), message.number());
			MessageStream stream = this.streams.of(message.source(), message.number() - 1);
			if (stream != null && stream.take(message.number(), now)) {
				fresh.add(message);
				this.kept.add(message, now);
				if (now - message.ageNanos() - this.created >= 0) {
					this.receiver.received(message.source().member(), message.content());
				}
			}
		}
		for (Head head : decoded.heads()) {
			claimed(head.source(), head.last());
			MessageStream stream = this.streams.of(head.source(), head.last());
			if (stream != null) {
				stream.extend(head.last(), now);
			}
		}
		return fresh.isEmpty() ? null : MessageLogFormat.encode(List.of(), fresh);
	}

	@Override
	public byte[] snapshot() {
		return MessageLogFormat.encode(heads(), offered().toList());
	}

	/** Also abandons messages that have been missing for too long. */
	@Override
	public byte[] digest() {
		this.streams.giveUp();
		return MessageLogFormat.encodeStates(this.streams.all());
	}

	@Override
	public byte @Nullable [] difference(byte[] remoteDigest) {
		Map<Source, State> remote;
		try {
			remote = MessageLogFormat.decodeStates(remoteDigest);
		}
		catch (WireException ex) {
			throw new IllegalArgumentException(ex);
		}
		remote.forEach((source, stream) -> claimed(source, stream.end()));
		List<Message> missing = offered().filter((message) -> {
			State known = remote.get(message.source());
			return known == null || !known.contains(message.number());
		}).toList();
		List<Head> heads = heads().stream().filter((head) -> {
			State known = remote.get(head.source());
			return known == null || known.end() < head.last();
		}).toList();
		return (missing.isEmpty() && heads.isEmpty()) ? null : MessageLogFormat.encode(heads, missing);
	}

	@Override
	public void memberChanged(ClusterMember member, boolean known) {
		this.streams.memberChanged(member.name(), known);
	}

	/**
	 * Records that another member refers to a message. If the message is attributed to
	 * this member but was never sent, starts a new stream with unused sequence numbers. A
	 * run that peers reject is replaced as well.
	 */
	private void claimed(Source source, long number) {
		if (source.member().equals(this.self) && source.run() <= this.streams.latestRun()
				&& (source.run() > this.own.run()
						|| (source.equals(this.own) && number > end(this.streams.all().get(source))))) {
			this.own = new Source(this.self, source.run() + 1);
		}
	}

	private static long end(@Nullable MessageStream stream) {
		return (stream != null) ? stream.end() : 0;
	}

	/** Releases the memory. */
	void close() {
		this.streams.clear();
		this.kept.clear();
	}

	/** Other members would reject the messages of a replaced run in every exchange. */
	private Stream<Message> offered() {
		return this.kept.all(this.clock.getAsLong())
			.stream()
			.filter((message) -> !this.streams.isReplaced(message.source()));
	}

	private List<Head> heads() {
		return this.streams.all()
			.entrySet()
			.stream()
			.map((entry) -> new Head(entry.getKey(), entry.getValue().end()))
			.toList();
	}

	private static MessageLogFormat.Decoded decode(byte[] change) {
		try {
			return MessageLogFormat.decode(change);
		}
		catch (WireException ex) {
			throw new IllegalArgumentException(ex);
		}
	}

}
