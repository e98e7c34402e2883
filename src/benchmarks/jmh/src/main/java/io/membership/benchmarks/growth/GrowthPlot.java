package io.membership.benchmarks.growth;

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
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;

import io.membership.benchmarks.Measurement;

/** Draws the records of {@link GrowthBenchmark} as charts with logarithmic axes. */
public final class GrowthPlot {

	private record Chart(String phase, String metric, String title) {
	}

	private static final List<Chart> CHARTS = List.of(new Chart("idle", "packets", "Idle: packets a second"),
			new Chart("idle", "kb", "Idle: KB a second"), new Chart("idle", "heap", "Idle: KB of heap"),
			new Chart("join", "packets", "All join: packets"), new Chart("join", "kb", "All join: KB"),
			new Chart("join", "converged_s", "All join: seconds after the last"),
			new Chart("lose a third", "packets", "A third is lost: packets"),
			new Chart("lose a third", "kb", "A third is lost: KB"),
			new Chart("lose a third", "converged_s", "A third is lost: seconds"));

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
			    .starter { stroke: #2f81f7; stroke-width: 2.5; }
			    .plain-gossip { stroke: #848d97; stroke-width: 2; stroke-dasharray: 2 3; }
			    .discovery-and-jobs { stroke: #db6d28; stroke-width: 2; stroke-dasharray: 7 3; }
			  </style>
			""";

	private final List<Measurement> records = new ArrayList<>();

	private final PrintStream out;

	private GrowthPlot(PrintStream out) {
		this.out = out;
	}

	/**
	 * Draws a picture.
	 * @param files files with records
	 * @param out receives the picture as SVG
	 * @throws IOException if a file cannot be read
	 */
	public static void print(List<String> files, PrintStream out) throws IOException {
		GrowthPlot plot = new GrowthPlot(out);
		for (String file : files) {
			Files.readAllLines(Path.of(file))
				.stream()
				.map(Measurement::parse)
				.filter(Objects::nonNull)
				.forEach(plot.records::add);
		}
		plot.records.sort(Comparator.comparingInt(Measurement::n));
		plot.draw();
	}

	private void draw() {
		int width = COLUMNS * WIDTH;
		int height = LEGEND + (CHARTS.size() + COLUMNS - 1) / COLUMNS * HEIGHT;
		line("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %1$d %2$d' width='%1$d' height='%2$d' role='img'>",
				width, height);
		this.out.print(HEAD);
		line("  <rect class='card' x='0.5' y='0.5' width='%d' height='%d' rx='6'/>", width - 1, height - 1);
		for (Variant variant : Variant.values()) {
			int left = 14 + variant.ordinal() * WIDTH;
			line("  <path class='%s' d='M%d 20h34'/>", variant.label(), left);
			line("  <text x='%d' y='24'>%s</text>", left + 42, variant.label().replace('-', ' '));
		}
		for (int i = 0; i < CHARTS.size(); i++) {
			line("  <g transform='translate(%d,%d)'>", i % COLUMNS * WIDTH, LEGEND + i / COLUMNS * HEIGHT);
			draw(CHARTS.get(i));
			line("  </g>");
		}
		line("</svg>");
	}

	private void draw(Chart chart) {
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
			.forEach((n) -> line("    <text class='quiet' text-anchor='middle' x='%.1f' y='%d'>%,d</text>",
					x.applyAsDouble(n), HEIGHT - 16, n));
		for (Variant variant : Variant.values()) {
			String path = points.stream()
				.filter((point) -> point.impl().equals(variant.label()))
				.map((point) -> String.format(Locale.ROOT, "%.1f %.1f", x.applyAsDouble(point.n()),
						y.applyAsDouble(point.value())))
				.collect(Collectors.joining("L"));
			if (!path.isEmpty()) {
				line("    <path class='%s' d='M%s'/>", variant.label(), path);
			}
		}
	}

	/** Maps values between two limits to coordinates, logarithmically. */
	private static DoubleUnaryOperator scale(double min, double max, double from, double to) {
		double decades = Math.max(1, Math.log10(max / min));
		return (value) -> from + (to - from) * Math.log10(value / min) / decades;
	}

	private void line(String format, Object... values) {
		this.out.println(String.format(Locale.ROOT, format, values).replace('\'', '"'));
	}

}
