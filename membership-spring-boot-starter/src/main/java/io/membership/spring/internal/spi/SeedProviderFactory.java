package io.membership.spring.internal.spi;

import io.membership.internal.spi.AnnouncingSeedProvider;
import org.jspecify.annotations.Nullable;

/** Lets a module add a seed provider to the member. */
@FunctionalInterface
public interface SeedProviderFactory {

	/** Returns the provider, or {@code null} if none is configured. */
	@Nullable AnnouncingSeedProvider create();

}
