package io.membership.spring.internal.jdbc;

import java.net.InetSocketAddress;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import io.membership.ConfigException;
import io.membership.MemberStatus;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.MergeDelegate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static io.membership.spring.internal.jdbc.JdbcMembers.address;
import static io.membership.spring.internal.jdbc.JdbcMembers.awaitCluster;
import static io.membership.spring.internal.jdbc.JdbcMembers.failures;
import static io.membership.spring.internal.jdbc.JdbcMembers.member;
import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What holds with every database. The pool of the members has auto-commit off. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class AbstractJdbcSeedsTests {

	static final String ALWAYS = "membership.seeds.jdbc.initialize-schema=always";

	static final SeedSchema SCHEMA = new SeedSchema("MEMBERSHIP_SEEDS",
			"classpath:io/membership/jdbc/schema-@@platform@@.sql", null, (url) -> true, new DefaultResourceLoader());

	JdbcMembers members;

	HikariDataSource pool;

	JdbcTemplate sql;

	abstract String url();

	abstract void stopDatabase();

	abstract void startDatabase();

	/** Returns the statement that moves a session to a time zone far from UTC. */
	abstract String setTimeZone();

	@BeforeEach
	void dropTable() {
		this.sql = new JdbcTemplate(new DriverManagerDataSource(url()));
		this.sql.execute("DROP TABLE IF EXISTS MEMBERSHIP_SEEDS");
		this.members = new JdbcMembers();
		this.pool = pool();
	}

	private HikariDataSource pool() {
		HikariDataSource created = new HikariDataSource();
		created.setJdbcUrl(url());
		created.setAutoCommit(false);
		created.setMinimumIdle(0);
		return created;
	}

	@AfterEach
	void stopMembers() {
		this.members.close();
		this.pool.close();
	}

	@Test
	@Tag("ci")
	void tenMembersThatStartConcurrentlyWithoutATableFormOneCluster() {
		List<AnnotationConfigApplicationContext> all = IntStream.range(0, 10)
			.mapToObj((i) -> this.members.create(this.pool, ALWAYS))
			.toList();
		all.stream()
			.map((context) -> CompletableFuture.runAsync(context::refresh, (task) -> new Thread(task).start()))
			.toList()
			.forEach(CompletableFuture::join);
		awaitCluster(all);
		eventually(() -> assertThat(rows())
			.containsExactlyInAnyOrderElementsOf(all.stream().map(JdbcMembers::address).toList()));
		all.get(0).close();
		eventually(() -> assertThat(rows()).hasSize(9));
	}

	/** Otherwise, two members could each read the table before the other has written. */
	@Test
	void aMemberOnLoopbackReadsTheTableOnlyAfterWritingItsRow() {
		AnnotationConfigApplicationContext context = this.members.start(this.pool, ALWAYS,
				"membership.seeds.retry.enabled=false");
		assertThat(member(context).diagnose().join().providers()).extracting(Diagnosis.Provider::seeds)
			.containsExactly(1);
	}

	@Test
	@Tag("ci")
	void theRowsOfCrashedMembersAreDeletedAfterAnHourAndThoseOfLiveMembersAreRefreshed() throws Exception {
		SeedTable crashed = new SeedTable(() -> this.pool, SCHEMA, "default");
		for (int i = 1; i <= 5; i++) {
			crashed.refreshRow("crashed-" + i, "127.0.0." + i + ":1", Duration.ofMillis(900).minusHours(1));
		}
		AnnotationConfigApplicationContext first = this.members.start(this.pool, ALWAYS,
				"membership.seeds.jdbc.expiry=3s");
		eventually(() -> assertThat(rows()).contains(address(first)));
		long expiry = expiryOf(address(first));
		AnnotationConfigApplicationContext second = this.members.start(this.pool, ALWAYS);
		awaitCluster(List.of(first, second));
		eventually(() -> assertThat(rows()).containsExactlyInAnyOrder(address(first), address(second)));
		eventually(() -> assertThat(expiryOf(address(first))).isGreaterThan(expiry));

		second.close();
		awaitCluster(List.of(first, this.members.start(this.pool, ALWAYS)));
	}

	@Test
	void aMemberReadsAllRowsOfItsClusterInAnyTimeZone() throws Exception {
		try (HikariDataSource elsewhere = pool()) {
			elsewhere.setConnectionInitSql(setTimeZone());
			elsewhere.setAutoCommit(true);
			List<SeedTable> tables = List.of(new SeedTable(() -> this.pool, SCHEMA, "orders"),
					new SeedTable(() -> elsewhere, SCHEMA, "orders"));
			new SeedTable(() -> this.pool, SCHEMA, "Orders").refreshRow("other", "10.0.0.9:1", Duration.ofMinutes(30));
			tables.get(0).refreshRow("a", "10.0.0.1:1", Duration.ofMinutes(30));
			tables.get(1).refreshRow("b", "10.0.0.2:1", Duration.ofMinutes(30));
			this.sql.update("INSERT INTO MEMBERSHIP_SEEDS VALUES ('orders', '10.0.0.3:1', 'expired', 1)");
			for (SeedTable table : tables) {
				assertThat(table.readRows().keySet())
					.containsExactlyInAnyOrder("10.0.0.1:1", "10.0.0.2:1", "10.0.0.3:1")
					.endsWith("10.0.0.3:1");
				assertThat(table.readRows().values()).containsExactly(false, false, true);
			}
		}
	}

	@Test
	void aMemberDoesNotDeleteTheRowOfItsSuccessorAtTheSameAddress() throws Exception {
		SeedTable table = new SeedTable(() -> this.pool, SCHEMA, "orders");
		table.refreshRow("old", "10.0.0.1:1", Duration.ofMinutes(30));
		table.refreshRow("new".repeat(1000), "10.0.0.1:1", Duration.ofMinutes(30));
		table.deleteRow("old", "10.0.0.1:1");
		assertThat(rows()).containsExactly("10.0.0.1:1");
	}

	@Test
	void aLiveMemberWithTheSameAddressIsReportedButAPredecessorIsNot() throws Exception {
		SeedTable other = new SeedTable(() -> this.pool, SCHEMA, "orders");
		other.refreshRow("crashed", "172.17.0.2:7946", Duration.ofMinutes(30));
		try (JdbcSeeds seeds = new JdbcSeeds(() -> this.pool, SCHEMA, "orders", Duration.ofMillis(300))) {
			seeds.announce("a", new InetSocketAddress("172.17.0.2", 7946));
			assertThat(seeds.seeds()).containsExactly("172.17.0.2:7946");
			assertThat(seeds.answers()).isEmpty();
			await("the report").until(() -> {
				other.refreshRow("b", "172.17.0.2:7946", Duration.ofMinutes(30));
				return seeds.answers().toString().contains("also advertises 172.17.0.2:7946");
			});
			eventually(() -> assertThat(seeds.answers()).isEmpty());
		}
	}

	@Test
	void aRecentlyExpiredRowIsKept() throws Exception {
		SeedTable table = new SeedTable(() -> this.pool, SCHEMA, "orders");
		table.refreshRow("a", "10.0.0.1:1", Duration.ofMinutes(-30));
		assertThat(table.readRows().keySet()).containsExactly("10.0.0.1:1");
	}

	@Test
	void anExpiredRowIsReportedAsSuchUnlessThisMemberCannotWriteEither() throws Exception {
		SeedTable table = new SeedTable(() -> this.pool, SCHEMA, "orders");
		table.refreshRow("crashed", "10.0.0.1:1", Duration.ofMinutes(-30));
		table.refreshRow("live", "10.0.0.2:1", Duration.ofMinutes(30));
		try (JdbcSeeds seeds = new JdbcSeeds(() -> this.pool, SCHEMA, "orders", Duration.ofMinutes(30))) {
			seeds.announce("a", new InetSocketAddress("10.0.0.3", 1));
			assertThat(seeds.seeds()).hasSize(3).filteredOn(seeds::isExpired).containsExactly("10.0.0.1:1");
			this.sql.execute("ALTER TABLE MEMBERSHIP_SEEDS ADD CONSTRAINT NO_B CHECK (MEMBER_NAME <> 'b')");
			seeds.announce("b", new InetSocketAddress("10.0.0.4", 1));
			assertThat(seeds.seeds()).contains("10.0.0.1:1").noneMatch(seeds::isExpired);
		}
	}

	@Test
	void theScriptCanRunWhenTheTableExists() throws Exception {
		try (Connection connection = this.sql.getDataSource().getConnection()) {
			SCHEMA.createTable(connection);
			SCHEMA.createTable(connection);
		}
		assertThat(rows()).isEmpty();
	}

	@Test
	void startupFailsWithoutTheTable() {
		assertThatThrownBy(() -> this.members.start(this.pool, "membership.seeds.jdbc.initialize-schema=never"))
			.rootCause()
			.isInstanceOf(ConfigException.class)
			.hasMessageContainingAll("MEMBERSHIP_SEEDS is unusable", "initialize-schema=always, or run classpath:");
	}

	@Test
	void startupFailsIfTheTableHasOtherColumns() {
		this.sql.execute("CREATE TABLE MEMBERSHIP_SEEDS (ID INT)");
		assertThatThrownBy(() -> this.members.start(this.pool, ALWAYS)).rootCause()
			.isInstanceOf(ConfigException.class)
			.hasMessageContaining("Check the columns");
	}

	@Test
	void aStoppedMemberCanBeAnnouncedAgain() {
		try (JdbcSeeds seeds = new JdbcSeeds(() -> this.pool, SCHEMA, "orders", Duration.ofMinutes(30))) {
			seeds.announce("a", new InetSocketAddress("10.0.0.1", 1));
			seeds.close();
			seeds.announce("a", new InetSocketAddress("10.0.0.2", 2));
			await("the new row").ignoreExceptions().until(() -> seeds.seeds().equals(List.of("10.0.0.2:2")));
			assertThat(rows()).hasSize(1);
		}
	}

	@Test
	@Tag("interop")
	void anOutageIsReportedAndOnlyDelaysTheJoinOfNewMembers(CapturedOutput output) {
		this.pool.setConnectionTimeout(250);
		List<AnnotationConfigApplicationContext> all = new ArrayList<>(
				List.of(this.members.start(this.pool, ALWAYS), this.members.start(this.pool, ALWAYS)));
		awaitCluster(all);
		stopDatabase();
		AnnotationConfigApplicationContext late;
		try {
			late = this.members.start(this.pool, ALWAYS, "membership.seeds.jdbc.expiry=3s");
			eventually(() -> assertThat(failures(all.get(0))).isPositive());
			eventually(() -> assertThat(output).contains("Cannot write the row of this member"));
			awaitCluster(all);
			assertThat(member(late).count(MemberStatus.ALIVE)).isOne();
		}
		finally {
			startDatabase();
		}
		all.add(late);
		awaitCluster(all);
		eventually(() -> assertThat(rows()).contains(address(late)));
	}

	/** The halves have never met, so nothing but the table can merge them. */
	@Test
	@Tag("ci")
	void theHalvesOfAPartitionMergeWhenItHeals() {
		AtomicBoolean healed = new AtomicBoolean();
		AtomicInteger refused = new AtomicInteger();
		List<AnnotationConfigApplicationContext> all = new ArrayList<>();
		for (String name : List.of("east-1", "east-2", "west-1", "west-2")) {
			AnnotationConfigApplicationContext context = this.members.create(this.pool, ALWAYS,
					"membership.node-name=" + name);
			context.registerBean(MergeDelegate.class,
					() -> (others) -> (healed.get()
							|| others.stream().allMatch((other) -> other.name().charAt(0) == name.charAt(0))) ? null
									: "partition " + refused.incrementAndGet());
			context.refresh();
			all.add(context);
		}
		awaitCluster(all.subList(0, 2));
		awaitCluster(all.subList(2, 4));
		await("an attempt across the partition").until(() -> refused.get() > 0);
		healed.set(true);
		awaitCluster(all);
	}

	private List<String> rows() {
		try {
			return this.sql.queryForList("SELECT ADDRESS FROM MEMBERSHIP_SEEDS", String.class);
		}
		catch (RuntimeException ex) {
			throw new AssertionError("The table cannot be read", ex);
		}
	}

	/** Returns 0 if there is no row. */
	private long expiryOf(String address) {
		return this.sql.queryForObject("SELECT COALESCE(MAX(EXPIRY_TIME), 0) FROM MEMBERSHIP_SEEDS WHERE ADDRESS = ?",
				Long.class, address);
	}

}
