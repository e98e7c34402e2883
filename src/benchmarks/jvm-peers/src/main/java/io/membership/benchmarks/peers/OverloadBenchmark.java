package io.membership.benchmarks.peers;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.QueryException;
import io.membership.testing.Eventually;
import io.membership.testing.SteadyLoad;
import io.membership.testing.SteadyLoad.Phase;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/**
 * Measures the capacity of {@link ClusterTemplate#ask}, its useful throughput above that
 * load, and how it recovers from overload and from a stall while 80% of the capacity is
 * still offered.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed call completes with false
public final class OverloadBenchmark {

	/** The default in a small cluster. */
	private static final Duration TIMEOUT = Duration.ofMillis(3200);

	/** The default of {@code membership.queries.max-concurrent-calls}. */
	private static final int CONCURRENT_CALLS = 100;

	private static final int SLOW_MILLIS = 200;

	private static final int VERY_SLOW_MILLIS = 2500;

	private static final int NORMAL_PERCENT = 80;

	private static final int RECOVERY_SECONDS = 10;

	private static final Note SMALL = Note.random(100);

	private static final Note LARGE = Note.random(2048);

	private static final Note VERY_LARGE = Note.random(900_000);

	private static final String CALLEE = Applications.name(1);

	private final AtomicLong answered = new AtomicLong();

	private final SteadyLoad load = new SteadyLoad(this::send);

	private final ClusterTemplate cluster;

	private final String kind;

	private OverloadBenchmark(ClusterTemplate cluster, String kind) {
		this.cluster = cluster;
		this.kind = kind;
	}

	/**
	 * Runs the benchmark.
	 * @param args the kinds of calls, and the loads in percent, each separated by spaces
	 * @throws Exception if an application does not start
	 */
	public static void main(String[] args) throws Exception {
		PrintStream table = System.out;
		System.setOut(System.err);
		ClusterTemplate cluster = start();
		if (Applications.INDEX > 0) {
			table.println();
			// until the caller exits
			System.in.read();
		}
		else {
			Process callee = Applications.fork(1);
			if (callee.getInputStream().read() < 0) {
				throw new IOException("The callee did not start");
			}
			for (String kind : args[0].split(" ", -1)) {
				OverloadBenchmark benchmark = new OverloadBenchmark(cluster, kind);
				Eventually.await("the first answer").until(() -> benchmark.call().join());
				double capacity = benchmark.capacity();
				for (String percent : args[1].split(" ", -1)) {
					table.println(benchmark.run(capacity, Integer.parseInt(percent), callee));
				}
			}
		}
		Runtime.getRuntime().halt(0);
	}

	private static ClusterTemplate start() {
		List<String> options = new ArrayList<>(List.of("--spring.main.web-application-type=none"));
		if ("1".equals(System.getenv("TLS"))) {
			options.addAll(Applications.TLS);
		}
		return Applications.run(Handlers.class, options).getBean(ClusterTemplate.class);
	}

	/** Overloads the callee, or stalls it if the percentage is the normal one. */
	private String run(double capacity, int percent, Process callee) throws IOException, InterruptedException {
		double normalRate = capacity * NORMAL_PERCENT / 100;
		this.load.offer(normalRate, 5);
		Phase before = this.load.offer(normalRate, 5);
		this.load.offer(normalRate, 3);
		boolean stall = percent == NORMAL_PERCENT;
		int seconds = stall ? 5 : 20;
		if (stall) {
			signal(callee, "STOP");
		}
		else {
			// until the queues have filled
			this.load.offer(capacity * percent / 100, 10);
		}
		Phase during = this.load.offer(capacity * percent / 100, seconds);
		if (stall) {
			signal(callee, "CONT");
		}
		this.load.offer(normalRate, RECOVERY_SECONDS);
		Phase after = this.load.offer(normalRate, 5);
		this.load.offer(normalRate, 4);
		return String.format(Locale.ROOT, "| %d | %s | %.0f | %.0f %%%s | %.0f %% | %s | %s | %.1f |",
				Applications.ROUND_TRIP_MILLIS, this.kind, capacity, 100.0 * during.sent() / seconds / capacity,
				stall ? ", stalled" : "", 100.0 * during.arrived() / seconds / capacity, before, after,
				ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
	}

	private static void signal(Process process, String name) throws IOException, InterruptedException {
		if (new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor() != 0) {
			throw new IOException("Could not send SIG" + name + " to the callee");
		}
	}

	private double capacity() throws InterruptedException {
		return switch (this.kind) {
			case "slow" -> CONCURRENT_CALLS * 1000.0 / SLOW_MILLIS;
			case "very-slow" -> CONCURRENT_CALLS * 1000.0 / VERY_SLOW_MILLIS;
			default -> measureCapacity();
		};
	}

	/** Returns the best throughput of three numbers of concurrent callers. */
	private double measureCapacity() throws InterruptedException {
		int step = this.kind.equals("small") ? 32 + 4 * Applications.ROUND_TRIP_MILLIS : 16;
		Semaphore callers = new Semaphore(0);
		double best = 0;
		for (int i = 0; i < 3; i++) {
			callers.release(step);
			callRepeatedly(callers, (i == 0) ? 5 : 1);
			best = Math.max(best, callRepeatedly(callers, 2));
		}
		callers.acquire(3 * step);
		return best;
	}

	private double callRepeatedly(Semaphore callers, int seconds) throws InterruptedException {
		long before = this.answered.get();
		long start = System.nanoTime();
		while (secondsSince(start) < seconds) {
			if (callers.tryAcquire(1, TimeUnit.MILLISECONDS)) {
				call().thenRun(callers::release);
			}
		}
		return (this.answered.get() - before) / secondsSince(start);
	}

	private void send(int number) {
		call().thenAccept((useful) -> {
			if (useful) {
				this.load.arrived(number);
			}
		});
	}

	/** Completes with whether the correct answer has arrived in time. */
	private CompletableFuture<Boolean> call() {
		long start = System.nanoTime();
		Note expected = note("large-answer");
		try {
			return this.cluster.ask(CALLEE, this.kind)
				.payload(note("large-request"))
				.timeout(TIMEOUT)
				.answerAsync(Note.class)
				.handle((answer, failure) -> {
					boolean useful = expected.equals(answer) && System.nanoTime() - start <= TIMEOUT.toNanos();
					this.answered.addAndGet(useful ? 1 : 0);
					return useful;
				});
		}
		catch (QueryException ex) {
			return CompletableFuture.completedFuture(false);
		}
	}

	/** Returns the payload of the direction that is large in the given kind of call. */
	private Note note(String largeKind) {
		if (this.kind.equals("very-large")) {
			return VERY_LARGE;
		}
		return this.kind.equals(largeKind) ? LARGE : SMALL;
	}

	private static double secondsSince(long startNanos) {
		return (System.nanoTime() - startNanos) / 1e9;
	}

	@EnableAutoConfiguration
	static class Handlers {

		@OnQuery("small")
		Note small(Note note) {
			return note;
		}

		@OnQuery("slow")
		Note slow(Note note) throws InterruptedException {
			TimeUnit.MILLISECONDS.sleep(SLOW_MILLIS);
			return note;
		}

		@OnQuery("very-slow")
		Note verySlow(Note note) throws InterruptedException {
			TimeUnit.MILLISECONDS.sleep(VERY_SLOW_MILLIS);
			return note;
		}

		@OnQuery("large-answer")
		Note largeAnswer(Note note) {
			return LARGE;
		}

		@OnQuery("very-large")
		Note veryLarge(Note note) {
			return note;
		}

		@OnQuery("large-request")
		Note largeRequest(Note note) {
			return SMALL;
		}

	}

}
