package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** How long clusters took to recover, by kind of fault and size of the cluster. */
final class Report {

	private static final String LEGEND = """

			Recovery times with the `lan` profile, in seconds of virtual time from the end of
			the fault: median / 99th percentile / maximum. 0 means that the fault had no effect.
			""";

	private static final List<String> SIZES = List.of("3-8", "9-20", "21-60");

	/** Times in seconds by what was awaited, kind and size. */
	private final Map<String, Map<String, Map<String, List<Double>>>> times = new TreeMap<>();

	private long falseFailures;

	synchronized void falseFailure() {
		this.falseFailures++;
	}

	/** See {@link FalseFailures}. */
	synchronized long falseFailures() {
		return this.falseFailures;
	}

	/** Adds a time, if the scenario uses the {@code lan} profile. */
	synchronized void add(String what, String kind, Scenario scenario, Duration time) {
		if (scenario.settings().preset() == Settings.Preset.LAN) {
			this.times.computeIfAbsent(what, (key) -> new TreeMap<>())
				.computeIfAbsent(kind, (key) -> new TreeMap<>())
				.computeIfAbsent(scenario.sizeClass(), (key) -> new ArrayList<>())
				.add(time.toMillis() / 1000.0);
		}
	}

	/** Returns the tables in Markdown, after a paragraph that explains them. */
	@Override
	public synchronized String toString() {
		StringBuilder text = new StringBuilder(LEGEND);
		this.times.forEach((what, kinds) -> {
			text.append("\n## ").append(what).append("\n\n| after |");
			SIZES.forEach((size) -> text.append(' ').append(size).append(" members |"));
			text.append("\n| --- |").append(" --- |".repeat(SIZES.size())).append('\n');
			kinds.forEach((kind, sizes) -> {
				text.append("| ").append(kind).append(" |");
				SIZES
					.forEach((size) -> text.append(' ').append(cell(sizes.getOrDefault(size, List.of()))).append(" |"));
				text.append('\n');
			});
		});
		return text.toString();
	}

	private static String cell(List<Double> times) {
		if (times.isEmpty()) {
			return "";
		}
		List<Double> sorted = times.stream().sorted().toList();
		int last = sorted.size() - 1;
		return String.format(Locale.ROOT, "%.1f / %.1f / %.1f", sorted.get(last / 2), sorted.get(last * 99 / 100),
				sorted.get(last));
	}

}
