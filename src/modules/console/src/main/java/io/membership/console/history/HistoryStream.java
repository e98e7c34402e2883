package io.membership.console.history;

import java.io.IOException;

import io.membership.Internal;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a history to one reader as server-sent events, without a thread or a buffer of
 * its own: the reader takes what it can, and its connection is closed if it falls so far
 * behind that entries are lost. A browser then connects again. Thread-safe.
 */
@Internal
public final class HistoryStream {

	/** Tells a browser to wait this many milliseconds before it connects again. */
	private static final String START = "retry: 2000\n\n";

	private static final String COMMENT = ":\n\n";

	private final ClusterHistory history;

	private final Output output;

	private long position;

	private boolean started;

	private boolean writing;

	private boolean waiting;

	private boolean closed;

	HistoryStream(ClusterHistory history, long position, Output output) {
		this.history = history;
		this.position = position;
		this.output = output;
	}

	/** Writes without blocking. Called by one thread at a time. */
	public interface Output {

		/**
		 * Returns whether the reader can take another text.
		 * @return whether to write; if not, {@link HistoryStream#proceed} must be called
		 * as soon as it can
		 */
		boolean isReady();

		/**
		 * Writes a text, and sends it at once.
		 * @param text the text
		 * @throws IOException if the reader is gone
		 */
		void write(String text) throws IOException;

		/** Ends the response. */
		void close();

	}

	/** Writes as many entries as the reader can take. */
	public synchronized void proceed() {
		if (this.writing) {
			// an output may call back while it takes a text; the loop below goes on
			return;
		}
		this.writing = true;
		try {
			write();
		}
		catch (IOException | RuntimeException ex) {
			close();
		}
		finally {
			this.writing = false;
		}
	}

	private void write() throws IOException {
		while (!this.closed && this.output.isReady()) {
			this.waiting = false;
			if (!this.started) {
				this.started = true;
				this.output.write(START);
				continue;
			}
			HistoryEntry entry = this.history.next(this.position);
			if (entry == null) {
				return;
			}
			if (entry.id() != this.position + 1) {
				close();
				return;
			}
			this.position = entry.id();
			this.output
				.write("id: " + entry.id() + "\ndata: " + JsonMapper.shared().writeValueAsString(entry) + "\n\n");
		}
	}

	/** Closes the stream if the reader has taken nothing since the last call. */
	synchronized void keepAlive() {
		try {
			if (this.closed) {
				return;
			}
			if (this.output.isReady()) {
				this.waiting = false;
				this.output.write(COMMENT);
			}
			else if (this.waiting) {
				close();
			}
			else {
				this.waiting = true;
			}
		}
		catch (IOException | RuntimeException ex) {
			close();
		}
	}

	/** Ends the stream. Idempotent. */
	public synchronized void close() {
		if (!this.closed) {
			this.closed = true;
			this.history.remove(this);
			this.output.close();
		}
	}

}
