package io.membership.spring.internal.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.cluster.SerfEvent;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.QueryTimeoutException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.spring.event.MemberLeftEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.testing.Eventually;
import io.membership.testing.SlowStart;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Checks the reference's table of what works during startup, between two applications on
 * real sockets. Each test begins between the join and the refresh.
 * {@code StartingModulesTests} has the rows of the optional modules.
 */
class StartingMemberTests {

	private static final Duration SHORT_TIMEOUT = Duration.ofMillis(100);

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.queries.timeout-multiplier=600", "membership.suspicion.multiplier=100",
				"membership.wait-for-join=2m", "membership.gossip.interval=20ms");

	/** What has reached the starting member, whether or not it has been delivered. */
	private final List<String> arrived = new CopyOnWriteArrayList<>();

	private Application peer;

	private Application starting;

	private SlowStart start;

	@BeforeEach
	void beginStart() {
		this.peer = this.applications.start("peer").getBean(Application.class);
		this.start = SlowStart.begin(this.applications, "starting");
		this.starting = this.start.context().getBean(Application.class);
		this.start.context().getBean(Cluster.class).subscribe((event) -> {
			if (event instanceof SerfEvent.User user) {
				this.arrived.add(user.name());
			}
			else if (event instanceof SerfEvent.Query query) {
				this.arrived.add(query.query().name());
			}
		});
		eventually(() -> assertThat(this.peer.memberEvents).contains("starting joined"));
	}

	@AfterEach
	void endStart() {
		this.start.close();
	}

	@Test
	void publishingCallsTagsAndTheMemberListWorkBeforeAndAfterTheRefresh() {
		assertThatTheStartingMemberCanSend("before");
		this.start.refresh();
		assertThatTheStartingMemberCanSend("after");
		assertThat(this.peer.notes).containsExactly("before", "after");
		assertThat(this.peer.calls).containsExactly("before", "after");
	}

	private void assertThatTheStartingMemberCanSend(String text) {
		this.starting.cluster.publish("note", text).join();
		eventually(() -> assertThat(this.peer.notes).contains(text));
		assertThat(this.starting.cluster.ask("peer", "echo").payload(text).answer(String.class))
			.isEqualTo("peer " + text);
		this.starting.cluster.updateTags(Map.of("step", text));
		this.peer.cluster.updateTags(Map.of("step", text));
		for (Application application : List.of(this.peer, this.starting)) {
			eventually(
					() -> assertThat(application.cluster.members(Map.of("step", text))).extracting(ClusterMember::name)
						.containsExactlyInAnyOrder("peer", "starting"));
		}
	}

	@Test
	@Tag("ci")
	void askWaitsForTheRefreshAndOneThatTimedOutIsNeverCalled() {
		assertThatExceptionOfType(QueryTimeoutException.class)
			.isThrownBy(() -> askStarting("abandoned").timeout(SHORT_TIMEOUT).answer(String.class));
		CompletableFuture<String> waiting = askStarting("waiting").answerAsync(String.class);
		awaitDeadlinesOnTheStartingMember();
		assertThat(waiting).isNotDone();
		assertThat(this.starting.calls).isEmpty();

		this.start.refresh();
		assertThat(Eventually.result(waiting, "the answer")).isEqualTo("starting waiting");
		assertThat(askStarting("refreshed").answer(String.class)).isEqualTo("starting refreshed");
		this.start.finish().close();
		assertThat(this.starting.calls).containsExactly("waiting", "refreshed");
	}

	private ClusterTemplate.AskSpec askStarting(String text) {
		return this.peer.cluster.ask("starting", "echo").payload(text);
	}

	/** The receiver counts a timeout from the arrival, so it ends after the sender's. */
	private void awaitDeadlinesOnTheStartingMember() {
		this.peer.cluster.ask("starting", "marker").answerAsync(String.class);
		eventually(() -> assertThat(this.arrived).contains("marker"));
		assertThatExceptionOfType(QueryTimeoutException.class)
			.isThrownBy(() -> this.peer.cluster.ask("starting", "delay").timeout(SHORT_TIMEOUT).answer(String.class));
	}

	@Test
	@Tag("ci")
	void aQueryOfEitherMemberOmitsTheStartingOneAtItsTimeout() {
		for (Application sender : List.of(this.peer, this.starting)) {
			ClusterTemplate.QuerySpec query = sender.cluster.query("echo").payload("short").timeout(SHORT_TIMEOUT);
			// On a busy machine, the peer can miss the timeout too
			eventually(() -> assertThat(query.answers(String.class)).isEqualTo(Map.of("peer", "peer short")));
		}
		assertThat(this.starting.calls).isEmpty();
	}

	@Test
	@Tag("ci")
	void aQueryOfEitherMemberWaitsForTheRefresh() {
		List<CompletableFuture<Map<String, String>>> queries = List.of(
				this.peer.cluster.query("echo").payload("early").answersAsync(String.class),
				this.starting.cluster.query("echo").payload("early").answersAsync(String.class));
		eventually(() -> assertThat(this.arrived).containsExactly("echo", "echo"));
		eventually(() -> assertThat(this.peer.calls).containsExactly("early", "early"));
		assertThat(queries).noneMatch(CompletableFuture::isDone);

		this.start.refresh();
		for (CompletableFuture<Map<String, String>> query : queries) {
			assertThat(Eventually.result(query, "the answers"))
				.isEqualTo(Map.of("peer", "peer early", "starting", "starting early"));
		}
		for (Application sender : List.of(this.peer, this.starting)) {
			assertThat(sender.cluster.query("echo", "late", String.class))
				.isEqualTo(Map.of("peer", "peer late", "starting", "starting late"));
		}
		assertThat(this.starting.calls).containsExactly("early", "early", "late", "late");
	}

	@Test
	void userEventsAreQueuedUntilTheRefreshAndThenDeliveredOnceAndInOrder() {
		List.of("first", "second", "third").forEach(this::publishAndAwaitArrival);
		assertThat(this.starting.notes).isEmpty();

		this.start.refresh();
		publishAndAwaitArrival("fourth");
		eventually(() -> assertThat(this.starting.notes).containsExactly("first", "second", "third", "fourth"));
	}

	private void publishAndAwaitArrival(String text) {
		int before = this.arrived.size();
		this.peer.cluster.publish("note", text).join();
		eventually(() -> assertThat(this.arrived).hasSize(before + 1));
	}

	@Test
	@Tag("ci")
	void memberEventsAreQueuedUntilTheRefreshAndThenDeliveredOnceAndInOrder() {
		List.of("1", "2").forEach(this::setVersionAndAwaitArrival);
		assertThat(this.starting.memberEvents).isEmpty();

		this.start.refresh();
		setVersionAndAwaitArrival("3");
		eventually(() -> assertThat(this.starting.memberEvents).containsExactly("starting joined", "peer joined",
				"peer has version 1", "peer has version 2", "peer has version 3"));
	}

	private void setVersionAndAwaitArrival(String version) {
		this.peer.cluster.updateTags(Map.of("version", version));
		eventually(() -> assertThat(this.starting.cluster.members(Map.of("version", version))).hasSize(1));
	}

	@Test
	void anOrderedRefreshListenerFinishesBeforeAnythingIsDelivered() {
		publishAndAwaitArrival("queued");
		CompletableFuture<String> waiting = askStarting("waiting").answerAsync(String.class);
		this.starting.onRefresh = () -> {
			awaitDeadlinesOnTheStartingMember();
			assertThat(List.of(this.starting.notes, this.starting.calls, this.starting.memberEvents))
				.allMatch(List::isEmpty);
			this.starting.notes.add("loaded");
		};
		this.start.refresh();
		assertThat(Eventually.result(waiting, "the answer")).isEqualTo("starting waiting");
		eventually(() -> assertThat(this.starting.notes).containsExactly("loaded", "queued"));
	}

	@Test
	@Tag("ci")
	void aMemberWhoseLifecycleFailsLeavesAndDiscardsItsQueuedEvents() {
		publishAndAwaitArrival("queued");
		this.start.fail();
		assertThatThePeerSeesALeave();
		assertThat(this.starting.notes).isEmpty();
		assertThat(this.starting.memberEvents).isEmpty();
	}

	@Test
	void aMemberWhoseRunnerFailsLeaves() {
		this.start.refresh();
		this.start.fail();
		assertThatThePeerSeesALeave();
	}

	private void assertThatThePeerSeesALeave() {
		eventually(() -> assertThat(this.peer.memberEvents).endsWith("starting left"));
		assertThat(this.peer.cluster.members()).extracting(ClusterMember::name).containsExactly("peer");
	}

	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Application {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		private final List<String> notes = new CopyOnWriteArrayList<>();

		private final List<String> memberEvents = new CopyOnWriteArrayList<>();

		private final ClusterTemplate cluster;

		private volatile Runnable onRefresh = () -> {
		};

		Application(ClusterTemplate cluster) {
			this.cluster = cluster;
		}

		@Order(Ordered.LOWEST_PRECEDENCE - 1)
		@EventListener(ContextRefreshedEvent.class)
		void onRefresh() {
			this.onRefresh.run();
		}

		@OnQuery("echo")
		String echo(String text) {
			this.calls.add(text);
			return this.cluster.self().name() + " " + text;
		}

		@OnUserEvent("note")
		void onNote(String text) {
			this.notes.add(text);
		}

		@EventListener
		void onMember(MemberEvent event) {
			ClusterMember member = event.getMember();
			if (event instanceof MemberJoinedEvent) {
				this.memberEvents.add(member.name() + " joined");
			}
			else if (event instanceof MemberUpdatedEvent && member.tags().containsKey("version")) {
				this.memberEvents.add(member.name() + " has version " + member.tags().get("version"));
			}
			else if (event instanceof MemberLeftEvent) {
				this.memberEvents.add(member.name() + " left");
			}
		}

	}

}
