package io.membership.spring.integration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import io.membership.cluster.Cluster;
import io.membership.gossip.Memberlist;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnUserEvent;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipHealthContributorAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipMetricsAutoConfiguration;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.spring.event.UserEvent;
import io.membership.spring.internal.actuate.ClusterHealthIndicator;
import io.membership.testing.Eventually;
import io.membership.testing.ExpectedError;
import io.membership.testing.TestApplications;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Meters, health and the alert reflect the application's own listeners, and the members
 * that Serf remembers.
 */
class SlowListenerTests {

	/** More than the alert MembershipEventsPileUp accepts. */
	private static final int BURST = 1200;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local");

	@AfterEach
	void releaseListeners() {
		this.applications.running().forEach((context) -> context.getBean(Application.class).blocked.countDown());
	}

	@Test
	void aSlowListenerShowsUpInTheGaugeAndInHealth() {
		ConfigurableApplicationContext slow = start("slow");
		publishWhileBlocked(slow);
		assertThat(meter(slow, "membership.event.queue.depth")).isGreaterThan(1000);
		eventually(() -> assertThat(health(slow).get("eventQueueDepth"))
			.isEqualTo((int) meter(slow, "membership.event.queue.depth")));
		slow.getBean(Application.class).blocked.countDown();
		eventually(() -> assertThat(meter(slow, "membership.event.queue.depth")).isZero());
		assertThat(health(slow)).containsEntry("eventQueueDepth", 0);
		// the listener may still run for the last one
		eventually(() -> assertThat(slow.getBean(Application.class).userEvents).hasSizeGreaterThanOrEqualTo(BURST));
	}

	@ParameterizedTest
	@ValueSource(strings = { "memberlist", "serf" })
	@Tag("ci")
	void mergedMemberChangesAreCounted(String protocol) {
		ConfigurableApplicationContext slow = start("slow", "membership.protocol=" + protocol,
				"membership.events.queue-capacity=16");
		Application application = slow.getBean(Application.class);
		application.block = true;
		ConfigurableApplicationContext other = start("other", "membership.protocol=" + protocol);
		await("a listener that blocks").until(() -> application.entered.getCount() == 0);
		await("the other member to know this one")
			.until(() -> other.getBean(Memberlist.class).gossipMembers().size() == 2);
		for (int i = 0; i < 20; i++) {
			fill(slow, other, Integer.toString(i));
		}
		await("a full mailbox").until(() -> meter(slow, "membership.event.queue.depth") >= 16 || merged(slow) > 0);
		other.close();
		await("the other member to leave").until(() -> meter(slow, "membership.members", "left") == 1);
		start("other", "membership.protocol=" + protocol);
		await("the other member to come back").until(() -> meter(slow, "membership.members", "alive") == 2);
		application.blocked.countDown();
		eventually(() -> assertThat(merged(slow)).isPositive());
		eventually(() -> assertThat(application.about("other")).isNotEmpty());
	}

	@ParameterizedTest
	@ValueSource(strings = { "memberlist", "serf" })
	@ExpectedError("A listener of")
	void anEventListenerThatThrowsIsCounted(String protocol) {
		ConfigurableApplicationContext throwing = start("throwing", "membership.protocol=" + protocol);
		throwing.getBean(Application.class).failing = true;
		start("other", "membership.protocol=" + protocol);
		eventually(() -> assertThat(meter(throwing, "membership.listener.errors")).isPositive());
		eventually(() -> assertThat((long) health(throwing).get("listenerErrors")).isPositive());
	}

	@Test
	@ExpectedError("failed to process the event or query")
	void aHandlerMethodThatThrowsIsCounted() {
		ConfigurableApplicationContext throwing = start("throwing");
		double before = meter(throwing, "membership.listener.errors");
		result(throwing.getBean(ClusterTemplate.class).publish("bad", "payload"), "the event");
		eventually(() -> assertThat(meter(throwing, "membership.listener.errors")).isEqualTo(before + 1));
	}

	@Tag("ci")
	@Test
	void aPrunedMemberIsNoLongerCounted() {
		ConfigurableApplicationContext first = start("first");
		ConfigurableApplicationContext second = start("second", "membership.leave.on-shutdown=false");
		await("two members").until(() -> meter(first, "membership.members", "alive") == 2);
		second.close();
		await("a failed member").until(() -> meter(first, "membership.members", "failed") == 1);
		assertThat(health(first)).containsEntry("failed", 1);
		result(first.getBean(Cluster.class).forceLeave("second", true), "the member to be pruned");
		eventually(() -> assertThat(meter(first, "membership.members", "failed")).isZero());
		assertThat(meter(first, "membership.members", "left")).isZero();
		assertThat(health(first)).containsEntry("failed", 0).containsEntry("left", 0);
	}

	@Test
	void removingATagPublishesAnUpdate() {
		Application application = start("first").getBean(Application.class);
		ClusterTemplate other = start("other", "membership.tags.role=web", "membership.tags.zone=a")
			.getBean(ClusterTemplate.class);
		eventually(() -> assertThat(application.about("other")).isNotEmpty());
		other.removeTags("role");
		eventually(() -> assertThat(application.about("other")).filteredOn(MemberUpdatedEvent.class::isInstance)
			.extracting((event) -> event.getMember().tags())
			.containsExactly(Map.of("zone", "a")));
	}

	@Test
	void memberEventsWaitForTheListenerOfThePreviousOne() {
		ConfigurableApplicationContext slow = start("slow");
		Application application = slow.getBean(Application.class);
		eventually(() -> assertThat(application.about("slow")).hasSize(1));
		application.block = true;
		try {
			slow.getBean(ClusterTemplate.class).updateTags(Map.of("step", "1"));
			await("a listener that blocks").until(() -> application.entered.getCount() == 0);
			application.block = false;
			slow.getBean(ClusterTemplate.class).updateTags(Map.of("step", "2"));
			slow.getBean(ClusterTemplate.class).publish("later", null);
			await("a later user event").until(() -> !application.userEvents.isEmpty());
			assertThat(application.about("slow")).hasSize(1);
			assertThat(meter(slow, "membership.event.queue.depth")).isPositive();
		}
		finally {
			application.blocked.countDown();
		}
		eventually(
				() -> assertThat(application.about("slow")).extracting((event) -> event.getMember().tags().get("step"))
					.containsExactly(null, "1", "2"));
	}

	private static long merged(ConfigurableApplicationContext context) {
		return InternalMemberlist.of(context.getBean(Memberlist.class)).metrics().listenerMetrics().merged();
	}

	/** Returns when the burst waits behind the one event whose listener blocks. */
	private static void publishWhileBlocked(ConfigurableApplicationContext slow) {
		Application application = slow.getBean(Application.class);
		await("the member to know itself").until(() -> !slow.getBean(Cluster.class).allMembers().isEmpty());
		application.block = true;
		// events that wait for other listeners count, too, so the depth alone does not
		// tell that all have arrived
		CompletableFuture
			.allOf(IntStream.range(0, BURST)
				.mapToObj((i) -> slow.getBean(Cluster.class).publish("burst", new byte[0], false))
				.toArray(CompletableFuture[]::new))
			.join();
		await("a listener that blocks").until(() -> application.entered.getCount() == 0);
		await("the burst to wait").until(() -> meter(slow, "membership.event.queue.depth") >= BURST - 1);
	}

	/** Causes one more event for the listener that waits for changes of members. */
	private static void fill(ConfigurableApplicationContext slow, ConfigurableApplicationContext other, String number) {
		if (slow.getBeanNamesForType(Cluster.class).length > 0) {
			other.getBean(Cluster.class).updateTags(Map.of("number", number));
			await("the changed tag").until(() -> slow.getBean(Cluster.class)
				.member("other")
				.filter((member) -> number.equals(member.tags().get("number")))
				.isPresent());
		}
		else {
			other.getBean(Memberlist.class).sendReliable(slow.getBean(Memberlist.class).localMember(), new byte[1]);
		}
	}

	private static double meter(ConfigurableApplicationContext context, String name) {
		return context.getBean(MeterRegistry.class).get(name).meter().measure().iterator().next().getValue();
	}

	private static double meter(ConfigurableApplicationContext context, String name, String status) {
		return context.getBean(MeterRegistry.class).get(name).tag("status", status).gauge().value();
	}

	private static Map<String, Object> health(ConfigurableApplicationContext context) {
		return context.getBean(ClusterHealthIndicator.class).health().getDetails();
	}

	private ConfigurableApplicationContext start(String name, String... properties) {
		ConfigurableApplicationContext context = this.applications.start(name, properties);
		context.getBeanProvider(MeterBinder.class)
			.forEach((binder) -> binder.bindTo(context.getBean(MeterRegistry.class)));
		return context;
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipMetricsAutoConfiguration.class,
			MembershipHealthContributorAutoConfiguration.class })
	@Import(FailingHandler.class)
	static class Application {

		final List<UserEvent> userEvents = Collections.synchronizedList(new ArrayList<>());

		final List<MemberEvent> changes = Collections.synchronizedList(new ArrayList<>());

		final CountDownLatch entered = new CountDownLatch(1);

		final CountDownLatch blocked = new CountDownLatch(1);

		volatile boolean block;

		volatile boolean failing;

		@Bean
		MeterRegistry registry() {
			return new SimpleMeterRegistry();
		}

		@EventListener
		void on(UserEvent event) {
			work();
			this.userEvents.add(event);
		}

		@EventListener
		void on(MemberEvent event) {
			work();
			this.changes.add(event);
		}

		List<MemberEvent> about(String name) {
			synchronized (this.changes) {
				return this.changes.stream().filter((event) -> event.getMember().name().equals(name)).toList();
			}
		}

		private void work() {
			if (this.failing) {
				throw new IllegalStateException("of the application");
			}
			if (this.block) {
				this.entered.countDown();
				Eventually.blockUntil(this.blocked, "the test to release the listener");
			}
		}

	}

	@ConditionalOnProperty(name = "membership.protocol", havingValue = "serf", matchIfMissing = true)
	static class FailingHandler {

		@OnUserEvent("bad")
		void bad(UserEvent event) {
			throw new IllegalStateException("of the application");
		}

	}

}
