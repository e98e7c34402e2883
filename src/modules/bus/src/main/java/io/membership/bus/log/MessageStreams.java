package io.membership.bus.log;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import io.membership.bus.log.MessageLogFormat.Source;
import io.membership.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Tracks received and lost messages for all members. Confined to the event loop.
 */
final class MessageStreams {

	/**
	 * Number of processes of one member that can have messages in flight concurrently.
	 */
	private static final int RUNS = 2;

	/** Maximum tolerated clock skew between two members. */
	private static final Duration CLOCK_DIFFERENCE = Duration.ofDays(1);

	/** Typical upper bound of the clock skew. */
	private static final Duration USUAL_DIFFERENCE = Duration.ofMinutes(1);

	/** Maximum number of remembered runs of reaped members. */
	private static final int MAX_FORMER = 10_000;

	/** Estimated size of one remembered run. */
	private static final int FORMER_BYTES = 200;

	private final Source self;

	private final LongSupplier clock;

	private final long created;

	private final MemoryBudget.Share memory;

	private final MessageChannel.Receiver receiver;

	private final NavigableMap<Source, MessageStream> streams = new TreeMap<>();

	private final Set<String> members = new HashSet<>();

	/**
	 * The last sequence number of each run of a reaped member, oldest first. Such a
	 * member may still be running on the other side of a partition.
	 */
	private final Map<Source, Long> former = new LinkedHashMap<>();

	MessageStreams(Source self, LongSupplier clock, MemoryBudget.Share memory, MessageChannel.Receiver receiver) {
		this.self = self;
		this.clock = clock;
		this.created = clock.getAsLong();
		this.memory = memory;
		this.receiver = receiver;
	}

	/** Returns all streams, in the order of their sources. */
	Map<Source, MessageStream> all() {
		return Collections.unmodifiableMap(this.streams);
	}

	/** Returns a stream of this run. */
	MessageStream own(Source source) {
		return this.streams.computeIfAbsent(source, (added) -> new MessageStream(0, this.memory));
	}

	/**
	 * Returns the stream of another run, or {@code null} if the run is obsolete or its
	 * member is unknown.
	 * @param before the number of initial messages that do not count as lost if the run
	 * is new
	 */
	@Nullable MessageStream of(Source source, long before) {
		boolean ownRun = source.member().equals(this.self.member()) && source.run() >= this.self.run();
		if (ownRun || !this.members.contains(source.member()) || source.run() > latestRun()) {
			return null;
		}
		MessageStream known = this.streams.get(source);
		if (known == null) {
			List<Source> runs = runsOf(source.member());
			if (runs.size() >= RUNS && runs.get(0).compareTo(source) > 0) {
				return null;
			}
			if (runs.size() >= RUNS) {
				forget(runs.get(0));
			}
			known = create(source, before);
			this.streams.put(source, known);
		}
		return known;
	}

	/** Returns whether later runs of a member have superseded a run. */
	boolean isReplaced(Source source) {
		return !this.streams.containsKey(source) && runsOf(source.member()).size() >= RUNS;
	}

	/**
	 * All messages of a process that started after this one are addressed to this one.
	 */
	private MessageStream create(Source source, long before) {
		Long last = this.former.get(source);
		if (last == null) {
			boolean later = source.run() - this.self.run() > USUAL_DIFFERENCE.toMillis();
			return new MessageStream(later ? 0 : before, this.memory);
		}
		forgetFormer(source);
		MessageStream known = new MessageStream(0, this.memory);
		known.extend(last, this.clock.getAsLong());
		known.giveUp();
		return known;
	}

	/**
	 * Returns the highest plausible run ID. A run ID is the start time of the run.
	 */
	long latestRun() {
		return this.self.run()
				+ Duration.ofNanos(this.clock.getAsLong() - this.created).plus(CLOCK_DIFFERENCE).toMillis();
	}

	/** Abandons messages that have been missing for too long. */
	void giveUp() {
		long now = this.clock.getAsLong();
		this.streams.forEach((source, stream) -> lost(source, stream.giveUp(now)));
	}

	/** Records that a member is known, or forgotten. */
	void memberChanged(String member, boolean known) {
		if (known) {
			this.members.add(member);
		}
		else {
			this.members.remove(member);
			runsOf(member).forEach(this::forget);
		}
	}

	private List<Source> runsOf(String member) {
		return List.copyOf(
				this.streams.subMap(new Source(member, Long.MIN_VALUE), true, new Source(member, Long.MAX_VALUE), true)
					.keySet());
	}

	private void forget(Source source) {
		MessageStream stream = this.streams.remove(source);
		if (stream != null) {
			lost(source, stream.giveUp());
		}
		if (stream != null && this.memory.take(FORMER_BYTES)) {
			this.former.put(source, stream.end());
		}
		if (this.former.size() > MAX_FORMER) {
			forgetFormer(this.former.keySet().iterator().next());
		}
	}

	private void forgetFormer(Source source) {
		this.former.remove(source);
		this.memory.add(-FORMER_BYTES);
	}

	/** Releases the memory. */
	void clear() {
		this.streams.values().forEach(MessageStream::giveUp);
		this.streams.clear();
		this.memory.add(-(long) FORMER_BYTES * this.former.size());
		this.former.clear();
	}

	private void lost(Source source, long count) {
		if (count > 0) {
			this.receiver.lost(source.member(), count);
		}
	}

}
