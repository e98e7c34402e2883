package io.membership.catalog;

import java.time.Instant;

/**
 * The latest result of a check. Immutable.
 *
 * @param id identifies the check within its service
 * @param status the result
 * @param output a short human-readable description
 * @param since when the status last changed, by the local wall clock
 * @since 0.1.0
 */
public record CheckResult(String id, HealthStatus status, String output, Instant since) {

}
