package io.membership.catalog.internal.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogEvent;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogListener;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A listener that reads the catalog must not be left with an outdated service. */
class CatalogSubscriptionTests {

	private final MailboxMetrics metrics = new MailboxMetrics();

	private final CatalogView view;

	CatalogSubscriptionTests() throws IOException {
		InternalSimulation simulation = InternalSimulation.of(Simulation.create(1));
		NodeRuntime runtime = simulation.transportFactory()
			.bind(TransportOptions.of(simulation.nextAddress(), Duration.ofSeconds(1)))
			.runtime();
		this.view = new CatalogView(runtime, CatalogConfig.Preservation.OFF, "a", () -> false);
	}

	@Test
	@Tag("ci")
	void aServiceIsNeverOlderThanTheEventThatReportsItsChange() throws InterruptedException {
		AtomicInteger outdated = new AtomicInteger();
		ExecutorService executor = Executors.newSingleThreadExecutor();
		CountDownLatch done = new CountDownLatch(1);
		int lastPort = 20_000;
		subscribe(executor, (event) -> {
			int port = event.instance().service().port();
			if (ports().get(0) < port) {
				outdated.incrementAndGet();
			}
			if (port == lastPort) {
				done.countDown();
			}
		});
		try {
			IntStream.rangeClosed(1, lastPort).forEach((port) -> publish("a", port));
			assertThat(done.await(1, TimeUnit.MINUTES)).isTrue();
		}
		finally {
			executor.shutdown();
		}
		assertThat(outdated).hasValue(0);
	}

	@Test
	void aListenerThatHasSeenAChangeLearnsThatItWasReverted() {
		List<Runnable> tasks = new ArrayList<>();
		List<List<Integer>> seen = new ArrayList<>();
		subscribe(tasks::add, (event) -> {
			seen.add(ports());
			// happens while the listener is busy
			publish("b", 80);
		});
		publish("b", 80);
		tasks.remove(0).run();
		publish("a", 80);
		publish("b", 81);
		tasks.remove(0).run();
		assertThat(seen).containsExactly(List.of(80), List.of(80, 81), List.of(80, 80));
	}

	@Test
	void aListenerThatHasSeenAnInstanceLearnsThatItIsGone() {
		List<Runnable> tasks = new ArrayList<>();
		List<List<Integer>> seen = new ArrayList<>();
		subscribe(tasks::add, (event) -> {
			seen.add(ports());
			this.view.onOwnerChanged("b", null, List.of());
		});
		publish("a", 80);
		publish("b", 81);
		tasks.remove(0).run();
		assertThat(seen).startsWith(List.of(80, 81)).endsWith(List.of(80));
	}

	@Test
	@Tag("ci")
	void aStuckListenerHasABoundedBacklogAndEndsWithTheCurrentCatalog() {
		List<Runnable> tasks = new ArrayList<>();
		Map<String, CatalogInstance> applied = new HashMap<>();
		subscribe(tasks::add, (event) -> {
			CatalogInstance instance = event.instance();
			applied.compute(instance.member() + "/" + instance.service().name(),
					(key, before) -> (event instanceof CatalogEvent.ServiceDeregistered) ? null : instance);
		});
		Random random = new Random(1);
		for (int round = 0; round < 3; round++) {
			for (int i = 0; i < 2000; i++) {
				publish("short-lived-" + i, 80);
				this.view.onOwnerChanged("short-lived-" + i, null, List.of());
				publish("m" + random.nextInt(20), "s" + random.nextInt(2), random.nextInt(3));
				this.view.onOwnerChanged("m" + random.nextInt(20), null, List.of());
			}
			long backlog = this.metrics.depth();
			while (!tasks.isEmpty()) {
				tasks.remove(0).run();
			}
			assertThat(applied.values())
				.containsExactlyInAnyOrderElementsOf(this.view.instanceKeys().stream().map(this.view::get).toList());
			assertThat(backlog).isBetween(1000L, 1100L);
		}
	}

	private void subscribe(Executor executor, CatalogListener listener) {
		this.view.addSubscription(
				new CatalogSubscription(this.view, listener, executor, this.metrics, new RunningListeners(), () -> 0));
	}

	private void publish(String member, int port) {
		publish(member, "web", port);
	}

	private void publish(String member, String name, int port) {
		ServiceEntry entry = new ServiceEntry(ServiceDefinition.of(name, port).withId("web"), HealthStatus.PASSING);
		this.view.onOwnerChanged(member, null, List.of(new StoredEntry(1, new byte[0], entry)));
	}

	private List<Integer> ports() {
		return this.view.service("web").instances().stream().map((instance) -> instance.service().port()).toList();
	}

}
