package io.membership.repository;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.membership.catalog.CheckDefinition;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalServices;
import io.membership.catalog.Maintenance;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.autoconfigure.MembershipChannelsAutoConfiguration;
import io.membership.cluster.Cluster;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.ReceivedQuery;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.keys.KeyManager;
import io.membership.discovery.autoconfigure.MembershipServicesAutoConfiguration;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.QueryTimeoutException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.QueryEvent;
import io.membership.testing.Eventually;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.ParameterizedTypeReference;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Calls every public method that returns a future 50 times, and blocks in each callback.
 * Other calls, events and timeouts must not notice.
 */
@Tag("ci")
class BlockingCallbackTests {

	private static final int CALLBACKS = 50;

	private static final Duration LIMIT = Eventually.TIMEOUT;

	private static final String KEY = "AQEBAQEBAQEBAQEBAQEBAQ==";

	private static final ParameterizedTypeReference<String> TEXT = ParameterizedTypeReference.forType(String.class);

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	private final Set<String> triedMethods = new TreeSet<>();

	private CompletableFuture<Boolean> release = new CompletableFuture<>();

	private Cluster cluster;

	private ClusterTemplate template;

	@BeforeEach
	void start() {
		TestPropertyValues
			.of("membership.node-name=a", "membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.encryption.keys=" + KEY)
			.applyTo(this.context);
		this.context.register(Application.class);
		this.context.refresh();
		this.cluster = this.context.getBean(Cluster.class);
		this.template = this.context.getBean(ClusterTemplate.class);
	}

	@AfterEach
	void stop() {
		this.release.complete(true);
		this.context.close();
	}

	@Test
	@Verifies("blocking-callbacks")
	void blockedCallbacksDelayNoOtherCallEventOrTimeout() throws IOException {
		tryTemplate();
		tryCluster();
		tryMemberlist();
		tryModules();
		tryLeavingAndStopping();
		assertThat(this.triedMethods).containsExactlyInAnyOrderElementsOf(publicMethodsThatReturnAFuture());
	}

	private void tryTemplate() {
		ClusterTemplate.AskSpec ask = this.template.ask("a", "echo");
		ClusterTemplate.QuerySpec query = this.template.query("echo");
		check("ClusterTemplate.publish", () -> this.template.publish("other", null));
		check("AskSpec.answerAsync", () -> ask.answerAsync(String.class), () -> ask.answerAsync(TEXT));
		check("QuerySpec.answersAsync", () -> query.answersAsync(String.class), () -> query.answersAsync(TEXT));
		Queue<ReceivedQuery> received = new ConcurrentLinkedQueue<>();
		this.cluster.subscribe((event) -> {
			if (event instanceof SerfEvent.Query asked && asked.query().name().equals("open")) {
				received.add(asked.query());
			}
		});
		for (int i = 0; i < 3 * CALLBACKS; i++) {
			this.template.ask("a", "open").timeout(LIMIT).answerAsync(TEXT);
		}
		await("the queries").until(() -> received.size() == 3 * CALLBACKS);
		check("ReceivedQuery.respond", () -> received.remove().respond(new byte[1]));
		check("QueryEvent.respond", () -> new QueryEvent(received.remove()).respond(new byte[1]),
				() -> new QueryEvent(received.remove()).respond("text"));
	}

	private void tryCluster() {
		Map<String, String> tags = Map.of("a", "b");
		check("Cluster.join", () -> this.cluster.join(List.of(), false));
		check("Cluster.updateTags", () -> this.cluster.updateTags(tags),
				() -> this.cluster.updateTags(tags, Set.of("c")));
		check("Cluster.replaceTags", () -> this.cluster.replaceTags(tags));
		check("Cluster.publish", () -> this.cluster.publish("other", new byte[0], false));
		check("Cluster.forceLeave", () -> this.cluster.forceLeave("b", false));
		check("Membership.forget", () -> this.cluster.forget("b"), () -> this.cluster.memberlist().forget("b"));
		Supplier<PendingQuery> query = () -> this.cluster
			.query(QueryRequest.of("echo", new byte[0]).toNodes(List.of("a")), new QueryListener() {
			});
		check("PendingQuery.sent", () -> query.get().sent());
		check("PendingQuery.result", () -> query.get().result());
		KeyManager keys = this.cluster.keys();
		check("KeyManager.install", () -> keys.install(KEY));
		check("KeyManager.use", () -> keys.use(KEY));
		check("KeyManager.remove", () -> keys.remove(KEY));
		check("KeyManager.list", keys::list);
		check("KeyManager.rotate", () -> keys.rotate(KEY), () -> keys.rotate(KEY, Set.of()));
	}

	private void tryMemberlist() {
		Memberlist memberlist = this.cluster.memberlist();
		Member self = memberlist.localMember();
		byte[] message = { 99 };
		check("Memberlist.join", () -> memberlist.join(List.of()));
		check("Memberlist.updateMetadata", memberlist::updateMetadata,
				() -> memberlist.updateMetadata(self.metadata()));
		check("Memberlist.ping", () -> memberlist.ping(self));
		check("Memberlist.diagnose", memberlist::diagnose);
		check("Memberlist.sendBestEffort", () -> memberlist.sendBestEffort(self, message),
				() -> memberlist.sendBestEffort(self.address(), message));
		check("Memberlist.sendReliable", () -> memberlist.sendReliable(self, message),
				() -> memberlist.sendReliable(self.address(), message));
	}

	private void tryModules() {
		StateChannel channel = Channels.of(this.cluster)
			.open(StateChannelConfig.of("test"), mock(ReplicatedState.class));
		check("StateChannel.flush", channel::flush);
		check("StateChannel.catchUp", () -> channel.catchUp(LIMIT));
		ReplicatedMap<String> map = this.context.getBean(ReplicatedMaps.class).create("test", String.class);
		check("ReplicatedMap.flush", map::flush);
		LocalServices services = this.context.getBean(LocalServices.class);
		ServiceDefinition service = ServiceDefinition.of("web", 80);
		String id = service.id();
		Maintenance maintenance = Maintenance.of("test");
		check("LocalServices.register", () -> services
			.register(ServiceRegistration.of(service).withChecks(new CheckDefinition.Ttl("ttl", LIMIT))));
		check("LocalServices.update", () -> services.update(service));
		check("LocalServices.setHealth", () -> services.setHealth(id, HealthStatus.PASSING),
				() -> services.setHealth(id, HealthStatus.WARNING, "test"));
		check("LocalServices.setStatus", () -> services.setStatus(id, HealthStatus.PASSING));
		check("LocalServices.report", () -> services.report(id, "ttl", HealthStatus.PASSING, "test"));
		check("LocalServices.startMaintenance", () -> services.startMaintenance(maintenance),
				() -> services.startMaintenance(id, maintenance));
		check("LocalServices.endMaintenance", services::endMaintenance, () -> services.endMaintenance(id));
		check("LocalServices.whenInSync", services::whenInSync);
		check("LocalServices.whenSpread", services::whenSpread);
		check("LocalServices.deregister", () -> services.deregister(id));
		check("LocalServices.deregisterAll", services::deregisterAll);
	}

	/** Releases no callback until the member has been stopped and restarted. */
	private void tryLeavingAndStopping() throws IOException {
		check("Cluster.announceLeave", this.cluster::announceLeave);
		blockCallbacks("Cluster.leave", this.cluster::leave);
		blockCallbacks("Memberlist.leave", () -> this.cluster.memberlist().leave(LIMIT));
		blockCallbacks("Cluster.shutdown", this.cluster::shutdown);
		this.cluster.start();
		blockCallbacks("Membership.shutdown", this.cluster.memberlist()::shutdown);
		this.cluster.start();
		assertThatTheMemberWorks("shutdown");
	}

	private void check(String method, Call... overloads) {
		for (Call call : overloads) {
			blockCallbacks(method, call);
			assertThatTheMemberWorks(method);
			this.release.complete(true);
			this.release = new CompletableFuture<>();
		}
	}

	/**
	 * Makes the calls on the event loop, so that none completes before it has its
	 * callback. Only one announcement or rotation can be in progress; further calls
	 * complete immediately, and would block their caller.
	 */
	private void blockCallbacks(String method, Call call) {
		this.triedMethods.add(method);
		CompletableFuture<Boolean> released = this.release;
		AtomicInteger blocked = new AtomicInteger();
		int expected = method.matches("Cluster.announceLeave|KeyManager.rotate") ? 1 : CALLBACKS;
		InternalCluster.of(this.cluster)
			.runtime()
			.execute(() -> Stream.generate(call::make)
				.limit(CALLBACKS)
				.filter((future) -> !future.isDone())
				.forEach((future) -> future.whenComplete((value, failure) -> {
					blocked.incrementAndGet();
					released.join();
				})));
		eventually(() -> assertThat(blocked).as("blocked callbacks of " + method).hasValue(expected));
	}

	private void assertThatTheMemberWorks(String method) {
		String text = method + System.nanoTime();
		assertThat(this.template.ask("a", "echo").payload(text).timeout(LIMIT).answerAsync(TEXT)).as(method)
			.succeedsWithin(LIMIT)
			.isEqualTo(text);
		assertThat(this.template.ask("a", "silent").timeout(Duration.ofMillis(20)).answerAsync(TEXT)).as(method)
			.failsWithin(LIMIT)
			.withThrowableThat()
			.withCauseInstanceOf(QueryTimeoutException.class);
		assertThat(this.template.publish("note", text)).as(method).succeedsWithin(LIMIT);
		eventually(() -> assertThat(this.context.getBean(Application.class).notes).contains(text));
	}

	/**
	 * Omits the simulator, which has one thread, and the interface that applications
	 * implement.
	 */
	private static Set<String> publicMethodsThatReturnAFuture() {
		return new ClassFileImporter().importPackages("io.membership")
			.stream()
			.filter((type) -> type.getModifiers().contains(JavaModifier.PUBLIC)
					&& !type.getName().matches(".*\\.(internal\\.|testing\\.|simulation\\.|CatalogBackend).*"))
			.flatMap((type) -> type.getMethods().stream())
			.filter((method) -> method.getModifiers().contains(JavaModifier.PUBLIC)
					&& method.getRawReturnType().isAssignableTo(CompletionStage.class))
			.map((method) -> method.getOwner().getSimpleName() + "." + method.getName())
			.collect(Collectors.toSet());
	}

	private interface Call {

		CompletableFuture<?> make();

	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipChannelsAutoConfiguration.class,
			MembershipServicesAutoConfiguration.class })
	static class Application {

		private final Set<String> notes = ConcurrentHashMap.newKeySet();

		@OnQuery("echo")
		String echo(String text) {
			return text;
		}

		@OnQuery("silent")
		CompletableFuture<String> silent() {
			return new CompletableFuture<>();
		}

		@OnUserEvent("note")
		void note(String text) {
			this.notes.add(text);
		}

	}

}
