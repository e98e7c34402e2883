package io.membership.channel.autoconfigure;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.ReplicatedMaps;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.metrics.StateMeters;
import io.membership.cluster.Cluster;
import io.membership.spring.actuate.ClusterEndpointContributor;
import io.membership.testing.ExpectedError;
import io.membership.testing.TestApplications;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

@Tag("ci")
class ReplicatedMapApplicationTests {

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Flags.class);

	@ParameterizedTest
	@ValueSource(strings = { "serf", "memberlist" })
	void aMapIsLoadedFetchedRestartedAndHandedOver(String protocol) {
		Flags first = start("first", "membership.protocol=" + protocol).getBean(Flags.class);
		assertThat(first.atWebServerStart).isEqualTo(Map.of("loaded-by", "first"));
		ConfigurableApplicationContext context = start("second", "membership.protocol=" + protocol);
		Flags second = context.getBean(Flags.class);
		assertThat(second.atWebServerStart).isEqualTo(Map.of("loaded-by", "first"));
		context.stop();
		first.map.put("missed", "on");
		second.map.put("stopped", "on");
		context.start();
		assertThat(second.atWebServerStart).containsOnlyKeys("loaded-by", "missed", "stopped");
		second.map.put("last", "on");
		context.close();
		assertThat(first.map.asMap()).containsOnlyKeys("loaded-by", "missed", "stopped", "last");
	}

	@Test
	@ExpectedError("The loader of map flags has failed")
	void aLoaderThatThrowsFailsTheStartup() {
		assertThatThrownBy(() -> start("broken")).hasRootCauseMessage("no database")
			.hasStackTraceContaining("The loader of map 'flags' has failed");
	}

	@Test
	void aListenerGetsTheChangesOfItsValueTypeAndMayWrite() {
		Flags first = start("first").getBean(Flags.class);
		Flags second = start("second").getBean(Flags.class);
		first.map.put("ping", "on");
		eventually(() -> assertThat(second.events).startsWith("loaded-by").contains("ping", "pong"));
	}

	@Test
	void aListenerThatBlocksDelaysNeitherWritesNorReplication() {
		Flags first = start("first").getBean(Flags.class);
		Flags second = start("second").getBean(Flags.class);
		try {
			first.map.put("block", "on");
			eventually(() -> assertThat(second.events).contains("block"));
			IntStream.rangeClosed(1, 10_000).forEach((i) -> first.map.put("count", "" + i));
			first.map.put("last", "on");
			second.map.put("own", "on");
			eventually(() -> assertThat(List.of(first, second))
				.allSatisfy((flags) -> assertThat(flags.map.asMap()).containsEntry("count", "10000")
					.containsKeys("last", "own")));
			assertThat(second.events).endsWith("block");
		}
		finally {
			first.unblocked.complete(null);
			second.unblocked.complete(null);
		}
		eventually(() -> assertThat(second.events).contains("last", "own"));
	}

	@Test
	void aMapThatIsCreatedLaterHasItsEntriesBeforeTheFirstRead() {
		ReplicatedMaps first = start("first").getBean(ReplicatedMaps.class);
		ReplicatedMaps second = start("second").getBean(ReplicatedMaps.class);
		// A lazy bean holds Spring's singleton lock, which its loader may need.
		String caller = Thread.currentThread().getName();
		assertThat(first.create("later", String.class, () -> Map.of("k", Thread.currentThread().getName())).get("k"))
			.isEqualTo(caller);
		assertThat(second.create("later", String.class).get("k")).isEqualTo(caller);
	}

	@Test
	void aLaterCreationThatFailsCanBeRepeated() {
		ReplicatedMaps maps = start("first").getBean(ReplicatedMaps.class);
		assertThatThrownBy(() -> maps.create("later", String.class, () -> {
			throw new IllegalStateException("no database");
		})).hasMessage("no database");
		assertThat(maps.create("later", String.class, () -> Map.of("k", "v")).get("k")).isEqualTo("v");
	}

	@Test
	void lazyInitializationLeavesNoInstanceWithoutItsCopy() {
		ConfigurableApplicationContext first = start("first");
		first.getBean(Holder.class).map.put("k", "v");
		first.getBean(Wrapper.class).map().put("k", "v");
		ConfigurableApplicationContext second = start("second", "spring.main.lazy-initialization=true");
		first.close();
		assertThat(second.getBean(Holder.class).map.get("k")).isEqualTo("v");
		assertThat(second.getBean(Wrapper.class).map().get("k")).isEqualTo("v");
	}

	@Test
	void aMemberWithoutSeedsLoadsAtStartupAlthoughItDoesNotWaitForAJoin() {
		assertThat(start("first", "membership.wait-for-join=0s").getBean(Flags.class).atWebServerStart)
			.containsKey("loaded-by");
	}

	@Test
	void onlyApplicationsOfTheSameScopeShareAMap() {
		start("first", "spring.application.name=shop");
		assertThat(start("second", "spring.application.name=mail").getBean(Flags.class).map.get("loaded-by"))
			.isEqualTo("second");
		assertThat(start("third", "spring.application.name=mail", "membership.maps.scope=shop").getBean(Flags.class).map
			.get("loaded-by")).isEqualTo("first");
	}

	@Test
	void theEndpointAndTheMetersShowEachMapAndChannel() {
		ConfigurableApplicationContext context = start("first");
		Map<String, Object> sections = new HashMap<>();
		context.getBean(ClusterEndpointContributor.class).contribute(sections);
		assertThat(sections.get("maps")).asInstanceOf(LIST)
			.extracting("name", "caughtUp", "entries")
			.containsExactlyInAnyOrder(tuple("flags", true, 1), tuple("held", true, 0), tuple("bean", true, 0));
		assertThat(sections.get("channels")).asInstanceOf(LIST)
			.extracting("caughtUp", "bytes")
			.containsExactlyInAnyOrder(tuple(true, 202L), tuple(true, 0L), tuple(true, 0L));
		MeterRegistry registry = new SimpleMeterRegistry();
		context.getBean(StateMeters.class).bindTo(registry);
		assertThat(registry.get("membership.channel.caught.up").gauge().value()).isOne();
		context.getBean(ReplicatedMaps.class).create("later", String.class).put("k", "v");
		assertThat(registry.get("membership.map.entries").tag("map", "later").gauge().value()).isOne();
	}

	@Test
	void theUsageOfAStateRefersToTheLowerOfItsLimits() {
		ConfigurableApplicationContext context = start("first", "membership.limits.memory=20MB");
		MeterRegistry registry = new SimpleMeterRegistry();
		context.getBean(StateMeters.class).bindTo(registry);
		assertThat(registry.get("membership.channel.usage").gauges()).allMatch((map) -> Double.isNaN(map.value()));

		ReplicatedState mebibyte = new ReplicatedState() {
			@Override
			public void merge(byte[] change) {
			}

			@Override
			public byte[] snapshot() {
				return new byte[1 << 20];
			}
		};
		Duration interval = Duration.ofMillis(100);
		for (ConfigurableApplicationContext each : List.of(context, start("second"))) {
			Channels channels = Channels.of(each.getBean(Cluster.class));
			channels.open(StateChannelConfig.of("heap").withExchangeInterval(interval), mebibyte);
			channels.open(new StateChannelConfig("configured", interval, 2 << 20, false), mebibyte);
		}
		eventually(() -> {
			assertThat(registry.get("membership.channel.usage").tag("channel", "heap").gauge().value()).isCloseTo(0.25,
					within(0.001));
			assertThat(registry.get("membership.channel.usage").tag("channel", "configured").gauge().value())
				.isEqualTo(0.5);
		});
	}

	private ConfigurableApplicationContext start(String name, String... properties) {
		List<String> all = new CopyOnWriteArrayList<>(properties);
		if (!this.applications.running().isEmpty()) {
			all.add(TestApplications.joining(this.applications.get("first")));
		}
		return this.applications.startAlone(name, all.toArray(String[]::new));
	}

	record Wrapper(ReplicatedMap<String> map) {
	}

	static class Holder {

		private final ReplicatedMap<String> map;

		Holder(ReplicatedMaps maps) {
			this.map = maps.create("held", String.class);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Holder.class)
	static class Flags implements SmartLifecycle {

		private final CompletableFuture<Void> unblocked = new CompletableFuture<>();

		private final List<String> events = new CopyOnWriteArrayList<>();

		private final ReplicatedMap<String> map;

		private volatile Map<String, String> atWebServerStart;

		Flags(ReplicatedMaps maps, Environment environment) {
			String name = environment.getProperty("membership.node-name");
			this.map = maps.create("flags", String.class, () -> {
				if (name.equals("broken")) {
					throw new IllegalStateException("no database");
				}
				return Map.of("loaded-by", name);
			});
		}

		@Bean
		static Wrapper wrapper(ReplicatedMaps maps) {
			return new Wrapper(maps.create("bean", String.class));
		}

		@EventListener
		void onText(ReplicatedMapEvent<String> event) {
			this.events.add(event.key());
			if (event.key().equals("ping")) {
				this.map.put("pong", "on");
			}
			if (event.key().equals("block")) {
				this.unblocked.join();
			}
		}

		@EventListener
		void onBytes(ReplicatedMapEvent<byte[]> event) {
			this.events.add("wrong type");
		}

		@Override
		public void start() {
			this.atWebServerStart = Map.copyOf(this.map.asMap());
		}

		@Override
		public void stop() {
			this.atWebServerStart = null;
		}

		@Override
		public boolean isRunning() {
			return this.atWebServerStart != null;
		}

		@Override
		public int getPhase() {
			return DEFAULT_PHASE - 2048;
		}

	}

}
