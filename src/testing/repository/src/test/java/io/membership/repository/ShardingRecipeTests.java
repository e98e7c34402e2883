package io.membership.repository;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.jobs.autoconfigure.MembershipJobsAutoConfiguration;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.Eventually;
import io.membership.testing.ExpectedError;
import io.membership.testing.SlowStart;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the service of the sharding guide, as printed, in one JVM. */
@Tag("ci")
class ShardingRecipeTests {

	private static final int CARTS = 40;

	@AutoClose
	private static ExampleApplication example;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(example.type("Application"))
		.withWebServer()
		.withBuilder((builder) -> builder.resourceLoader(new DefaultResourceLoader(example.loader())))
		.withProperties("spring.config.name=none", "membership.suspicion.multiplier=60");

	@BeforeAll
	static void compile(@TempDir Path folder) throws IOException {
		example = new ExampleApplication(folder, "Cart", "CartController", "CartStore", "CartHandover", "CartTests");
	}

	@Test
	void thePrintedTestPasses() {
		assertThat(example.runTests("CartTests")).isOne();
	}

	@Test
	void cartsMoveToANewInstanceOnceItIsReadyAndSurviveTheOldOne() throws Exception {
		ConfigurableApplicationContext old = this.applications.start("old");
		addToEachCart("old", 1);
		try (SlowStart start = SlowStart.begin(this.applications, "new")) {
			eventually(() -> assertThat(old.getBean(ClusterTemplate.class).members()).hasSize(2));
			addToEachCart("old", 2);
			assertThat(cartsOf("old")).hasSize(CARTS);
			start.finish();
		}
		// Without any request, each cart ends up on exactly one instance
		eventually(() -> {
			ReflectionTestUtils.invokeMethod(old.getBean("cartStore"), "rebalance");
			assertThat(cartsOf("new")).isNotEmpty().hasSize(CARTS - cartsOf("old").size());
		});
		old.close();
		addToEachCart("new", 3);
	}

	@Test
	void neitherAPauseNorAChildContextHandsTheCartsOver() {
		ConfigurableApplicationContext kept = this.applications.start("kept");
		kept.pause();
		kept.restart();
		try (GenericApplicationContext child = new GenericApplicationContext(kept)) {
			child.refresh();
		}
		ConfigurableApplicationContext other = this.applications.start("other");
		addToEachCart("other", 1);
		other.close();
		// An instance whose hook has run would have refused these carts
		addToEachCart("kept", 2);
	}

	@Test
	void anInstanceAcceptsNoCartUntilAllOthersKnowIt() {
		// Lacks the handlers, so it never confirms, like an instance that has missed a
		// tag
		ConfigurableApplicationContext unaware = TestApplications.of(Unaware.class)
			.start("unaware", "spring.config.name=none", "membership.tags.carts=ready");
		CompletableFuture<?> start;
		try (unaware) {
			start = CompletableFuture.runAsync(() -> this.applications.start("new", TestApplications.joining(unaware)),
					(task) -> Thread.ofPlatform().start(task));
			ClusterTemplate cluster = unaware.getBean(ClusterTemplate.class);
			eventually(() -> assertThat(cluster.members(Map.of("carts", "ready"))).hasSize(2));
			assertThat(cluster.ask("new", "carts.keep")
				.payload(Map.of("id", "cart-0", "cart", Map.of("version", 1, "items", Map.of(), "writes", Map.of())))
				.timeout(Eventually.TIMEOUT)
				.answer(Boolean.class)).isFalse();
			assertThat(start).isNotDone();
		}
		Eventually.result(start, "the start");
		addToEachCart("new", 1);
	}

	@Test
	@ExpectedError("FullException")
	void anExceptionOfTheHandlerIsNotRetried() {
		this.applications.start("only");
		IntStream.range(0, 100).forEach((product) -> client("only").add(0, product));
		assertThat(client("only").post(0, 100, UUID.randomUUID()).statusCode()).isEqualTo(409);
		assertThat(client("only").add(0, 99)).isEqualTo(2);
	}

	private void addToEachCart(String instance, int expectedQuantity) {
		assertThat(IntStream.range(0, CARTS).map((cart) -> client(instance).add(cart, 7)))
			.containsOnly(expectedQuantity);
	}

	private CartClient client(String instance) {
		return new CartClient(TestApplications.httpPort(this.applications.get(instance)));
	}

	private Map<?, ?> cartsOf(String instance) {
		Object store = this.applications.get(instance).getBean("cartStore");
		synchronized (store) {
			return Map.copyOf((Map<?, ?>) ReflectionTestUtils.getField(store, "carts"));
		}
	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipJobsAutoConfiguration.class })
	static class Unaware {

	}

}
