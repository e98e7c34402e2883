package io.membership.spring.internal.jdbc;

import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.membership.Addresses;
import io.membership.ConfigException;
import io.membership.gossip.Diagnosis;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.Futures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Finds seeds in a table in which each member keeps its address, as JGroups' JDBC_PING
 * does. One daemon thread does all database work, in order. It takes at most one
 * connection, is outside the application's transactions, and is the only thread that a
 * slow database can block.
 */
public final class JdbcSeeds implements AnnouncingSeedProvider {

	private static final Logger logger = LoggerFactory.getLogger(JdbcSeeds.class);

	/** Shorter than the member's timeout for a provider. */
	private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

	/** Lets the row be deleted before the application closes its pool. */
	private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

	/** How long startup waits to learn whether the table is usable. */
	private static final Duration FIRST_WRITE_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

	private final SeedTable table;

	private final String description;

	private final Duration rowTimeToLive;

	private final ScheduledThreadPoolExecutor worker;

	private final AtomicLong failureCount = new AtomicLong();

	private volatile boolean lastWriteFailed;

	/** The finding that another member has this one's address, or else empty. */
	private volatile List<Diagnosis.Provider> sharedAddress = List.of();

	private volatile Map<String, Boolean> expiredByAddress = Map.of();

	private @Nullable Announcement announcement;

	/**
	 * A read that has timed out. The next lookup waits for it instead of queuing another
	 * one behind it.
	 */
	private volatile @Nullable Future<Map<String, Boolean>> pendingRead;

	/**
	 * Creates the provider, without accessing the database.
	 * @param dataSource supplies the database
	 * @param schema the table
	 * @param cluster separates the rows of this cluster from those of others
	 * @param rowTimeToLive how long a row is valid; it is refreshed after a third of this
	 * time
	 */
	public JdbcSeeds(Supplier<DataSource> dataSource, SeedSchema schema, String cluster, Duration rowTimeToLive) {
		this.table = new SeedTable(dataSource, schema, cluster);
		this.description = "table " + schema.tableName();
		this.rowTimeToLive = rowTimeToLive;
		CustomizableThreadFactory threads = new CustomizableThreadFactory("membership-jdbc-");
		threads.setDaemon(true);
		this.worker = new ScheduledThreadPoolExecutor(1, threads);
		// The executor is never shut down, because the member can be started again. Let
		// its thread exit when it is idle instead.
		this.worker.setKeepAliveTime(1, TimeUnit.SECONDS);
		this.worker.allowCoreThreadTimeOut(true);
		this.worker.setRemoveOnCancelPolicy(true);
	}

	@Override
	public List<String> seeds() throws Exception {
		Future<Map<String, Boolean>> pending = this.pendingRead;
		Future<Map<String, Boolean>> read = (pending != null) ? pending : this.worker.submit(this.table::readRows);
		this.pendingRead = null;
		try {
			Map<String, Boolean> rows = read.get(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
			this.expiredByAddress = rows;
			return new ArrayList<>(rows.keySet());
		}
		catch (TimeoutException ex) {
			this.pendingRead = read;
			throw new SQLTimeoutException("The database did not answer within " + READ_TIMEOUT.toSeconds() + " s", ex);
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof Exception cause) ? cause : ex;
		}
	}

	/** While this member cannot write its row, the others probably cannot either. */
	@Override
	public boolean isExpired(String seed) {
		return !this.lastWriteFailed && this.expiredByAddress.getOrDefault(seed, false);
	}

	@Override
	public String description() {
		return this.description;
	}

	@Override
	public List<Diagnosis.Provider> answers() {
		return this.sharedAddress;
	}

	@Override
	public long backgroundFailures() {
		return this.failureCount.get();
	}

	/**
	 * Writes the row of the member. An unavailable database is retried in the background.
	 * @throws ConfigException if the database responds and the table is unusable
	 */
	@Override
	public void announce(String name, InetSocketAddress advertised) {
		Announcement own = new Announcement(name, Addresses.formatWithoutScope(advertised));
		synchronized (this) {
			withdrawAnnouncement();
			this.announcement = own;
		}
		Exception failure = Futures
			.withTimeout(CompletableFuture.supplyAsync(() -> refreshRowAndReschedule(own), this.worker),
					FIRST_WRITE_TIMEOUT)
			.exceptionally((timeout) -> null)
			.join();
		if (failure instanceof SQLException ex && SeedTable.UNUSABLE_TABLE_SQL_STATE.equals(ex.getSQLState())) {
			withdrawAnnouncement();
			throw new ConfigException("seeds.jdbc.enabled",
					"it is true, but the " + this.description + " is unusable, so members cannot find each other.",
					String.valueOf(ex.getMessage()));
		}
	}

	private synchronized void scheduleRefresh(Announcement own, Duration delay) {
		if (this.announcement == own) {
			own.nextRefresh = this.worker.schedule(() -> refreshRowAndReschedule(own), delay.toMillis(),
					TimeUnit.MILLISECONDS);
		}
	}

	/** Writes the row and schedules the next write. Returns the failure, if any. */
	private @Nullable Exception refreshRowAndReschedule(Announcement own) {
		Duration interval = this.rowTimeToLive.dividedBy(3);
		try {
			// Before the first write, the row may be that of a crashed predecessor.
			reportSharedAddress(own.address, own.written && this.table.hasOtherMemberAt(own.name, own.address));
			this.table.refreshRow(own.name, own.address, this.rowTimeToLive);
			own.written = true;
			if (this.lastWriteFailed) {
				logger.info("Wrote the address of this member to the {} after earlier failures", this.description);
			}
			this.lastWriteFailed = false;
			return null;
		}
		catch (SQLException | RuntimeException ex) {
			reportFailure("write", "New members may not find it until a retry succeeds", ex);
			return ex;
		}
		finally {
			scheduleRefresh(own,
					(this.lastWriteFailed && RETRY_DELAY.compareTo(interval) < 0) ? RETRY_DELAY : interval);
		}
	}

	private void reportSharedAddress(String address, boolean shared) {
		if (!shared) {
			this.sharedAddress = List.of();
			return;
		}
		String problem = "another member also advertises " + address
				+ ", so they cannot reach each other. Set membership.advertise-address to the address of the host";
		if (this.sharedAddress.isEmpty()) {
			logger.warn("According to the {}, {}", this.description, problem);
		}
		this.failureCount.incrementAndGet();
		this.sharedAddress = List
			.of(new Diagnosis.Provider(this.description, 0, new Diagnosis.Attempt(Instant.now(), problem)));
	}

	private void reportFailure(String action, String consequence, Exception ex) {
		if (!this.lastWriteFailed) {
			logger.warn("Cannot {} the row of this member in the {}. {}: {}", action, this.description, consequence,
					ex.toString().replaceAll("\\p{Cntrl}+", " "));
		}
		logger.debug("Cannot {} the row of this member", action, ex);
		this.lastWriteFailed = true;
		this.failureCount.incrementAndGet();
	}

	@Override
	public void close() {
		Future<?> deleted = withdrawAnnouncement();
		if (deleted == null || this.lastWriteFailed) {
			return;
		}
		try {
			deleted.get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			reportFailure("delete", "It will expire", ex);
		}
	}

	private synchronized @Nullable Future<?> withdrawAnnouncement() {
		Announcement own = this.announcement;
		if (own == null) {
			return null;
		}
		this.announcement = null;
		if (own.nextRefresh != null) {
			own.nextRefresh.cancel(false);
		}
		return this.worker.submit(() -> {
			try {
				this.table.deleteRow(own.name, own.address);
			}
			catch (SQLException | RuntimeException ex) {
				reportFailure("delete", "It will expire", ex);
			}
		});
	}

	/** The row of one run of the member. */
	private static final class Announcement {

		private final String name;

		private final String address;

		private @Nullable Future<?> nextRefresh;

		private boolean written;

		private Announcement(String name, String address) {
			this.name = name;
			this.address = address;
		}

	}

}
