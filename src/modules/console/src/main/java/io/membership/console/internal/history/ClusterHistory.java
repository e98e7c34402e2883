package io.membership.console.internal.history;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;

import org.jspecify.annotations.Nullable;

/**
 * The recent events of the cluster. Each kind of event has a separate limit, so frequent
 * events cannot evict rare ones. All clients share the entries and only keep a position,
 * so memory use is bounded. Thread-safe.
 */
public final class ClusterHistory {

	public static final int MAX_ENTRIES_PER_KIND = 1000;

	/** Limits the number of connections that streams can hold open. */
	static final int MAX_STREAMS = 50;

	/**
	 * The first ID is the start time multiplied by this. IDs therefore keep increasing
	 * across restarts, unless a run averages more than this many entries per millisecond.
	 */
	private static final long IDS_PER_MILLISECOND = 1000;

	private final NavigableMap<Long, HistoryEntry> entries = new TreeMap<>();

	private final Map<String, Deque<Long>> idsByKind = new HashMap<>();

	private final Set<HistoryStream> streams = new CopyOnWriteArraySet<>();

	private long nextId = System.currentTimeMillis() * IDS_PER_MILLISECOND;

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
			this.entries.put(this.nextId,
					new HistoryEntry(this.nextId, Instant.now().toString(), kind, member, name, text));
			Deque<Long> ids = this.idsByKind.computeIfAbsent(kind, (key) -> new ArrayDeque<>());
			ids.addLast(this.nextId);
			if (ids.size() > MAX_ENTRIES_PER_KIND) {
				this.entries.remove(ids.removeFirst());
			}
			this.nextId++;
		}
		this.streams.forEach(HistoryStream::writePendingEntries);
	}

	/** Returns a copy of the entries after the given ID, oldest first. */
	public synchronized List<HistoryEntry> entriesAfter(long id) {
		return List.copyOf(this.entries.tailMap(id, false).values());
	}

	/**
	 * Opens a stream of the retained and future entries after a position.
	 * @param after the ID of the last entry that the client has received, or zero
	 * @param output writes to the client
	 * @return the stream, or {@code null} if too many are open or the application is
	 * shutting down
	 */
	public synchronized @Nullable HistoryStream openStream(long after, HistoryStream.Output output) {
		if (this.closed || this.streams.size() >= MAX_STREAMS) {
			return null;
		}
		HistoryStream stream = new HistoryStream(this, after, output);
		this.streams.add(stream);
		return stream;
	}

	synchronized @Nullable HistoryEntry nextEntryAfter(long id) {
		Map.Entry<Long, HistoryEntry> next = this.entries.higherEntry(id);
		return (next != null) ? next.getValue() : null;
	}

	void removeStream(HistoryStream stream) {
		this.streams.remove(stream);
	}

	/** Writes a comment to each stream to detect disconnected clients. */
	void keepAliveOrCloseStreams() {
		this.streams.forEach(HistoryStream::sendKeepAliveOrCloseIfBlocked);
	}

	/** Closes all streams, which would otherwise delay a graceful shutdown. */
	void close() {
		synchronized (this) {
			this.closed = true;
		}
		this.streams.forEach(HistoryStream::close);
	}

}
