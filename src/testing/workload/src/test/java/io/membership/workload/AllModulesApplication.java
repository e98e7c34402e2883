package io.membership.workload;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.bus.RemoteEvent;
import io.membership.catalog.CatalogService;
import io.membership.catalog.CheckDefinition;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.discovery.OnServiceChange;
import io.membership.jobs.OnOwner;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.MemberEvent;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

/**
 * An application that uses each feature on command, and writes what it observes to a
 * journal. Neither needs a new thread or file descriptor, so a test can control the
 * application while it has none.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
@Import({ AllModulesApplication.Commands.class, AllModulesApplication.Listeners.class,
		AllModulesApplication.Journal.class, AllModulesApplication.DescriptorLeak.class })
public class AllModulesApplication {

	private static final int EVENTS_PER_BURST = 200;

	private static final int CALLS_PER_BURST = 10;

	public static void main(String[] arguments) {
		Commands commands = SpringApplication.run(AllModulesApplication.class, arguments).getBean(Commands.class);
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach(commands::submit);
	}

	@Bean
	SecurityFilterChain permitEverything(HttpSecurity http) {
		return http.build();
	}

	record Part(String burst, int index) {
	}

	@RemoteEvent
	record Announcement(String id) {
	}

	static class Commands implements AutoCloseable {

		private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(64);

		private final Set<String> cachedKeys = ConcurrentHashMap.newKeySet();

		@Autowired
		private ApplicationContext context;

		@Autowired
		private ClusterTemplate cluster;

		@Autowired
		private CacheManager caches;

		@Autowired
		private Journal journal;

		@Value("${test.partner}")
		private String partner;

		@Value("${server.port}")
		private int httpPort;

		Commands() {
			this.threads.prestartAllCoreThreads();
		}

		/** Runs a line that consists of a command and its argument. */
		void submit(String line) {
			String[] words = line.split(" ");
			this.threads.execute(() -> {
				try {
					run(words[0], words[1]);
					this.journal.write("completed", line);
				}
				catch (Throwable ex) {
					this.journal.write("failed", line, ex);
				}
			});
		}

		private void run(String command, String id) throws IOException {
			switch (command) {
				case "ask" -> ask(id);
				case "ask-large" -> ask(id.repeat(1000));
				case "query" -> checkAnswer(id, this.cluster.query("echo", id, String.class).get(this.partner));
				case "publish" ->
					IntStream.range(0, EVENTS_PER_BURST).forEach((i) -> this.cluster.publish("part", new Part(id, i)));
				case "tag" -> this.cluster.updateTags(Map.of("mark", id));
				case "announce" -> this.context.publishEvent(new Announcement(id));
				case "evict" -> {
					this.cluster.ask(this.partner, "cache").payload(id).answer(String.class);
					this.caches.getCache("stock").evict(id);
				}
				case "register" -> register(id);
				case "readiness" -> AvailabilityChangeEvent.publish(this.context, ReadinessState.valueOf(id));
				case "script" -> this.journal.write("script",
						this.cluster.ask(this.partner, "script").payload(id).answer(String.class).strip());
				case "start-thread" -> new Thread().start();
				case "open-file" -> new FileInputStream("/dev/null").close();
				case "leak" -> this.context.getBean(DescriptorLeak.class).setActive(Boolean.parseBoolean(id));
				default -> throw new IllegalArgumentException(command);
			}
		}

		private void ask(String text) {
			var answers = IntStream.range(0, CALLS_PER_BURST)
				.mapToObj((i) -> this.cluster.ask(this.partner, "echo").payload(text + i).answerAsync(String.class))
				.toList();
			IntStream.range(0, CALLS_PER_BURST).forEach((i) -> checkAnswer(text + i, answers.get(i).join()));
		}

		private void checkAnswer(String request, String answer) {
			if (!(this.partner + request).equals(answer)) {
				throw new IllegalStateException("Wrong answer: " + answer);
			}
		}

		/** Registers a service that is passing only after its health check has run. */
		private void register(String id) {
			Duration second = Duration.ofSeconds(1);
			this.context.getBean(LocalServices.class)
				.register(ServiceRegistration.of(ServiceDefinition.of("stock", this.httpPort).withId(id))
					.withChecks(new CheckDefinition.Tcp("port", "127.0.0.1", this.httpPort, second, second)))
				.join();
		}

		@OnQuery("echo")
		String echo(String text) {
			return this.cluster.self().name() + text;
		}

		@OnQuery("cache")
		String cache(String key) {
			this.caches.getCache("stock").put(key, key);
			this.cachedKeys.add(key);
			return key;
		}

		@Scheduled(fixedDelay = 100)
		void reportEvictions() {
			for (String key : this.cachedKeys) {
				if (this.caches.getCache("stock").get(key) == null && this.cachedKeys.remove(key)) {
					this.journal.write("evicted", key);
				}
			}
		}

		@Scheduled(fixedDelay = 250)
		void sendBackgroundTraffic() {
			this.cluster.ask(this.partner, "echo").payload("traffic").answerAsync(String.class);
			this.cluster.publish("traffic", "traffic");
		}

		@Override
		public void close() {
			this.threads.shutdownNow();
		}

	}

	static class Listeners {

		private final Map<String, Set<Integer>> bursts = new ConcurrentHashMap<>();

		@Autowired
		private Journal journal;

		@OnUserEvent("part")
		void onPart(Part part) {
			Set<Integer> received = this.bursts.computeIfAbsent(part.burst(), (id) -> ConcurrentHashMap.newKeySet());
			if (received.add(part.index()) && received.size() == EVENTS_PER_BURST) {
				this.journal.write("burst", part.burst());
			}
		}

		@EventListener
		void onMember(MemberEvent event) {
			ClusterMember member = event.getMember();
			this.journal.write("member", member.name(), member.status().name());
			this.journal.write("tagged", member.tags().get("mark"));
		}

		@EventListener
		void onAnnouncement(Announcement event) {
			this.journal.write("announced", event.id());
		}

		@OnServiceChange("stock")
		void onStock(CatalogService service) {
			service.passing().forEach((instance) -> this.journal.write("passing", instance.service().id()));
		}

		@OnServiceChange("shop")
		void onShop(CatalogService service) {
			service.instances().forEach((each) -> this.journal.write("health", each.member(), each.health().name()));
		}

		@OnOwner("${membership.node-name}-job")
		@Scheduled(fixedDelay = 200)
		void runAsOwner() {
			this.journal.write("ran as owner");
		}

	}

	static class Journal implements AutoCloseable {

		private final PrintStream file;

		Journal(@Value("${test.journal}") String path) throws IOException {
			this.file = new PrintStream(path, StandardCharsets.UTF_8);
		}

		void write(Object... words) {
			this.file.println(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
		}

		@Override
		public void close() {
			this.file.close();
		}

	}

	/**
	 * Takes every descriptor that becomes free. A limit below the descriptors in use
	 * would be unrealistic, because it also breaks {@code dup2}, with which the JDK
	 * closes sockets.
	 */
	static class DescriptorLeak {

		private final List<FileInputStream> files = new ArrayList<>();

		private boolean active;

		synchronized void setActive(boolean active) throws IOException {
			this.active = active;
			while (!this.files.isEmpty()) {
				this.files.remove(0).close();
			}
			leak();
		}

		@Scheduled(fixedDelay = 10)
		synchronized void leak() {
			try {
				while (this.active) {
					this.files.add(new FileInputStream("/dev/null"));
				}
			}
			catch (IOException ex) {
				// the limit is reached
			}
		}

	}

}
