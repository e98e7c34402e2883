package io.membership.repository.monitoring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Samples the meters of a deployment as Prometheus would store them. Each
 * {@link Ingestion} appears as a separate cluster, so one evaluation covers all of them.
 */
final class RecordedSeries {

	static final Duration STEP = Duration.ofSeconds(15);

	private static final String STALE = "stale";

	private final Map<Target, Map<String, NavigableMap<Integer, String>>> samples = new LinkedHashMap<>();

	private final Deployment deployment;

	private int step;

	RecordedSeries(Deployment deployment) {
		this.deployment = deployment;
		// Micrometer pushes once more when the application closes
		deployment.onGracefulStop(
				(number, instance) -> addSamples(new Target(Ingestion.PUSHED, 0, number), instance.scrape()));
		sampleInstances();
	}

	private void sampleInstances() {
		this.deployment.running().forEach((number, instance) -> {
			Map<String, String> values = instance.scrape();
			for (Ingestion ingestion : Ingestion.values()) {
				IntStream.range(0, ingestion.jobs)
					.mapToObj((job) -> new Target(ingestion, job, number))
					.filter((target) -> target.isDueAt(this.step))
					.forEach((target) -> addSamples(target, values));
			}
		});
		this.samples.forEach((target, series) -> {
			if (target.ingestion() != Ingestion.PUSHED && target.isDueAt(this.step)) {
				series.values()
					.stream()
					.filter((values) -> !STALE.equals(values.lastEntry().getValue()))
					.forEach((values) -> values.putIfAbsent(this.step, STALE));
			}
		});
		this.step++;
		this.deployment.simulation().after(STEP, this::sampleInstances);
	}

	private void addSamples(Target target, Map<String, String> values) {
		Map<String, NavigableMap<Integer, String>> series = this.samples.computeIfAbsent(target,
				(key) -> new TreeMap<>());
		values.forEach((name, value) -> series.computeIfAbsent(name, (key) -> new TreeMap<>()).put(this.step, value));
	}

	/**
	 * Returns the {@code input_series} of a promtool test, without the meters that the
	 * queries do not use.
	 */
	List<Map<String, String>> toInputSeries(String queries) {
		List<Map<String, String>> input = new ArrayList<>();
		this.samples.forEach((target,
				series) -> series.forEach((name,
						values) -> input.add(Map.of("series", target.addLabelsTo(name), "values",
								IntStream.rangeClosed(0, values.lastKey())
									.mapToObj((index) -> values.getOrDefault(index, "_"))
									.collect(Collectors.joining(" "))))));
		input.removeIf((series) -> !queries.contains(series.get("series").replaceFirst("\\{.*", "")));
		return input;
	}

	/** How the samples reach Prometheus. */
	enum Ingestion {

		/** Every 15 seconds. A failed scrape ends the series. */
		SCRAPED(1, 1),

		/** Every minute, by each of two jobs. */
		SCRAPED_TWICE(4, 2),

		/** Every minute. The last sample stays visible for five minutes. */
		PUSHED(4, 1);

		private final int steps;

		private final int jobs;

		Ingestion(int steps, int jobs) {
			this.steps = steps;
			this.jobs = jobs;
		}

		String clusterName() {
			return "shop-" + (ordinal() + 1);
		}

	}

	private record Target(Ingestion ingestion, int job, int number) {

		/** Targets are spread over the interval, so their samples differ in age. */
		boolean isDueAt(int step) {
			return (step + this.job + this.number) % this.ingestion.steps == 0;
		}

		String addLabelsTo(String series) {
			String labels = "{membership_cluster=\"%s\",job=\"job-%s\",instance=\"%s\""
				.formatted(this.ingestion.clusterName(), this.job, Deployment.nameOf(this.number));
			return series.contains("{") ? series.replace("{", labels + ",") : series + labels + "}";
		}

	}

}
