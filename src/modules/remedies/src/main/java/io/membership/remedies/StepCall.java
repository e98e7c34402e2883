package io.membership.remedies;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.SafeText;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Invokes a remedy off the event loop, with a timeout. All state is confined to the event
 * loop.
 */
final class StepCall {

	private final NodeRuntime runtime;

	private final Consumer<@Nullable String> ended;

	private boolean over;

	private StepCall(NodeRuntime runtime, Consumer<@Nullable String> ended) {
		this.runtime = runtime;
		this.ended = ended;
	}

	/**
	 * Calls a remedy.
	 * @param runtime the event loop
	 * @param config the settings that provide the timeout
	 * @param remedy the remedy
	 * @param step the step to run
	 * @param member the affected member
	 * @param ended called once on the event loop with the failure message, or with
	 * {@code null} on success
	 */
	static void start(NodeRuntime runtime, RemedyConfig config, RegisteredRemedy remedy, RemedyStep step,
			ClusterMember member, Consumer<@Nullable String> ended) {
		StepCall call = new StepCall(runtime, ended);
		runtime.schedule(config.stepTimeout().toNanos(),
				() -> call.end("timed out after " + config.stepTimeout().toSeconds() + " s"));
		runtime.blocking().execute(() -> {
			try {
				CompletionStage<?> stage = remedy.call(step, member);
				stage.whenComplete((done, failure) -> call.report((failure != null) ? text(failure) : null));
			}
			catch (RuntimeException ex) {
				call.report(text(ex));
			}
		});
	}

	private static String text(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		return SafeText.of((cause.getMessage() != null) ? cause.getMessage() : cause.getClass().getSimpleName());
	}

	private void report(@Nullable String problem) {
		this.runtime.execute(() -> end(problem));
	}

	private void end(@Nullable String problem) {
		if (!this.over) {
			this.over = true;
			this.ended.accept(problem);
		}
	}

}
