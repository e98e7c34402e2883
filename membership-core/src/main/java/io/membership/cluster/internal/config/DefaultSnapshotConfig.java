package io.membership.cluster.internal.config;

import io.membership.cluster.SnapshotConfig;
import org.immutables.value.Value;

/** The values of {@link SnapshotConfig}. */
@Value.Immutable
public abstract class DefaultSnapshotConfig implements SnapshotConfig {

	public static SnapshotConfig defaults() {
		return ImmutableSnapshotConfig.builder().rejoinAfterLeave(false).build();
	}

}
