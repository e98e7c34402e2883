package io.membership.repository;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.DocumentExamples;
import io.membership.testing.PostgresServer;
import io.membership.testing.ProgramResult;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the database example of the leader election guide, as printed, in three processes.
 * Each fault occurs between the two writes of a run. Invoices have no unique key, so a
 * result that is committed twice appears as a second row.
 */
@RequiresVirtualNetwork
@RequiresProgram("psql")
@Tag("slow")
class InvoicingRecipeTests {

	/** Holds a run after its first write while the test has the order's advisory lock. */
	private static final String GATE = """
			CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql
				AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(NEW.order_id); RETURN NULL; END';
			CREATE TRIGGER gate AFTER INSERT ON invoices FOR EACH ROW EXECUTE FUNCTION gate();
			""";

	private final VirtualNetwork network = new VirtualNetwork();

	private final List<Instance> instances = new ArrayList<>();

	private Path folder;

	private VirtualHost databaseHost;

	private PostgresServer database;

	private int orders;

	@BeforeEach
	void start() throws IOException {
		this.folder = TestProcess.newLogFolder("invoicing");
		DocumentExamples.compile(DocumentExamples.all()
			.stream()
			.filter((example) -> example.getName().endsWith("/Invoicing.java"))
			.toList(), this.folder);
		this.databaseHost = this.network.addHost("database").connect("eth0", "lan", "10.20.30.9/24");
		this.database = new PostgresServer(this.databaseHost, "10.20.30.9");
		String guide = Files.readString(Path.of("../../docs/guides/leader-election.md"));
		sql(guide.split("```sql")[1].split("```")[0] + GATE);
		for (int i = 1; i <= 3; i++) {
			String ip = "10.20.30." + i;
			VirtualHost host = this.network.addHost("app" + i).connect("eth0", "lan", ip + "/24");
			this.instances.add(new Instance(this.folder, host, ip, this.database.jdbcUrl()));
		}
		this.instances.forEach(Instance::launch);
		this.instances.forEach(Instance::awaitReady);
	}

	@AfterEach
	void stop() {
		try (this.network) {
			this.instances.forEach(Instance::close);
			if (this.database != null) {
				this.database.close();
			}
		}
	}

	@Test
	void everyOrderIsInvoicedOnceThroughAnOutageAPartitionAPauseAndAKill() {
		for (Runnable fault : List.<Runnable>of(this::stopDatabase, this::partition, this::pause, this::kill)) {
			eventually(() -> assertThat(this.instances).allSatisfy((each) -> each.assertCandidates(3)));
			fault.run();
			addOrder();
			awaitOneInvoicePerOrder();
		}
	}

	private void stopDatabase() {
		HeldRun run = holdRun();
		this.database.stop();
		run.release();
		eventually(() -> assertThat(this.instances)
			.anyMatch((each) -> each.log().contains("CannotCreateTransactionException")));
		this.database.start();
	}

	private void partition() {
		HeldRun run = holdRun();
		Instance isolated = run.owner();
		for (Instance other : this.instances) {
			if (other != isolated) {
				other.dropPacketsFrom(isolated);
				isolated.dropPacketsFrom(other);
			}
		}
		overlapWithOtherSide(run, isolated);
		// both sides also start new runs after they have detected the partition
		eventually(() -> assertThat(this.instances)
			.allSatisfy((each) -> each.assertCandidates((each == isolated) ? 1 : 2)));
		overlapWithOtherSide(holdRun(), isolated);
		this.instances.forEach((each) -> each.host.run("nft", "delete table ip partition"));
	}

	private void overlapWithOtherSide(HeldRun first, Instance isolated) {
		HeldRun second = holdRun();
		assertThat(heldInstances()).as("instances in a run").hasSize(2).contains(isolated);
		first.release();
		second.release();
		awaitOneInvoicePerOrder();
	}

	private void pause() {
		HeldRun run = holdRun();
		TestProcess paused = run.owner().process();
		paused.signal("-STOP");
		addOrder();
		eventually(() -> assertThat(pendingOrders()).as("the next owner skips only the locked order")
			.containsExactly(Integer.toString(run.order())));
		// the transaction becomes idle, which starts its timeout
		run.release();
		awaitOneInvoicePerOrder();
		int logged = paused.log().length();
		paused.signal("-CONT");
		eventually(() -> assertThat(paused.log().substring(logged)).contains("error occurred in scheduled task"));
	}

	private void kill() {
		HeldRun run = holdRun();
		run.owner().kill();
		run.release();
	}

	/** Adds an order, and waits until one more instance is held at the gate. */
	private HeldRun holdRun() {
		List<Instance> before = heldInstances();
		int order = this.orders + 1;
		// psql keeps the lock while it waits for input
		TestProcess gate = this.databaseHost.start(this.folder.resolve("gate" + order + ".log"),
				psql("-c", "SELECT 'locked', pg_advisory_lock(" + order + ")", "-f", "-"));
		eventually(() -> assertThat(gate.log()).contains("locked|"));
		addOrder();
		Instance owner = await("a run for order " + order).until(
				() -> heldInstances().stream().filter((each) -> !before.contains(each)).findAny().orElse(null),
				Objects::nonNull);
		return new HeldRun(order, owner, gate);
	}

	private List<Instance> heldInstances() {
		List<String> clients = sql("SELECT client_addr FROM pg_stat_activity WHERE wait_event = 'advisory'");
		return this.instances.stream().filter((each) -> clients.contains(each.ip)).toList();
	}

	private void addOrder() {
		this.orders++;
		sql("INSERT INTO orders (id, amount) VALUES (" + this.orders + ", " + 10 * this.orders + ")");
	}

	private List<String> pendingOrders() {
		return sql("SELECT id FROM orders WHERE NOT invoiced");
	}

	private void awaitOneInvoicePerOrder() {
		await("all orders to be invoiced").until(() -> {
			assertThat(sql("SELECT id FROM orders WHERE invoiced <> (id IN (SELECT order_id FROM invoices))"))
				.as("half-committed orders")
				.isEmpty();
			return pendingOrders().isEmpty();
		});
		assertThat(sql("SELECT order_id, amount FROM invoices ORDER BY order_id")).as("invoices")
			.isEqualTo(IntStream.rangeClosed(1, this.orders).mapToObj((id) -> id + "|" + 10 * id).toList());
	}

	/** Uses psql, because this JVM cannot reach the virtual network. */
	private List<String> sql(String statements) {
		ProgramResult result = ProgramResult
			.of(this.databaseHost.command(psql("-c", statements)).toArray(String[]::new));
		assertThat(result.isSuccess()).as(result::output).isTrue();
		return result.output().lines().toList();
	}

	private List<String> psql(String... arguments) {
		List<String> command = new ArrayList<>(
				List.of("env", "LC_ALL=C", "psql", "-XAtq", "-d", this.database.jdbcUrl().substring("jdbc:".length())));
		command.addAll(List.of(arguments));
		return command;
	}

	private record HeldRun(int order, Instance owner, TestProcess gate) {

		void release() {
			this.gate.kill();
		}

	}

	private static final class Instance extends ApplicationProcess {

		private final VirtualHost host;

		private final String ip;

		Instance(Path folder, VirtualHost host, String ip, String jdbcUrl) {
			super(folder, host.name(), InvoicingApplication.class.getName(),
					System.getProperty("java.class.path") + File.pathSeparator + folder,
					Map.of("spring.main.web-application-type", "none", "spring.datasource.url", jdbcUrl,
							"membership.node-name", host.name(), "membership.bind-address", ip, "membership.bind-port",
							7946, "membership.join", "10.20.30.1,10.20.30.2,10.20.30.3"));
			this.host = host;
			this.ip = ip;
		}

		@Override
		protected List<String> launcher() {
			return this.host.command(List.of());
		}

		/** Unlike {@link VirtualNetwork#partition}, leaves the database reachable. */
		void dropPacketsFrom(Instance other) {
			this.host.run("nft",
					"add table ip partition; add chain ip partition in { type filter hook input priority 0; }; "
							+ "add rule ip partition in ip saddr " + other.ip + " drop");
		}

		void assertCandidates(int count) {
			assertThat(log().lines().filter((line) -> line.startsWith(InvoicingApplication.CANDIDATES))).as(name())
				.last()
				.isEqualTo(InvoicingApplication.CANDIDATES + count);
		}

	}

}
