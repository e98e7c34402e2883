package io.membership.benchmarks.growth;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import io.membership.benchmarks.Measurement;

/** Draws the records of {@link GrowthBenchmark} as a picture with one chart a metric. */
public final class GrowthPlot {

	private static final Map<String, String> TITLES = orderedTitles();

	private static final int COLUMNS = 3;

	private static final int WIDTH = 250;

	private static final int HEIGHT = 170;

	private static final String HEAD = """
			  <title>Cost of a member by the size of its cluster</title>
			  <style>
			    svg { --card: #ffffff; --edge: #d0d7de; --text: #1f2328; --quiet: #59636e; --blue: #0969da; }
			    @media (prefers-color-scheme: dark) {
			      svg { --card: #0d1117; --edge: #3d444d; --text: #e6edf3; --quiet: #9198a1; --blue: #4493f8; }
			    }
			    text { fill: var(--text); font: 12px system-ui, -apple-system, "Segoe UI", Helvetica, Arial, sans-serif; }
			    .quiet { fill: var(--quiet); font-size: 11px; }
			    .head { font-weight: 600; }
			    .card { fill: var(--card); stroke: var(--edge); }
			    .axis { stroke: var(--edge); }
			    .line { stroke: var(--blue); stroke-width: 2; fill: none; }
			    .dot { fill: var(--blue); }
			  </style>
			""";

	private final PrintStream out;

	private GrowthPlot(PrintStream out) {
		this.out = out;
	}

	private static Map<String, String> orderedTitles() {
		Map<String, String> titles = new LinkedHashMap<>();
		titles.put("idle_packets", "Idle: packets a second");
		titles.put("idle_packet_bytes", "Idle: packet bytes a second");
		titles.put("idle_stream_bytes", "Idle: stream bytes a second");
		titles.put("idle_cpu_us", "Idle: CPU microseconds a second");
		titles.put("heap_per_known_member", "Heap bytes per known member");
		titles.put("update_packets", "Update: packets per delivery");
		titles.put("update_ms", "Update: ms until known to all");
		titles.put("crash_ms", "Crash: ms until known to all");
		titles.put("join_ms", "Last 50 joins: ms until all agree");
		return titles;
	}

	/**
	 * Draws a picture.
	 * @param files files with records
	 * @param out receives the picture as SVG
	 * @throws IOException if a file cannot be read
	 */
	public static void print(List<String> files, PrintStream out) throws IOException {
		Map<String, SortedMap<Integer, Double>> series = new TreeMap<>();
		for (String file : files) {
			Files.readAllLines(Path.of(file))
				.stream()
				.map(Measurement::parse)
				.filter(Objects::nonNull)
				.filter((measured) -> measured.suite().equals("growth"))
				.forEach((measured) -> series.computeIfAbsent(measured.metric(), (metric) -> new TreeMap<>())
					.put(measured.n(), measured.value()));
		}
		new GrowthPlot(out).draw(series);
	}

	private void draw(Map<String, SortedMap<Integer, Double>> series) {
		int rows = (TITLES.size() + COLUMNS - 1) / COLUMNS;
		int width = COLUMNS * WIDTH;
		int height = rows * HEIGHT;
		this.out.printf(Locale.ROOT,
				"<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %1$d %2$d\" width=\"%1$d\" height=\"%2$d\" role=\"img\">%n",
				width, height);
		this.out.print(HEAD);
		this.out.printf(Locale.ROOT,
				"  <rect class=\"card\" x=\"0.5\" y=\"0.5\" width=\"%d\" height=\"%d\" rx=\"6\"/>%n", width - 1,
				height - 1);
		int index = 0;
		for (Map.Entry<String, String> title : TITLES.entrySet()) {
			SortedMap<Integer, Double> points = series.getOrDefault(title.getKey(), new TreeMap<>());
			if (!points.isEmpty()) {
				chart(index % COLUMNS * WIDTH, index / COLUMNS * HEIGHT, title.getValue(), points);
			}
			index++;
		}
		this.out.println("</svg>");
	}

	private void chart(int left, int top, String title, SortedMap<Integer, Double> points) {
		int bottom = HEIGHT - 30;
		double max = points.values().stream().mapToDouble(Double::doubleValue).max().orElse(1) * 1.15;
		double first = Math.log10(points.firstKey());
		double decades = Math.max(1, Math.log10(points.lastKey()) - first);
		this.out.printf(Locale.ROOT, "  <g transform=\"translate(%d,%d)\">%n", left, top);
		this.out.printf(Locale.ROOT, "    <text class=\"head\" x=\"14\" y=\"22\">%s</text>%n", title);
		this.out.printf(Locale.ROOT, "    <path class=\"axis\" d=\"M14 %1$dH%2$d\"/>%n", bottom, WIDTH - 14);
		List<String> line = new ArrayList<>();
		points.forEach((size, value) -> {
			double x = 30 + (WIDTH - 66) * (Math.log10(size) - first) / decades;
			double y = bottom - (bottom - 45) * value / max;
			line.add(String.format(Locale.ROOT, "%.1f %.1f", x, y));
			this.out.printf(Locale.ROOT, "    <circle class=\"dot\" cx=\"%.1f\" cy=\"%.1f\" r=\"3\"/>%n", x, y);
			this.out.printf(Locale.ROOT,
					"    <text class=\"quiet\" text-anchor=\"middle\" x=\"%.1f\" y=\"%.1f\">%s</text>%n", x, y - 8,
					round(value));
			this.out.printf(Locale.ROOT,
					"    <text class=\"quiet\" text-anchor=\"middle\" x=\"%.1f\" y=\"%d\">%d</text>%n", x, bottom + 16,
					size);
		});
		this.out.printf(Locale.ROOT, "    <path class=\"line\" d=\"M%s\"/>%n  </g>%n", String.join("L", line));
	}

	private static String round(double value) {
		return String.format(Locale.ROOT, (value < 10) ? "%.1f" : "%,.0f", value);
	}

}
