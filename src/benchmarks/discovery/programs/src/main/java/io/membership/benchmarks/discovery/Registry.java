package io.membership.benchmarks.discovery;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/** A registry with its settings, which are profiles in {@code application.yaml}. */
enum Registry {

	OURS("this library", "membership", false, 60),

	/** Its lease (counted twice), eviction timer and three caches add up to 335 s. */
	EUREKA("Eureka, defaults", "eureka", false, 360),

	EUREKA_FAST("Eureka, fast", "eureka", true, 60),

	CONSUL("Consul, query-passing", "consul", false, 90),

	CONSUL_FAST("Consul, fast", "consul", true, 60);

	final String title;

	/** The Maven module with the class path of the applications, and their profile. */
	final String module;

	final boolean fast;

	/** How long to wait for a change to reach the callers. */
	final Duration limit;

	Registry(String title, String module, boolean fast, int limit) {
		this.title = title;
		this.module = module;
		this.fast = fast;
		this.limit = Duration.ofSeconds(limit);
	}

	static Registry of(String id) {
		return Arrays.stream(values())
			.filter((registry) -> registry.id().equals(id))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("Unknown registry: " + id));
	}

	String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
