package io.membership.channel.autoconfigure;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.gossip.Membership;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

@Tag("ci")
class StateWaitTests {

	private static final int WEB_SERVER_PHASE = SmartLifecycle.DEFAULT_PHASE - 2048;

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Application.class);

	private final Words old = new Words();

	private final Words fresh = new Words();

	@ParameterizedTest
	@CsvSource({ "bean, true", "lifecycle, true", "runner, false", "ready, false" })
	@Verifies("delivery-state")
	void aChannelHasItsStateBeforeWorkIsLetIn(String openedIn, boolean beforeWebServer) {
		this.old.words.add("old");
		start("old", this.old, "serf");
		List<String> seen = new ArrayList<>();
		this.applications.withInitializer((context) -> {
			Runnable open = () -> this.fresh.open(context);
			switch (openedIn) {
				case "bean" -> context.registerBean(SmartInitializingSingleton.class, () -> open::run);
				case "lifecycle" -> context.registerBean("opener", Step.class,
						() -> new Step(WEB_SERVER_PHASE - 2, (running) -> open.run()));
				case "runner" -> context.registerBean(ApplicationRunner.class, () -> (arguments) -> open.run());
				default -> context.addApplicationListener((event) -> {
					if (event instanceof ApplicationReadyEvent) {
						open.run();
					}
				});
			}
			context.registerBean("server", Step.class,
					() -> new Step(WEB_SERVER_PHASE, (running) -> seen.add("server " + this.fresh.words)));
			context.addApplicationListener((ApplicationListener<?>) (event) -> {
				if (event instanceof AvailabilityChangeEvent<?> change
						&& change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
					seen.add("ready " + this.fresh.words);
				}
			});
		}).startAlone("new", TestApplications.joining(this.applications.get("old")));
		assertThat(seen).startsWith(beforeWebServer ? "server [old]" : "server []").contains("ready [old]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "serf", "memberlist" })
	void aChannelSurvivesARestartOfTheContext(String protocol) {
		start("old", this.old, protocol);
		ConfigurableApplicationContext context = start("new", this.fresh, protocol);
		context.stop();
		this.old.words.add("missed");
		context.start();
		assertThat(this.fresh.words).containsExactly("missed");
		this.fresh.add("x".repeat(1_100_000));
		result(this.fresh.channel.flush(), "the flush");
		assertThat(this.old.words.size()).isEqualTo(2);
	}

	@Test
	void changesDuringTheShutdownAreHandedOverWithMemberlistsProtocol() {
		start("old", this.old, "memberlist");
		this.applications.withInitializer((context) -> {
			context.registerBean(SmartInitializingSingleton.class, () -> () -> this.fresh.open(context));
			context.registerBean(Step.class, () -> new Step(WEB_SERVER_PHASE, (running) -> {
				if (!running) {
					this.fresh.add("x".repeat(1_100_000));
				}
			}));
		}).start("new", "membership.protocol=memberlist").close();
		assertThat(this.old.words.size()).isOne();
	}

	private ConfigurableApplicationContext start(String name, Words words, String protocol) {
		return this.applications.withInitializer(
				(context) -> context.registerBean(SmartInitializingSingleton.class, () -> () -> words.open(context)))
			.start(name, "membership.protocol=" + protocol);
	}

	private static final class Step implements SmartLifecycle {

		private final int phase;

		private final Consumer<Boolean> action;

		private boolean running;

		Step(int phase, Consumer<Boolean> action) {
			this.phase = phase;
			this.action = action;
		}

		@Override
		public void start() {
			this.running = true;
			this.action.accept(true);
		}

		@Override
		public void stop() {
			this.running = false;
			this.action.accept(false);
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

	private static final class Words implements ReplicatedState {

		private final Set<String> words = new ConcurrentSkipListSet<>();

		private volatile StateChannel channel;

		void open(GenericApplicationContext context) {
			if (this.channel == null) {
				Membership member = context.getBean(ClusterRuntime.class).node().membership();
				this.channel = Channels.of(member).open(StateChannelConfig.of("words"), this);
			}
		}

		void add(String word) {
			this.words.add(word);
			this.channel.broadcast(word.getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public void merge(byte[] change) {
			new String(change, StandardCharsets.UTF_8).lines().forEach(this.words::add);
		}

		@Override
		public byte[] snapshot() {
			return String.join("\n", this.words).getBytes(StandardCharsets.UTF_8);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
