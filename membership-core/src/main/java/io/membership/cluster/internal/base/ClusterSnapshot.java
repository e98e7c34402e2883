package io.membership.cluster.internal.base;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.MemberChange;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.snapshot.Snapshot;
import io.membership.cluster.internal.snapshot.SnapshotFile;
import io.membership.cluster.internal.snapshot.SnapshotWriter;
import io.membership.internal.FileProblem;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Persists a member's view of the cluster across restarts: reads the snapshot before the
 * member starts, and records changes while it runs. Does nothing without a snapshot file.
 * Confined to the event loop, except for {@link #read()}.
 */
public final class ClusterSnapshot {

	private final @Nullable SnapshotFile file;

	private final boolean rejoinAfterLeave;

	private Snapshot previousRun = Snapshot.EMPTY;

	private @Nullable SnapshotWriter writer;

	/** The path is {@code null} if the member keeps no snapshot. */
	public ClusterSnapshot(@Nullable Path path, boolean rejoinAfterLeave) {
		this.file = (path != null) ? new SnapshotFile(path) : null;
		this.rejoinAfterLeave = rejoinAfterLeave;
	}

	/**
	 * Reads the snapshot of an earlier run. Blocks; must be called before the event loop
	 * runs.
	 * @throws ConfigException if the file exists and cannot be read; garbage in it is
	 * skipped
	 */
	public void read() {
		if (this.file == null) {
			return;
		}
		try {
			this.previousRun = this.file.read(this.rejoinAfterLeave);
		}
		catch (IOException ex) {
			throw new ConfigException("snapshot.path",
					"the file " + this.file + " cannot be read: " + FileProblem.of(ex) + ".",
					"Make it a file that the user of this process can read, remove it, or set another path.");
		}
	}

	/**
	 * Advances the clocks to the recorded times, and marks everything delivered in the
	 * earlier run as old.
	 * @param clocks the clocks
	 * @param eventsBefore marks all user events before a Lamport time as old
	 * @param queriesBefore marks all queries before a Lamport time as old
	 */
	public void restoreClocks(Clocks clocks, LongConsumer eventsBefore, LongConsumer queriesBefore) {
		clocks.member().witnessAllowingJump(this.previousRun.memberClock());
		// The clock rejects an implausibly high time from a corrupt file. Such a time
		// must not become the cutoff either, or every new event would be dropped as old.
		if (clocks.event().witnessAllowingJump(this.previousRun.eventClock())) {
			eventsBefore.accept(this.previousRun.eventClock() + 1);
		}
		if (clocks.query().witnessAllowingJump(this.previousRun.queryClock())) {
			queriesBefore.accept(this.previousRun.queryClock() + 1);
		}
	}

	/**
	 * Returns the members that were alive in the earlier run, and those that had failed:
	 * after a network outage, those may be the only ones.
	 * @param self name of this member, which is left out
	 * @return addresses as {@code host:port}, by name
	 */
	public Map<String, String> previousPeers(String self) {
		Map<String, String> others = new LinkedHashMap<>(this.previousRun.aliveMembers());
		others.putAll(this.previousRun.failedMembers());
		others.remove(self);
		return others;
	}

	/**
	 * Starts recording changes in the snapshot file.
	 * @param runtime the event loop and its executor
	 * @param memberClock supplies the current time of the membership's Lamport clock
	 * @param failed called on any thread for each write that fails
	 */
	public void start(NodeRuntime runtime, LongSupplier memberClock, Runnable failed) {
		if (this.file != null) {
			this.writer = new SnapshotWriter(runtime, this.file, this.previousRun, this.rejoinAfterLeave, memberClock,
					failed);
			this.writer.start();
		}
	}

	void recordEvent(SerfEvent event) {
		SnapshotWriter to = this.writer;
		if (to == null) {
			return;
		}
		switch (event) {
			case SerfEvent.User user -> to.changes().recordEventClock(user.time());
			case SerfEvent.MembersChanged change when !change.statusOnly() -> {
				for (ClusterMember member : change.members()) {
					if (member.status().isPresent() && change.type() != MemberChange.REAPED) {
						to.changes().recordAlive(member.name(), member.address());
					}
					else if (change.type() == MemberChange.FAILED) {
						to.changes().recordFailed(member.name());
					}
					else {
						to.changes().recordGone(member.name());
					}
				}
			}
			case SerfEvent.MembersChanged _, SerfEvent.Query _, SerfEvent.NameConflict _ -> {
			}
		}
	}

	/** Records a skipped user event, so that the next run does not consider it missed. */
	public void recordSkippedEvent(long time) {
		if (this.writer != null) {
			this.writer.changes().recordEventClock(time);
		}
	}

	/**
	 * Records a query that was delivered, to the application or within the cluster layer.
	 * @param time its Lamport time, unsigned
	 */
	void recordQuery(long time) {
		if (this.writer != null) {
			this.writer.changes().recordQueryClock(time);
		}
	}

	/**
	 * Drops members of the earlier run that the cluster no longer knows. Without this,
	 * members that were replaced while this one was down would be contacted after every
	 * restart.
	 * @param known names of all known members, including those that are gone
	 */
	public void retainMembers(Set<String> known) {
		if (this.writer != null) {
			this.writer.changes().retainMembers(known);
		}
	}

	/** Records that this member leaves. Does not wait for the disk. */
	public void recordLeave() {
		if (this.writer != null) {
			this.writer.recordLeave();
		}
	}

	/**
	 * Writes pending changes and closes the file.
	 * @return completes off the event loop, or immediately if there is nothing to write;
	 * never exceptionally
	 */
	public CompletionStage<Void> close() {
		return (this.writer != null) ? this.writer.close() : CompletableFuture.completedFuture(null);
	}

}
