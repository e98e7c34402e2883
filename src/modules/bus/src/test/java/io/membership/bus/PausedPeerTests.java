package io.membership.bus;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;
import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** A busy process with a heap of 128 MB, whose only peer pauses for four seconds. */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
class PausedPeerTests {

	private static final Logger logger = LoggerFactory.getLogger(PausedPeerTests.class);

	private static final int EVENTS = 100;

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "maps", "events" })
	void theSenderKeepsRunningAndThePeerMissesNothing(String load) throws InterruptedException {
		try (ApplicationProcess peer = process("peer", Map.of());
				ApplicationProcess sender = process("sender",
						Map.of("load", load, "membership.join", peer.address()))) {
			peer.start();
			sender.start();
			eventually(() -> assertThat(sender.log()).contains("Sending"));
			// Let the sender reach its full speed.
			Thread.sleep(Duration.ofSeconds(3));
			peer.process().signal("-STOP");
			Thread.sleep(Duration.ofSeconds(4));
			peer.process().signal("-CONT");
			eventually(() -> assertThat(sender.log()).containsAnyOf("Sent everything", "OutOfMemoryError"));
			assertThat(sender.log()).doesNotContain("OutOfMemoryError", "Refusing messages");
			eventually(() -> assertThat(peer.log()).containsAnyOf("Received all " + load, "Lost "));
			assertThat(peer.log()).doesNotContain("OutOfMemoryError", "Lost ");
		}
	}

	private ApplicationProcess process(String name, Map<String, Object> properties) {
		Map<String, Object> all = new HashMap<>(properties);
		all.put("membership.node-name", name);
		all.put("spring.application.name", "busy");
		all.put("membership.remote-events.packages", Text.class.getName());
		return new ApplicationProcess(this.directory, name, PausedPeerTests.class.getName(),
				System.getProperty("java.class.path"), all) {

			/** The serial collector slows down a full heap until the pause is over. */
			@Override
			protected List<String> jvmOptions() {
				return List.of("-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError");
			}

		};
	}

	public static void main(String[] args) throws InterruptedException {
		ApplicationContext context = SpringApplication.run(Application.class, args);
		List<ReplicatedMap<String>> maps = context.getBean(Application.class).maps;
		String load = context.getEnvironment().getProperty("load", "");
		logger.info("Sending");
		if (load.equals("maps")) {
			overwrite(maps);
		}
		for (int i = 1; load.equals("events") && i <= EVENTS; i++) {
			context.publishEvent(new Text(i, "x".repeat(100_000)));
			Thread.sleep(100);
		}
		logger.info("Sent everything");
		while (!maps.stream().allMatch((map) -> "last".equals(map.get("0")))) {
			Thread.sleep(100);
		}
		logger.info("Received all maps");
		Thread.currentThread().join();
	}

	private static void overwrite(List<ReplicatedMap<String>> maps) {
		String value = new Random(1).ints(50_000, 'a', 'z')
			.collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
			.toString();
		long start = System.nanoTime();
		for (int round = 0; System.nanoTime() - start < Duration.ofSeconds(10).toNanos(); round++) {
			for (ReplicatedMap<String> map : maps) {
				map.put(Integer.toString(round % 3), round + value);
			}
		}
		maps.forEach((map) -> map.put("0", "last"));
	}

	@RemoteEvent
	record Text(int number, String value) {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		/** Stands for the application's own data. */
		final List<byte[]> data = IntStream.range(0, 320).mapToObj((_) -> new byte[100_000]).toList();

		private final List<ReplicatedMap<String>> maps;

		Application(ReplicatedMaps maps) {
			this.maps = IntStream.range(0, 20).mapToObj((i) -> maps.create("map-" + i, String.class)).toList();
		}

		@EventListener
		void onText(Text text) {
			if (text.number() == EVENTS) {
				logger.info("Received all events");
			}
		}

	}

}
