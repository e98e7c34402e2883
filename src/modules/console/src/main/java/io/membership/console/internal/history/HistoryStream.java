package io.membership.console.internal.history;

import java.io.IOException;

import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a history to one client as server-sent events, without a dedicated thread or
 * buffer. A client that falls behind skips the entries that have been evicted.
 * Thread-safe.
 */
public final class HistoryStream {

	/** Sets the browser's reconnection delay, in milliseconds. */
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

	/** Non-blocking output to a client. Called by one thread at a time. */
	public interface Output {

		/**
		 * Returns whether the client can accept more data.
		 * @return whether to write; after returning {@code false}, the output must call
		 * {@link HistoryStream#proceed} when it becomes ready
		 */
		boolean isReady();

		/**
		 * Writes and flushes text.
		 * @param text the text
		 * @throws IOException if the client has disconnected
		 */
		void write(String text) throws IOException;

		/** Ends the response. */
		void close();

	}

	/** Writes as many entries as the client can accept. */
	public synchronized void proceed() {
		if (this.writing) {
			// reentrant call from the output; the outer call continues writing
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
			this.position = entry.id();
			this.output
				.write("id: " + entry.id() + "\ndata: " + JsonMapper.shared().writeValueAsString(entry) + "\n\n");
		}
	}

	/**
	 * Sends a keep-alive, or closes the stream if it has been blocked since the last
	 * call.
	 */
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

	/** Closes the stream. Idempotent. */
	public synchronized void close() {
		if (!this.closed) {
			this.closed = true;
			this.history.remove(this);
			this.output.close();
		}
	}

}
