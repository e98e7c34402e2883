package io.membership.benchmarks.peers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.spring.QueryException;
import org.jspecify.annotations.Nullable;

/** Sends messages for one turn of the {@link CostBenchmark}, as fast as possible. */
@FunctionalInterface
interface Load {

	Result run() throws InterruptedException, ExecutionException;

	/** One thread sends the payloads in rotation, limited only by back pressure. */
	static <T> Load broadcasts(Duration turn, List<T> payloads, Consumer<T> send) {
		return () -> {
			int count = 0;
			for (long end = System.nanoTime() + turn.toNanos(); System.nanoTime() - end < 0; count++) {
				send.accept(payloads.get(count % payloads.size()));
			}
			return new Result(count, 0, 0, List.of());
		};
	}

	/** Each caller is a thread that makes one call at a time. */
	static Load calls(Duration turn, int callers, Note note, Function<Note, @Nullable Note> call) {
		ExecutorService threads = Executors.newFixedThreadPool(callers);
		Callable<Result> caller = () -> callRepeatedly(turn, note, call);
		return () -> {
			Result sum = new Result(0, 0, 0, List.of());
			for (Future<Result> result : threads.invokeAll(Collections.nCopies(callers, caller))) {
				sum = sum.plus(result.get());
			}
			return sum;
		};
	}

	/**
	 * Times only the calls that end in the second half of the turn, because TCP restarts
	 * slowly on a connection that was idle during the other side's turn.
	 */
	private static Result callRepeatedly(Duration turn, Note note, Function<Note, @Nullable Note> call) {
		List<Double> millis = new ArrayList<>();
		long answered = 0;
		long failed = 0;
		long timedNanos = 0;
		long first = System.nanoTime();
		for (long start = first; start - first < turn.toNanos();) {
			boolean success = isAnswered(note, call);
			long end = System.nanoTime();
			answered += success ? 1 : 0;
			failed += success ? 0 : 1;
			if (end - first >= turn.toNanos() / 2) {
				timedNanos += end - start;
				if (success) {
					millis.add((end - start) / 1e6);
				}
			}
			start = end;
		}
		return new Result(answered, failed, millis.size() * 1e9 / timedNanos, millis);
	}

	private static boolean isAnswered(Note note, Function<Note, @Nullable Note> call) {
		try {
			if (!note.equals(call.apply(note))) {
				throw new IllegalStateException("A call returned a wrong answer");
			}
			return true;
		}
		catch (QueryException ex) {
			return false;
		}
	}

	/**
	 * The outcome of a turn.
	 *
	 * @param messages the broadcasts that were sent, or the calls that were answered
	 * @param failed the calls that failed
	 * @param callsPerSecond the rate of answered calls
	 * @param callMillis the durations of answered calls
	 */
	record Result(long messages, long failed, double callsPerSecond, List<Double> callMillis) {

		Result plus(Result other) {
			List<Double> millis = new ArrayList<>(this.callMillis);
			millis.addAll(other.callMillis);
			return new Result(this.messages + other.messages, this.failed + other.failed,
					this.callsPerSecond + other.callsPerSecond, millis);
		}

	}

}
