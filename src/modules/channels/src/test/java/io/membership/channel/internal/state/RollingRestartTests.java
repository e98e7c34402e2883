package io.membership.channel.internal.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.gossip.UserDelegate;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Replaces all instances of a replicated store twice, with the memory budget of a 128 MB
 * heap. The old instances stop as soon as the new ones are ready. Each acknowledged write
 * must be there when a new instance is ready, unless its startup fails.
 */
@Tag("ci")
@ExtendWith(OutputCaptureExtension.class)
class RollingRestartTests {

	private static final String KEPT = "kept";

	private static final String FAILED = "the startup fails";

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.limits.memory=31MB");

	private final Set<String> acknowledged = new HashSet<>();

	@ParameterizedTest(name = "{0}: {1} bytes, state {2} ms, merge {3} ms, {4} together")
	@CsvSource(textBlock = """
			# store,  bytes,   state ms, merge ms, joiners
			delegate, 500000,  1200,     300,      3
			channel,  6000000, 0,        0,        3
			channel,  500000,  500,      300,      3
			""")
	void acknowledgedWritesSurvive(String kind, int bytes, int stateMillis, int mergeMillis, int joiners) {
		Settings settings = startFirst(kind, bytes, stateMillis, mergeMillis, 60);
		assertThat(replaceAll("second", joiners, settings)).containsExactly(KEPT);
		assertThat(replaceAll("third", 1, settings)).containsExactly(KEPT);
	}

	@Tag("slow")
	@ParameterizedTest(name = "{0}: {1} bytes, state {2} ms, merge {3} ms, {4} together")
	@CsvSource(textBlock = """
			# store,  bytes,   state ms, merge ms, joiners
			delegate, 100,     0,        0,        3
			delegate, 6000000, 0,        0,        3
			delegate, 100,     1500,     0,        1
			delegate, 100,     0,        2000,     1
			channel,  100,     0,        0,        3
			channel,  100,     1500,     0,        1
			channel,  100,     0,        2000,     1
			""")
	void acknowledgedWritesSurviveWithOtherSizesAndDelays(String kind, int bytes, int stateMillis, int mergeMillis,
			int joiners) {
		acknowledgedWritesSurvive(kind, bytes, stateMillis, mergeMillis, joiners);
	}

	/** Each row waits for the minute after which a startup gives up. */
	@ParameterizedTest(name = "{0}: {1} bytes, state {2} ms")
	@CsvSource(textBlock = """
			# store,  bytes,   state ms, timeout s, advice
			delegate, 7000000, 0,        60,        membership.limits.memory
			delegate, 100,     2500,     2,         has not arrived
			channel,  7000000, 0,        60,        membership.limits.memory
			""")
	@Tag("slow")
	void theStartupFailsIfTheStateCannotBeFetched(String kind, int bytes, int stateMillis, int timeoutSeconds,
			String advice, CapturedOutput output) {
		Settings settings = startFirst(kind, bytes, stateMillis, 0, timeoutSeconds);
		assertThatException().isThrownBy(() -> start("second", settings, this.applications.running()));
		assertThat(output.getAll()).containsSubsequence("APPLICATION FAILED TO START", advice);
	}

	private Settings startFirst(String kind, int bytes, int stateMillis, int mergeMillis, int timeoutSeconds) {
		Settings settings = new Settings(kind.equals("channel"), Duration.ofMillis(stateMillis),
				Duration.ofMillis(mergeMillis), Duration.ofSeconds(timeoutSeconds));
		Store first = start("first", settings, List.of()).store();
		byte[] filler = new byte[bytes / 4 * 3];
		new Random(1).nextBytes(filler);
		first.entries.add(Base64.getEncoder().encodeToString(filler));
		write(first, "first");
		this.acknowledged.addAll(first.entries);
		return settings;
	}

	/** Returns the distinct outcomes of the new instances. */
	private Set<String> replaceAll(String generation, int joiners, Settings settings) {
		List<ConfigurableApplicationContext> old = this.applications.running();
		List<CompletableFuture<Ready>> starts = IntStream.range(0, joiners)
			.mapToObj((i) -> CompletableFuture.supplyAsync(() -> start(generation + i, settings, old),
					(task) -> new Thread(task).start()))
			.toList();
		Set<String> outcomes = new HashSet<>();
		List<Store> stores = new ArrayList<>();
		for (CompletableFuture<Ready> start : starts) {
			Ready ready = result(start.exceptionally((failure) -> null), "the startup");
			outcomes.add((ready == null) ? FAILED : ready.entries().containsAll(this.acknowledged) ? KEPT : "lost");
			if (ready != null) {
				stores.add(ready.store());
			}
		}
		old.forEach(ConfigurableApplicationContext::close);
		stores.forEach((store) -> write(store, generation + stores.indexOf(store)));
		return outcomes;
	}

	private void write(Store store, String entry) {
		store.write(entry);
		this.acknowledged.add(entry);
	}

	private Ready start(String name, Settings settings, List<ConfigurableApplicationContext> seeds) {
		Store store = settings.channel() ? new ChannelStore(settings) : new DelegateStore(settings);
		String addresses = seeds.stream()
			.map((seed) -> TestApplications.joining(seed).split("=")[1])
			.collect(Collectors.joining(","));
		this.applications.withInitializer((context) -> context.getBeanFactory().registerSingleton("store", store))
			.startAlone(name, "membership.join=" + addresses,
					"membership.protocol=" + (settings.channel() ? "serf" : "memberlist"),
					"membership.transport.tcp-timeout=" + settings.timeout());
		return new Ready(store, Set.copyOf(store.entries));
	}

	private record Settings(boolean channel, Duration stateTime, Duration mergeTime, Duration timeout) {

	}

	/** An instance, and what it held when it became ready. */
	private record Ready(Store store, Set<String> entries) {

	}

	/**
	 * A set that only grows. Its callbacks are slow once there is something to handle.
	 */
	private abstract static class Store {

		final Set<String> entries = new ConcurrentSkipListSet<>();

		final Settings settings;

		Store(Settings settings) {
			this.settings = settings;
		}

		void write(String entry) {
			this.entries.add(entry);
		}

		public byte[] snapshot() {
			work(this.entries.isEmpty() ? Duration.ZERO : this.settings.stateTime());
			return String.join("\n", this.entries).getBytes(StandardCharsets.UTF_8);
		}

		public void merge(byte[] state) {
			work(this.settings.mergeTime());
			new String(state, StandardCharsets.UTF_8).lines().forEach(this.entries::add);
		}

		private static void work(Duration time) {
			long end = System.nanoTime() + time.toNanos();
			while (end - System.nanoTime() > 0) {
				LockSupport.parkNanos(end - System.nanoTime());
			}
		}

	}

	private static final class DelegateStore extends Store implements UserDelegate {

		DelegateStore(Settings settings) {
			super(settings);
		}

		@Override
		public byte[] localState(boolean join) {
			return snapshot();
		}

		@Override
		public void mergeRemoteState(byte[] state, boolean join) {
			merge(state);
		}

	}

	private static final class ChannelStore extends Store
			implements ReplicatedState, ApplicationListener<ApplicationStartedEvent> {

		private volatile StateChannel channel;

		ChannelStore(Settings settings) {
			super(settings);
		}

		@Override
		public void onApplicationEvent(ApplicationStartedEvent event) {
			Cluster cluster = event.getApplicationContext().getBean(Cluster.class);
			this.channel = Channels.of(cluster).open(StateChannelConfig.of("store"), this);
		}

		@Override
		void write(String entry) {
			super.write(entry);
			this.channel.broadcast(entry.getBytes(StandardCharsets.UTF_8));
			result(this.channel.flush(), "the acknowledgments");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
