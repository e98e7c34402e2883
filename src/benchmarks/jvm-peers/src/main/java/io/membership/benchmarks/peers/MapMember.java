package io.membership.benchmarks.peers;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import javax.management.JMException;

import io.membership.benchmarks.peers.MapLibrary.Flag;

/** Carries out the steps of the {@link MapBenchmark} in one process. */
final class MapMember {

	private static final long TIMEOUT_SECONDS = 120;

	private static final long POLL_NANOS = 10_000_000;

	/** This library and its peer. */
	private final List<MapLibrary> libraries = List.of(new MembershipMaps(), new HazelcastMaps());

	private final BlockingQueue<Long> delays = new LinkedBlockingQueue<>();

	MapLibrary library(int side) {
		return this.libraries.get(side);
	}

	/** Runs a step, and returns its measurement, or zero if it has none. */
	long run(Step step, int side, int argument) throws InterruptedException, IOException, JMException {
		MapLibrary library = library(side);
		switch (step) {
			case START -> library.start();
			case FORGET -> library.forget();
			case USE_KEY ->
				System.setProperty("membership.encryption.keys", Base64.getEncoder().encodeToString(new byte[32]));
			case STOP -> library.stop();
			case SETTLE -> await("a settled cluster", () -> library.isSettled(argument));
			case OPEN_RECORDS -> library.open("map-" + argument, Flag.class);
			case OPEN_STRINGS -> library.open("map-" + argument, String.class);
			case AWAIT_ENTRIES -> await(argument + " entries", () -> library.size() == argument);
			case LISTEN -> library.listen((flag) -> this.delays.add(System.nanoTime() - flag.writtenNanos()));
			case NEXT_DELAY -> {
				Long delay = this.delays.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
				if (delay == null) {
					throw new IllegalStateException("A write has not arrived");
				}
				return delay;
			}
			case CPU_TIME -> {
				return Usage.ofThisProcess(0).cpuNanos();
			}
			case ALLOCATED -> {
				return Usage.readAllocatedBytes();
			}
			case HEAP -> {
				System.gc();
				return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
			}
		}
		return 0;
	}

	static void await(String what, BooleanSupplier condition) {
		long start = System.nanoTime();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
				throw new IllegalStateException("Member " + Applications.INDEX + " has waited in vain for " + what);
			}
			LockSupport.parkNanos(POLL_NANOS);
		}
	}

	enum Step {

		START, FORGET, USE_KEY, STOP, SETTLE, OPEN_RECORDS, OPEN_STRINGS, AWAIT_ENTRIES, LISTEN, NEXT_DELAY, CPU_TIME,
		ALLOCATED, HEAP

	}

}
