package io.membership.jobs.autoconfigure;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.ConfigException;
import io.membership.cluster.Cluster;
import io.membership.jobs.Owners;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.jobs.internal.scope.JobScopes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Announces the scope in a tag, so that {@link Owners} assigns no keys to other
 * applications, which would never do the work.
 */
final class ScopeTag implements AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(ScopeTag.class);

	private final Map<String, String> tags;

	private volatile CompletableFuture<?> initialUpdate = CompletableFuture.completedFuture(null);

	ScopeTag(String scope, JobsRuntime runtime) {
		Cluster cluster = runtime.node().cluster().orElse(null);
		if (cluster == null || scope.isEmpty()) {
			this.tags = Map.of();
			return;
		}
		this.tags = Map.of(JobScopes.TAG, Integer.toHexString(scope.hashCode()));
		runtime.node().memberlist().whenStarting(() -> this.initialUpdate = cluster.updateTags(this.tags));
		// Replacing all tags removes this one, and causes an event.
		runtime.coordination().subscribePaused((event) -> {
			if (cluster.member(cluster.name()).filter((self) -> !self.tags().containsKey(JobScopes.TAG)).isPresent()) {
				announce(cluster);
			}
		}).resume();
	}

	/** Returns the tags of the members with this scope; empty if there is no scope. */
	Map<String, String> tags() {
		return this.tags;
	}

	/** Fails if the member has started without the tag, as it would then own no key. */
	void requireAnnounced() {
		if (this.initialUpdate.isCompletedExceptionally()) {
			throw new ConfigException("tags",
					"they leave no room for the tag " + JobScopes.TAG + ", without which this member would own no key.",
					"Shorten or remove a tag.");
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored") // The failure is logged.
	private void announce(Cluster cluster) {
		cluster.updateTags(this.tags).whenComplete((done, failure) -> {
			if (failure != null && cluster.isActive()) {
				logger.warn("Could not set the tag {}, so Owners selects this member only by other tags", JobScopes.TAG,
						failure);
			}
		});
	}

}
