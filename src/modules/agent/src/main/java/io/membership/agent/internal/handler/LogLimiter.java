package io.membership.agent.internal.handler;

import java.time.Duration;

import io.membership.internal.SafeText;
import io.membership.internal.runtime.RateLimit;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Warns once a minute, and logs at DEBUG in between. Thread-safe. */
final class LogLimiter {

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(1));

	void log(Logger logger, String message, String script, String reason) {
		boolean warn = this.warningRateLimit.tryAcquire(System.nanoTime());
		logger.atLevel(warn ? Level.WARN : Level.DEBUG).log("{}: {}: {}", message, script, SafeText.of(reason));
	}

}
