package org.flywaydb.core;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * A stand-in with the name of a migration tool, so that the default build does not need
 * the library. The tests in {@code src/testing/instances} use the real one.
 */
public record Flyway(AtomicInteger migrations) {

	public void migrate() {
		this.migrations.incrementAndGet();
	}

}
