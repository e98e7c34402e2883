package io.membership.agent.internal.handler;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.membership.internal.spi.WorkerPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a program, from start to end, on the thread that calls
 * {@link #writeInputAndAwaitExit}.
 * <p>
 * Reads output as it arrives and never waits for it: the run ends with the program, even
 * if a child process still holds the output open.
 */
final class ProgramRun {

	private static final Logger logger = LoggerFactory.getLogger(ProgramRun.class);

	/** Input of this size always fits into the pipe. */
	private static final int PIPE_BUFFER_BYTES = 4096;

	private static final long MIN_POLL_INTERVAL_MILLIS = 2;

	private static final long MAX_POLL_INTERVAL_MILLIS = 50;

	/**
	 * Result of a run.
	 *
	 * @param exitCode the exit code; {@code null} if the program was killed
	 * @param stdout the end of its standard output
	 * @param stderr the end of its standard error
	 */
	record Result(@Nullable Integer exitCode, OutputTail stdout, OutputTail stderr) {
	}

	private final Process process;

	private volatile boolean killed;

	private ProgramRun(Process process) {
		this.process = process;
	}

	/**
	 * Starts a program.
	 * @param command the program and its arguments
	 * @param environment all environment variables that it gets
	 * @throws IOException if it cannot be started
	 */
	static ProgramRun start(List<String> command, Map<String, String> environment) throws IOException {
		ProcessBuilder builder = new ProcessBuilder(command);
		builder.environment().clear();
		builder.environment().putAll(environment);
		return new ProgramRun(builder.start());
	}

	/** Waits for the program to exit, and kills it on timeout or failure. */
	Result writeInputAndAwaitExit(byte[] input, Duration timeout) throws IOException, InterruptedException {
		OutputTail output = new OutputTail();
		OutputTail errors = new OutputTail();
		startWritingInput(input);
		long deadline = System.nanoTime() + timeout.toNanos();
		long pause = MIN_POLL_INTERVAL_MILLIS;
		try {
			boolean ended = false;
			while (!ended && !this.killed) {
				ended = this.process.waitFor(pause, TimeUnit.MILLISECONDS);
				long before = output.totalBytes() + errors.totalBytes();
				output.readAvailable(this.process.getInputStream());
				errors.readAvailable(this.process.getErrorStream());
				boolean quiet = output.totalBytes() + errors.totalBytes() == before;
				pause = quiet ? Math.min(pause * 2, MAX_POLL_INTERVAL_MILLIS) : MIN_POLL_INTERVAL_MILLIS;
				if (!ended && System.nanoTime() - deadline >= 0) {
					kill();
				}
			}
		}
		catch (IOException | InterruptedException ex) {
			kill();
			throw ex;
		}
		return new Result(this.killed ? null : this.process.exitValue(), output, errors);
	}

	/** Kills the program and its descendants. Thread-safe. */
	void kill() {
		this.killed = true;
		// List the descendants first, because they can no longer be found once their
		// parent has died.
		try (Stream<ProcessHandle> descendants = this.process.descendants()) {
			List<ProcessHandle> below = descendants.toList();
			// Kill through the handle. Process.destroyForcibly() also closes standard
			// input, which blocks if a write is in progress and a descendant holds the
			// pipe open.
			this.process.toHandle().destroyForcibly();
			below.forEach(ProcessHandle::destroyForcibly);
		}
	}

	private void startWritingInput(byte[] input) {
		if (input.length <= PIPE_BUFFER_BYTES) {
			writeInput(input);
			return;
		}
		WorkerPool.runOnNewThread("membership-handler-input", () -> writeInput(input));
	}

	private void writeInput(byte[] input) {
		try (OutputStream in = this.process.getOutputStream()) {
			in.write(input);
		}
		catch (IOException ex) {
			// A program may exit without reading its input.
			logger.trace("An event handler did not read its input", ex);
		}
	}

}
