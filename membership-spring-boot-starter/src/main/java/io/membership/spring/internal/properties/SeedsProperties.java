package io.membership.spring.internal.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Ways to find members to join, besides the list of addresses.
 *
 * @param dns Comma-separated list of host names, each with or without a port. The member
 * joins all addresses that they resolve to, and resolves them again at each attempt.
 * Suitable for a Kubernetes headless service.
 * @param srv Comma-separated list of names with SRV records. The member joins the hosts
 * and ports of the records.
 * @param nameServers Comma-separated list of name servers for dns and srv, as host or
 * host:port. Defaults to the system's name servers.
 * @param file File with one address per line, or a comma-separated list. The member reads
 * it again at each attempt, so another process can keep it up to date.
 * @param beans Whether the member also joins the members that SeedProvider beans of the
 * application find. Set it to false where the application must stay alone, as the test
 * starter does in tests.
 * @param jdbc Discovery through a table in the database of the application.
 * @param retry Attempts to reach seeds and lost members.
 */
public record SeedsProperties(@DefaultValue List<String> dns, @DefaultValue List<String> srv,
		@DefaultValue List<String> nameServers, @Nullable Path file, @DefaultValue("true") boolean beans,
		@DefaultValue Jdbc jdbc, @DefaultValue Retry retry) {

	/**
	 * Discovery through a table in the database of the application.
	 *
	 * @param enabled Whether the member writes its address into a table of the
	 * application's DataSource, and joins the addresses that it finds there.
	 * @param initializeSchema Databases in which the member creates the table if it is
	 * missing.
	 * @param schema Location of the SQL script that creates the table.
	 * @param platform Platform that replaces the placeholder in the location of the
	 * script. Detected by default.
	 * @param tableName Name of the table. All clusters can share one table.
	 * @param expiry Time after which the row of a crashed member expires, by the clock of
	 * the database. Each member refreshes its row after a third of this time. An expired
	 * row is still tried, and is deleted after an hour.
	 */
	public record Jdbc(@DefaultValue("false") boolean enabled,
			@DefaultValue("embedded") InitializeSchema initializeSchema,
			@DefaultValue("classpath:io/membership/jdbc/schema-@@platform@@.sql") String schema,
			@Nullable String platform, @DefaultValue("MEMBERSHIP_SEEDS") String tableName,
			@DefaultValue("60s") Duration expiry) {

	}

	/** Databases in which the table is created. */
	public enum InitializeSchema {

		/** In an in-memory database only. */
		EMBEDDED,

		/** In every database. */
		ALWAYS,

		/** In none. */
		NEVER

	}

	/**
	 * Attempts to reach seeds and lost members.
	 *
	 * @param enabled Whether the member keeps trying seeds and lost members for as long
	 * as it runs. Without it, a member that starts first stays alone, and a partition
	 * that lasts longer than gossip.to-the-dead-time may never heal.
	 * @param initialDelay Delay after the first join that reached no member. It doubles
	 * only once in the first 30 seconds, and then up to max-delay, with jitter. Lower it
	 * to join sooner when all members start at the same time; each attempt costs DNS
	 * lookups and connections.
	 * @param maxDelay Maximum delay between attempts while no member has been reached.
	 * Lower it to join sooner after a long outage of the seeds; raise it to reduce the
	 * load on DNS.
	 * @param interval Time between attempts to reach seeds once the member has joined,
	 * with jitter. Lost members are tried every few seconds regardless. Each attempt
	 * resolves the seeds again.
	 */
	public record Retry(@DefaultValue("true") boolean enabled, @DefaultValue("1s") Duration initialDelay,
			@DefaultValue("60s") Duration maxDelay, @Nullable Duration interval) {

	}

}
