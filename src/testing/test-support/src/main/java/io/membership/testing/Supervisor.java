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
	public static final String KILL = "KILL ";

	/** Begins the line after each round. */
	public static final String ROUND = "ROUND ";

	private static final int FAILURES = 3;

	private final HttpClient http;

	private final Duration limit;

	private final Map<String, Integer> failures = new HashMap<>();

	private Supervisor(Duration limit) {
		this.limit = limit;
		this.http = HttpClient.newBuilder().connectTimeout(limit).build();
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
				supervisor.check(arguments[i]);
			}
			System.out.println(ROUND + round);
			TimeUnit.SECONDS.sleep(1);
		}
	}

	private void check(String address) throws InterruptedException {
		String problem = problem(address);
		if (problem == null) {
			this.failures.remove(address);
			return;
		}
		System.out.println(address + " fails: " + problem);
		if (this.failures.merge(address, 1, Integer::sum) == FAILURES) {
			this.failures.remove(address);
			System.out.println(KILL + address);
		}
	}

	private @Nullable String problem(String address) throws InterruptedException {
		try {
			HttpRequest request = HttpRequest.newBuilder(URI.create(address)).timeout(this.limit).build();
			HttpResponse<String> response = this.http.send(request, HttpResponse.BodyHandlers.ofString());
			return (response.statusCode() == 200) ? null : response.statusCode() + " " + response.body();
		}
		catch (IOException ex) {
			return ex.toString();
		}
	}

}
