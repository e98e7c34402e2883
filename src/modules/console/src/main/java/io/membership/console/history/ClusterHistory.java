package io.membership.console.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Ring buffer of the recent events of one cluster. All clients share the buffer and only
 * keep a position in it, so memory use is bounded. Thread-safe.
 */
@Internal
public final class ClusterHistory {

	/** Number of retained entries. */
	public static final int KEPT = 1000;

	/** Limits the number of connections that streams can hold open. */
	static final int MAX_STREAMS = 50;

	/** Keeps IDs increasing across restarts, up to 1,000 entries per millisecond. */
	private static final long IDS_PER_MILLISECOND = 1000;

	private final HistoryEntry[] ring = new HistoryEntry[KEPT];

	private final Set<HistoryStream> streams = new CopyOnWriteArraySet<>();

	private final long firstId = System.currentTimeMillis() * IDS_PER_MILLISECOND;

	private long nextId = this.firstId;

	private boolean closed;

	/**
	 * Adds an entry and writes it to the streams that are ready.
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
	 * Returns entries, oldest first.
	 * @param id the ID after which to start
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
	 * Opens a stream of the retained and future entries after a position.
	 * @param after the ID of the last entry that the client has received, or zero
	 * @param output writes to the client
	 * @return the stream, or {@code null} if too many are open or the application is
	 * shutting down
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

	/** Writes a comment to each stream to detect disconnected clients. */
	void keepAlive() {
		this.streams.forEach(HistoryStream::keepAlive);
	}

	/** Closes all streams, which would otherwise delay a graceful shutdown. */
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
