package io.membership.repository;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.Eventually;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the service of the sharding guide in real processes, with a quorum of 2. */
@Tag("slow")
class ShardingProcessTests {

	private static final int CARTS = 200;

	private static final int WRITERS = 4;

	@AutoClose
	private static ExampleApplication example;

	@AutoClose("shutdownNow")
	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<ApplicationProcess> started = new ArrayList<>();

	/** The instances to which a load balancer would send requests. */
	private final List<ApplicationProcess> serving = new CopyOnWriteArrayList<>();

	private final AtomicInteger writes = new AtomicInteger();

	private Path logs;

	@BeforeAll
	static void compile(@TempDir Path folder) throws IOException {
		example = new ExampleApplication(folder, "Cart", "CartController", "CartStore", "CartHandover");
	}

	@BeforeEach
	void startThree() throws IOException {
		this.logs = TestProcess.newLogFolder("sharding");
		start(1);
		start(2);
	}

	@AfterEach
	void stopAll() {
		this.started.forEach(ApplicationProcess::close);
	}

	@Test
	void aRollingUpdateLosesAndRepeatsNoWrite() {
		underSteadyWrites(() -> {
			for (ApplicationProcess old : List.copyOf(this.serving)) {
				start(1);
				stop(List.of(old));
				awaitWrites();
			}
		});
	}

	@Test
	void scalingToFiveInstancesAndBackLosesAndRepeatsNoWrite() {
		underSteadyWrites(() -> {
			start(2);
			awaitWrites();
			stop(List.copyOf(this.serving.subList(1, 3)));
		});
	}

	@Test
	void aPauseThatMovesTheKeysAwayAndBackLosesAndRepeatsNoWrite() {
		ApplicationProcess paused = this.serving.getLast();
		underSteadyWrites(() -> {
			pause(paused, Duration.ofMillis(4200), () -> {
			});
			eventually(() -> assertThat(paused.log()).contains("has lost its quorum", "has a quorum again"));
		});
	}

	@Test
	void noRequestAfterALongPauseIsServedStale() {
		ApplicationProcess paused = this.serving.getLast();
		CartClient other = client(this.serving.getFirst());
		IntStream.range(0, CARTS).forEach((cart) -> other.add(cart, 1));
		int changed = CARTS / 2;
		pause(paused, Duration.ofSeconds(12), () -> IntStream.range(0, changed).forEach((cart) -> other.add(cart, 2)));
		boolean ownsKeysAgain = false;
		for (int roundsAsOwner = 0; roundsAsOwner < 3; roundsAsOwner += ownsKeysAgain ? 1 : 0) {
			ownsKeysAgain = paused.log().contains("has a quorum again");
			for (ApplicationProcess instance : this.serving.reversed()) {
				assertThat(IntStream.range(0, changed).map((cart) -> client(instance).quantity(cart, 2)))
					.containsOnly(1);
			}
		}
		// The paused instance had the only copy of some carts that nobody has changed
		assertThat(IntStream.range(changed, CARTS).map((cart) -> other.quantity(cart, 1))).containsOnly(1);
	}

	private void underSteadyWrites(Runnable scenario) {
		AtomicBoolean running = new AtomicBoolean(true);
		List<CompletableFuture<Void>> writers = IntStream.range(0, WRITERS)
			.mapToObj((product) -> CompletableFuture.runAsync(() -> write(product, running), this.threads))
			.toList();
		try {
			awaitWrites();
			scenario.run();
			awaitWrites();
		}
		finally {
			running.set(false);
			writers.forEach((writer) -> Eventually.result(writer, "the end of a writer"));
		}
		assertThat(this.started).allSatisfy((instance) -> assertThat(instance.errors()).isEmpty());
	}

	/**
	 * Each writer has one product, so it knows the quantity that each response must show.
	 */
	private void write(int product, AtomicBoolean running) {
		int[] quantities = new int[CARTS];
		while (running.get()) {
			// The other half of the carts is written only once, and must survive without
			// requests
			int cart = (quantities[CARTS - 1] == 0) ? IntStream.of(quantities).sum()
					: ThreadLocalRandom.current().nextInt(CARTS / 2);
			assertThat(addAnywhere(cart, product)).as("cart %d", cart).isEqualTo(++quantities[cart]);
			this.writes.incrementAndGet();
		}
		CartClient client = client(this.serving.getFirst());
		assertThat(IntStream.range(0, CARTS).map((cart) -> client.quantity(cart, product)).toArray())
			.isEqualTo(quantities);
	}

	private int addAnywhere(int cart, int product) {
		UUID writeId = UUID.randomUUID();
		while (true) {
			List<ApplicationProcess> instances = List.copyOf(this.serving);
			ApplicationProcess instance = instances.get(ThreadLocalRandom.current().nextInt(instances.size()));
			try {
				return CartClient.quantityIn(client(instance).post(cart, product, writeId), product);
			}
			catch (CompletionException ex) {
				assertThat(this.serving).as("instances after %s", ex).doesNotContain(instance);
			}
		}
	}

	private void awaitWrites() {
		int target = this.writes.get() + 2 * WRITERS * CARTS;
		eventually(() -> assertThat(this.writes).hasValueGreaterThan(target));
	}

	private void start(int count) {
		String seeds = this.serving.stream().map(ApplicationProcess::address).collect(Collectors.joining(","));
		List<ApplicationProcess> added = new ArrayList<>();
		while (added.size() < count) {
			String name = "carts-" + this.started.size();
			added.add(new ApplicationProcess(this.logs, name, ExampleApplication.MAIN_CLASS, example.classPath(),
					Map.of("spring.config.name", "none", "spring.application.name", "carts", "membership.node-name",
							name, "membership.join", seeds, "membership.quorum.size", 2)));
			this.started.add(added.getLast());
			added.getLast().launch();
		}
		added.forEach(ApplicationProcess::awaitReady);
		this.serving.addAll(added);
	}

	private void stop(List<ApplicationProcess> instances) {
		this.serving.removeAll(instances);
		instances.forEach((instance) -> instance.process().terminate());
		instances.forEach((instance) -> instance.process().awaitExit());
	}

	private static void pause(ApplicationProcess instance, Duration minimum, Runnable meanwhile) {
		instance.process().signal("-STOP");
		Instant end = Instant.now().plus(minimum);
		try {
			meanwhile.run();
			Eventually.await("the end of the pause").until(() -> Instant.now().isAfter(end));
		}
		finally {
			instance.process().signal("-CONT");
		}
	}

	private static CartClient client(ApplicationProcess instance) {
		return new CartClient(instance.httpPort());
	}

}
