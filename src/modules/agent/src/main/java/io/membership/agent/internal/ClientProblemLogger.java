package io.membership.agent.internal;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.Addresses;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs client errors. Each kind is logged as a warning at most once a minute across all
 * clients, and at DEBUG in between. Thread-safe.
 */
final class ClientProblemLogger {

	static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

	private static final Logger logger = LoggerFactory.getLogger(ClientProblemLogger.class);

	private final Map<String, RateLimit> rateLimitsByProblem = new ConcurrentHashMap<>();

	/**
	 * Logs a problem.
	 * @param client the address of the client
	 * @param problem the problem; a constant, because each text has its own limit
	 */
	void log(SocketAddress client, String problem) {
		log(client, problem, "");
	}

	/**
	 * Logs a problem with details.
	 * @param client the address of the client
	 * @param problem the problem; a constant, because each text has its own limit
	 * @param details more about it, escaped here
	 */
	void log(SocketAddress client, String problem, String details) {
		RateLimit limit = this.rateLimitsByProblem.computeIfAbsent(problem, (text) -> new RateLimit(WARNING_INTERVAL));
		boolean warn = limit.tryAcquire(System.nanoTime());
		long suppressed = warn ? limit.takeSuppressed() : 0;
		logger.atLevel(warn ? Level.WARN : Level.DEBUG)
			.log("RPC client {} {}{}{}", Addresses.format(client), problem,
					details.isEmpty() ? "" : ": " + SafeText.of(details),
					(suppressed > 0) ? " (" + suppressed + " more times since the last warning)" : "");
	}

}
