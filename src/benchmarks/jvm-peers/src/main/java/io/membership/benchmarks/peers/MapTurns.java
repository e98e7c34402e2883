package io.membership.benchmarks.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

import io.membership.benchmarks.Percentiles;

/**
 * The measurements of both libraries in the {@link MapBenchmark}.
 *
 * @param <T> the result of one turn
 * @param sides the turns of this library, and those of its peer
 */
record MapTurns<T>(List<List<T>> sides) {

	interface Turn<T> {

		T measure(int side) throws Exception;

	}

	/** Lets the libraries take turns, and alternates which one goes first. */
	static <T> MapTurns<T> measure(int pairs, Turn<T> turn) throws Exception {
		List<List<T>> sides = List.of(new ArrayList<>(), new ArrayList<>());
		for (int pair = 0; pair < pairs; pair++) {
			for (int side : List.of(pair % 2, 1 - pair % 2)) {
				T result = turn.measure(side);
				System.err.println(((side == 0) ? "# ours " : "# peer ") + result);
				sides.get(side).add(result);
			}
		}
		return new MapTurns<>(sides);
	}

	double median(int side, ToDoubleFunction<T> figure) {
		return Percentiles.of(this.sides.get(side).stream().mapToDouble(figure).toArray()).at(0.5);
	}

	/** Formats our median and that of the peer. */
	String cell(String format, ToDoubleFunction<T> figure) {
		return String.format(Locale.ROOT, format + " / " + format, median(0, figure), median(1, figure));
	}

}
