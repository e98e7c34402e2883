package io.membership.remedies;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.SafeText;

/**
 * A remedy with its name and steps cached, so that the event loop never calls application
 * code.
 *
 * @param name the name of the remedy
 * @param steps the supported steps
 * @param remedy the remedy; must not be called on the event loop
 */
record RegisteredRemedy(String name, Set<RemedyStep> steps, Remedy remedy) {

	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

	static List<RegisteredRemedy> of(List<? extends Remedy> remedies) {
		Set<String> names = new HashSet<>();
		return remedies.stream().map((remedy) -> {
			String name = remedy.name();
			if (!NAME.matcher(name).matches() || !names.add(name)) {
				throw new ConfigException("remedies",
						"'" + SafeText.of(name) + "' is an invalid or duplicate remedy name.",
						"Give each remedy a unique name of 1 to 64 letters, digits, '.', '-' and '_'.");
			}
			return new RegisteredRemedy(name, Set.copyOf(remedy.steps()), remedy);
		}).toList();
	}

	boolean has(RemedyStep step) {
		return this.steps.contains(step);
	}

	CompletionStage<?> call(RemedyStep step, ClusterMember member) {
		return switch (step) {
			case ISOLATE -> this.remedy.isolate(member);
			case RECOVER -> this.remedy.recover(member);
			case UNDO -> this.remedy.undo(member);
		};
	}

}
