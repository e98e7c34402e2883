package io.membership.spring.internal.observation;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;

/** A task that begins in the scope of an observation, and may end later. */
final class ObservedTask {

	private ObservedTask() {
	}

	/**
	 * Runs a task in the scope of an observation that has already been started.
	 * @param end returns the future whose completion stops the observation
	 */
	static <T> T run(Observation observation, Supplier<T> task, Function<T, ? extends CompletionStage<?>> end) {
		try {
			T result = observation.scoped(task);
			if (result != null) {
				end.apply(result).whenComplete((value, failure) -> stopObservation(observation, failure));
			}
			else {
				// the cluster is a mock
				observation.stop();
			}
			return result;
		}
		catch (RuntimeException | Error ex) {
			observation.stop();
			throw ex;
		}
	}

	private static void stopObservation(Observation observation, @Nullable Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		if (cause != null) {
			observation.error(cause);
		}
		observation.stop();
	}

}
