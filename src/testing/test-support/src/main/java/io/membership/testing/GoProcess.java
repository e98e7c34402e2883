package io.membership.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The process of a Go peer: its command line, its commands and replies, its events. A
 * command waits for its reply and fails with the peer's own error. Thread-safe.
 */
public final class GoProcess implements AutoCloseable {

	private static final AtomicLong PROCESS_COUNTER = new AtomicLong();

	private final String name;

	private final TestProcess process;

	private final Writer commandWriter;

	private final AtomicLong commandIds = new AtomicLong();

	private final Map<Long, CompletableFuture<Map<String, @Nullable Object>>> pendingReplies = new ConcurrentHashMap<>();

	private final List<GoEvent> events = new CopyOnWriteArrayList<>();

	private final CompletableFuture<InetSocketAddress> addressWhenReady = new CompletableFuture<>();

	private volatile @Nullable Throwable exitCause;

	private volatile boolean paused;

	private GoProcess(String name, TestProcess process) {
		this.name = name;
		this.process = process;
		this.commandWriter = process.input();
	}

	/**
	 * Starts a peer and waits until it can be joined.
	 * @param name its name
	 * @param arguments its command line
	 * @return the running process
	 */
	public static GoProcess start(String name, List<String> arguments) {
		Path log = GoPeerBinary.workFolder()
			.resolve(ProcessHandle.current().pid() + "-" + PROCESS_COUNTER.incrementAndGet() + "-" + name + ".log");
		GoProcess peer = new GoProcess(name, TestProcess.startInteractive(name, log, command(arguments)));
		Thread reader = new Thread(peer::readOutput, "go-peer-" + name);
		reader.setDaemon(true);
		reader.start();
		try {
			peer.await(peer.addressWhenReady, "its start");
			return peer;
		}
		catch (RuntimeException ex) {
			peer.close();
			throw ex;
		}
	}

	/**
	 * Returns the command that runs a peer.
	 * @param arguments its command line
	 * @return program and arguments
	 */
	public static List<String> command(List<String> arguments) {
		return Stream.concat(Stream.of(GoPeerBinary.path().toString()), arguments.stream()).toList();
	}

	/** Returns the address at which the peer can be joined. */
	public InetSocketAddress address() {
		return this.addressWhenReady.join();
	}

	/**
	 * Returns the calls of the peer's delegates so far.
	 * @return a live list, the oldest first
	 */
	public List<GoEvent> events() {
		return this.events;
	}

	/**
	 * Sends a command and waits for its reply.
	 * @param command the command
	 * @param fields its other fields
	 * @return the result
	 * @throws GoPeerException if memberlist answered with an error
	 */
	public @Nullable Object call(String command, Map<String, Object> fields) {
		long id = this.commandIds.incrementAndGet();
		Map<String, Object> line = new LinkedHashMap<>(fields);
		line.put("id", id);
		line.put("cmd", command);
		CompletableFuture<Map<String, @Nullable Object>> reply = new CompletableFuture<>();
		this.pendingReplies.put(id, reply);
		try {
			synchronized (this.commandWriter) {
				this.commandWriter.write(Json.write(line) + "\n");
				this.commandWriter.flush();
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException("peer " + this.name + " is gone", ex);
		}
		failRepliesIfExited();
		Map<String, @Nullable Object> answer = await(reply, command);
		if (answer.get("error") instanceof String error) {
			throw new GoPeerException(this.name, command, error);
		}
		return answer.get("result");
	}

	private <T> T await(CompletableFuture<T> future, String what) {
		try {
			return future.get(Eventually.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			throw new IllegalStateException(
					"peer " + this.name + " did not answer " + what + ". " + this.process.describeLog(), ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	private void readOutput() {
		Throwable cause = new IOException("the process ended");
		try (BufferedReader lines = this.process.output()) {
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				onOutputLine(Json.parseObject(line));
			}
		}
		catch (IOException | RuntimeException ex) {
			cause = ex;
		}
		this.exitCause = cause;
		this.addressWhenReady.completeExceptionally(cause);
		failRepliesIfExited();
	}

	/** Called after {@link #exitCause} is set, and by each later request. */
	private void failRepliesIfExited() {
		Throwable cause = this.exitCause;
		if (cause != null) {
			this.pendingReplies.values().forEach((reply) -> reply.completeExceptionally(cause));
		}
	}

	private void onOutputLine(Map<String, @Nullable Object> line) {
		if (line.get("reply") instanceof Long id) {
			CompletableFuture<Map<String, @Nullable Object>> reply = this.pendingReplies.remove(id);
			if (reply != null) {
				reply.complete(line);
			}
		}
		else if (line.containsKey("ready")) {
			this.addressWhenReady.complete(GoNode.parseAddress(Json.asObject(line.get("ready"))));
		}
		else {
			this.events.add(GoEvent.of(line));
		}
	}

	/** Returns memberlist's own log so far. */
	public String log() {
		return this.process.log();
	}

	/** Stops the process where it is, as a long pause of the machine does. */
	public void pause() {
		this.paused = true;
		this.process.signal("-STOP");
	}

	/** Resumes a paused process. */
	public void resume() {
		this.process.signal("-CONT");
		this.paused = false;
	}

	/** Kills the process, as {@code kill -9} does. */
	public void kill() {
		this.process.kill();
	}

	/** Closes the input, which ends the peer. */
	@Override
	public void close() {
		this.process.allowExit();
		if (this.paused && this.process.isAlive()) {
			resume();
		}
		try {
			this.commandWriter.close();
		}
		catch (IOException ex) {
			// It is gone already.
		}
		this.process.awaitExit();
	}

	/**
	 * Waits for the end of the process.
	 * @return zero if it ended by itself, 137 if it was killed
	 */
	public int exitCode() {
		return this.process.awaitExit();
	}

}
