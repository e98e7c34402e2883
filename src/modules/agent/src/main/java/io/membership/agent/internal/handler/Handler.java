package io.membership.agent.internal.handler;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.membership.internal.SafeText;
import io.membership.internal.runtime.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs one program once for each event, in order, never twice at a time, and not before
 * the earlier handlers of the same event have run. Other handlers get their turn after
 * each run. Thread-safe.
 */
final class Handler {

	private static final Logger logger = LoggerFactory.getLogger(Handler.class);

	private static final int MAX_LOGGED_LINES = 100;

	/** Limits the waiting events, because a query can have a payload of 1 MiB. */
	private static final int MAX_QUEUED_BYTES = 8 * 1024 * 1024;

	/**
	 * A pending run.
	 *
	 * @param invocation the input of the program
	 * @param earlierHandlersDone completes when the earlier handlers of the event have
	 * run
	 * @param completion completed after the run
	 */
	private record QueuedRun(Invocation invocation, CompletableFuture<Void> earlierHandlersDone,
			CompletableFuture<Void> completion) {
	}

	private final EventHandlerSpec spec;

	private final List<String> command;

	private final EventHandlerSettings settings;

	private final Executor executor;

	private final RateLimit failureLogLimit = new RateLimit(Duration.ofMinutes(1));

	private final RateLimit droppedEventLogLimit = new RateLimit(Duration.ofMinutes(1));

	private final ProgramEnvironment environment;

	private final Queue<QueuedRun> queuedRuns = new ArrayDeque<>();

	private long queuedBytes;

	private boolean busy;

	private boolean closed;

	private @Nullable ProgramRun currentRun;

	Handler(EventHandlerSpec spec, EventHandlerSettings settings, Executor executor) {
		this.spec = spec;
		this.command = buildCommand(spec.script(), settings);
		this.settings = settings;
		this.executor = executor;
		this.environment = new ProgramEnvironment(System.getenv(), settings.environment());
	}

	/** Returns the program that runs a script, and its arguments. */
	static List<String> buildCommand(String script, EventHandlerSettings settings) {
		return settings.shell() ? List.of("/bin/sh", "-c", script) : CommandLine.split(script);
	}

	EventHandlerSpec spec() {
		return this.spec;
	}

	/**
	 * Queues a run of the program for an event.
	 * @param invocation the input of the program
	 * @param earlier completes when the earlier handlers of the event have run
	 * @return completes when this handler has run, too, or does not run
	 */
	CompletableFuture<Void> enqueueRun(Invocation invocation, CompletableFuture<Void> earlier) {
		QueuedRun turn = new QueuedRun(invocation, earlier, new CompletableFuture<>());
		synchronized (this.queuedRuns) {
			if (this.closed) {
				return earlier;
			}
			if (this.queuedRuns.size() >= this.settings.queueCapacity()
					|| this.queuedBytes + invocation.size() > MAX_QUEUED_BYTES) {
				logProblem(this.droppedEventLogLimit, "Event handler is too slow, dropping an event",
						invocation.eventDescription());
				return earlier;
			}
			this.queuedRuns.add(turn);
			this.queuedBytes += invocation.size();
			if (this.busy) {
				return turn.completion();
			}
			this.busy = true;
		}
		scheduleNextRun();
		return turn.completion();
	}

	/** Drops waiting events and kills the running program. */
	void close() {
		ProgramRun running;
		synchronized (this.queuedRuns) {
			if (!this.closed && (!this.queuedRuns.isEmpty() || this.currentRun != null)) {
				logger.warn("Stopping the event handler {}, and discarding {} waiting events", this.spec.script(),
						this.queuedRuns.size());
			}
			this.closed = true;
			this.queuedRuns.clear();
			running = this.currentRun;
		}
		if (running != null) {
			running.kill();
		}
	}

	/** Runs the program for the next event, or notes that there is none. */
	private void scheduleNextRun() {
		QueuedRun next;
		synchronized (this.queuedRuns) {
			next = this.queuedRuns.poll();
			if (next == null) {
				this.busy = false;
				return;
			}
			this.queuedBytes -= next.invocation().size();
		}
		next.earlierHandlersDone().thenRun(() -> this.executor.execute(() -> runAndScheduleNext(next)));
	}

	private void runAndScheduleNext(QueuedRun turn) {
		try {
			if (!isClosed()) {
				runProgram(turn.invocation());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (IOException | RuntimeException | Error ex) {
			logProblem(this.failureLogLimit, "Event handler failed", String.valueOf(ex));
		}
		turn.completion().complete(null);
		scheduleNextRun();
	}

	private void runProgram(Invocation invocation) throws IOException, InterruptedException {
		logger.debug("Running the event handler {} for {}", this.spec.script(),
				SafeText.of(invocation.eventDescription()));
		ProgramRun started;
		try {
			started = ProgramRun.start(this.command, this.environment.withEventVariables(invocation.environment()));
		}
		catch (IOException ex) {
			logProblem(this.failureLogLimit, "Event handler cannot be started", String.valueOf(ex.getMessage()));
			return;
		}
		boolean late;
		synchronized (this.queuedRuns) {
			this.currentRun = started;
			late = this.closed;
		}
		try {
			if (late) {
				started.kill();
			}
			logResultAndAnswerQuery(invocation,
					started.writeInputAndAwaitExit(invocation.input(), this.settings.timeout()));
		}
		finally {
			synchronized (this.queuedRuns) {
				this.currentRun = null;
			}
		}
	}

	private void logResultAndAnswerQuery(Invocation invocation, ProgramRun.Result result) {
		List<String> errors = nonBlankLines(result.stderr());
		logOutput(errors);
		Integer exitCode = result.exitCode();
		boolean answer = exitCode != null && exitCode == 0 && invocation.query() != null;
		if (!answer) {
			logOutput(nonBlankLines(result.stdout()));
		}
		if (exitCode == null) {
			if (!isClosed()) {
				logProblem(this.failureLogLimit, "Event handler killed",
						"it took longer than " + this.settings.timeout());
			}
		}
		else if (exitCode != 0) {
			logProblem(this.failureLogLimit, "Event handler failed",
					"exit code " + exitCode + (errors.isEmpty() ? "" : ": " + errors.get(errors.size() - 1)));
		}
		else if (invocation.query() != null) {
			QueryResponder.respondWithOutput(invocation.query(), result.stdout(), this.spec.script());
		}
	}

	private static List<String> nonBlankLines(OutputTail output) {
		return output.text().lines().filter((line) -> !line.isBlank()).toList();
	}

	private void logOutput(List<String> lines) {
		int skipped = Math.max(0, lines.size() - MAX_LOGGED_LINES);
		if (skipped > 0) {
			logger.debug("Omitting the first {} lines of event handler output", skipped);
		}
		for (String line : lines.subList(skipped, lines.size())) {
			logger.debug("Event handler wrote: {} ({})", SafeText.of(line), this.spec.script());
		}
	}

	private boolean isClosed() {
		synchronized (this.queuedRuns) {
			return this.closed;
		}
	}

	/** Warns as often as the limit allows, and logs at DEBUG in between. */
	private void logProblem(RateLimit warningLimit, String message, String reason) {
		Level level = warningLimit.tryAcquire(System.nanoTime()) ? Level.WARN : Level.DEBUG;
		logger.atLevel(level).log("{}: {}: {}", message, this.spec.script(), SafeText.of(reason));
	}

}
