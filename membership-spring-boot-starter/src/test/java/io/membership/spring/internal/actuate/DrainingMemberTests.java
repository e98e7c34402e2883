package io.membership.spring.internal.actuate;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.QueryHandlerException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.QueryEvent;
import io.membership.testing.Drain;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Checks the reference's table of what works during a drain, between two applications on
 * real sockets. {@code DrainingModulesTests} has the rows of the optional modules.
 */
class DrainingMemberTests {

	private static final int REPETITIONS = 20;

	@RegisterExtension
	private static final TestApplications applications = TestApplications.of(Application.class, Drain.class)
		.withProperties("membership.queries.timeout-multiplier=600", "membership.suspicion.multiplier=100");

	private static Application peer;

	private static Application draining;

	private static Drain drain;

	@BeforeAll
	static void beginDrain() {
		peer = applications.start("peer").getBean(Application.class);
		draining = applications.start("draining", "membership.tags.tier=worker").getBean(Application.class);
		eventually(() -> assertThat(peer.received).contains("draining ALIVE"));
		eventually(() -> assertThat(draining.received).contains("draining ALIVE", "peer ALIVE"));
		drain = Drain.begin(applications.get("draining"));
		draining.received.clear();
		eventually(() -> assertThat(peer.received).contains("draining LEAVING"));
	}

	@AfterAll
	static void finishDrain() {
		drain.finish();
		eventually(() -> assertThat(peer.received).contains("draining LEFT"));
		assertThat(draining.received).as("member events, user events and query events").isEmpty();
	}

	@Test
	void askWorksInBothDirections() {
		assertThat(peer.cluster.ask("draining", "name").answer(String.class)).isEqualTo("draining");
		assertThat(draining.cluster.ask("peer", "name").answer(String.class)).isEqualTo("peer");
	}

	@Test
	@Verifies("shutdown-listeners")
	void everyQueryHasTheAnswerOfTheDrainingMember() {
		for (int i = 0; i < REPETITIONS; i++) {
			for (Application sender : List.of(peer, draining)) {
				assertThat(sender.cluster.query("name", null, String.class))
					.isEqualTo(Map.of("draining", "draining", "peer", "peer"));
			}
		}
	}

	@Test
	void aStreamThatSelectsOnlyTheDrainingMemberHasItsAnswer() {
		ClusterTemplate.QuerySpec query = peer.cluster.query("name").tags(Map.of("tier", "worker"));
		try (Stream<Map.Entry<String, String>> answers = query.stream(String.class)) {
			assertThat(answers).containsExactly(Map.entry("draining", "draining"));
		}
	}

	@Test
	void aQueryEventListenerIsLeftOutOfEveryQueryAndFailsACall() {
		for (int i = 0; i < REPETITIONS; i++) {
			assertThat(peer.cluster.query("listener", null, String.class)).isEqualTo(Map.of("peer", "peer"));
		}
		assertThatExceptionOfType(QueryHandlerException.class)
			.isThrownBy(() -> peer.cluster.ask("draining", "listener").answer(String.class))
			.withMessageContaining("no handler");
		assertThat(draining.cluster.ask("peer", "listener").answer(String.class)).isEqualTo("peer");
	}

	@Test
	void userEventsAreSentButNotDelivered() {
		peer.cluster.publish("note", "from the peer").join();
		draining.cluster.publish("note", "from the draining member").join();
		eventually(() -> assertThat(peer.received).contains("from the peer", "from the draining member"));
		assertThat(draining.received).isEmpty();
	}

	@Test
	void tagsSpreadInBothDirectionsWithoutAMemberEventOnTheDrainingMember() {
		peer.cluster.updateTags(Map.of("version", "1"));
		draining.cluster.updateTags(Map.of("version", "2"));
		eventually(
				() -> assertThat(draining.cluster.member("peer").orElseThrow().tags()).containsEntry("version", "1"));
		eventually(
				() -> assertThat(peer.cluster.member("draining").orElseThrow().tags()).containsEntry("version", "2"));
		assertThat(draining.received).isEmpty();
	}

	@Test
	void noMemberOffersTheDrainingOneForNewWork() {
		for (Application application : List.of(peer, draining)) {
			assertThat(application.cluster.members()).extracting(ClusterMember::name).containsExactly("peer");
			assertThat(application.cluster.member("draining").orElseThrow().status()).isEqualTo(MemberStatus.LEAVING);
		}
	}

	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Application {

		private final List<String> received = new CopyOnWriteArrayList<>();

		private final ClusterTemplate cluster;

		Application(ClusterTemplate cluster) {
			this.cluster = cluster;
		}

		@OnQuery("name")
		String name() {
			return this.cluster.self().name();
		}

		@EventListener(condition = "event.name == 'listener'")
		void onQuery(QueryEvent event) {
			this.received.add("query");
			event.respond(name());
		}

		@OnUserEvent("note")
		void onNote(String text) {
			this.received.add(text);
		}

		@EventListener
		void onMember(MemberEvent event) {
			this.received.add(event.getMember().name() + " " + event.getMember().status());
		}

	}

}
