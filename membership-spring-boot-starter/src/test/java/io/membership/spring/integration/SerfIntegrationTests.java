package io.membership.spring.integration;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.spring.event.MemberLeftEvent;
import io.membership.spring.event.MemberReapedEvent;
import io.membership.spring.event.MemberRecoveredEvent;
import io.membership.spring.event.MemberSuspectedEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Real applications that form a cluster of Serf's on the loopback interface. */
class SerfIntegrationTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.transport.tcp-timeout=1m");

	@Test
	void twoApplicationsSeeTagsPublishEventsAndLeaveCleanly() {
		ConfigurableApplicationContext first = this.applications.start("first", "membership.tags.role=web");
		ConfigurableApplicationContext second = this.applications.start("second");
		await("the members")
			.until(() -> cluster(first).allMembers().size() == 2 && cluster(second).allMembers().size() == 2);
		assertThat(cluster(second).member("first")).get()
			.extracting(ClusterMember::tags)
			.isEqualTo(Map.of("role", "web"));
		eventually(() -> assertThat(events(second, MemberJoinedEvent.class)).filteredOn(named("first"))
			.singleElement()
			.satisfies((event) -> {
				assertThat(event.getMember().tags()).containsEntry("role", "web");
				assertThat(event.getMember().status().isPresent()).isTrue();
			}));

		cluster(first).replaceTags(Map.of("role", "batch")).join();
		eventually(() -> assertThat(events(second, MemberUpdatedEvent.class)).filteredOn(named("first"))
			.first()
			.satisfies((event) -> {
				assertThat(event.getPreviousMember().tags()).containsEntry("role", "web");
				assertThat(event.getMember().tags()).containsEntry("role", "batch");
			}));

		cluster(first).publish("deploy", "v2".getBytes(StandardCharsets.UTF_8), false).join();
		for (ConfigurableApplicationContext application : List.of(first, second)) {
			eventually(() -> assertThat(events(application, UserEvent.class)).singleElement().satisfies((event) -> {
				assertThat(event.getName()).isEqualTo("deploy");
				assertThat(event.getText()).isEqualTo("v2");
				assertThat(event.getPayload()).isEqualTo(new byte[] { 'v', '2' });
				assertThat(event.getLamportTime()).isPositive();
				assertThat(event.isCoalesced()).isFalse();
			}));
		}

		second.close();
		eventually(() -> assertThat(events(first, MemberLeftEvent.class)).filteredOn(named("second")).hasSize(1));
		assertThat(events(first, MemberFailedEvent.class)).isEmpty();
		assertThat(cluster(first).member("second")).get()
			.extracting(ClusterMember::status)
			.isEqualTo(MemberStatus.LEFT);

		assertThat(cluster(first).forget("second").join()).isTrue();
		eventually(() -> assertThat(events(first, MemberReapedEvent.class)).filteredOn(named("second")).hasSize(1));
	}

	@Tag("ci")
	@Test
	void aSuspicionIsReportedEvenThoughSerfHasNoEventForIt() {
		// a confirmed exit would skip the suspicion
		ConfigurableApplicationContext first = this.applications.start("first", "membership.probe.exit-watch=false");
		ConfigurableApplicationContext second = this.applications.start("second", "membership.leave.on-shutdown=false");
		await("the members").until(() -> cluster(first).allMembers().size() == 2);
		second.close();
		eventually(() -> assertThat(events(first, MemberSuspectedEvent.class)).filteredOn(named("second"))
			.hasSize(1)
			.allSatisfy((event) -> assertThat(event.getMember())
				.extracting(ClusterMember::status, (ClusterMember each) -> MemberDetails.of(each).suspect())
				.containsExactly(MemberStatus.SUSPECT, true)));
		eventually(() -> assertThat(events(first, MemberFailedEvent.class)).filteredOn(named("second")).hasSize(1));
		assertThat(events(first, MemberRecoveredEvent.class)).isEmpty();
		assertThat(events(first, MemberLeftEvent.class)).isEmpty();
	}

	@Test
	@Tag("ci")
	void aQueryIsAnsweredByAllMembers() {
		ConfigurableApplicationContext first = this.applications.start("first");
		ConfigurableApplicationContext second = this.applications.start("second");
		await("the members")
			.until(() -> cluster(first).allMembers().size() == 2 && cluster(second).allMembers().size() == 2);
		ClusterTemplate template = first.getBean(ClusterTemplate.class);
		assertThat(template.query("name").timeout(Eventually.TIMEOUT).answers(String.class))
			.isEqualTo(Map.of("first", "I am first", "second", "I am second"));
		eventually(() -> assertThat(events(second, QueryEvent.class)).singleElement()
			.satisfies((event) -> assertThat(event.getSourceMember()).isEqualTo("first")));
	}

	@Test
	@Tag("ci")
	void answersThatAreTooLargeForAPacketArrive() {
		ConfigurableApplicationContext first = this.applications.start("first");
		ConfigurableApplicationContext second = this.applications.start("second");
		await("the members")
			.until(() -> cluster(first).allMembers().size() == 2 && cluster(second).allMembers().size() == 2);
		assertThat(first.getBean(ClusterTemplate.class)
			.query("report")
			.timeout(Eventually.TIMEOUT)
			.answers(byte[].class)
			.values()).extracting((answer) -> answer.length).containsExactly(100_000, 100_000);
	}

	private static Predicate<MemberEvent> named(String name) {
		return (event) -> event.getMember().name().equals(name);
	}

	private static Cluster cluster(ConfigurableApplicationContext context) {
		return context.getBean(Cluster.class);
	}

	private static <T> List<T> events(ConfigurableApplicationContext context, Class<T> type) {
		List<ApplicationEvent> all = context.getBean(Application.class).events;
		synchronized (all) {
			Stream<T> matching = all.stream().filter(type::isInstance).map(type::cast);
			return matching.toList();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Application {

		final List<ApplicationEvent> events = Collections.synchronizedList(new ArrayList<>());

		@Autowired
		ObjectProvider<Cluster> cluster;

		@OnQuery("name")
		String name() {
			return "I am " + this.cluster.getObject().name();
		}

		@OnQuery("report")
		byte[] report() {
			return new byte[100_000];
		}

		@EventListener
		void on(ApplicationEvent event) {
			this.events.add(event);
		}

	}

}
