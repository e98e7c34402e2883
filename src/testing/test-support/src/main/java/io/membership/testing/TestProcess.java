package io.membership.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * A program that a test has started. Its output goes to a log file. It is ended when this
 * JVM ends, at the latest. If it ends unexpectedly, the next {@link Eventually wait} of
 * the test fails with the end of its log. Thread-safe.
 */
public final class TestProcess implements AutoCloseable {

	/** The developer's environment variables that would configure an application. */
	private static final Pattern APPLICATION_SETTING = Pattern
		.compile("(?i)(SPRING|SERVER|MANAGEMENT|LOGGING|MEMBERSHIP|GOSSIP|KUBERNETES)[_.].*|DEBUG|TRACE");

	private static final Set<TestProcess> startedProcesses = ConcurrentHashMap.newKeySet();

	static {
		Runtime.getRuntime()
			.addShutdownHook(new Thread(() -> startedProcesses.forEach((each) -> each.process.destroyForcibly())));
	}

	private final String name;

	private final Process process;

	private final Path log;

	/** Offset in the log file at which the output of this process begins. */
	private final int logStartOffset;

	private volatile BooleanSupplier exitAllowed = () -> false;

	private TestProcess(String name, ProcessBuilder builder, Path log) throws IOException {
		this.name = name;
		this.log = log.toAbsolutePath();
		this.logStartOffset = readLogFile().length();
		this.process = builder.start();
		startedProcesses.add(this);
	}

	/**
	 * Starts a program.
	 * @param name its name in messages
	 * @param log the file to which its output is appended
	 * @param command program and arguments
	 * @return the running program
	 */
	public static TestProcess start(String name, Path log, List<String> command) {
		return start(name, log, new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
	}

	/**
	 * Starts a program with which the test communicates through standard input and
	 * output. Only its standard error goes to the log.
	 * @param name its name in messages
	 * @param log the file to which its standard error is appended
	 * @param command program and arguments
	 * @return the running program
	 */
	public static TestProcess startInteractive(String name, Path log, List<String> command) {
		return start(name, log,
				new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())));
	}

	/**
	 * Creates an empty folder for logs. Programs append to their logs, so a reused folder
	 * would show a test the output of an earlier test or build.
	 * @param parent the name of the folder in {@code target} that holds the new one
	 * @return the new folder
	 * @throws IOException if it cannot be created
	 */
	public static Path newLogFolder(String parent) throws IOException {
		return Files.createTempDirectory(Files.createDirectories(Path.of("target", parent)), "run-");
	}

	private static TestProcess start(String name, Path log, ProcessBuilder builder) {
		builder.environment().keySet().removeIf(APPLICATION_SETTING.asMatchPredicate());
		// tests read the log, so the C library must not translate its error messages
		builder.environment().put("LANGUAGE", "en");
		try {
			return new TestProcess(name, builder, log);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Fails if a program that must keep running has ended.
	 * @throws AssertionError with the end of its log
	 */
	static void requireAllRunning() {
		startedProcesses.forEach(TestProcess::requireRunning);
	}

	/**
	 * Fails if the program must keep running but has ended.
	 * @throws AssertionError with the end of its log
	 */
	public void requireRunning() {
		if (!isAlive() && !this.exitAllowed.getAsBoolean()) {
			throw new AssertionError(this + " has ended with exit code " + this.process.exitValue()
					+ " while the test needs it. " + describeLog());
		}
	}

	/**
	 * Returns the running programs, and ended ones before {@link #removeExitedProcesses}.
	 */
	static List<TestProcess> recentProcesses() {
		return List.copyOf(startedProcesses);
	}

	/** Forgets the ended programs that were allowed to end. */
	static void removeExitedProcesses() {
		startedProcesses.removeIf((process) -> !process.isAlive() && process.exitAllowed.getAsBoolean());
	}

	/** Allows the program to end on its own. */
	public void allowExit() {
		allowExitIf(() -> true);
	}

	/**
	 * Allows the program to end on its own under a condition.
	 * @param condition evaluated after the end
	 */
	void allowExitIf(BooleanSupplier condition) {
		this.exitAllowed = condition;
	}

	/** Requires the program to keep running again. */
	void disallowExit() {
		allowExitIf(() -> false);
	}

	/** Returns whether the program is running. */
	public boolean isAlive() {
		return this.process.isAlive();
	}

	/** Returns the id of the process. */
	public long pid() {
		return this.process.pid();
	}

	/** Kills the program, as {@code kill -9} does, and waits for its end. */
	public void kill() {
		allowExit();
		List<ProcessHandle> children = this.process.descendants().toList();
		this.process.destroyForcibly();
		children.forEach(ProcessHandle::destroyForcibly);
		awaitExit();
		if (!children.isEmpty()) {
			Eventually.await("the end of the programs that " + this + " has started")
				.until(() -> children.stream().noneMatch(TestProcess::isRunning));
		}
	}

	/**
	 * Returns whether a process is running. Unlike {@link ProcessHandle#isAlive()}, this
	 * is false for a zombie, which remains forever in a container without an init
	 * process.
	 * @param program the process
	 */
	public static boolean isRunning(ProcessHandle program) {
		return program.isAlive() && program.info().command().isPresent();
	}

	/**
	 * Asks the program to end, as {@code kill} does. It may shut down gracefully.
	 */
	public void terminate() {
		allowExit();
		this.process.destroy();
	}

	/**
	 * Waits until the program has ended on its own.
	 * @return its exit code
	 */
	public int awaitExit() {
		allowExit();
		try {
			if (!this.process.waitFor(Eventually.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new AssertionError(this + " has not ended within " + Eventually.TIMEOUT + ". " + describeLog());
			}
			return this.process.exitValue();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Sends the program a signal.
	 * @param signal the signal as {@code kill} takes it, such as {@code -STOP}
	 */
	public void signal(String signal) {
		ProgramResult result = ProgramResult.of("kill", signal, Long.toString(pid()));
		if (!result.isSuccess()) {
			throw new IllegalStateException("kill " + signal + ": " + result.output());
		}
	}

	/**
	 * Returns the output of this run of the program.
	 * @return its log
	 */
	public String log() {
		return readLogFile().substring(this.logStartOffset);
	}

	/** Returns the writer for the standard input of an interactive program. */
	public Writer input() {
		return this.process.outputWriter(StandardCharsets.UTF_8);
	}

	/** Returns the reader for the standard output of an interactive program. */
	public BufferedReader output() {
		return this.process.inputReader(StandardCharsets.UTF_8);
	}

	/**
	 * Returns the end of the log, for the message of a failure.
	 * @return the last lines and the path of the log file
	 */
	public String describeLog() {
		return "The end of its log (" + this.log + "):\n" + LastLines.of(log());
	}

	/** Ends the program if it is still running. */
	@Override
	public void close() {
		kill();
	}

	@Override
	public String toString() {
		return "Process '" + this.name + "' (" + pid() + ")";
	}

	private String readLogFile() {
		try {
			return Files.exists(this.log) ? Files.readString(this.log, StandardCharsets.UTF_8) : "";
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
