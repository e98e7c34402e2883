package io.membership.testing;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The time series of a module's meters. A test causes a condition and watches the series
 * move, and finally checks that it has left none out.
 */
public final class WatchedSeries {

	private final Map<String, DoubleSupplier> series = new TreeMap<>();

	private final Set<String> changedSeries = new TreeSet<>();

	private final BiConsumer<String, BooleanSupplier> waiter;

	/**
	 * Creates an empty set of series.
	 * @param waiter waits for a described condition, in real or simulated time
	 */
	public WatchedSeries(BiConsumer<String, BooleanSupplier> waiter) {
		this.waiter = waiter;
	}

	/**
	 * Adds a series. Its ID is the meter's name without {@code membership.}, followed by
	 * a colon and the value of each tag.
	 * @param meter the name of the meter
	 * @param tagValues the values of its tags
	 * @param value reads the series
	 */
	public void add(String meter, Stream<String> tagValues, DoubleSupplier value) {
		this.series.put(id(meter, tagValues), value);
	}

	/**
	 * Returns the ID of a series.
	 * @param meter the name of the meter
	 * @param tagValues the values of its tags
	 * @return an ID such as {@code members:alive}
	 */
	public static String id(String meter, Stream<String> tagValues) {
		return Stream.concat(Stream.of(meter.substring("membership.".length())), tagValues)
			.collect(Collectors.joining(":"));
	}

	/**
	 * Returns the current value of a series.
	 * @param id the ID of the series
	 */
	public double value(String id) {
		return Objects.requireNonNull(this.series.get(id), () -> id + " is not one of " + this.series.keySet())
			.getAsDouble();
	}

	/**
	 * Causes a condition, and waits until each series in turn exceeds its earlier value.
	 * @param cause causes the condition
	 * @param ids the IDs of the series
	 */
	public void assertRise(Runnable cause, String... ids) {
		assertMove(1, cause, ids);
	}

	/**
	 * Causes a condition, and waits until each series in turn is below its earlier value.
	 * @param cause causes the condition
	 * @param ids the IDs of the series
	 */
	public void assertFall(Runnable cause, String... ids) {
		assertMove(-1, cause, ids);
	}

	private void assertMove(int sign, Runnable cause, String... ids) {
		double[] before = Stream.of(ids).mapToDouble(this::value).toArray();
		cause.run();
		for (int i = 0; i < ids.length; i++) {
			String id = ids[i];
			double start = before[i];
			this.waiter.accept(id + " to " + ((sign > 0) ? "rise" : "fall") + " from " + start,
					() -> sign * (value(id) - start) > 0);
			this.changedSeries.add(id);
		}
	}

	/** Fails if there is a series that the test has not seen move. */
	public void assertAllMoved() {
		assertThat(this.changedSeries).as("the series that have a scenario")
			.isNotEmpty()
			.isEqualTo(this.series.keySet());
	}

}
