package io.membership.spring.integration;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import io.membership.cluster.Cluster;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** A slow method of the application slows down the sender, and misses nothing. */
class BackPressureTests {

	private static final int CAPACITY = 32;

	private static final int BURST = 20 * CAPACITY;

	@ParameterizedTest
	@ValueSource(strings = { "event-listener", "event-method", "query-listener", "query-method" })
	void aSlowMethodReceivesABurstOfTwentyTimesItsMailbox(String name) {
		try (ConfigurableApplicationContext slow = start("slow", "membership.events.queue-capacity=" + CAPACITY);
				ConfigurableApplicationContext fast = start("fast", "membership.join=127.0.0.1:"
						+ slow.getBean(Cluster.class).memberlist().localMember().address().getPort())) {
			Cluster sender = fast.getBean(Cluster.class);
			Cluster receiver = slow.getBean(Cluster.class);
			Application application = slow.getBean(Application.class);
			fast.getBean(Application.class).permits.release(BURST);
			await("two members").until(() -> sender.members().size() == 2 && receiver.members().size() == 2);
			List<Integer> numbers = IntStream.range(0, BURST).boxed().toList();
			for (int number : numbers) {
				byte[] payload = "%0300d".formatted(number).getBytes(StandardCharsets.UTF_8);
				if (name.startsWith("event")) {
					sender.publish(name, payload, false);
				}
				else {
					sender.query(QueryRequest.of(name, payload).withTimeout(Duration.ofMinutes(1)),
							new QueryListener() {
							});
				}
			}
			await("back pressure").until(() -> {
				application.permits.release();
				return application.received.size() > 3
						&& sender.memberlist().metrics().count(Counter.DIRECT_BACK_PRESSURE_NANOS) > 0;
			});
			assertThat(receiver.metrics().listeners().depth()).isLessThan(3 * CAPACITY);
			application.permits.release(BURST);
			await("the whole burst").until(() -> application.received.size() == BURST);
			assertThat(receiver.metrics().listeners().dropped()).isZero();
			assertThat(
					name.startsWith("event") ? application.received : application.received.stream().sorted().toList())
				.isEqualTo(numbers);
		}
	}

	private static ConfigurableApplicationContext start(String name, String property) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties("membership.node-name=" + name, "membership.profile=local", "membership.bind-port=0",
					"membership.bind-address=127.0.0.1", "spring.main.banner-mode=off", property)
			.run();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Application {

		final Semaphore permits = new Semaphore(0);

		final List<Integer> received = new CopyOnWriteArrayList<>();

		@EventListener(condition = "event.name == 'event-listener'")
		void eventListener(UserEvent event) {
			handle(event.getText());
		}

		@OnUserEvent("event-method")
		void eventMethod(String payload) {
			handle(payload);
		}

		@EventListener(condition = "event.name == 'query-listener'")
		void queryListener(QueryEvent event) {
			handle(event.getText());
		}

		@OnQuery("query-method")
		void queryMethod(String payload) {
			handle(payload);
		}

		private void handle(String payload) {
			this.permits.acquireUninterruptibly();
			this.received.add(Integer.valueOf(payload));
		}

	}

}
