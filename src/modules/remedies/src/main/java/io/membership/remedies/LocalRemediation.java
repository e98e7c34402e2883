package io.membership.remedies;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

import io.membership.runtime.LimitedExecutor;
import io.membership.runtime.NodeRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies remedies when they are applied to the local member or undone. Confined to the
 * event loop.
 */
final class LocalRemediation {

	private static final Logger logger = LoggerFactory.getLogger(LocalRemediation.class);

	private final List<RegisteredRemedy> remedies;

	private final Executor calls;

	private Set<String> applied = Set.of();

	LocalRemediation(NodeRuntime runtime, List<RegisteredRemedy> remedies) {
		this.remedies = remedies;
		this.calls = new LimitedExecutor(runtime.blocking(), 1);
	}

	void changed(RemediationState state) {
		Set<String> before = this.applied;
		this.applied = Set.copyOf(state.used());
		for (RegisteredRemedy each : this.remedies) {
			boolean applies = this.applied.contains(each.name());
			if (applies != before.contains(each.name())) {
				this.calls.execute(() -> notifyRemedy(each, applies));
			}
		}
	}

	private static void notifyRemedy(RegisteredRemedy remedy, boolean applies) {
		try {
			remedy.remedy().appliedLocally(applies);
		}
		catch (RuntimeException ex) {
			logger.atWarn()
				.addKeyValue("remedy", remedy.name())
				.setCause(ex)
				.log("Remedy {} failed on the local member", remedy.name());
		}
	}

}
