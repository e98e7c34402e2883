package io.membership.benchmarks.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts a cluster of Spring Boot applications, each in a separate process. Member 0 runs
 * the benchmark, and starts the others with its own command line.
 */
final class Applications {

	/** The name of the SSL bundle that {@link #TLS} defines. */
	static final String BUNDLE = "members";

	/** The options for mutual TLS between the members. */
	static final List<String> TLS = List.of("--membership.ssl.bundle=" + BUNDLE,
			pem("keystore.certificate", "member.pem"), pem("keystore.private-key", "member-key.pem"),
			pem("truststore.certificate", "ca.pem"));

	/** The simulated round trip, which {@code with-delay.sh} sets. */
	static final int ROUND_TRIP_MILLIS = Integer.parseInt(System.getenv().getOrDefault("BENCHMARK_ROUND_TRIP", "0"));

	/** The address at which the applications reach each other. */
	static final String HOST = System.getenv().getOrDefault("BENCHMARK_ADDRESS", "127.0.0.1");

	/** The address at which they listen. A delay exists only in a network namespace. */
	static final String BIND_ADDRESS = (ROUND_TRIP_MILLIS > 0) ? "0.0.0.0" : HOST;

	private static final String INDEX_VARIABLE = "BENCHMARK_MEMBER";

	/** The number of the member in this process. */
	static final int INDEX = Integer.parseInt(System.getenv().getOrDefault(INDEX_VARIABLE, "0"));

	private Applications() {
	}

	static String name(int index) {
		return "member-" + index;
	}

	/** Starts the member of this process. */
	static ConfigurableApplicationContext run(Class<?> source, List<String> options) {
		// another peer brings native epoll, which the starter does not include
		System.setProperty("io.netty.transport.noNative", "true");
		List<String> all = new ArrayList<>(List.of("--spring.main.banner-mode=off", "--logging.level.root=warn",
				"--membership.node-name=" + name(INDEX), "--membership.encryption.required=false",
				"--membership.bind-address=" + BIND_ADDRESS, "--membership.advertise-address=" + HOST,
				"--membership.bind-port=" + TcpPeer.port(INDEX), "--membership.join=" + HOST + ":" + TcpPeer.port(0)));
		all.addAll(options);
		return SpringApplication.run(source, all.toArray(String[]::new));
	}

	/** Starts the process of another member, which must exit when its input ends. */
	static Process fork(int index) throws IOException {
		// ProcessHandle omits the arguments if the class path is long
		ProcessBuilder builder = new ProcessBuilder(Files.readString(Path.of("/proc/self/cmdline")).split("\0"));
		builder.environment().put(INDEX_VARIABLE, Integer.toString(index));
		return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
	}

	private static String pem(String property, String file) {
		return "--spring.ssl.bundle.pem." + BUNDLE + "." + property + "=classpath:io/membership/testing/tls/" + file;
	}

}
