package io.membership.spring.autoconfigure;

import io.membership.Internal;
import io.membership.seeds.AnnouncingSeedProvider;
import org.jspecify.annotations.Nullable;

/** Lets a module add a seed provider to the member of each cluster. */
@Internal
@FunctionalInterface
public interface SeedProviderFactory {

	/**
	 * Creates the provider of a cluster.
	 * @param cluster name of the cluster within the application
	 * @return the provider, or {@code null} if the cluster has none
	 */
	@Nullable AnnouncingSeedProvider create(String cluster);

}
