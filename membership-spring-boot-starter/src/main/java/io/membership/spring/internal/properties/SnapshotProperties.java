package io.membership.spring.internal.properties;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Snapshot file for rejoining after a restart.
 *
 * @param path File in Serf's format in which the member saves its peers and its position
 * in the history of user events. After a crash, it rejoins those peers and skips events
 * up to that position. Put it on a persistent disk. Without it, the member relies on its
 * seeds.
 * @param rejoinAfterLeave Whether the member also rejoins the members in the snapshot
 * after a graceful leave. Set it to true if every shutdown is a leave and the seeds are
 * not always available.
 */
public record SnapshotProperties(@Nullable Path path, @DefaultValue("false") boolean rejoinAfterLeave) {

}
