package io.membership.leadership.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import io.membership.testing.PostgresServer;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.VirtualHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs Spring Integration's leader election on the voters and on PostgreSQL in the same
 * three processes, and subjects the leader of each to the same faults. A member counts as
 * leader from its grant to its revocation, also while it is paused.
 */
@Tag("slow")
@RequiresVirtualNetwork
class LockRegistryBesideJdbcTests {

	private static final Pattern CHANGE = Pattern.compile("INITIATOR (\\w+) (granted|revoked) (-?\\d+)");

	private static final String SCHEMA = """
			CREATE TABLE int_lock (lock_key CHAR(36), region VARCHAR(100), client_id CHAR(36),
			created_date TIMESTAMP, expired_after TIMESTAMP, PRIMARY KEY (lock_key, region))""";

	private static final Path REPORT = Path.of("target", "locks-beside-jdbc.txt");

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	Path directory;

	private VotersOnHosts hosts;

	@Test
	@Timeout(value = 15, unit = TimeUnit.MINUTES)
	void theVotersNeverHaveTwoLeadersForLongerThanPostgres() throws Throwable {
		withMembers(() -> {
			compare("a pause of 8 s", (member) -> pause(member, 8));
			compare("a pause of 15 s", (member) -> pause(member, 15));
			compare("a partition of 15 s", this::isolate);
		});
	}

	@Test
	@Timeout(value = 15, unit = TimeUnit.MINUTES)
	void aLeaderKeepsItsLockUnderInterruptsAndLoadAndHandsOverAtShutdown() throws Throwable {
		withMembers(() -> {
			String leader = leader(LockProgram.VOTERS);
			List<Change> before = changes(LockProgram.VOTERS);
			report("%s interrupts", run(leader, "interrupt"));
			report("Lock and unlock: %s", run(leader, "rate"));
			assertThat(changes(LockProgram.VOTERS)).isEqualTo(before);
			aLeaderThatIsTerminatedHandsOver();
		});
	}

	private void withMembers(Executable scenario) throws Throwable {
		try (VotersOnHosts created = new VotersOnHosts(this.directory, 0, "--test.directory=" + this.directory,
				"--spring.main.sources=" + LockProgram.class.getName(),
				"--membership.leadership.lock-registry.enabled=true")) {
			this.hosts = created;
			VirtualHost database = created.network().host("database").connect("eth0", "lan", "10.20.30.100/24");
			try (PostgresServer postgres = new PostgresServer(database, "10.20.30.100")) {
				database.run("psql", postgres.jdbcUrl().substring("jdbc:".length()), "-c", SCHEMA);
				Files.writeString(this.directory.resolve("url"), postgres.jdbcUrl());
				created.start();
				scenario.execute();
			}
		}
	}

	private void compare(String name, Fault fault) throws Exception {
		long ours = overlap(LockProgram.VOTERS, fault);
		long theirs = overlap(LockProgram.JDBC, fault);
		report("Two leaders after %s: %d ms on the voters, %d ms on PostgreSQL", name, ours, theirs);
		// the former leader needs a moment to run again after a pause
		assertThat(ours).as(name).isLessThanOrEqualTo((theirs > 0) ? theirs + 500 : 0);
	}

	/** Returns for how many milliseconds a fault causes two leaders. */
	private long overlap(String role, Fault fault) throws Exception {
		String leader = leader(role);
		long begin = System.nanoTime();
		fault.apply(leader);
		Thread.sleep(8000);
		leader(role);
		long nanos = 0;
		int leaders = 0;
		long previous = 0;
		for (Change change : changes(role)) {
			nanos += (leaders > 1 && change.time() > begin) ? change.time() - previous : 0;
			leaders += change.granted() ? 1 : -1;
			previous = change.time();
		}
		return nanos / 1_000_000;
	}

	private void pause(String member, int seconds) throws InterruptedException {
		this.hosts.process(member).signal("-STOP");
		Thread.sleep(seconds * 1000L);
		this.hosts.process(member).signal("-CONT");
	}

	private void isolate(String member) throws Exception {
		List<VirtualHost> part = List.of(this.hosts.host(member));
		this.hosts.network().split(part);
		long begin = System.nanoTime();
		Thread.sleep(2000);
		long millis = Long.parseLong(run(member, "deadline"));
		report("tryLock(100 ms) took %d ms in the minority", millis);
		assertThat(millis).isLessThan(1500);
		Thread.sleep(Math.max(0, 15_000 - (System.nanoTime() - begin) / 1_000_000));
		this.hosts.network().unite(part);
	}

	private void aLeaderThatIsTerminatedHandsOver() throws IOException {
		String leader = leader(LockProgram.VOTERS);
		long begin = System.nanoTime();
		this.hosts.process(leader).terminate();
		await("a successor").until(() -> leaders(LockProgram.VOTERS).stream().anyMatch((next) -> !next.equals(leader)));
		report("The next leader started %d ms after SIGTERM", (System.nanoTime() - begin) / 1_000_000);
		assertThat(leaders(LockProgram.VOTERS)).hasSize(1);
	}

	private String run(String member, String command) throws IOException {
		int start = this.hosts.process(member).log().length();
		String prefix = "RESULT " + command + " ";
		Files.createFile(this.directory.resolve(member + "." + command));
		await(command).until(() -> this.hosts.process(member).log().indexOf(prefix, start) >= 0);
		String log = this.hosts.process(member).log();
		String result = log.substring(log.indexOf(prefix, start) + prefix.length()).lines().findFirst().orElseThrow();
		assertThat(result).as(command).doesNotStartWith("failed");
		return result;
	}

	/** Appends a measurement to a file, because a test that passes shows no output. */
	private static void report(String format, Object... values) throws IOException {
		Files.writeString(REPORT, format.formatted(values) + "\n", StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
	}

	private String leader(String role) {
		return await("one leader on " + role).until(() -> leaders(role), (leaders) -> leaders.size() == 1).get(0);
	}

	private List<String> leaders(String role) {
		List<String> leaders = new ArrayList<>();
		for (Change change : changes(role)) {
			leaders.remove(change.member());
			if (change.granted()) {
				leaders.add(change.member());
			}
		}
		return leaders;
	}

	private List<Change> changes(String role) {
		return this.hosts.members()
			.stream()
			.flatMap((member) -> CHANGE.matcher(this.hosts.process(member).log())
				.results()
				.filter((found) -> found.group(1).equals(role))
				.map((found) -> new Change(member, "granted".equals(found.group(2)), Long.parseLong(found.group(3)))))
			.sorted(Comparator.comparingLong(Change::time))
			.toList();
	}

	private record Change(String member, boolean granted, long time) {
	}

	@FunctionalInterface
	private interface Fault {

		void apply(String member) throws Exception;

	}

}
