package io.membership.cluster;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

/**
 * Snapshot file for rejoining after a restart.
 *
 * @param path file in Serf's format in which the member keeps the live members and the
 * Lamport times. After a restart or a crash it joins them again and receives no user
 * event twice. Put it on a disk that survives the restart. {@code null} for none: the
 * member then relies on its seeds
 * @param rejoinAfterLeave whether the member also rejoins the members in the snapshot
 * after a graceful leave. Set it to true if every shutdown is a leave and the seeds are
 * not always available
 * @since 0.1.0
 */
public record SnapshotConfig(@Nullable Path path, boolean rejoinAfterLeave) {

	static final SnapshotConfig DEFAULT = new SnapshotConfig(null, false);

	/** Returns a copy with another {@link #path()}. */
	public SnapshotConfig withPath(@Nullable Path value) {
		return new SnapshotConfig(value, this.rejoinAfterLeave);
	}

	/** Returns a copy with another {@link #rejoinAfterLeave()}. */
	public SnapshotConfig withRejoinAfterLeave(boolean value) {
		return new SnapshotConfig(this.path, value);
	}

}
