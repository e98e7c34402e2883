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

import io.membership.benchmarks.peers.AskBenchmark.Note;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.QueryException;
import io.membership.testing.Eventually;
import io.membership.testing.SteadyLoad;
import io.membership.testing.SteadyLoad.Phase;

import org.springframework.boot.SpringApplication;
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

	private final AtomicLong answered = new AtomicLong();

	private final SteadyLoad load = new SteadyLoad(this::send);

	private final ClusterTemplate cluster;

	private final int roundTripMillis;

	private final String kind;

	private OverloadBenchmark(ClusterTemplate cluster, int roundTripMillis, String kind) {
		this.cluster = cluster;
		this.roundTripMillis = roundTripMillis;
		this.kind = kind;
	}

	/**
	 * Runs the benchmark.
	 * @param args the address at which the applications reach each other, its round trip
	 * in milliseconds, and the kinds of calls, separated by spaces
	 * @throws Exception if an application does not start
	 */
	public static void main(String[] args) throws Exception {
		// another peer brings native epoll, which the starter does not include
		System.setProperty("io.netty.transport.noNative", "true");
		PrintStream table = System.out;
		System.setOut(System.err);
		if (List.of(args).contains(AskBenchmark.CALLEE)) {
			start(AskBenchmark.CALLEE, 1, args[0]);
			table.println();
			// until the caller exits
			System.in.read();
		}
		else {
			ClusterTemplate cluster = start("caller", 0, args[0]);
			Process callee = AskBenchmark.startCallee();
			for (String kind : args[2].split(" ", -1)) {
				OverloadBenchmark benchmark = new OverloadBenchmark(cluster, Integer.parseInt(args[1]), kind);
				Eventually.await("the first answer").until(() -> benchmark.call().join());
				double capacity = benchmark.capacity();
				for (int percent : List.of(NORMAL_PERCENT, 125, 200)) {
					table.println(benchmark.run(capacity, percent, callee));
				}
			}
		}
		Runtime.getRuntime().halt(0);
	}

	private static ClusterTemplate start(String name, int index, String address) {
		List<String> options = new ArrayList<>(List.of("--spring.main.banner-mode=off", "--logging.level.root=warn",
				"--spring.main.web-application-type=none", "--membership.node-name=" + name,
				"--membership.encryption.required=false", "--membership.bind-address=0.0.0.0",
				"--membership.advertise-address=" + address, "--membership.bind-port=" + TcpPeer.port(index),
				"--membership.join=" + address + ":" + TcpPeer.port(0)));
		if ("1".equals(System.getenv("TLS"))) {
			String bundle = "--spring.ssl.bundle.pem.members.";
			String files = "=classpath:io/membership/testing/tls/";
			options.addAll(
					List.of("--membership.ssl.bundle=members", bundle + "keystore.certificate" + files + "member.pem",
							bundle + "keystore.private-key" + files + "member-key.pem",
							bundle + "truststore.certificate" + files + "ca.pem"));
		}
		return SpringApplication.run(Handlers.class, options.toArray(String[]::new)).getBean(ClusterTemplate.class);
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
				this.roundTripMillis, this.kind, capacity, 100.0 * during.sent() / seconds / capacity,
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
		int step = this.kind.equals("small") ? 32 + 4 * this.roundTripMillis : 16;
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
		Note expected = this.kind.equals("large-answer") ? LARGE : SMALL;
		try {
			return this.cluster.ask(AskBenchmark.CALLEE, this.kind)
				.payload(this.kind.equals("large-request") ? LARGE : SMALL)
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

		@OnQuery("large-request")
		Note largeRequest(Note note) {
			return SMALL;
		}

	}

}
