package io.membership.remedies;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.SafeText;
import io.membership.agent.handler.EventHandlerSettings;
import io.membership.agent.handler.RemedyProgram;

/**
 * A remedy that runs an external program for each step, on the acting member. Requires
 * {@code membership-agent}.
 * <p>
 * The environment contains {@code SERF_EVENT} ({@code remedy-isolate},
 * {@code remedy-recover} or {@code remedy-undo}), {@code SERF_SELF_NAME} for the acting
 * member, and {@code SERF_REMEDY_MEMBER} and {@code SERF_REMEDY_ADDRESS} for the affected
 * member. Standard input describes the affected member as for a {@code member-failed}
 * event handler. A non-zero exit code fails the step. Each invocation uses a dedicated
 * thread.
 *
 * @since 0.1.0
 */
public final class ProgramRemedy implements Remedy {

	private final String name;

	private final Supplier<String> selfName;

	private final Map<RemedyStep, RemedyProgram> programs = new EnumMap<>(RemedyStep.class);

	/**
	 * Creates the remedy.
	 * @param name the name of the remedy
	 * @param selfName the name of the local member
	 * @param scripts the command line for each supported step, in event handler syntax
	 * @param settings the shell, timeout and environment to use
	 * @throws IllegalArgumentException if there is no script, or a script cannot be
	 * parsed
	 */
	public ProgramRemedy(String name, Supplier<String> selfName, Map<RemedyStep, String> scripts,
			EventHandlerSettings settings) {
		if (scripts.isEmpty()) {
			throw new IllegalArgumentException("The remedy has no program");
		}
		this.name = name;
		this.selfName = selfName;
		scripts.forEach((step, script) -> this.programs.put(step, new RemedyProgram(script, settings)));
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public Set<RemedyStep> steps() {
		return Set.copyOf(this.programs.keySet());
	}

	@Override
	public CompletionStage<?> isolate(ClusterMember member) {
		return start(RemedyStep.ISOLATE, member);
	}

	@Override
	public CompletionStage<?> recover(ClusterMember member) {
		return start(RemedyStep.RECOVER, member);
	}

	@Override
	public CompletionStage<?> undo(ClusterMember member) {
		return start(RemedyStep.UNDO, member);
	}

	private CompletionStage<?> start(RemedyStep step, ClusterMember member) {
		return CompletableFuture.runAsync(() -> run(step, member), (task) -> {
			Thread thread = new Thread(task, "membership-remedy-" + this.name);
			thread.setDaemon(true);
			thread.start();
		});
	}

	private void run(RemedyStep step, ClusterMember member) {
		try {
			Objects.requireNonNull(this.programs.get(step)).run(step.text(), member, this.selfName.get());
		}
		catch (IOException ex) {
			throw new CompletionException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CompletionException(ex);
		}
	}

	@Override
	public String toString() {
		return "ProgramRemedy[" + SafeText.of(this.name) + ", " + this.programs.keySet() + "]";
	}

}
