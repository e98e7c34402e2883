package io.membership.jobs.internal.guard;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A lease that the test grants and revokes. */
final class TestLease implements Lease {

	final AtomicInteger permits = new AtomicInteger();

	volatile boolean held;

	volatile boolean caughtUp = true;

	private final String name;

	private final Map<String, Instant> history;

	TestLease(String name, Map<String, Instant> history) {
		this.name = name;
		this.history = history;
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public boolean isHeld() {
		return this.held;
	}

	@Override
	public boolean isVacant() {
		return !this.held;
	}

	@Override
	public Optional<Permit> tryAcquire() {
		if (!this.held) {
			return Optional.empty();
		}
		this.permits.incrementAndGet();
		return Optional.of(new Permit() {

			@Override
			public boolean isValid() {
				return isHeld();
			}

			@Override
			public void close() {
				TestLease.this.permits.decrementAndGet();
			}

		});
	}

	@Override
	public void recordRun(String task, Instant time) {
		this.history.merge(task, time, (one, other) -> one.isAfter(other) ? one : other);
	}

	@Override
	public Optional<Instant> lastRun(String task) {
		return Optional.ofNullable(this.history.get(task));
	}

	@Override
	public boolean knowsLastRuns() {
		return this.caughtUp;
	}

}
