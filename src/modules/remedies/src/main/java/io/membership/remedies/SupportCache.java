package io.membership.remedies;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.membership.runtime.NodeRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches {@link Remedy#supports}, which is called off the event loop each time a member
 * becomes unhealthy. All state is confined to the event loop.
 */
final class SupportCache {

	private static final Logger logger = LoggerFactory.getLogger(SupportCache.class);

	/** The remedies that support a member, valid until its health changes. */
	private record Answer(long since, Set<String> remedies) {
	}

	private final NodeRuntime runtime;

	private final List<RegisteredRemedy> remedies;

	private final Map<String, Answer> answers = new HashMap<>();

	SupportCache(NodeRuntime runtime, List<RegisteredRemedy> remedies) {
		this.runtime = runtime;
		this.remedies = remedies;
	}

	/**
	 * Returns the names of the supporting remedies; empty until the result is available.
	 */
	Set<String> of(UnhealthyMember target) {
		Answer answer = this.answers.get(target.name());
		if (answer != null && answer.since() == target.since()) {
			return answer.remedies();
		}
		this.answers.put(target.name(), new Answer(target.since(), Set.of()));
		this.runtime.blocking().execute(() -> {
			Set<String> names = this.remedies.stream()
				.filter((remedy) -> supports(remedy, target))
				.map(RegisteredRemedy::name)
				.collect(Collectors.toUnmodifiableSet());
			this.runtime.execute(() -> this.answers.computeIfPresent(target.name(),
					(name, asked) -> (asked.since() == target.since()) ? new Answer(asked.since(), names) : asked));
		});
		return Set.of();
	}

	/** Evicts the members that are no longer tracked. */
	void retain(Set<String> unhealthyMembers) {
		this.answers.keySet().retainAll(unhealthyMembers);
	}

	private static boolean supports(RegisteredRemedy remedy, UnhealthyMember target) {
		try {
			return remedy.remedy().supports(target.member());
		}
		catch (RuntimeException ex) {
			logger.atWarn()
				.addKeyValue("remedy", remedy.name())
				.setCause(ex)
				.log("Remedy {} failed to determine whether it supports a member", remedy.name());
			return false;
		}
	}

}
