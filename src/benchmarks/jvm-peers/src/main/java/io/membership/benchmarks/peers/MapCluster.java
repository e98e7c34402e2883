package io.membership.benchmarks.peers;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import io.membership.benchmarks.peers.MapMember.Step;

/**
 * The three JVMs of the {@link MapBenchmark}, each with a member of both libraries. Side
 * 0 is this library. Member 0 writes, and controls the others through their standard
 * input.
 */
final class MapCluster {

	static final int MEMBERS = 3;

	/** Hazelcast's {@code put} waits for a round trip, so one thread would limit it. */
	private static final int WRITERS = Integer.getInteger("writers", 16);

	private final MapMember local = new MapMember();

	private final List<Process> others = new ArrayList<>();

	private int mapNumber;

	/** Runs the steps that member 0 sends, until its process ends. */
	void serve(PrintStream out) throws Exception {
		BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = in.readLine(); line != null; line = in.readLine()) {
			String[] words = line.split(" ", -1);
			out.println(this.local.run(Step.valueOf(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2])));
		}
	}

	void start() throws Exception {
		for (int member = 1; member < MEMBERS; member++) {
			this.others.add(Applications.fork(member));
		}
		for (int side = 0; side < 2; side++) {
			runOnAll(Step.START, side, 0);
		}
	}

	MapLibrary library(int side) {
		return this.local.library(side);
	}

	/**
	 * Replaces the map of a library with an empty one.
	 * @param open the step that opens it
	 * @return the argument of that step
	 */
	int openNewMap(int side, Step open) throws Exception {
		// A newcomer to Hazelcast receives all maps, so an earlier one would delay it.
		library(side).destroy();
		if (side == 0) {
			// Our maps share one size limit, and end only with their members.
			runOnAll(Step.STOP, side, 0);
			runOnAll(Step.START, side, 0);
		}
		runOnAll(Step.SETTLE, side, MEMBERS);
		runOnAll(open, side, ++this.mapNumber);
		return this.mapNumber;
	}

	/** Calls the writer with each number below the count, from several threads. */
	static void write(int count, IntConsumer writer) throws InterruptedException {
		List<Thread> threads = IntStream.range(0, WRITERS).mapToObj((first) -> new Thread(() -> {
			for (int number = first; number < count; number += WRITERS) {
				writer.accept(number);
			}
		})).toList();
		threads.forEach(Thread::start);
		for (Thread thread : threads) {
			thread.join();
		}
	}

	static String key(int number) {
		return "flag-" + number;
	}

	/** Runs a step on one member after the other, and returns the largest result. */
	long runOnAll(Step step, int side, int argument) throws Exception {
		long largest = 0;
		for (int member = 0; member < MEMBERS; member++) {
			largest = Math.max(largest, run(member, step, side, argument));
		}
		return largest;
	}

	long run(int member, Step step, int side, int argument) throws Exception {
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

}
