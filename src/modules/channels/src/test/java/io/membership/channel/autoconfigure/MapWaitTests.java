package io.membership.channel.autoconfigure;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.ReplicatedMaps;
import io.membership.spring.PayloadCodec;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Loaders, fetches and listeners make progress only while the starting thread is blocked,
 * so a step that does not wait for them finds nothing, however fast the machine is.
 */
class MapWaitTests {

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Application.class);

	@Test
	@Verifies("maps-startup")
	void eachStepOfTheStartupWaitsForTheMaps() {
		assertThat(start("first", 1)).containsExactly("web server: {k=1}", "runner: {k=1}", "ready: [early, late]");
		assertThat(start("second", 2)).containsExactly("web server: {k=1}", "runner: {k=1}", "ready: [early, late]");
	}

	private List<String> start(String name, int loadedValue) {
		Gate gate = new Gate();
		return this.applications.withInitializer((context) -> {
			context.registerBean(Gate.class, () -> gate);
			context.registerBean(Steps.class,
					() -> new Steps(context.getBean(ReplicatedMaps.class), gate, loadedValue));
		}).start(name).getBean(Steps.class).seen;
	}

	private static final class Gate {

		private final Thread starter = Thread.currentThread();

		/** Whether the waits for the member and its join are over. */
		private volatile boolean joined;

		private volatile boolean ready;

		void pass() {
			if (Thread.currentThread() != this.starter) {
				Eventually.await("the startup to block")
					.pollInterval(Duration.ofMillis(5))
					.until(() -> this.ready || (this.joined && this.starter.getState() == Thread.State.WAITING));
			}
		}

	}

	static class Steps implements ApplicationRunner {

		private final List<String> seen = new CopyOnWriteArrayList<>();

		private final List<String> heard = new CopyOnWriteArrayList<>();

		private final ReplicatedMaps maps;

		private final ReplicatedMap<Integer> early;

		private final Gate gate;

		private final int loadedValue;

		Steps(ReplicatedMaps maps, Gate gate, int loadedValue) {
			this.maps = maps;
			this.gate = gate;
			this.loadedValue = loadedValue;
			this.early = maps.create("early", Integer.class, this::load);
			assertThatIllegalStateException().isThrownBy(() -> this.early.get("k"));
		}

		private Map<String, Integer> load() {
			this.gate.pass();
			return Map.of("k", this.loadedValue);
		}

		void onWebServerStart() {
			this.seen.add("web server: " + this.early.asMap());
		}

		@Override
		public void run(ApplicationArguments arguments) {
			this.seen.add("runner: " + this.maps.create("late", Integer.class, this::load).asMap());
		}

		@EventListener
		void onChange(ReplicatedMapEvent<Integer> event) {
			this.gate.pass();
			this.heard.add(event.mapName());
		}

		@EventListener(ApplicationReadyEvent.class)
		void onReady() {
			this.seen.add("ready: " + this.heard.stream().sorted().toList());
			this.gate.ready = true;
		}

	}

	private record Step(int phase, Runnable action) implements SmartLifecycle {

		@Override
		public void start() {
			this.action.run();
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipChannelsAutoConfiguration.class })
	static class Application {

		@Bean
		SmartLifecycle joined(Gate gate) {
			return new Step(LifecyclePhases.MODULES, () -> gate.joined = true);
		}

		@Bean
		SmartLifecycle webServer(Steps steps) {
			return new Step(SmartLifecycle.DEFAULT_PHASE - 2048, steps::onWebServerStart);
		}

		/** A fetch does not end before its values are decoded. */
		@Bean
		PayloadCodec codec(Gate gate) {
			return new PayloadCodec() {

				@Override
				public byte[] encode(Object payload) {
					return payload.toString().getBytes(StandardCharsets.UTF_8);
				}

				@Override
				public Object decode(byte[] payload, Type type) {
					gate.pass();
					return Integer.valueOf(new String(payload, StandardCharsets.UTF_8));
				}

			};
		}

	}

}
