package io.membership.benchmarks.peers;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Carries out the steps of the {@link MapBenchmark} in one process. */
final class MapMember {

	static final int MEMBERS = 3;

	private static final long TIMEOUT_SECONDS = 120;

	private static final long POLL_NANOS = 1_000_000;

	/** This library and its peer. */
	private final List<MapLibrary> libraries = List.of(new MembershipMaps(), new HazelcastMaps());

	private final BlockingQueue<Long> delays = new LinkedBlockingQueue<>();

	MapLibrary library(int side) {
		return this.libraries.get(side);
	}

	/** Runs a step, and returns its measurement, or zero if it has none. */
	long run(Step step, int side, int argument) throws InterruptedException {
		MapLibrary library = library(side);
		switch (step) {
			case START -> library.start();
			case STOP -> library.stop();
			case SETTLE -> await("a settled cluster", () -> library.isSettled(argument));
			case OPEN -> library.open("map-" + argument);
			case AWAIT_ENTRIES -> await(argument + " entries", () -> library.size() == argument);
			case LISTEN -> library.listen((flag) -> this.delays.add(System.nanoTime() - flag.writtenNanos()));
			case NEXT_DELAY -> {
				Long delay = this.delays.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
				if (delay == null) {
					throw new IllegalStateException("A write has not arrived");
				}
				return delay;
			}
			case HEAP -> {
				System.gc();
				return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
			}
		}
		return 0;
	}

	private static void await(String what, BooleanSupplier condition) {
		long start = System.nanoTime();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
				throw new IllegalStateException("Member " + Applications.INDEX + " has waited in vain for " + what);
			}
			LockSupport.parkNanos(POLL_NANOS);
		}
	}

	enum Step {

		START, STOP, SETTLE, OPEN, AWAIT_ENTRIES, LISTEN, NEXT_DELAY, HEAP

	}

}
