package io.membership.repository;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.jobs.Owners;
import io.membership.jobs.autoconfigure.MembershipJobsAutoConfiguration;
import io.membership.jobs.event.OwnersChangedEvent;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.DocumentExamples;
import io.membership.testing.Drain;
import io.membership.testing.SlowStart;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the example {@code DeviceShards} of the guide to scheduled jobs. */
@Tag("ci")
class ShardingExampleTests {

	private static final List<String> DEVICES = IntStream.range(0, 200).mapToObj((i) -> "device-" + i).toList();

	private static URLClassLoader loader;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class, Drain.class)
		.withProperties("spring.config.name=none");

	private final Map<String, Set<String>> polledDevices = new ConcurrentHashMap<>();

	@BeforeAll
	static void compileExample(@TempDir Path classes) throws IOException {
		loader = DocumentExamples.load(classes, "DeviceShards");
	}

	@AfterAll
	static void closeLoader() throws IOException {
		loader.close();
	}

	@Test
	void anInstanceGetsDevicesOnlyWhenItIsReady() throws Exception {
		poller("a").start("a");
		eventually(() -> assertThatEachDeviceHasOnePollerAmong("a"));
		try (SlowStart start = SlowStart.begin(poller("b"), "b")) {
			awaitRebalancing("a", "a", "b");
			assertThatEachDeviceHasOnePollerAmong("a");
			start.refresh();
			Application slow = start.context().getBean(Application.class);
			await("the first event of b").until(() -> slow.events.contains(List.of("a", "b")));
			assertThatEachDeviceHasOnePollerAmong("a");
			start.finish();
		}
		eventually(() -> assertThatEachDeviceHasOnePollerAmong("a", "b"));
	}

	@Test
	void aDrainingInstanceReleasesItsDevicesAndGetsNoFurtherEvent() throws Exception {
		poller("a").start("a");
		poller("b").start("b");
		eventually(() -> assertThatEachDeviceHasOnePollerAmong("a", "b"));
		Owners owners = this.applications.get("b").getBean(Owners.class);
		Application draining = this.applications.get("b").getBean(Application.class);
		Drain drain = Drain.begin(this.applications.get("b"));
		try {
			assertThat(this.polledDevices.get("b")).isEmpty();
			eventually(() -> assertThatEachDeviceHasOnePollerAmong("a"));
			poller("c").start("c");
			eventually(() -> assertThatEachDeviceHasOnePollerAmong("a", "c"));
			eventually(() -> assertThat(owners.owners("any", 3)).map(ClusterMember::name).containsOnly("a", "c"));
		}
		finally {
			drain.finish();
		}
		assertThat(draining.events).allMatch((candidates) -> candidates.contains("b") && !candidates.contains("c"));
	}

	@Test
	void anInstanceThatLosesItsQuorumStopsPolling() throws Exception {
		poller("a").start("a", "membership.quorum.size=2", "membership.quorum.grace=1s");
		poller("b").start("b");
		eventually(() -> assertThatEachDeviceHasOnePollerAmong("a", "b"));
		this.applications.get("b").close();
		awaitRebalancing("a");
		assertThat(this.polledDevices.get("a")).isEmpty();
	}

	@Test
	void closingAChildContextReleasesNoDevice() throws Exception {
		try (GenericApplicationContext child = new GenericApplicationContext(poller("a").start("a"))) {
			child.refresh();
			eventually(() -> assertThatEachDeviceHasOnePollerAmong("a"));
		}
		assertThatEachDeviceHasOnePollerAmong("a");
	}

	private void awaitRebalancing(String instance, String... candidates) {
		List<List<String>> events = this.applications.get(instance).getBean(Application.class).events;
		eventually(() -> assertThat(events).endsWith(List.of(candidates)));
	}

	private void assertThatEachDeviceHasOnePollerAmong(String... instances) {
		assertThat(Stream.of(instances).map(this.polledDevices::get)).noneMatch(Set::isEmpty);
		assertThat(Stream.of(instances).map(this.polledDevices::get).flatMap(Set::stream))
			.containsExactlyInAnyOrderElementsOf(DEVICES);
		assertThat(this.polledDevices.values().stream().flatMap(Set::stream)).doesNotHaveDuplicates();
	}

	private TestApplications poller(String name) throws ClassNotFoundException {
		Set<String> polled = ConcurrentHashMap.newKeySet();
		this.polledDevices.put(name, polled);
		Object devices = Proxy.newProxyInstance(loader, new Class<?>[] { loader.loadClass("DeviceShards$Devices") },
				(proxy, method, arguments) -> switch (method.getName()) {
					case "ids" -> DEVICES;
					case "setPolling" -> Boolean.TRUE.equals(arguments[1]) ? polled.add((String) arguments[0])
							: polled.remove(arguments[0]);
					default -> method.invoke(name, arguments);
				});
		Class<?> example = loader.loadClass("DeviceShards");
		return this.applications.withInitializer((context) -> {
			context.getBeanFactory().registerSingleton("devices", devices);
			// Registered before the sources, so that its listeners precede the test's.
			context.registerBean(example);
		});
	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipJobsAutoConfiguration.class })
	static class Application {

		private final List<List<String>> events = new CopyOnWriteArrayList<>();

		@EventListener
		void record(OwnersChangedEvent event) {
			this.events.add(event.getCandidates().stream().map(ClusterMember::name).toList());
		}

	}

}
