package io.membership.agent.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;

/**
 * Sends the records of all streams of one connection in turn, and pauses while the client
 * does not read.
 */
final class RecordSender {

	private final Channel channel;

	private final RpcServerConfig.Limits limits;

	private final ClientProblemLogger problemLogger;

	private final StalledClients stalledClients;

	private final Set<RecordBuffer> buffers = ConcurrentHashMap.newKeySet();

	private final AtomicLong bufferedBytes = new AtomicLong();

	private final AtomicBoolean drainScheduled = new AtomicBoolean();

	RecordSender(Channel channel, RpcContext context) {
		this.channel = channel;
		this.limits = context.config().limits();
		this.problemLogger = context.problemLogger();
		this.stalledClients = context.stalledClients();
	}

	long bufferedBytes() {
		return this.bufferedBytes.get();
	}

	/** Creates a buffer with the default capacity. */
	RecordBuffer createBuffer(long seq) {
		return createBuffer(seq, this.limits.bufferedRecords());
	}

	/**
	 * Creates a buffer for the request with this sequence number. It holds its records
	 * back until {@link RecordBuffer#startSending()}.
	 */
	RecordBuffer createBuffer(long seq, int capacity) {
		RecordBuffer buffer = new RecordBuffer(seq, capacity, this.limits.bufferedBytes(), this.bufferedBytes, this);
		this.buffers.add(buffer);
		return buffer;
	}

	void remove(RecordBuffer buffer) {
		this.buffers.remove(buffer);
	}

	/** Schedules {@link #drain()} on the event loop. Thread-safe. */
	void scheduleDrain() {
		if (this.drainScheduled.compareAndSet(false, true)) {
			runOnEventLoop(this::drain);
		}
	}

	/** Sends as much as the client takes. Event loop only. */
	void drain() {
		this.drainScheduled.set(false);
		List<RecordBuffer> turn = new ArrayList<>(this.buffers);
		while (!turn.isEmpty() && this.channel.isWritable()) {
			turn.removeIf((buffer) -> !sendNextRecord(buffer));
		}
		this.channel.flush();
		if (!this.channel.isWritable()) {
			this.stalledClients.enforceLimit();
		}
	}

	private boolean sendNextRecord(RecordBuffer buffer) {
		byte[] record = buffer.poll();
		if (record == null) {
			return false;
		}
		this.channel.write(Unpooled.wrappedBuffer(record), this.channel.voidPromise());
		return true;
	}

	/**
	 * Logs that the client has fallen behind. Logs on the event loop, since a thread that
	 * fills a stream of log lines must not log.
	 */
	void logDroppedRecords() {
		runOnEventLoop(() -> this.problemLogger.log(this.channel.remoteAddress(),
				"reads too slowly, so streamed events, log lines or query replies are dropped"));
	}

	void closeAll() {
		List.copyOf(this.buffers).forEach(RecordBuffer::close);
	}

	private void runOnEventLoop(Runnable task) {
		try {
			this.channel.eventLoop().execute(task);
		}
		catch (RejectedExecutionException ex) {
			// The server has been closed, and this connection with it.
		}
	}

}
