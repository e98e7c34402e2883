package io.membership.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A MariaDB server from the Debian package {@code mariadb-server-core}, with a dedicated
 * port and a temporary directory. It accepts any user without a password. Tag tests that
 * use it {@code interop} or {@code slow}.
 */
public final class MariaDbServer implements AutoCloseable {

	private static final Path PROGRAM = Path.of("/usr/sbin/mariadbd");

	private final int port = Ports.reserve();

	private final Path directory;

	private @Nullable TestProcess process;

	/** Creates a database and starts its server on the loopback address. */
	public MariaDbServer() {
		if (!Files.isExecutable(PROGRAM)) {
			throw new IllegalStateException("This test needs the Debian package mariadb-server-core");
		}
		try {
			this.directory = Files.createTempDirectory("membership-mariadb");
			// without grant tables, a directory is all that a database needs
			Files.createDirectories(this.directory.resolve("data/test"));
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
		return "jdbc:mariadb://127.0.0.1:" + this.port + "/test?user=test";
	}

	/** Starts the server again after {@link #stop()}, with the same data and port. */
	public void start() {
		TestProcess started = TestProcess.start("mariadb", this.directory.resolve("mariadb.log"),
				List.of(PROGRAM.toString(), "--no-defaults", "--user=" + System.getProperty("user.name"),
						"--datadir=" + this.directory.resolve("data"), "--socket=" + this.directory.resolve("socket"),
						"--bind-address=127.0.0.1", "--port=" + this.port, "--skip-grant-tables", "--skip-name-resolve",
						"--innodb-log-file-size=8M", "--innodb-use-native-aio=0",
						"--innodb-flush-log-at-trx-commit=2"));
		this.process = started;
		Eventually.await("the start of MariaDB").until(() -> started.log().contains("ready for connections"));
	}

	/** Disconnects all clients and stops the server. */
	public void stop() {
		TestProcess running = this.process;
		this.process = null;
		if (running != null && running.isAlive()) {
			running.allowExit();
			running.terminate();
			running.awaitExit();
		}
	}

	/** Stops the server and deletes its data. */
	@Override
	public void close() {
		stop();
		VirtualNetwork.runCommand(List.of("rm", "-rf", this.directory.toString()));
	}

}
