package io.membership.spring.autoconfigure;

import io.membership.Internal;
import io.membership.seeds.AnnouncingSeedProvider;
import org.jspecify.annotations.Nullable;

/** Lets a module add a seed provider to the member. */
@Internal
@FunctionalInterface
public interface SeedProviderFactory {

	/**
	 * Creates the provider.
	 * @return the provider, or {@code null} if none is configured
	 */
	@Nullable AnnouncingSeedProvider create();

}
