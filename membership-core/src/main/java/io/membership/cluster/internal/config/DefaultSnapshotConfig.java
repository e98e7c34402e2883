package io.membership.cluster.internal.config;

import java.nio.file.Path;

import io.membership.cluster.SnapshotConfig;
import org.jspecify.annotations.Nullable;

/** The values of {@link SnapshotConfig}. */
public record DefaultSnapshotConfig(@Nullable Path path, boolean rejoinAfterLeave) implements SnapshotConfig {

	public static final SnapshotConfig DEFAULT = new DefaultSnapshotConfig(null, false);

}
