package io.membership.benchmarks.startup;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Collectors;

import io.membership.benchmarks.Measurement;

/**
 * Starts and stops a web application in turns, with each {@link Library} and each
 * {@link Cache}. With a library, it joins a member that is already running.
 */
public final class StartupBenchmark {

	private static final String USAGE = "usage: java -jar benchmarks.jar startup FOLDER ROUNDS";

	/** From the start to the readings of memory and threads. */
	private static final long SETTLE_MILLIS = 1000;

	private static final double BYTES_PER_KIB = 1024;

	private final Path folder;

	private final PrintStream out;

	private StartupBenchmark(Path folder, PrintStream out) {
		this.folder = folder;
		this.out = out;
	}

	/**
	 * Runs the benchmark.
	 * @param args the folder with the application's jars, and the number of rounds
	 * @param out receives the records
	 * @throws Exception if an application does not start
	 */
	public static void run(String[] args, PrintStream out) throws Exception {
		if (args.length != 2) {
			throw new IllegalArgumentException(USAGE);
		}
		new StartupBenchmark(Path.of(args[0]), out).run(Integer.parseInt(args[1]));
	}

	private void run(int rounds) throws Exception {
		List<Variant> order = new ArrayList<>();
		for (Library library : Library.values()) {
			extract(library);
			for (Cache cache : Cache.values()) {
				Variant variant = new Variant(library, cache);
				train(variant);
				record(variant, 1, "jars_kb", libraryBytes(library) / BYTES_PER_KIB);
				order.add(variant);
			}
		}
		int memberPort = freePort();
		int channelPort = freePort();
		try (StartedApplication member = start(new Variant(Library.STARTER, Cache.RUNNING),
				Library.STARTER.alone(memberPort));
				StartedApplication channel = start(new Variant(Library.JGROUPS, Cache.RUNNING),
						Library.JGROUPS.alone(channelPort))) {
			member.requestHealth();
			channel.requestHealth();
			Map<Library, Integer> seeds = Map.of(Library.STARTER, memberPort, Library.JGROUPS, channelPort);
			for (int run = 1; run <= rounds; run++) {
				System.err.println("# round " + run + " of " + rounds);
				for (Variant variant : order) {
					measure(variant, run, seeds.getOrDefault(variant.library(), 0));
				}
				// the first of a round finds the machine as the previous round has left
				// it
				Collections.rotate(order, 1);
			}
		}
	}

	/** The JVM caches no classes from the nested jars of an executable jar. */
	private void extract(Library library) throws Exception {
		awaitSuccess(StartedApplication.launch(this.folder.resolve(library.jarName()), List.of("-Djarmode=tools"),
				List.of("extract", "--force", "--destination", folderOf(library).toString())));
	}

	private void train(Variant variant) throws Exception {
		if (variant.cache() == Cache.NONE) {
			return;
		}
		System.err.println("# training " + variant.library().impl() + ", " + variant.cache().label());
		Files.deleteIfExists(cacheOf(variant));
		Path jar = jarOf(variant.library());
		String output = "-XX:AOTCacheOutput=" + cacheOf(variant);
		List<String> properties = variant.library().alone(freePort());
		if (variant.cache() == Cache.ON_REFRESH) {
			awaitSuccess(
					StartedApplication.launch(jar, List.of(output, "-Dspring.context.exit=onRefresh"), properties));
		}
		else {
			StartedApplication.start(jar, List.of(output), properties).stop();
		}
	}

	private StartedApplication start(Variant variant, List<String> properties) throws IOException {
		// With AOTMode=on, the JVM fails instead of ignoring an unusable cache.
		List<String> options = (variant.cache() == Cache.NONE) ? List.of()
				: List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cacheOf(variant));
		return StartedApplication.start(jarOf(variant.library()), options, properties);
	}

	private void measure(Variant variant, int run, int seedPort) throws Exception {
		List<String> properties = new ArrayList<>(variant.library().alone(freePort()));
		properties.addAll(variant.library().joining(seedPort));
		try (StartedApplication application = start(variant, properties)) {
			application.requestHealth();
			record(variant, run, "cpu_until_healthy_ms", application.cpuMillis());
			application.figures().forEach((metric, value) -> record(variant, run, metric, value));
			Thread.sleep(SETTLE_MILLIS);
			record(variant, run, "rss_mb", application.status("VmRSS") / BYTES_PER_KIB);
			record(variant, run, "threads", application.status("Threads"));
			record(variant, run, "stop_ms", application.stop());
		}
	}

	private void record(Variant variant, int run, String metric, double value) {
		String unit = metric.substring(metric.lastIndexOf('_') + 1);
		this.out.println(new Measurement(variant.library().impl(), "startup", "", variant.cache().label(), 0, run,
				metric, value, unit.equals(metric) ? "" : unit)
			.toLine());
	}

	private Path folderOf(Library library) {
		return this.folder.resolve("startup").resolve(library.impl());
	}

	private Path jarOf(Library library) {
		return folderOf(library).resolve(library.jarName());
	}

	private Path cacheOf(Variant variant) {
		return folderOf(variant.library()).resolve(variant.cache().label() + ".aot");
	}

	private long libraryBytes(Library library) throws IOException {
		try (JarFile jar = new JarFile(this.folder.resolve(library.jarName()).toFile())) {
			return jar.stream()
				.filter((entry) -> entry.getName().endsWith(".jar"))
				.mapToLong((entry) -> entry.getSize())
				.sum();
		}
	}

	private static void awaitSuccess(Process process) throws IOException, InterruptedException {
		String log = process.inputReader().lines().collect(Collectors.joining("\n"));
		if (process.waitFor() != 0) {
			throw new IOException("the application failed:\n" + log);
		}
	}

	private static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	private record Variant(Library library, Cache cache) {

	}

}
