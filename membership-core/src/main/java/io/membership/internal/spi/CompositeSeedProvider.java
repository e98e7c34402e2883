package io.membership.internal.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.gossip.SeedProvider;

/**
 * Passes several providers to a member, which calls each of them separately, so that one
 * that is slow or fails does not affect the others.
 */
public interface CompositeSeedProvider extends SeedProvider {

	/** Returns the providers. Called on the thread that starts the member. */
	List<? extends SeedProvider> parts();

	/** Completes when other members can find this one through one of the parts. */
	default CompletableFuture<?> whenAnnounced(SeedProvider part) {
		return CompletableFuture.completedFuture(null);
	}

	/** Calls the parts in turn, for an application's provider that wraps this one. */
	@Override
	default List<String> seeds() throws Exception {
		List<String> all = new ArrayList<>();
		for (SeedProvider part : parts()) {
			all.addAll(part.seeds());
		}
		return all;
	}

}
