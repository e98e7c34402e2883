package io.membership.benchmarks.peers;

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
import java.util.concurrent.locks.LockSupport;

import io.membership.benchmarks.Percentiles;
import io.membership.benchmarks.peers.AskBenchmark.Note;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.QueryException;
import io.membership.testing.Eventually;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/**
 * Measures the capacity of {@link ClusterTemplate#ask}, its useful throughput at twice
 * that load, and how soon calls succeed again.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed call completes with false
public final class OverloadBenchmark {

	/** The default in a small cluster. */
	private static final Duration TIMEOUT = Duration.ofMillis(3200);

	private static final int OVERLOAD_SECONDS = 30;

	private static final int RECOVERY_PROBES = 25;

	private static final Duration PROBE_INTERVAL = Duration.ofMillis(200);

	private static final Note SMALL = Note.random(100);

	private static final Note LARGE = Note.random(2048);

	private final AtomicLong answered = new AtomicLong();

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
			AskBenchmark.startCallee();
			for (String kind : args[2].split(" ", -1)) {
				OverloadBenchmark benchmark = new OverloadBenchmark(cluster, Integer.parseInt(args[1]), kind);
				Eventually.await("the first answer").until(() -> benchmark.call().join());
				table.println(benchmark.run());
			}
		}
		Runtime.getRuntime().halt(0);
	}

	private static ClusterTemplate start(String name, int index, String address) {
		List<String> options = new ArrayList<>(List.of("--spring.main.banner-mode=off", "--logging.level.root=warn",
				"--spring.main.web-application-type=none", "--membership.node-name=" + name,
				"--membership.bind-address=0.0.0.0", "--membership.advertise-address=" + address,
				"--membership.bind-port=" + TcpPeer.port(index),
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

	private String run() throws InterruptedException {
		double capacity = measureCapacity();
		double latency = measureLatencyMillis();
		long before = this.answered.get();
		double offered = offer(2 * capacity);
		double throughput = (this.answered.get() - before) / (double) OVERLOAD_SECONDS;
		return String.format(Locale.ROOT, "| %d | %s | %.1f | %.0f | %.0f | %.0f | %.0f %% | %s | %.1f |",
				this.roundTripMillis, this.kind, latency, capacity, offered, throughput, 100 * throughput / capacity,
				measureRecovery(), ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
	}

	/** Returns the best throughput of three numbers of concurrent callers. */
	private double measureCapacity() throws InterruptedException {
		int step = switch (this.kind) {
			case "small" -> 32 + 4 * this.roundTripMillis;
			case "slow" -> 50 + this.roundTripMillis / 4;
			default -> 16;
		};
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

	private double measureLatencyMillis() {
		double[] millis = new double[3];
		for (int i = 0; i < millis.length; i++) {
			long start = System.nanoTime();
			call().join();
			millis[i] = 1000 * secondsSince(start);
		}
		return Percentiles.of(millis).at(0.5);
	}

	/** Calls at a fixed rate regardless of the answers, and returns the actual rate. */
	private double offer(double rate) {
		long calls = 0;
		long start = System.nanoTime();
		while (secondsSince(start) < OVERLOAD_SECONDS) {
			if ((double) calls < rate * secondsSince(start)) {
				call();
				calls++;
			}
			else {
				LockSupport.parkNanos(500_000);
			}
		}
		return calls / secondsSince(start);
	}

	/** Returns the seconds after which every new call is answered within its timeout. */
	private String measureRecovery() throws InterruptedException {
		List<CompletableFuture<Boolean>> probes = new ArrayList<>();
		while (probes.size() < RECOVERY_PROBES) {
			probes.add(call());
			TimeUnit.NANOSECONDS.sleep(PROBE_INTERVAL.toNanos());
		}
		int first = probes.stream().map(CompletableFuture::join).toList().lastIndexOf(false) + 1;
		return ((first == RECOVERY_PROBES) ? "over " : "") + PROBE_INTERVAL.multipliedBy(first).toMillis() / 1000.0;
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
			TimeUnit.MILLISECONDS.sleep(200);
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
