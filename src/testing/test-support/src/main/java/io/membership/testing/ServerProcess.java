package io.membership.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A server in a separate process. If it cannot start because another program has taken
 * one of its ports, it is started again with other ports. Not thread-safe.
 */
public abstract class ServerProcess implements AutoCloseable {

	private static final int MAX_START_ATTEMPTS = 5;

	private final String name;

	private final Path folder;

	private @Nullable TestProcess process;

	/**
	 * Creates a server that is not started yet.
	 * @param folder the folder of its files
	 * @param name its name, which is the prefix of its file names
	 */
	protected ServerProcess(Path folder, String name) {
		this.folder = folder;
		this.name = name;
	}

	/**
	 * Returns the command that starts the server on its current ports.
	 * @return program and arguments
	 */
	protected abstract List<String> command();

	/**
	 * Returns whether the server answers.
	 * @return whether it is ready
	 */
	protected abstract boolean isReady();

	/**
	 * Forgets the ports, so the server reserves others.
	 * @return whether the server can use other ports
	 */
	protected abstract boolean tryResetPorts();

	/**
	 * Replaces the suppliers among the values of a configuration.
	 * @param config the configuration
	 * @return a copy with the values that they supply now
	 */
	protected static Map<String, Object> resolveSuppliers(Map<String, Object> config) {
		Map<String, Object> present = new LinkedHashMap<>(config);
		present.replaceAll((name, value) -> (value instanceof Supplier<?> later) ? later.get() : value);
		return present;
	}

	/** Starts or restarts the server, and waits until it is ready. */
	public final void start() {
		launch();
		awaitReady();
	}

	/** Starts or restarts the server with the same ports and files. */
	public final void launch() {
		TestProcess launched = TestProcess.start(this.name, file("log"), command());
		launched.allowExitIf(
				() -> reportsPortInUse(launched.log().toLowerCase(Locale.ROOT)) || reportsKnownCrash(launched.log()));
		this.process = launched;
	}

	/**
	 * Recognizes a known startup bug of a third-party server, which is then started
	 * again.
	 * @param log the output of one start
	 * @return whether that bug has ended the server
	 */
	protected boolean reportsKnownCrash(String log) {
		return false;
	}

	private static boolean reportsPortInUse(String log) {
		return log.contains("address already in use") || log.contains("was already in use");
	}

	/** Waits until the server is ready. */
	public final void awaitReady() {
		for (int starts = 1;; starts++) {
			Eventually.await(this.name + " to be ready").until(() -> !process().isAlive() || isReady());
			if (process().isAlive()) {
				process().disallowExit();
				return;
			}
			process().requireRunning();
			// its log, which says so, may soon be gone
			process().allowExit();
			boolean crashed = reportsKnownCrash(process().log());
			if (starts == MAX_START_ATTEMPTS || !(crashed || tryResetPorts())) {
				throw new AssertionError(process() + (crashed ? " keeps crashing. " : " cannot bind its port. ")
						+ process().describeLog());
			}
			launch();
		}
	}

	/** Kills the server, as {@code kill -9} does. */
	public final void kill() {
		process().kill();
	}

	/** Ends the server if it is running. */
	@Override
	public final void close() {
		if (this.process != null) {
			this.process.close();
		}
	}

	/** Returns its name. */
	public final String name() {
		return this.name;
	}

	/**
	 * Returns a file of the server. Files survive a restart of the server.
	 * @param suffix the end of the file's name
	 */
	public final Path file(String suffix) {
		return this.folder.resolve(this.name + "." + suffix).toAbsolutePath();
	}

	/**
	 * Returns the text of a file of the server.
	 * @param suffix the end of the file's name
	 * @return the text, empty if the file does not exist
	 */
	public final String readFile(String suffix) {
		try {
			return Files.exists(file(suffix)) ? Files.readString(file(suffix)) : "";
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns the output of the server, over all its starts.
	 * @return the log
	 */
	public final String log() {
		return readFile("log");
	}

	/** Returns the process of the last start. */
	public final TestProcess process() {
		return Objects.requireNonNull(this.process, () -> this.name + " is not started");
	}

	/**
	 * Returns whether the server runs.
	 * @return whether its last process has not ended
	 */
	public final boolean isRunning() {
		return this.process != null && this.process.isAlive();
	}

	@Override
	public final String toString() {
		return this.name;
	}

}
