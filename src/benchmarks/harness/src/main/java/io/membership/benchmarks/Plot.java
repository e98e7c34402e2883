package io.membership.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;

/** Draws the records of the growth or crowd suite as charts with logarithmic axes. */
final class Plot {

	private record Chart(String phase, String metric, String title) {
	}

	private record Series(String impl, String style, String title) {
	}

	private static final List<Series> GROWTH_SERIES = List.of(new Series("starter", "solid", "starter"),
			new Series("plain-gossip", "dotted", "plain gossip"),
			new Series("discovery-and-jobs", "dashed", "discovery and jobs"));

	private static final List<Series> CROWD_SERIES = List.of(new Series("ours", "solid", "application"),
			new Series("serf", "dotted", "Serf agent"));

	private static final List<Chart> CROWD_CHARTS = List.of(
			new Chart("all", "longest_ack_ms", "Longest wait for an ack: ms"),
			new Chart("join", "known_s", "Start and join: seconds"), new Chart("heap", "heap_mb", "Live heap: MB"),
			new Chart("replace", "cpu_per_change_us", "A change, cold: &#181;s of CPU"),
			new Chart("replace warm", "cpu_per_change_us", "A change, warm: &#181;s of CPU"),
			new Chart("lose", "cpu_ms", "A third is lost: ms of CPU"));

	private static final List<Chart> GROWTH_CHARTS = List.of(new Chart("idle", "packets", "Idle: packets a second"),
			new Chart("idle", "kb", "Idle: KB a second"), new Chart("idle", "heap", "Idle: KB of heap"),
			new Chart("join", "packets", "All join: packets"), new Chart("join", "kb", "All join: KB"),
			new Chart("join", "converged_s", "All join: member lists agree, s"),
			new Chart("lose a third", "packets", "A third is lost: packets"),
			new Chart("lose a third", "kb", "A third is lost: KB"),
			new Chart("lose a third", "converged_s", "A third is lost: lists agree, s"));

	private static final int COLUMNS = 3;

	private static final int WIDTH = 270;

	private static final int HEIGHT = 180;

	private static final int LEGEND = 36;

	private static final String HEAD = """
			  <title>Cost of one member by the size of its cluster</title>
			  <style>
			    svg { --card: #ffffff; --edge: #d0d7de; --text: #1f2328; --quiet: #59636e; }
			    @media (prefers-color-scheme: dark) {
			      svg { --card: #0d1117; --edge: #3d444d; --text: #e6edf3; --quiet: #9198a1; }
			    }
			    text { fill: var(--text); font: 12px system-ui, -apple-system, "Segoe UI", Helvetica, Arial, sans-serif; }
			    .quiet { fill: var(--quiet); font-size: 11px; }
			    .head { font-weight: 600; }
			    .card { fill: var(--card); stroke: var(--edge); }
			    .axis { stroke: var(--edge); }
			    path { fill: none; }
			    .solid { stroke: #2f81f7; stroke-width: 2.5; }
			    .dotted { stroke: #848d97; stroke-width: 2; stroke-dasharray: 2 3; }
			    .dashed { stroke: #db6d28; stroke-width: 2; stroke-dasharray: 7 3; }
			  </style>
			""";

	private final List<Measurement> records = new ArrayList<>();

	private final PrintStream out;

	private Plot(PrintStream out) {
		this.out = out;
	}

	/**
	 * Draws a picture.
	 * @param files files with records
	 * @param out receives the picture as SVG
	 * @throws IOException if a file cannot be read
	 */
	static void print(List<String> files, PrintStream out) throws IOException {
		Plot plot = new Plot(out);
		for (String file : files) {
			Files.readAllLines(Path.of(file))
				.stream()
				.map(Measurement::parse)
				.filter(Objects::nonNull)
				.forEach(plot.records::add);
		}
		plot.records.sort(Comparator.comparingInt(Measurement::n));
		boolean crowd = plot.records.stream().anyMatch((point) -> point.suite().equals("crowd"));
		List<Series> measured = (crowd ? CROWD_SERIES : GROWTH_SERIES).stream()
			.filter((series) -> plot.records.stream().anyMatch((point) -> point.impl().equals(series.impl())))
			.toList();
		plot.draw(crowd ? CROWD_CHARTS : GROWTH_CHARTS, measured);
	}

	private void draw(List<Chart> charts, List<Series> allSeries) {
		int width = COLUMNS * WIDTH;
		int height = LEGEND + (charts.size() + COLUMNS - 1) / COLUMNS * HEIGHT;
		line("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %1$d %2$d' width='%1$d' height='%2$d' role='img'>",
				width, height);
		this.out.print(HEAD);
		line("  <rect class='card' x='0.5' y='0.5' width='%d' height='%d' rx='6'/>", width - 1, height - 1);
		for (Series series : allSeries) {
			int left = 14 + allSeries.indexOf(series) * WIDTH;
			line("  <path class='%s' d='M%d 20h34'/>", series.style(), left);
			line("  <text x='%d' y='24'>%s</text>", left + 42, series.title());
		}
		for (int i = 0; i < charts.size(); i++) {
			line("  <g transform='translate(%d,%d)'>", i % COLUMNS * WIDTH, LEGEND + i / COLUMNS * HEIGHT);
			draw(charts.get(i), allSeries);
			line("  </g>");
		}
		line("</svg>");
	}

	private void draw(Chart chart, List<Series> allSeries) {
		List<Measurement> points = this.records.stream()
			.filter((point) -> point.testCase().equals(chart.phase()) && point.metric().equals(chart.metric())
					&& point.value() > 0)
			.toList();
		line("    <text class='head' x='14' y='22'>%s</text>", chart.title());
		if (points.isEmpty()) {
			return;
		}
		DoubleSummaryStatistics values = points.stream().mapToDouble(Measurement::value).summaryStatistics();
		int lowest = (int) Math.floor(Math.log10(values.getMin()));
		int highest = (int) Math.floor(Math.log10(values.getMax())) + 1;
		DoubleUnaryOperator x = scale(points.get(0).n(), points.get(points.size() - 1).n(), 72, WIDTH - 30);
		DoubleUnaryOperator y = scale(Math.pow(10, lowest), Math.pow(10, highest), HEIGHT - 32, 38);
		for (int power = lowest; power <= highest; power++) {
			double value = Math.pow(10, power);
			line("    <path class='axis' d='M62 %.1fH%d'/>", y.applyAsDouble(value), WIDTH - 20);
			line("    <text class='quiet' text-anchor='end' x='58' y='%.1f'>%,." + Math.max(0, -power) + "f</text>",
					y.applyAsDouble(value) + 4, value);
		}
		points.stream()
			.mapToInt(Measurement::n)
			.distinct()
			.forEach((n) -> line("    <text class='quiet' text-anchor='middle' x='%.1f' y='%d'>%s</text>",
					x.applyAsDouble(n), HEIGHT - 16, (n % 1000 == 0) ? n / 1000 + "k" : String.valueOf(n)));
		for (Series series : allSeries) {
			String path = points.stream()
				.filter((point) -> point.impl().equals(series.impl()))
				.collect(Collectors.groupingBy(Measurement::n, TreeMap::new,
						Collectors.mapping(Measurement::value, Collectors.toList())))
				.entrySet()
				.stream()
				.map((point) -> String.format(Locale.ROOT, "%.1f %.1f", x.applyAsDouble(point.getKey()),
						y.applyAsDouble(Comparison.median(point.getValue()))))
				.collect(Collectors.joining("L"));
			if (!path.isEmpty()) {
				line("    <path class='%s' d='M%s'/>", series.style(), path);
			}
		}
	}

	/** Maps values between two limits to coordinates, logarithmically. */
	private static DoubleUnaryOperator scale(double min, double max, double from, double to) {
		double decades = Math.max(1, Math.log10(max / min));
		return (value) -> from + (to - from) * Math.log10(value / min) / decades;
	}

	@SuppressWarnings("AnnotateFormatMethod")
	private void line(String format, Object... values) {
		this.out.println(String.format(Locale.ROOT, format, values).replace('\'', '"'));
	}

}
