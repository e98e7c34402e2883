package io.membership.testing;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * A program that watches applications as the kubelet does: it checks their health every
 * second, and reports those that it would kill after three consecutive failures.
 */
public final class Supervisor {

	/** Begins the line of an application that the supervisor would kill. */
	public static final String KILL_LINE_PREFIX = "KILL ";

	/** Begins the line after each round. */
	public static final String ROUND_LINE_PREFIX = "ROUND ";

	private static final int FAILURE_THRESHOLD = 3;

	private final HttpClient http;

	private final Duration timeout;

	private final Map<String, Integer> consecutiveFailures = new HashMap<>();

	private Supervisor(Duration timeout) {
		this.timeout = timeout;
		this.http = HttpClient.newBuilder().connectTimeout(timeout).build();
	}

	/**
	 * Watches until it is ended.
	 * @param arguments the timeout in milliseconds, followed by the health URLs
	 * @throws InterruptedException if it is interrupted
	 */
	public static void main(String[] arguments) throws InterruptedException {
		Supervisor supervisor = new Supervisor(Duration.ofMillis(Long.parseLong(arguments[0])));
		for (int round = 1;; round++) {
			for (int i = 1; i < arguments.length; i++) {
				supervisor.checkHealth(arguments[i]);
			}
			System.out.println(ROUND_LINE_PREFIX + round);
			TimeUnit.SECONDS.sleep(1);
		}
	}

	private void checkHealth(String address) throws InterruptedException {
		String problem = findHealthProblem(address);
		if (problem == null) {
			this.consecutiveFailures.remove(address);
			return;
		}
		System.out.println(address + " fails: " + problem);
		if (this.consecutiveFailures.merge(address, 1, Integer::sum) == FAILURE_THRESHOLD) {
			this.consecutiveFailures.remove(address);
			System.out.println(KILL_LINE_PREFIX + address);
		}
	}

	private @Nullable String findHealthProblem(String address) throws InterruptedException {
		try {
			HttpRequest request = HttpRequest.newBuilder(URI.create(address)).timeout(this.timeout).build();
			HttpResponse<String> response = this.http.send(request, HttpResponse.BodyHandlers.ofString());
			return (response.statusCode() == 200) ? null : response.statusCode() + " " + response.body();
		}
		catch (IOException ex) {
			return ex.toString();
		}
	}

}
