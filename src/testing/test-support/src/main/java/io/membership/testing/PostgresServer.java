package io.membership.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server from the Debian package {@code postgresql}, with a dedicated port
 * and a temporary directory. It accepts the user {@value #USER} without a password. Tag
 * tests that use it {@code interop} or {@code slow}.
 */
public final class PostgresServer implements AutoCloseable {

	/** Name of the database user, and of the system user if the tests run as root. */
	public static final String USER = "postgres";

	private static final boolean RUNNING_AS_ROOT = "root".equals(System.getProperty("user.name"));

	private final Path binDirectory = findBinDirectory();

	private final int port = Ports.reserve();

	private final @Nullable VirtualHost host;

	private final String address;

	private final Path directory;

	private @Nullable TestProcess process;

	/** Creates a database and starts its server on the loopback address. */
	public PostgresServer() {
		this(null, "127.0.0.1");
	}

	/**
	 * Creates a database and starts its server.
	 * @param host the host of the server; {@code null} for this machine
	 * @param address the address to listen on
	 */
	public PostgresServer(@Nullable VirtualHost host, String address) {
		this.host = host;
		this.address = address;
		try {
			this.directory = Files.createTempDirectory("membership-postgres");
			if (RUNNING_AS_ROOT) {
				VirtualNetwork.runCommand(List.of("chown", USER, this.directory.toString()));
			}
			VirtualNetwork.runCommand(buildCommand("initdb", "--no-sync", "--auth=trust", "--username=" + USER,
					"--locale=C", "--encoding=UTF8"));
			Files.writeString(this.directory.resolve("data/pg_hba.conf"), "host all all samenet trust\n",
					StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		start();
	}

	/**
	 * Returns the JDBC URL.
	 * @return the URL, which includes the user
	 */
	public String jdbcUrl() {
		return "jdbc:postgresql://" + this.address + ":" + this.port + "/postgres?user=" + USER;
	}

	/** Starts the server again after {@link #stop()}, with the same data and port. */
	public void start() {
		List<String> command = buildCommand("postgres", "-h", this.address, "-p", Integer.toString(this.port), "-k",
				"");
		Path log = this.directory.resolve("postgres.log");
		TestProcess started = (this.host != null) ? this.host.start(log, command)
				: TestProcess.start("postgres", log, command);
		this.process = started;
		Eventually.await("the start of PostgreSQL").until(() -> started.log().contains("ready to accept connections"));
	}

	/** Disconnects all clients and stops the server. */
	public void stop() {
		TestProcess running = this.process;
		this.process = null;
		if (running != null && running.isAlive()) {
			running.allowExit();
			running.signal("-INT");
			running.awaitExit();
		}
	}

	/** Stops the server and deletes its data. */
	@Override
	public void close() {
		stop();
		VirtualNetwork.runCommand(List.of("rm", "-rf", this.directory.toString()));
	}

	/** PostgreSQL refuses to run as root. */
	private List<String> buildCommand(String program, String... arguments) {
		List<String> command = new ArrayList<>(List.of("env", "--chdir=" + this.directory));
		if (RUNNING_AS_ROOT) {
			command.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups"));
		}
		command.addAll(List.of(this.binDirectory.resolve(program).toString(), "-D", "data"));
		command.addAll(List.of(arguments));
		return command;
	}

	private static Path findBinDirectory() {
		File[] versions = new File("/usr/lib/postgresql").listFiles();
		return Stream.of((versions != null) ? versions : new File[0])
			.map((version) -> version.toPath().resolve("bin"))
			.filter((bin) -> Files.isExecutable(bin.resolve("initdb")))
			.max(Comparator.naturalOrder())
			.orElseThrow(() -> new IllegalStateException("This test needs the Debian package postgresql"));
	}

}
