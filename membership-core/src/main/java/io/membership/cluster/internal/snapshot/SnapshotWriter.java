package io.membership.cluster.internal.snapshot;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

import io.membership.internal.FileProblem;
import io.membership.internal.spi.NodeRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a snapshot file up to date. Confined to the event loop, which it never blocks:
 * one task at a time accesses the disk, on the executor for blocking work, while
 * {@link SnapshotChanges} collects the changes for the next write.
 * <p>
 * Changes are appended every {@value #FLUSH_MILLIS} ms. When the file has grown far
 * beyond its useful content, it is replaced by the shortest equivalent one. A disk error
 * is logged and counted, but does not affect the member: the writer then replaces the
 * whole file, at most once every 30 seconds until it succeeds. Writes are forced to the
 * disk when the file is replaced, when the member leaves and on shutdown; a crash of the
 * machine, unlike one of the process, may lose lines appended since.
 */
public final class SnapshotWriter {

	private static final Logger logger = LoggerFactory.getLogger(SnapshotWriter.class);

	/** Time between writes of changes. */
	static final long FLUSH_MILLIS = 500;

	private static final long FLUSH_INTERVAL_NANOS = Duration.ofMillis(FLUSH_MILLIS).toNanos();

	private static final long RETRY_INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();

	/** A file up to this size is never compacted. */
	static final long MIN_COMPACTION_BYTES = 128 * 1024;

	private final NodeRuntime runtime;

	private final SnapshotFile file;

	private final boolean rejoinAfterLeave;

	private final LongSupplier memberClock;

	private final Runnable errorCounter;

	private final SnapshotChanges changes;

	/** Completes with the last disk operation; operations run one after the other. */
	private CompletableFuture<Void> lastDiskOperation = CompletableFuture.completedFuture(null);

	private boolean writeInProgress;

	private boolean rewriteNeeded;

	private boolean lastWriteFailed;

	private boolean hasLeft;

	private boolean closed;

	/** Earliest time at which the file is replaced again after a failed write. */
	private long retryAtNanos;

	private long bytesAfterCompaction;

	/**
	 * Creates a writer that does nothing before {@link #start()}.
	 * @param runtime the event loop and its executor
	 * @param file the file, already read
	 * @param initial the content that was read
	 * @param rejoinAfterLeave whether the file keeps the members to join after a leave
	 * @param memberClock supplies the current time of the membership's Lamport clock
	 * @param errorCounter called on any thread for each write that fails
	 */
	public SnapshotWriter(NodeRuntime runtime, SnapshotFile file, Snapshot initial, boolean rejoinAfterLeave,
			LongSupplier memberClock, Runnable errorCounter) {
		this.runtime = runtime;
		this.file = file;
		this.rejoinAfterLeave = rejoinAfterLeave;
		this.memberClock = memberClock;
		this.errorCounter = errorCounter;
		this.changes = new SnapshotChanges(initial);
		this.rewriteNeeded = file.isDamaged();
		this.retryAtNanos = runtime.nanoTime();
	}

	public void start() {
		this.runtime.schedule(FLUSH_INTERVAL_NANOS, () -> {
			if (!this.closed) {
				flushChanges();
				start();
			}
		});
	}

	/** Returns the changes that the next flush writes. */
	public SnapshotChanges changes() {
		return this.changes;
	}

	/**
	 * Records that the member leaves; records nothing after that.
	 * @return completes off the event loop when the leave is on the disk or writing it
	 * has failed; never exceptionally because of a disk error
	 */
	public CompletionStage<Void> recordLeave() {
		if (!this.hasLeft && !this.closed) {
			this.hasLeft = true;
			recordMemberClock();
			this.changes.recordLeave(this.rejoinAfterLeave);
			writeDurably();
		}
		return this.lastDiskOperation;
	}

	/**
	 * Writes pending changes and stops writing.
	 * @return completes off the event loop when the changes are on the disk or writing
	 * them has failed; never exceptionally because of a disk error
	 */
	public CompletionStage<Void> close() {
		if (!this.closed) {
			this.closed = true;
			recordMemberClock();
			writeDurably();
		}
		return this.lastDiskOperation;
	}

	private void recordMemberClock() {
		long time = this.memberClock.getAsLong();
		if (time != 0) {
			// The clock holds the next time to use, but the file records the last one.
			this.changes.recordMemberClock(time - 1);
		}
	}

	private void flushChanges() {
		recordMemberClock();
		boolean whole = this.rewriteNeeded || this.changes.needsRewrite();
		boolean mustWait = this.lastWriteFailed && this.runtime.nanoTime() - this.retryAtNanos < 0;
		if (this.writeInProgress || mustWait || (!whole && this.changes.isEmpty())) {
			return;
		}
		Snapshot snapshot = whole ? this.changes.toSnapshot() : null;
		byte[] lines = this.changes.drainPendingLines();
		if (whole) {
			this.rewriteNeeded = false;
			this.retryAtNanos = this.runtime.nanoTime() + RETRY_INTERVAL_NANOS;
		}
		this.writeInProgress = true;
		submitDiskWork(() -> {
			long size = (snapshot != null) ? this.file.replace(snapshot) : this.file.append(lines);
			this.runtime.execute(() -> onWriteCompleted(size, snapshot != null));
		});
	}

	/**
	 * Performs the last write, which cannot wait for a retry: if the file turns out to be
	 * damaged, replaces it immediately.
	 */
	private void writeDurably() {
		Snapshot snapshot = this.changes.toSnapshot();
		boolean whole = this.rewriteNeeded || this.lastWriteFailed;
		byte[] lines = this.changes.drainPendingLines();
		submitDiskWork(() -> {
			if (whole || this.file.isDamaged()) {
				this.file.replace(snapshot);
			}
			else if (lines.length > 0) {
				this.file.append(lines);
			}
			this.file.sync();
		});
	}

	private void submitDiskWork(DiskWork task) {
		this.lastDiskOperation = this.lastDiskOperation.handleAsync((done, failure) -> {
			try {
				task.run();
			}
			catch (IOException | RuntimeException | OutOfMemoryError ex) {
				this.runtime.execute(this::onWriteFailed);
				this.errorCounter.run();
				logger.warn(
						"The snapshot file {} cannot be written: {}; after a restart this member may not know any member "
								+ "to join",
						this.file, (ex instanceof IOException io) ? FileProblem.of(io) : ex.toString(), ex);
			}
			return null;
		}, this.runtime.blockingExecutor());
	}

	private void onWriteCompleted(long size, boolean compacted) {
		this.writeInProgress = false;
		if (this.lastWriteFailed) {
			this.lastWriteFailed = false;
			logger.info("The snapshot file {} can be written again", this.file);
		}
		if (compacted) {
			this.bytesAfterCompaction = size;
		}
		this.rewriteNeeded = size > Math.max(MIN_COMPACTION_BYTES, 2 * this.bytesAfterCompaction);
	}

	private void onWriteFailed() {
		this.writeInProgress = false;
		// The unwritten lines have already been drained from the pending changes, so only
		// a full rewrite can restore them.
		this.rewriteNeeded = true;
		this.lastWriteFailed = true;
	}

	/** A disk operation, which may fail. */
	@FunctionalInterface
	private interface DiskWork {

		void run() throws IOException;

	}

}
