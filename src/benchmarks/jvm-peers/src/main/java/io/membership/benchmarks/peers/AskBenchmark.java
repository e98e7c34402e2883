package io.membership.benchmarks.peers;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.DoubleStream;

import io.membership.ClusterMember;
import io.membership.benchmarks.Measurement;
import io.membership.benchmarks.Percentiles;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * Compares {@link ClusterTemplate#ask} with an HTTP request. One Spring Boot application
 * calls the same method of another in both ways, one call at a time, with JSON in both
 * directions.
 */
public final class AskBenchmark {

	static final String CALLEE = "callee";

	private static final int HTTP_PORT = TcpPeer.port(2);

	private static final Duration TURN = Duration.ofSeconds(1);

	/** The size of a {@link Note} in JSON, without its text. */
	private static final int JSON_BYTES = "{\"text\":\"\"}".length();

	private final Map<String, Function<Note, @Nullable Note>> calls = new LinkedHashMap<>();

	private final Process callee;

	private final PrintStream out;

	private AskBenchmark(ClusterTemplate cluster, Process callee, PrintStream out) throws InterruptedException {
		this.callee = callee;
		this.out = out;
		while (cluster.members().size() < 2) {
			TimeUnit.MILLISECONDS.sleep(100);
		}
		ClusterMember member = cluster.member(CALLEE).orElseThrow();
		this.calls.put(Measurement.IMPL + "-ask", (note) -> cluster.ask(member, "echo", note, Note.class));
		// Spring's default unless the application adds a client library
		this.calls.put("http-jdk-client", post(new JdkClientHttpRequestFactory()));
		this.calls.put("http-url-connection", post(new SimpleClientHttpRequestFactory()));
	}

	/**
	 * Runs the benchmark.
	 * @param args the number of unmeasured rounds, the number of measured rounds, and the
	 * sizes of the JSON in bytes, separated by commas
	 * @throws Exception if an application does not start or a call fails
	 */
	public static void main(String[] args) throws Exception {
		// another peer brings native epoll, which the starter does not include
		System.setProperty("io.netty.transport.noNative", "true");
		PrintStream records = System.out;
		System.setOut(System.err);
		if (List.of(args).contains(CALLEE)) {
			start(CALLEE, 1, HTTP_PORT);
			records.println();
			// until the caller exits
			System.in.read();
			Runtime.getRuntime().halt(0);
		}
		try (var caller = start("caller", 0, 0)) {
			AskBenchmark benchmark = new AskBenchmark(caller.getBean(ClusterTemplate.class), startCallee(), records);
			benchmark.run(Integer.parseInt(args[0]), Integer.parseInt(args[1]), args[2].split(",", -1));
		}
	}

	private static ConfigurableApplicationContext start(String name, int index, int httpPort) {
		return SpringApplication.run(Echo.class, "--spring.main.banner-mode=off", "--logging.level.root=warn",
				"--server.address=127.0.0.1", "--server.port=" + httpPort, "--membership.node-name=" + name,
				"--membership.bind-address=127.0.0.1", "--membership.bind-port=" + TcpPeer.port(index),
				"--membership.join=" + TcpPeer.address(TcpPeer.port(0)));
	}

	static Process startCallee() throws IOException {
		List<String> command = new ArrayList<>(List.of(Files.readString(Path.of("/proc/self/cmdline")).split("\0")));
		command.add(CALLEE);
		Process callee = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
		if (callee.getInputStream().read() < 0) {
			throw new IOException("The callee did not start");
		}
		return callee;
	}

	private static Function<Note, @Nullable Note> post(ClientHttpRequestFactory requests) {
		RestClient client = RestClient.builder()
			.requestFactory(requests)
			.baseUrl("http://" + TcpPeer.address(HTTP_PORT))
			.build();
		return (note) -> client.post().uri("/echo").body(note).retrieve().body(Note.class);
	}

	/** The calls take turns, so that all meet the same load of the machine. */
	private void run(int warmUpRounds, int rounds, String[] sizes) {
		for (int round = 1 - warmUpRounds; round <= rounds; round++) {
			for (String size : sizes) {
				for (var call : this.calls.entrySet()) {
					measure(call.getKey(), call.getValue(), Integer.parseInt(size), round);
				}
			}
		}
	}

	private void measure(String impl, Function<Note, @Nullable Note> call, int bytes, int round) {
		Note note = Note.random(bytes);
		DoubleStream.Builder samples = DoubleStream.builder();
		double cpuBefore = cpuMillis();
		long end = System.nanoTime() + TURN.toNanos();
		for (long start = System.nanoTime(); start - end < 0; start = System.nanoTime()) {
			if (!note.equals(call.apply(note))) {
				throw new IllegalStateException(impl + " returned a wrong answer");
			}
			samples.add((System.nanoTime() - start) / 1e6);
		}
		double cpu = cpuMillis() - cpuBefore;
		Percentiles millis = Percentiles.of(samples.build().toArray());
		if (round > 0) {
			record(impl, bytes, round, "call_p50_ms", millis.at(0.5));
			record(impl, bytes, round, "call_p99_ms", millis.at(0.99));
			record(impl, bytes, round, "cpu_ms_both_sides", cpu / millis.count());
		}
	}

	private double cpuMillis() {
		return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis()
				+ this.callee.info().totalCpuDuration().orElseThrow().toMillis();
	}

	private void record(String impl, int bytes, int round, String metric, double millis) {
		this.out.println(new Measurement(impl, "ask", bytes + " B", "", 2, round, metric, millis, "ms").toLine());
	}

	record Note(String text) {

		static Note random(int jsonBytes) {
			byte[] random = new byte[jsonBytes];
			new Random(jsonBytes).nextBytes(random);
			return new Note(Base64.getEncoder().encodeToString(random).substring(0, jsonBytes - JSON_BYTES));
		}

	}

	@EnableAutoConfiguration
	@RestController
	static class Echo {

		@OnQuery("echo")
		@PostMapping("/echo")
		Note echo(@RequestBody Note note) {
			return note;
		}

	}

}
