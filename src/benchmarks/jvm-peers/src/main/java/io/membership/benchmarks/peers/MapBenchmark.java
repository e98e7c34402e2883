package io.membership.benchmarks.peers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

import io.membership.benchmarks.Percentiles;
import io.membership.benchmarks.peers.MapLibrary.Flag;
import io.membership.benchmarks.peers.MapMember.Step;

/**
 * Compares the replicated map with Hazelcast's, and prints the rows of a Markdown table.
 * Both libraries take turns in the same three JVMs. Member 0 writes, and controls the
 * others through their standard input.
 */
public final class MapBenchmark {

	/** Hazelcast's {@code put} waits for a round trip, so one thread would limit it. */
	private static final int WRITERS = Integer.getInteger("writers", 16);

	private static final int TIMED_WRITES = 300;

	private static final int WARM_UP_WRITES = 4000;

	private static final long WARM_UP_PAUSE_NANOS = 300_000;

	private static final int WARM_UP_ENTRIES = 100_000;

	private static final int NEWCOMER = MapMember.MEMBERS - 1;

	private final MapMember local = new MapMember();

	private final List<Process> others = new ArrayList<>();

	private int mapNumber;

	private MapBenchmark() {
	}

	/**
	 * Runs the benchmark.
	 * @param args the number of pairs, and the sizes of the map; see {@code run-map.sh}
	 * @throws Exception if a member does not start, or a write is lost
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
		MapBenchmark benchmark = new MapBenchmark();
		if (Applications.INDEX > 0) {
			benchmark.serve(out);
		}
		else {
			benchmark.formClusters();
			benchmark.measure(Integer.getInteger("warm-up", WARM_UP_ENTRIES), 1);
			for (String size : List.of(args).subList(1, args.length)) {
				int entries = Integer.parseInt(size);
				print(out, entries, benchmark.measure(entries, Integer.parseInt(args[0])));
			}
		}
		Runtime.getRuntime().halt(0);
	}

	private void serve(PrintStream out) throws Exception {
		BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = in.readLine(); line != null; line = in.readLine()) {
			String[] words = line.split(" ", -1);
			out.println(this.local.run(Step.valueOf(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2])));
		}
	}

	private void formClusters() throws Exception {
		for (int member = 1; member < MapMember.MEMBERS; member++) {
			this.others.add(Applications.fork(member));
		}
		for (int side = 0; side < 2; side++) {
			runOnAll(Step.START, side, 0);
		}
	}

	/** Returns the turns of this library, and those of its peer. */
	private List<List<Turn>> measure(int entries, int pairs) throws Exception {
		List<List<Turn>> turns = List.of(new ArrayList<>(), new ArrayList<>());
		for (int pair = 0; pair < pairs; pair++) {
			for (int side : List.of(pair % 2, 1 - pair % 2)) {
				Turn turn = turn(side, entries);
				System.err.println("# " + entries + ((side == 0) ? " ours " : " peer ") + turn);
				turns.get(side).add(turn);
			}
		}
		return turns;
	}

	private Turn turn(int side, int entries) throws Exception {
		if (side == 0) {
			// Our maps share one size limit, and end only with their members.
			runOnAll(Step.STOP, side, 0);
			runOnAll(Step.START, side, 0);
		}
		runOnAll(Step.SETTLE, side, MapMember.MEMBERS);
		runOnAll(Step.OPEN, side, ++this.mapNumber);
		long emptyHeap = run(1, Step.HEAP, side, 0);
		double writesPerSecond = entries * 1e9 / fill(side, entries);
		Percentiles delays = timeWrites(side);
		double heapPerEntry = (double) (run(1, Step.HEAP, side, 0) - emptyHeap) / entries;
		return new Turn(writesPerSecond, delays.at(0.5), delays.at(0.99), catchUp(side, entries) / 1e6, heapPerEntry);
	}

	/** Returns the nanoseconds until all members have all entries. */
	private long fill(int side, int entries) throws Exception {
		MapLibrary library = this.local.library(side);
		List<Thread> writers = IntStream.range(0, WRITERS).mapToObj((first) -> new Thread(() -> {
			for (int number = first; number < entries; number += WRITERS) {
				write(library, number);
			}
		})).toList();
		long start = System.nanoTime();
		writers.forEach(Thread::start);
		for (Thread writer : writers) {
			writer.join();
		}
		runOnAll(Step.AWAIT_ENTRIES, side, entries);
		return System.nanoTime() - start;
	}

	/** Returns the milliseconds from single writes until all listeners have them. */
	private Percentiles timeWrites(int side) throws Exception {
		// the fill is batched, so it leaves the path of a single write uncompiled
		for (int number = 0; number < WARM_UP_WRITES; number++) {
			write(this.local.library(side), number % TIMED_WRITES);
			LockSupport.parkNanos(WARM_UP_PAUSE_NANOS);
		}
		// lets the events of these writes end
		TimeUnit.MILLISECONDS.sleep(500);
		runOnAll(Step.LISTEN, side, 0);
		double[] delays = new double[TIMED_WRITES];
		for (int number = 0; number < TIMED_WRITES; number++) {
			write(this.local.library(side), number);
			// the commands would compete with the write for the processors
			TimeUnit.MILLISECONDS.sleep(3);
			delays[number] = runOnAll(Step.NEXT_DELAY, side, 0) / 1e6;
		}
		return Percentiles.of(delays);
	}

	/** Returns the nanoseconds from a member's start until it has all entries. */
	private long catchUp(int side, int entries) throws Exception {
		run(NEWCOMER, Step.STOP, side, 0);
		run(0, Step.SETTLE, side, MapMember.MEMBERS - 1);
		// includes the start, because Hazelcast transfers the map while it joins
		long start = System.nanoTime();
		run(NEWCOMER, Step.START, side, 0);
		run(NEWCOMER, Step.OPEN, side, this.mapNumber);
		run(NEWCOMER, Step.AWAIT_ENTRIES, side, entries);
		long nanos = System.nanoTime() - start;
		runOnAll(Step.SETTLE, side, MapMember.MEMBERS);
		return nanos;
	}

	private static void write(MapLibrary library, int number) {
		library.put("flag-" + number, new Flag("team-" + number % 100, number % 2 == 0, System.nanoTime()));
	}

	/** Runs a step on one member after the other, and returns the largest result. */
	private long runOnAll(Step step, int side, int argument) throws Exception {
		long largest = 0;
		for (int member = 0; member < MapMember.MEMBERS; member++) {
			largest = Math.max(largest, run(member, step, side, argument));
		}
		return largest;
	}

	private long run(int member, Step step, int side, int argument) throws IOException, InterruptedException {
		if (member == 0) {
			return this.local.run(step, side, argument);
		}
		Process process = this.others.get(member - 1);
		Writer commands = process.outputWriter(StandardCharsets.UTF_8);
		commands.write(step + " " + side + " " + argument + "\n");
		commands.flush();
		String result = process.inputReader(StandardCharsets.UTF_8).readLine();
		if (result == null) {
			throw new IllegalStateException("Member " + member + " has exited during " + step);
		}
		return Long.parseLong(result);
	}

	private static void print(PrintStream out, int entries, List<List<Turn>> turns) {
		out.println(String.format(Locale.ROOT, "| %,d | %s | %s | %s | %s | %s |", entries,
				cell("%,.0f", turns, Turn::writesPerSecond), cell("%.2f", turns, Turn::medianDelayMillis),
				cell("%.2f", turns, Turn::tailDelayMillis), cell("%,.0f", turns, Turn::catchUpMillis),
				cell("%,.0f", turns, Turn::heapPerEntry)));
	}

	private static String cell(String format, List<List<Turn>> turns, ToDoubleFunction<Turn> figure) {
		return String.join(" / ",
				turns.stream()
					.map((side) -> Percentiles.of(side.stream().mapToDouble(figure).toArray()).at(0.5))
					.map((median) -> String.format(Locale.ROOT, format, median))
					.toList());
	}

	private record Turn(double writesPerSecond, double medianDelayMillis, double tailDelayMillis, double catchUpMillis,
			double heapPerEntry) {
	}

}
