package io.membership.agent.internal.handler;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one program once for each event, in order, never twice at a time, and not before
 * the earlier handlers of the same event have run. Other handlers get their turn after
 * each run. Thread-safe.
 */
final class Handler {

	private static final Logger logger = LoggerFactory.getLogger(Handler.class);

	private static final int MAX_LINES = 100;

	/** Limits the waiting events, because a query can have a payload of 1 MiB. */
	private static final int MAX_WAITING_BYTES = 8 * 1024 * 1024;

	/**
	 * A pending run.
	 *
	 * @param invocation the input of the program
	 * @param earlier completes when the earlier handlers of the event have run
	 * @param ended completed after the run
	 */
	private record Turn(Invocation invocation, CompletableFuture<Void> earlier, CompletableFuture<Void> ended) {
	}

	private final EventHandlerSpec spec;

	private final List<String> command;

	private final EventHandlerSettings settings;

	private final Executor threads;

	private final LogLimiter failures = new LogLimiter();

	private final LogLimiter drops = new LogLimiter();

	private final ProgramEnvironment environment;

	private final Queue<Turn> waiting = new ArrayDeque<>();

	private long waitingBytes;

	private boolean busy;

	private boolean closed;

	private @Nullable ProgramRun run;

	Handler(EventHandlerSpec spec, EventHandlerSettings settings, Executor threads) {
		this.spec = spec;
		this.command = command(spec.script(), settings);
		this.settings = settings;
		this.threads = threads;
		this.environment = new ProgramEnvironment(System.getenv(), settings.environment());
	}

	/** Returns the program that runs a script, and its arguments. */
	static List<String> command(String script, EventHandlerSettings settings) {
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
	CompletableFuture<Void> handle(Invocation invocation, CompletableFuture<Void> earlier) {
		Turn turn = new Turn(invocation, earlier, new CompletableFuture<>());
		synchronized (this.waiting) {
			if (this.closed) {
				return earlier;
			}
			if (this.waiting.size() >= this.settings.queueCapacity()
					|| this.waitingBytes + invocation.size() > MAX_WAITING_BYTES) {
				this.drops.log(logger, "Event handler is too slow, dropping an event", this.spec.script(),
						invocation.label());
				return earlier;
			}
			this.waiting.add(turn);
			this.waitingBytes += invocation.size();
			if (this.busy) {
				return turn.ended();
			}
			this.busy = true;
		}
		next();
		return turn.ended();
	}

	/** Drops waiting events and kills the running program. */
	void close() {
		ProgramRun running;
		synchronized (this.waiting) {
			this.closed = true;
			this.waiting.clear();
			running = this.run;
		}
		if (running != null) {
			running.kill();
		}
	}

	/** Runs the program for the next event, or notes that there is none. */
	private void next() {
		Turn next;
		synchronized (this.waiting) {
			next = this.waiting.poll();
			if (next == null) {
				this.busy = false;
				return;
			}
			this.waitingBytes -= next.invocation().size();
		}
		next.earlier().thenRun(() -> submit(next));
	}

	private void submit(Turn turn) {
		try {
			this.threads.execute(() -> take(turn));
		}
		catch (RejectedExecutionException ex) {
			logger.trace("Event handlers are closed");
		}
	}

	private void take(Turn turn) {
		try {
			if (!isClosed()) {
				run(turn.invocation());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (IOException | RuntimeException ex) {
			this.failures.log(logger, "Event handler failed", this.spec.script(), String.valueOf(ex));
		}
		turn.ended().complete(null);
		next();
	}

	private void run(Invocation invocation) throws IOException, InterruptedException {
		logger.debug("Running the event handler {} for {}", this.spec.script(), SafeText.of(invocation.label()));
		ProgramRun started;
		try {
			started = ProgramRun.start(this.command, this.environment.with(invocation.environment()));
		}
		catch (IOException ex) {
			this.failures.log(logger, "Event handler cannot be started", this.spec.script(),
					String.valueOf(ex.getMessage()));
			return;
		}
		boolean late;
		synchronized (this.waiting) {
			this.run = started;
			late = this.closed;
		}
		try {
			if (late) {
				started.kill();
			}
			report(invocation, started.await(invocation.input(), this.settings.timeout()));
		}
		finally {
			synchronized (this.waiting) {
				this.run = null;
			}
		}
	}

	private void report(Invocation invocation, ProgramRun.Result result) {
		List<String> errors = lines(result.errors());
		log(errors);
		Integer exitCode = result.exitCode();
		boolean answer = exitCode != null && exitCode == 0 && invocation.query() != null;
		if (!answer) {
			log(lines(result.output()));
		}
		if (exitCode == null) {
			if (!isClosed()) {
				this.failures.log(logger, "Event handler killed", this.spec.script(),
						"it took longer than " + this.settings.timeout());
			}
		}
		else if (exitCode != 0) {
			this.failures.log(logger, "Event handler failed", this.spec.script(),
					"exit code " + exitCode + (errors.isEmpty() ? "" : ": " + errors.get(errors.size() - 1)));
		}
		else if (invocation.query() != null) {
			Answer.give(invocation.query(), result.output(), this.spec.script());
		}
	}

	private static List<String> lines(Tail output) {
		return output.text().lines().filter((line) -> !line.isBlank()).toList();
	}

	private void log(List<String> lines) {
		int skipped = Math.max(0, lines.size() - MAX_LINES);
		if (skipped > 0) {
			logger.debug("Omitting the first {} lines of event handler output", skipped);
		}
		for (String line : lines.subList(skipped, lines.size())) {
			logger.debug("Event handler wrote: {} ({})", SafeText.of(line), this.spec.script());
		}
	}

	private boolean isClosed() {
		synchronized (this.waiting) {
			return this.closed;
		}
	}

}
