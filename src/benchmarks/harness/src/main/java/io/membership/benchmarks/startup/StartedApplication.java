package io.membership.benchmarks.startup;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An application in a process of its own that has started. */
final class StartedApplication implements AutoCloseable {

	private static final String JAVA_OPTIONS = Objects.requireNonNullElse(System.getenv("JAVA_OPTS"), "-Xmx512m");

	private static final Pattern FIGURE = Pattern.compile("(\\w+)=(\\d+)");

	private static final int HTTP_OK = 200;

	private final Process process;

	private final Map<String, Double> figures = new LinkedHashMap<>();

	private StartedApplication(Process process) throws IOException {
		this.process = process;
		StringBuilder log = new StringBuilder();
		// Stays open: the application would fail to write its log.
		BufferedReader output = process.inputReader();
		for (String line = output.readLine(); line != null; line = output.readLine()) {
			log.append(line).append('\n');
			if (line.startsWith("started ")) {
				Matcher figure = FIGURE.matcher(line);
				while (figure.find()) {
					this.figures.put(figure.group(1), Double.valueOf(figure.group(2)));
				}
				return;
			}
		}
		throw new IOException("the application did not start:\n" + log);
	}

	static StartedApplication start(Path jar, List<String> jvmOptions, List<String> properties) throws IOException {
		return new StartedApplication(launch(jar, jvmOptions, properties));
	}

	/** Launches a jar, without waiting for it. */
	static Process launch(Path jar, List<String> jvmOptions, List<String> arguments) throws IOException {
		List<String> command = new ArrayList<>();
		command.add(ProcessHandle.current().info().command().orElse("java"));
		command.addAll(List.of(JAVA_OPTIONS.trim().split("\\s+")));
		command.addAll(jvmOptions);
		command.addAll(List.of("-Dserver.port=0", "-Dserver.address=127.0.0.1", "-jar", jar.toString()));
		command.addAll(arguments);
		return new ProcessBuilder(command).redirectErrorStream(true).start();
	}

	/** Returns what the application says about its start. */
	Map<String, Double> figures() {
		Map<String, Double> figures = new LinkedHashMap<>(this.figures);
		figures.remove("port");
		return figures;
	}

	void requestHealth() throws IOException {
		int port = Objects.requireNonNull(this.figures.get("port")).intValue();
		HttpURLConnection connection = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/actuator/health")
			.toURL()
			.openConnection();
		if (connection.getResponseCode() != HTTP_OK) {
			throw new IOException("the application is not healthy: " + connection.getResponseCode());
		}
		connection.disconnect();
	}

	double cpuMillis() {
		return this.process.info().totalCpuDuration().orElseThrow().toMillis();
	}

	/** Returns a number that Linux knows about the process, elsewhere NaN. */
	double status(String key) throws IOException {
		Path status = Path.of("/proc", String.valueOf(this.process.pid()), "status");
		if (!Files.exists(status)) {
			return Double.NaN;
		}
		return Files.readAllLines(status)
			.stream()
			.filter((line) -> line.startsWith(key + ":"))
			.mapToDouble((line) -> Double.parseDouble(line.replaceAll("\\D", "")))
			.findFirst()
			.orElse(Double.NaN);
	}

	/** Stops the application, and returns the milliseconds that this took. */
	double stop() throws IOException, InterruptedException {
		long before = System.nanoTime();
		// Process.destroy() would also close the output, to which the JVM still writes
		this.process.toHandle().destroy();
		this.process.inputReader().transferTo(Writer.nullWriter());
		this.process.waitFor();
		return (System.nanoTime() - before) / (double) TimeUnit.MILLISECONDS.toNanos(1);
	}

	@Override
	public void close() {
		this.process.destroy();
	}

}
