package io.membership.catalog.internal.local;

import java.util.function.Consumer;

import io.membership.catalog.CheckDefinition;
import io.membership.catalog.HealthStatus;

/**
 * Runs HTTP and TCP checks. Called off the event loop; must not block on the target.
 */
@FunctionalInterface
public interface CheckProbe {

	record Result(HealthStatus status, String output) {
	}

	/**
	 * Runs a check.
	 * @param check an HTTP or a TCP check
	 * @param found called once, on any thread
	 */
	void probe(CheckDefinition check, Consumer<Result> found);

	/** Fails pending and later checks, and releases their sockets. Does not block. */
	default void close() {
	}

}
