package io.membership.repository;

import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.MemberEvent;
import io.membership.testing.DocumentExamples;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the example {@code Workers} of the guide to member events in a cluster. */
class WorkersExampleTests {

	private final List<AnnotationConfigApplicationContext> members = new ArrayList<>();

	@AfterEach
	void stop() {
		this.members.forEach(AnnotationConfigApplicationContext::close);
	}

	@Tag("ci")
	@Test
	@Verifies("member-events-list")
	void theListFollowsTagsShutdownsCrashesAndRestarts(@TempDir Path classes) throws Exception {
		try (URLClassLoader loader = DocumentExamples.load(classes, "Workers")) {
			Class<?> example = loader.loadClass("Workers");
			Cluster observer = start("observer", "web", "", example);
			Object workers = this.members.get(0).getBean(example);
			List<String> events = this.members.get(0).getBean(Application.class).events;
			String seed = Addresses.format(observer.memberlist().localMember().address());
			Cluster a = start("a", "worker", seed, example);
			Cluster b = start("b", "web", seed, example);
			awaitNames(workers, "a");

			b.updateTags(Map.of("tier", "worker")).join();
			awaitNames(workers, "a", "b");
			a.updateTags(Map.of("tier", "web")).join();
			awaitNames(workers, "b");
			a.updateTags(Map.of("tier", "worker")).join();
			awaitNames(workers, "a", "b");

			// a graceful shutdown that is still waiting for its requests
			a.announceLeave().join();
			awaitNames(workers, "b");
			assertThat(observer.member("a").orElseThrow().status()).isEqualTo(MemberStatus.LEAVING);

			events.clear();
			b.shutdown().join();
			b.start();
			b.join(List.of(seed), false).join();
			await("the restart").until(() -> events.contains("MemberJoinedEvent b"));
			assertThat(events).containsSubsequence("MemberFailedEvent b", "MemberJoinedEvent b");
			awaitNames(workers, "b");

			b.shutdown().join();
			awaitNames(workers);
		}
	}

	private static void awaitNames(Object workers, String... expected) {
		await("the workers " + List.of(expected)).until(() -> {
			List<ClusterMember> list = ReflectionTestUtils.invokeMethod(workers, "list");
			return list.stream().map(ClusterMember::name).sorted().toList().equals(List.of(expected));
		});
	}

	private Cluster start(String name, String tier, String seed, Class<?> example) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		this.members.add(context);
		TestPropertyValues
			.of("membership.node-name=" + name, "membership.join=" + seed, "membership.bind-address=127.0.0.1",
					"membership.bind-port=0", "membership.profile=local", "membership.probe.exit-watch=false",
					"membership.transport.tcp-timeout=1m", "membership.tags.tier=" + tier)
			.applyTo(context);
		context.register(Application.class, example);
		context.refresh();
		return context.getBean(Cluster.class);
	}

	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Application {

		private final List<String> events = new CopyOnWriteArrayList<>();

		@EventListener
		void record(MemberEvent event) {
			this.events.add(event.getClass().getSimpleName() + " " + event.getMember().name());
		}

	}

}
