package io.membership.console.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of one cluster. Keeps a fixed number of entries, which all readers
 * share: a reader only has a position. Thread-safe.
 */
@Internal
public final class ClusterHistory {

	/** Number of entries that are kept. */
	public static final int KEPT = 1000;

	/** Each reader holds a connection. */
	static final int MAX_STREAMS = 50;

	/** Leaves room for a thousand entries in each millisecond since the last start. */
	private static final long IDS_PER_MILLISECOND = 1000;

	private final HistoryEntry[] ring = new HistoryEntry[KEPT];

	private final Set<HistoryStream> streams = new CopyOnWriteArraySet<>();

	private final long firstId = System.currentTimeMillis() * IDS_PER_MILLISECOND;

	private long nextId = this.firstId;

	private boolean closed;

	/**
	 * Adds an entry, and passes it to the streams that can take it.
	 * @param kind the kind of event
	 * @param member name of a member, or {@code null}
	 * @param name name of a user event or query, or {@code null}
	 * @param text details, or {@code null}
	 */
	public void add(String kind, @Nullable String member, @Nullable String name, @Nullable String text) {
		synchronized (this) {
			this.ring[index(this.nextId)] = new HistoryEntry(this.nextId, Instant.now(), kind, member, name, text);
			this.nextId++;
		}
		this.streams.forEach(HistoryStream::proceed);
	}

	/**
	 * Returns entries in the order of the events.
	 * @param id returns only entries with a greater id
	 * @return a copy
	 */
	public synchronized List<HistoryEntry> after(long id) {
		List<HistoryEntry> entries = new ArrayList<>();
		for (long next = Math.max(id + 1, oldest()); next < this.nextId; next++) {
			entries.add(this.ring[index(next)]);
		}
		return entries;
	}

	/**
	 * Opens a stream of the entries after a position, and of all that follow.
	 * @param after the id of the last entry that the reader knows; zero for none
	 * @param output writes to the reader
	 * @return the stream, or {@code null} if there are too many, or the application stops
	 */
	public synchronized @Nullable HistoryStream open(long after, HistoryStream.Output output) {
		if (this.closed || this.streams.size() >= MAX_STREAMS) {
			return null;
		}
		HistoryStream stream = new HistoryStream(this, Math.max(after, oldest() - 1), output);
		this.streams.add(stream);
		return stream;
	}

	/** Returns the entry that follows another one, if there is one. */
	synchronized @Nullable HistoryEntry next(long id) {
		return (id + 1 < this.nextId) ? this.ring[index(Math.max(id + 1, oldest()))] : null;
	}

	void remove(HistoryStream stream) {
		this.streams.remove(stream);
	}

	/** Lets each stream write a comment, which shows whether its reader still exists. */
	void keepAlive() {
		this.streams.forEach(HistoryStream::keepAlive);
	}

	/** Ends all streams, which would otherwise delay the end of the web server. */
	void close() {
		synchronized (this) {
			this.closed = true;
		}
		this.streams.forEach(HistoryStream::close);
	}

	private long oldest() {
		return Math.max(this.firstId, this.nextId - KEPT);
	}

	private static int index(long id) {
		return (int) (id % KEPT);
	}

}
