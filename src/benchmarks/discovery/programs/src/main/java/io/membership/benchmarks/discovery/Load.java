package io.membership.benchmarks.discovery;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Sends requests to the callers in turn, at a fixed rate that does not depend on the
 * responses, and records the outcome of each.
 */
final class Load {

	static final int CALLS_PER_SECOND = 50;

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	private final List<Host> callers = new ArrayList<>();

	private final List<Call> calls = new ArrayList<>();

	void start() {
		this.timer.scheduleAtFixedRate(this::send, 0, 1000 / CALLS_PER_SECOND, TimeUnit.MILLISECONDS);
	}

	void stop() {
		this.timer.shutdownNow();
	}

	synchronized void add(Host caller) {
		this.callers.add(caller);
	}

	/** Takes a caller out of rotation, and waits for its requests in progress. */
	void drain(Host caller) {
		synchronized (this) {
			this.callers.remove(caller);
		}
		calls().filter((call) -> call.caller().equals(caller)).forEach((call) -> call.outcome().join());
	}

	/** Returns the time before which all calls have completed. */
	long completeUntil() {
		long now = System.currentTimeMillis();
		return calls().filter((call) -> !call.outcome().isDone()).mapToLong(Call::sentAt).min().orElse(now);
	}

	/** Returns the times of the completed attempts to call a host, successful or not. */
	LongSummaryStatistics attempts(Host callee) {
		String address = callee.address();
		return calls().map(Call::outcome)
			.filter(CompletableFuture::isDone)
			.map(CompletableFuture::join)
			.filter((outcome) -> outcome.target().equals(address))
			.mapToLong(Outcome::attemptedAt)
			.summaryStatistics();
	}

	/** Waits for the calls that were sent from the given time until now. */
	List<Outcome> since(long time) {
		return calls().filter((call) -> call.sentAt() >= time).map((call) -> call.outcome().join()).toList();
	}

	private synchronized Stream<Call> calls() {
		return List.copyOf(this.calls).stream();
	}

	private synchronized void send() {
		Host caller = this.callers.get(this.calls.size() % this.callers.size());
		HttpRequest request = HttpRequest.newBuilder(caller.uri(8080, "/call"))
			.timeout(Duration.ofSeconds(30))
			.POST(BodyPublishers.noBody())
			.build();
		this.calls.add(new Call(caller, System.currentTimeMillis(),
				Deployment.HTTP.sendAsync(request, BodyHandlers.ofString())
					.thenApply(Outcome::of)
					.exceptionally((ex) -> new Outcome("", 0, "no response from the caller: " + ex))));
	}

	private record Call(Host caller, long sentAt, CompletableFuture<Outcome> outcome) {
	}

	/**
	 * The target is empty if no instance was chosen, and the error if the call succeeded.
	 */
	record Outcome(String target, long attemptedAt, String error) {

		static Outcome of(HttpResponse<String> response) {
			return new Outcome(response.headers().firstValue(Application.TARGET).orElse(""),
					response.headers().firstValueAsLong(Application.ATTEMPTED_AT).orElse(0),
					(response.statusCode() == 200) ? "" : response.statusCode() + " " + response.body());
		}

		boolean lost() {
			return !this.error.isEmpty();
		}

	}

}
