package io.membership.benchmarks.peers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

import javax.management.JMException;

import io.membership.benchmarks.Percentiles;
import io.membership.benchmarks.peers.CostApplication.Security;

/**
 * Compares the CPU time and the allocation of a message with those of JGroups and HTTP,
 * and prints the rows of a Markdown table. This library and its peer take turns in the
 * same JVMs, so that both meet the same heap, compilers and machine.
 */
public final class CostBenchmark {

	/** A row is warm when the JIT compilers use less than this share of the CPU time. */
	private static final int WARM_PERCENT = 5;

	private final List<Process> others = new ArrayList<>();

	private final CostApplication application;

	/** The number of broadcasts that each other member must have received. */
	private long broadcasts;

	private CostBenchmark(CostApplication application) {
		this.application = application;
	}

	/**
	 * Runs the benchmark.
	 * @param args the number of pairs, the average limit of a row's warm-up in seconds,
	 * the setup, and the rows; see {@code run-cost.sh}
	 * @throws Exception if an application does not start, or a message is lost
	 */
	public static void main(String[] args) throws Exception {
		System.setProperty("java.net.preferIPv4Stack", "true");
		PrintStream out = System.out;
		System.setOut(System.err);
		// the threads of the libraries would keep the JVM running
		Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
			thread.getThreadGroup().uncaughtException(thread, failure);
			Runtime.getRuntime().halt(1);
		});
		Setup setup = Setup.valueOf(args[2].toUpperCase(Locale.ROOT));
		List<String> names = List.of(args).subList(3, args.length);
		boolean broadcast = names.stream().anyMatch(CostRow::isBroadcast);
		CostApplication application = new CostApplication(setup.security);
		if (broadcast) {
			application.subscribe();
		}
		if (Applications.INDEX > 0) {
			reportUsage(application, out);
		}
		else {
			List<CostRow> rows = names.stream().map((name) -> CostRow.parse(name, application)).toList();
			CostBenchmark benchmark = new CostBenchmark(application);
			benchmark.formCluster(broadcast ? setup.members : 2);
			Usage atStart = benchmark.awaitUsage();
			benchmark.warmUp(rows, Long.parseLong(args[1]) * rows.size());
			for (CostRow row : rows) {
				List<Pair> pairs = benchmark.measure(row, Integer.parseInt(args[0]));
				out.println(format(row, setup, pairs, benchmark.awaitUsage().since(atStart).suspicions()));
			}
		}
		Runtime.getRuntime().halt(0);
	}

	/** Answers each line of member 0 once that many broadcasts have arrived. */
	private static void reportUsage(CostApplication application, PrintStream out) throws Exception {
		BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String count = in.readLine(); count != null; count = in.readLine()) {
			application.awaitReceived(Long.parseLong(count));
			out.println(Usage.ofThisProcess(application.suspicions()).toLine());
		}
	}

	private void formCluster(int members) throws Exception {
		for (int index = 1; index < members; index++) {
			this.others.add(Applications.fork(index));
			// one at a time: a JGroups member whose join times out forms its own group
			awaitUsage();
		}
		for (int attempt = 0; !this.application.knows(members); attempt++) {
			if (attempt == 600) {
				throw new IllegalStateException("The members did not find each other: " + this.application.views());
			}
			TimeUnit.MILLISECONDS.sleep(100);
		}
	}

	/** Rotates through the rows, so that no row invalidates compiled code later. */
	private void warmUp(List<CostRow> rows, long seconds) throws Exception {
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
		for (CostRow row : rows) {
			pair(row, true);
		}
		Queue<CostRow> cold = new ArrayDeque<>(rows);
		while (!cold.isEmpty() && System.nanoTime() - end < 0) {
			CostRow row = cold.remove();
			if (measure(row, 2).stream().anyMatch((pair) -> pair.compilerPercent() >= WARM_PERCENT)) {
				cold.add(row);
			}
		}
	}

	private List<Pair> measure(CostRow row, int count) throws Exception {
		List<Pair> pairs = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			pairs.add(pair(row, i % 2 == 0));
		}
		return pairs;
	}

	private Pair pair(CostRow row, boolean oursFirst) throws Exception {
		Turn first = turn(row, oursFirst ? row.ours() : row.peer());
		Turn second = turn(row, oursFirst ? row.peer() : row.ours());
		return oursFirst ? new Pair(first, second) : new Pair(second, first);
	}

	private Turn turn(CostRow row, Load load) throws Exception {
		Usage before = awaitUsage();
		long start = System.nanoTime();
		Load.Result result = load.run();
		this.broadcasts += row.broadcast() ? result.messages() : 0;
		Usage used = awaitUsage().since(before);
		return new Turn(result, used,
				row.broadcast() ? result.messages() * 1e9 / (System.nanoTime() - start) : result.callsPerSecond());
	}

	/**
	 * Waits until all broadcasts have arrived, and returns the usage of all processes.
	 */
	private Usage awaitUsage() throws IOException, JMException {
		for (Process other : this.others) {
			other.outputWriter().append(this.broadcasts + "\n").flush();
		}
		Usage sum = new Usage(0, 0, 0, 0);
		for (Process other : this.others) {
			String line = other.inputReader().readLine();
			if (line == null) {
				throw new IOException("Another member has exited");
			}
			sum = sum.plus(Usage.parse(line));
		}
		return sum.plus(Usage.ofThisProcess(this.application.suspicions()));
	}

	private static String format(CostRow row, Setup setup, List<Pair> pairs, long suspicions) {
		Percentiles ratios = percentiles(pairs, (pair) -> pair.ours().cpuMicros() / pair.peer().cpuMicros());
		long failed = pairs.stream().mapToLong((pair) -> pair.ours().result().failed()).sum();
		return String.format(Locale.ROOT, "| %s%s%s | %.2f (%.2f to %.2f) | %s | %s | %s | %s | %.0f%% | %d |",
				row.label(), setup.label, (failed > 0) ? " (" + failed + " of our calls failed)" : "", ratios.at(0.5),
				ratios.at(0), ratios.at(1), medians(pairs, Turn::cpuMicros), medians(pairs, Turn::allocatedKilobytes),
				medians(pairs, Turn::perSecond), row.broadcast() ? "" : medians(pairs, Turn::callMillis),
				percentiles(pairs, Pair::compilerPercent).at(0.5), suspicions);
	}

	private static String medians(List<Pair> pairs, ToDoubleFunction<Turn> metric) {
		return round(percentiles(pairs, (pair) -> metric.applyAsDouble(pair.ours())).at(0.5)) + " / "
				+ round(percentiles(pairs, (pair) -> metric.applyAsDouble(pair.peer())).at(0.5));
	}

	private static <T> Percentiles percentiles(List<T> values, ToDoubleFunction<T> metric) {
		return Percentiles.of(values.stream().mapToDouble(metric).toArray());
	}

	/** Rounds to three significant digits. */
	private static String round(double value) {
		if (!Double.isFinite(value) || value < 0) {
			return "none";
		}
		BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(3));
		return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
	}

	private enum Setup {

		PLAIN("", Security.NONE, 3), KEY(", with a key", Security.KEY, 3), TLS(", with TLS", Security.TLS, 3),
		TEN(", ten members", Security.NONE, 10), DISTANT(", round trip of 250 ms", Security.NONE, 2);

		private final String label;

		private final Security security;

		private final int members;

		Setup(String label, Security security, int members) {
			this.label = label;
			this.security = security;
			this.members = members;
		}

	}

	private record Turn(Load.Result result, Usage used, double perSecond) {

		double cpuMicros() {
			return this.used.cpuNanos() / 1e3 / this.result.messages();
		}

		double allocatedKilobytes() {
			return this.used.allocatedBytes() / 1e3 / this.result.messages();
		}

		double callMillis() {
			return percentiles(this.result.callMillis(), Double::doubleValue).at(0.5);
		}

	}

	private record Pair(Turn ours, Turn peer) {

		double compilerPercent() {
			return this.ours.used().plus(this.peer.used()).compilerPercent();
		}

	}

}
