package io.membership.spring.integration;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.OnQuery;
import io.membership.spring.QueryException;
import io.membership.spring.QueryHandlerException;
import io.membership.spring.QueryRejectedException;
import io.membership.spring.QueryTimeoutException;
import io.membership.spring.UnknownMemberException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.QueryEvent;
import io.membership.testing.Eventually;
import io.membership.testing.RequiresProgram;
import io.membership.testing.SerfAgent;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.Answers;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.ParameterizedTypeReference;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** The one bean that applications use, on real members. */
class ClusterTemplateTests {

	private static final Duration LIMIT = Eventually.TIMEOUT;

	private static final Duration FOREVER = Duration.ofHours(1);

	private static final ParameterizedTypeReference<List<Room>> ROOMS = new ParameterizedTypeReference<>() {
	};

	/** The members a and b, for the tests that do not change them. */
	@RegisterExtension
	private static final TestApplications shared = TestApplications.of(Handlers.class)
		.withProperties("membership.gossip.interval=20ms");

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Handlers.class)
		.withProperties("membership.gossip.interval=20ms");

	@BeforeAll
	static void startSharedMembers() {
		start(shared, "a", "membership.tags.version=1x0");
		start(shared, "b", "membership.tags.version=1.0");
	}

	@AfterAll
	static void releaseSharedHandlers() {
		release(shared);
	}

	@AfterEach
	void releaseHandlers() {
		release(this.applications);
	}

	@Test
	void membersAreLimitedToThoseThatCanTakeWorkAndCanBeFilteredByTag() {
		ClusterTemplate a = start("a", "membership.tags.role=web");
		ClusterTemplate b = start("b", "membership.tags.role=worker");
		start("c", "membership.tags.role=worker");
		assertThat(a.self().name()).isEqualTo("a");
		assertThat(a.members(Map.of("role", "worker"))).extracting(ClusterMember::name).containsExactly("b", "c");
		b.updateTags(Map.of("version", "2"));
		assertThat(b.self().tags()).isEqualTo(Map.of("role", "worker", "version", "2"));
		b.removeTags("role");
		eventually(() -> assertThat(a.member("b").orElseThrow().tags()).isEqualTo(Map.of("version", "2")));
		this.applications.get("c").getBean(Cluster.class).announceLeave();
		eventually(() -> assertThat(a.members()).extracting(ClusterMember::name).containsExactly("a", "b"));
		assertThat(this.applications.get("a").getBean(Cluster.class).members()).isEqualTo(a.members());
		assertThat(a.allMembers()).hasSize(3);
	}

	@Test
	void theListsOfMembersAreEmptyWhileBeansAreCreated() {
		start("a");
		ClusterTemplate b = start(this.applications.withSources(EarlyReader.class), "b");
		EarlyReader reader = this.applications.get("b").getBean(EarlyReader.class);
		assertThat(reader.members).isEmpty();
		assertThat(reader.allMembers).isEmpty();
		assertThat(b.members()).extracting(ClusterMember::name).containsExactly("a", "b");
	}

	@Test
	void aQueryReturnsTheAnswersOfTheMatchingMembersByName() {
		ClusterTemplate a = shared.get("a").getBean(ClusterTemplate.class);
		assertThat(a.query("name").timeout(LIMIT).answers(String.class)).containsExactly(entry("a", "a"),
				entry("b", "b"));
		assertThat(a.query("name").tags(Map.of("version", "1.0")).timeout(LIMIT).answers(String.class))
			.containsOnlyKeys("b");
		assertThat(a.query("name").tags(Map.of("version", "3")).timeout(Duration.ofHours(1)).answers(String.class))
			.isEmpty();
		try (Stream<Map.Entry<String, String>> answers = a.query("name").timeout(LIMIT).stream(String.class)) {
			assertThat(answers).containsExactlyInAnyOrder(entry("a", "a"), entry("b", "b"));
		}
	}

	@Test
	void aParallelStreamOfAnswersEndsAlthoughSeveralThreadsAreWaiting() {
		ClusterTemplate a = start("a");
		ForkJoinPool pool = new ForkJoinPool(2);
		try (Stream<Map.Entry<String, String>> stream = a.query("slow").timeout(FOREVER).stream(String.class)) {
			CompletableFuture<List<Map.Entry<String, String>>> answers = CompletableFuture
				.supplyAsync(() -> stream.parallel().toList(), pool);
			await("two threads that wait for an answer").until(() -> countThreadsThatWaitForTheCluster() >= 2);
			release(this.applications);
			assertThat(result(answers, "the end of the stream")).containsExactly(entry("a", "closed"));
		}
		finally {
			pool.shutdownNow();
		}
	}

	private static long countThreadsThatWaitForTheCluster() {
		return Thread.getAllStackTraces()
			.values()
			.stream()
			.filter((stack) -> Stream.of(stack).anyMatch((frame) -> frame.getMethodName().equals("callBlocking")))
			.count();
	}

	@Test
	void aSecondRestrictionOfAQueryAddsItsTagsAndOverridesThoseOfTheSameName() {
		ClusterTemplate.QuerySpec query = shared.get("a").getBean(ClusterTemplate.class).query("name").timeout(LIMIT);
		assertThat(query.tags(Map.of("zone", "none")).tags(Map.of("version", "1.0")).answers(String.class)).isEmpty();
		assertThat(query.tags(Map.of("version", "3")).tags(Map.of("version", "1.0")).answers(String.class))
			.containsOnlyKeys("b");
	}

	@Test
	@Tag("ci")
	void anAnswerThatCannotBeConvertedDoesNotHarmTheOthers() {
		ClusterTemplate a = start("a");
		start("7");
		assertThat(a.query("name").timeout(LIMIT).answers(Integer.class)).containsExactly(entry("7", 7));
	}

	@Test
	void askingOneMemberCarriesObjectsAndAMebibyteEachWay() {
		ClusterTemplate a = shared.get("a").getBean(ClusterTemplate.class);
		assertThat(a.ask("b", "room").payload("lobby").timeout(LIMIT).answer(Room.class))
			.isEqualTo(new Room("lobby", "b"));
		assertThat(a.ask(a.self(), "room", "lobby", Room.class)).isEqualTo(new Room("lobby", "a"));
		assertThat(a.ask("b", "nothing").timeout(LIMIT).answer(Void.class)).isNull();
		byte[] large = new byte[1024 * 1024];
		new Random(1).nextBytes(large);
		assertThat(a.ask("b", "echo").payload(large).timeout(LIMIT).answer(byte[].class)).isEqualTo(large);
	}

	@Test
	void everyKindOfCallReadsAGenericAnswer() {
		ClusterTemplate a = shared.get("a").getBean(ClusterTemplate.class);
		ClusterMember b = shared.get("b").getBean(ClusterTemplate.class).self();
		List<Room> rooms = List.of(new Room("lobby", "b"));
		ClusterTemplate.AskSpec call = a.ask(b, "echo").timeout(LIMIT);
		assertThat(call.payload(rooms).answer(ROOMS)).isEqualTo(rooms);
		assertThat(call.payload(rooms).answerAsync(ROOMS)).succeedsWithin(LIMIT).isEqualTo(rooms);
		assertThat(call.payload(b).answer(ClusterMember.class).address()).isEqualTo(b.address());
		assertThat(call.answer(ROOMS)).isNull();
		assertThat(call.answer(new ParameterizedTypeReference<Optional<Room>>() {
		})).isEmpty();
		ClusterTemplate.QuerySpec query = a.query("echo").tags(b.tags()).payload(rooms).timeout(LIMIT);
		assertThat(query.answers(ROOMS)).containsExactly(entry("b", rooms));
		assertThat(query.stream(ROOMS)).containsExactly(entry("b", rooms));
		ClusterTemplate created = ClusterTemplate.create(shared.get("a").getBean(Cluster.class),
				new JacksonPayloadCodec());
		assertThat(created.ask(b, "echo").payload(rooms).timeout(LIMIT).answer(ROOMS)).isEqualTo(rooms);
	}

	@Test
	void aFluentCallCanBeStubbedInOneLine() {
		ClusterTemplate cluster = mock(ClusterTemplate.class, Answers.RETURNS_DEEP_STUBS);
		ClusterMember member = ClusterMember.of("b", Map.of());
		List<Room> rooms = List.of(new Room("lobby", "b"));
		given(cluster.ask(member, "rooms").timeout(any()).answer(ROOMS)).willReturn(rooms);
		assertThat(cluster.ask(member, "rooms").timeout(LIMIT).answer(ROOMS)).isEqualTo(rooms);
	}

	@Test
	@Verifies("delivery-ask")
	void aFailedHandlerAnUnknownMemberAndATimeoutAreDifferentExceptions() {
		ClusterTemplate a = shared.get("a").getBean(ClusterTemplate.class);
		assertThatExceptionOfType(QueryHandlerException.class)
			.isThrownBy(() -> a.ask("b", "broken").timeout(LIMIT).answer(String.class))
			.withMessage("Member 'b' did not answer 'broken': its handler has failed");
		assertThatExceptionOfType(UnknownMemberException.class)
			.isThrownBy(() -> a.ask("c", "name").timeout(Duration.ofHours(1)).answer(String.class))
			.withMessage("Member 'c' did not answer 'name': it is unknown");
		assertThatExceptionOfType(QueryTimeoutException.class)
			.isThrownBy(() -> a.ask("b", "slow").timeout(Duration.ofMillis(100)).answer(String.class))
			.withMessageContainingAll("@OnQuery", "frozen", "still starting");
	}

	@Test
	void anAnswerOfAnotherTypeIsAQueryExceptionAndAZeroTimeoutIsRefused() {
		ClusterTemplate.AskSpec call = shared.get("a").getBean(ClusterTemplate.class).ask("b", "name");
		assertThatExceptionOfType(QueryException.class).isThrownBy(() -> call.timeout(LIMIT).answer(Integer.class))
			.withMessage("The answer of member 'b' to 'name' cannot be converted to java.lang.Integer");
		assertThatIllegalArgumentException().isThrownBy(() -> call.timeout(Duration.ZERO));
	}

	@Test
	void aLazyAnswerThatFailsToLoadIsAHandlerExceptionAndNotATimeout() {
		ClusterTemplate.AskSpec call = shared.get("a").getBean(ClusterTemplate.class).ask("b", "lazy");
		assertThatExceptionOfType(QueryHandlerException.class).isThrownBy(() -> call.timeout(LIMIT).answer(ROOMS))
			.withMessageContaining("could not be encoded");
	}

	@Test
	void anAnswerWhoseEncodingExhaustsTheHeapIsAHandlerExceptionAndNotATimeout() {
		ClusterTemplate.AskSpec call = shared.get("a").getBean(ClusterTemplate.class).ask("b", "huge").timeout(LIMIT);
		assertThatExceptionOfType(QueryHandlerException.class).isThrownBy(() -> call.answer(ROOMS))
			.withMessageContaining("could not be encoded");
	}

	@Test
	void callbacksCanWaitForFurtherCalls() {
		ClusterTemplate a = start("a");
		List<CompletableFuture<String>> chains = askMany(a, "a", "slow", 50).stream()
			.map((call) -> call
				.thenApply((first) -> a.ask("a", "echo").payload(first).timeout(LIMIT).answer(String.class)))
			.toList();
		this.applications.get("a").getBean(Handlers.class).answer.complete("chained");
		eventually(() -> assertThat(chains).allSatisfy((chain) -> assertThat(chain).isCompletedWithValue("chained")));
	}

	@Test
	@Tag("ci")
	void aBurstAboveTheLimitWaitsForAWholeSecond() {
		ClusterTemplate a = start("a", "membership.queries.max-concurrent-calls=1");
		long start = System.nanoTime();
		assertThat(CompletableFuture.anyOf(askMany(a, "a", "blocking", 3).toArray(CompletableFuture<?>[]::new)))
			.failsWithin(LIMIT);
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
	}

	@Test
	@Tag("ci")
	@Verifies("shutdown-futures")
	void aShutdownSendsQueuedEventsForAsLongAsTheLeaveTimeoutAllows() {
		start("a");
		ClusterTemplate b = start("b", "membership.leave.timeout=2m", "membership.gossip.interval=200ms",
				"spring.lifecycle.timeout-per-shutdown-phase=1s",
				"spring.main.sources=" + LifecycleAutoConfiguration.class.getName());
		Set<String> received = ConcurrentHashMap.newKeySet();
		this.applications.get("a").getBean(Cluster.class).subscribe((event) -> {
			if (event instanceof SerfEvent.User user) {
				received.add(user.name());
			}
		});
		List<CompletableFuture<Void>> sent = IntStream.range(0, 1500)
			.mapToObj((i) -> b.publish("event-" + i, null))
			.toList();
		this.applications.get("b").close();
		sent.forEach((event) -> assertThat(event).succeedsWithin(LIMIT));
		eventually(() -> assertThat(received).hasSize(1500));
	}

	@Test
	void aCallerDoesNotWaitForAMemberThatHasNothingToSay() {
		ClusterTemplate a = shared.get("a").getBean(ClusterTemplate.class);
		assertThat(a.query("nothing").timeout(FOREVER).answersAsync(String.class)).succeedsWithin(LIMIT)
			.isEqualTo(Map.of());
		assertThat(a.query("missing").timeout(FOREVER).answersAsync(String.class)).succeedsWithin(LIMIT)
			.isEqualTo(Map.of());
		assertThat(a.query("session").payload("b").timeout(FOREVER).answersAsync(String.class)).succeedsWithin(LIMIT)
			.isEqualTo(Map.of("b", "for a"));
		assertThatExceptionOfType(QueryHandlerException.class)
			.isThrownBy(() -> a.ask("b", "missing").timeout(LIMIT).answer(String.class))
			.withMessageContaining("no handler");
	}

	@Test
	void aListenerOfQueryEventsCanAnswerAfterItHasReturned() {
		ClusterTemplate a = start("a", "spring.main.sources=" + Listener.class.getName());
		CompletableFuture<String> call = a.ask("a", "later").timeout(LIMIT).answerAsync(String.class);
		QueryEvent event = this.applications.get("a").getBean(Listener.class).first.join();
		assertThat(a.ask("a", "name").timeout(LIMIT).answer(String.class)).isEqualTo("a");
		event.respond("now");
		assertThat(call).succeedsWithin(LIMIT).isEqualTo("now");
	}

	@Test
	@Tag("ci")
	@Verifies("faults-ask")
	void aBusyHandlerRejectsFurtherCallsAndDoesNotBlockOtherHandlers() {
		ClusterTemplate a = start("a");
		start("b", "membership.queries.max-concurrent-calls=20");
		Handlers handlers = this.applications.get("b").getBean(Handlers.class);
		List<CompletableFuture<String>> calls = askMany(a, "b", "blocking", 20);
		eventually(() -> assertThat(handlers.blocked).hasValue(20));
		assertThat(a.ask("b", "name").timeout(LIMIT).answer(String.class)).isEqualTo("b");
		assertThatExceptionOfType(QueryRejectedException.class)
			.isThrownBy(() -> a.ask("b", "blocking").timeout(LIMIT).answer(String.class))
			.withMessageContaining("membership.queries.max-concurrent-calls");
		handlers.answer.complete("done");
		calls.forEach((call) -> assertThat(call).succeedsWithin(LIMIT).isEqualTo("done"));
		assertThat(handlers.blocked).hasValue(20);
	}

	@Test
	@Tag("ci")
	void handlersThatHoldAllThreadsWhileTheyCallEachOtherRecoverWithoutATimeout() {
		ClusterTemplate a = start("a", "membership.queries.max-concurrent-calls=16");
		ClusterTemplate b = start("b", "membership.queries.max-concurrent-calls=16");
		List<CompletableFuture<String>> calls = new ArrayList<>(askMany(a, "b", "forward", 40));
		calls.addAll(askMany(b, "a", "forward", 40));
		List<Handlers> handlers = this.applications.running()
			.stream()
			.map((context) -> context.getBean(Handlers.class))
			.toList();
		eventually(() -> assertThat(handlers).allMatch((each) -> each.blocked.get() == 16));
		handlers.forEach((each) -> each.answer.complete("go"));
		eventually(() -> assertThat(calls).allMatch(CompletableFuture::isDone));
		assertThat(a.ask("b", "forward").payload("a").timeout(LIMIT).answer(String.class)).isEqualTo("a");
	}

	@Test
	@Tag("ci")
	void theRequestsInProgressAreBoundedInBytes() {
		ClusterTemplate a = start("a", "membership.limits.memory=16MB");
		Handlers handlers = this.applications.get("a").getBean(Handlers.class);
		for (int calls = 1; calls <= 4; calls++) {
			int expected = calls;
			a.ask("a", "blocking").payload(new byte[1 << 20]).timeout(LIMIT).answerAsync(String.class);
			eventually(() -> assertThat(handlers.blocked).hasValue(expected));
		}
		assertThatExceptionOfType(QueryRejectedException.class)
			.isThrownBy(() -> a.ask("a", "blocking").payload(new byte[1 << 20]).timeout(LIMIT).answer(String.class))
			.withMessageContaining("membership.limits.memory");
	}

	@Test
	@Tag("ci")
	void aGracefulShutdownFinishesOrRejectsEveryWaitingCall() {
		ClusterTemplate a = start("a");
		start("b", "membership.queries.max-concurrent-calls=16");
		Handlers handlers = this.applications.get("b").getBean(Handlers.class);
		Cluster callee = this.applications.get("b").getBean(Cluster.class);
		List<CompletableFuture<String>> calls = askMany(a, "b", "blocking", 60);
		eventually(() -> assertThat(InternalCluster.of(callee).metrics().count(ClusterMetrics.Counter.QUERIES))
			.isEqualTo(60));
		CompletableFuture<Void> closed = CompletableFuture.runAsync(this.applications.get("b")::close,
				(task) -> new Thread(task).start());
		eventually(() -> assertThat(a.members()).hasSize(1));
		handlers.answer.complete("done");
		assertThat(closed).succeedsWithin(LIMIT);
		assertThat(calls.stream()
			.map((call) -> call.exceptionally((ex) -> ex.getCause().getClass().getSimpleName()).join()))
			.isSubsetOf("done", "QueryRejectedException")
			.filteredOn("done"::equals)
			.hasSize(handlers.blocked.get());
	}

	@Test
	void aGracefulShutdownAnswersTheCallsInProgressAndThoseThatArriveDuringIt() {
		ClusterTemplate a = start("a");
		start("b");
		Handlers handlers = this.applications.get("b").getBean(Handlers.class);
		CompletableFuture<String> slow = a.ask("b", "slow").timeout(LIMIT).answerAsync(String.class);
		eventually(() -> assertThat(handlers.called).isTrue());
		CompletableFuture<Void> closed = CompletableFuture.runAsync(this.applications.get("b")::close,
				(task) -> new Thread(task).start());
		eventually(() -> assertThat(a.member("b").orElseThrow().status()).isEqualTo(MemberStatus.LEAVING));
		assertThat(a.ask("b", "name").timeout(LIMIT).answer(String.class)).isEqualTo("b");
		assertThat(closed).isNotDone();
		handlers.answer.complete("done");
		assertThat(slow).succeedsWithin(LIMIT).isEqualTo("done");
		assertThat(closed).succeedsWithin(LIMIT);
	}

	@Test
	void argumentsThatAreTooLargeThrowInTheCallingThreadWithAdvice() {
		ClusterTemplate a = shared.get("a").getBean(ClusterTemplate.class);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> a.query("report").payload(new byte[1200]).timeout(LIMIT).stream(String.class))
			.withMessageContainingAll("'report'", "1024", "membership.queries.size-limit");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> a.ask("a", "report").payload(new byte[2 << 20]).timeout(LIMIT).answerAsync(String.class))
			.withMessageContainingAll("'report'", "1048576", "membership.queries.stream-response-size-limit");
		assertThatIllegalArgumentException().isThrownBy(() -> a.updateTags(Map.of("big", "x".repeat(600))))
			.withMessageContaining("512");
		for (int size : new int[] { 500, 600 }) {
			assertThatIllegalArgumentException().isThrownBy(() -> a.publish("deploy", new byte[size]))
				.withMessageContainingAll("'deploy'", "512", "membership.events.size-limit");
		}
	}

	@Test
	void withMemberlistsProtocolItListsMembersAndExplainsWhyItSendsNothing() {
		TestApplications withoutHandlers = TestApplications.of(MembershipAutoConfiguration.class);
		try (var context = withoutHandlers.start("a", "membership.protocol=memberlist")) {
			ClusterTemplate a = context.getBean(ClusterTemplate.class);
			assertThat(a.members()).containsExactly(a.self());
			assertThatIllegalStateException().isThrownBy(() -> a.publish("deploy", null))
				.withMessageContaining("membership.protocol=memberlist");
		}
	}

	@Test
	@RequiresProgram("serf")
	void aSerfAgentAnswersASmallRequest(@TempDir Path folder) {
		try (SerfAgent agent = new SerfAgent(folder, "agent",
				Map.of("profile", "local", "event_handlers", List.of("query:upper=tr a-z A-Z")))) {
			agent.start();
			ClusterTemplate a = start("a", "membership.join=" + agent.address());
			eventually(() -> assertThat(a.members()).hasSize(2));
			for (String word : List.of("one", "two", "three")) {
				assertThat(a.ask("agent", "upper").payload(word).timeout(LIMIT).answer(String.class))
					.isEqualToIgnoringNewLines(word.toUpperCase(Locale.ROOT));
			}
			assertThat(agent.log()).doesNotContain("[ERR]", "[WARN]");
		}
	}

	@Test
	void publishingThrowsOnceTheMemberHasLeft() {
		ClusterTemplate a = start("a");
		assertThat(this.applications.get("a").getBean(Cluster.class).leave()).succeedsWithin(LIMIT);
		assertThatIllegalStateException().isThrownBy(() -> a.publish("late", null)).withMessageContaining("has left");
	}

	private static List<CompletableFuture<String>> askMany(ClusterTemplate caller, String member, String name,
			int count) {
		return Stream.generate(
				() -> caller.ask(member, name).payload(caller.self().name()).timeout(FOREVER).answerAsync(String.class))
			.limit(count)
			.toList();
	}

	private ClusterTemplate start(String name, String... properties) {
		return start(this.applications, name, properties);
	}

	/**
	 * Starts a member, which joins the earlier ones, and waits until all know each other.
	 */
	private static ClusterTemplate start(TestApplications applications, String name, String... properties) {
		ConfigurableApplicationContext context = applications.start(name, properties);
		List<ConfigurableApplicationContext> running = applications.running();
		eventually(() -> assertThat(running)
			.allMatch((each) -> each.getBean(ClusterTemplate.class).members().size() >= running.size()));
		return context.getBean(ClusterTemplate.class);
	}

	private static void release(TestApplications applications) {
		applications.running().forEach((context) -> context.getBean(Handlers.class).answer.complete("closed"));
	}

	static class Listener {

		final CompletableFuture<QueryEvent> first = new CompletableFuture<>();

		@EventListener
		void on(QueryEvent event) {
			this.first.complete(event);
		}

	}

	static class EarlyReader {

		final List<ClusterMember> members;

		final List<ClusterMember> allMembers;

		EarlyReader(ClusterTemplate cluster) {
			this.members = cluster.members();
			this.allMembers = cluster.allMembers();
		}

	}

	record Room(String name, String owner) {
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, JacksonAutoConfiguration.class })
	static class Handlers {

		private final ClusterTemplate cluster;

		final CompletableFuture<String> answer = new CompletableFuture<>();

		final AtomicInteger blocked = new AtomicInteger();

		volatile boolean called;

		Handlers(ClusterTemplate cluster) {
			this.cluster = cluster;
		}

		@OnQuery("name")
		String name() {
			return this.cluster.self().name();
		}

		@OnQuery("room")
		Room room(String name) {
			return new Room(name, name());
		}

		@OnQuery("echo")
		byte[] echo(byte[] payload) {
			return payload;
		}

		@OnQuery("nothing")
		void nothing() {
		}

		@OnQuery("session")
		String session(String holder, QueryEvent event) {
			return holder.equals(name()) ? "for " + event.getSourceMember() : null;
		}

		@OnQuery("blocking")
		String blocking() {
			this.blocked.incrementAndGet();
			return this.answer.join();
		}

		@OnQuery("forward")
		String forward(String owner) {
			blocking();
			return owner.equals(name()) ? owner
					: this.cluster.ask(owner, "forward").payload(owner).timeout(FOREVER).answer(String.class);
		}

		@OnQuery("broken")
		String broken() {
			throw new IllegalStateException("on purpose");
		}

		@OnQuery("lazy")
		Iterable<Room> lazy() {
			return () -> {
				throw new IllegalStateException("no session");
			};
		}

		@OnQuery("huge")
		Iterable<Room> huge() {
			return () -> {
				throw new OutOfMemoryError("on purpose");
			};
		}

		@OnQuery("slow")
		CompletableFuture<String> slow() {
			this.called = true;
			return this.answer;
		}

	}

}
