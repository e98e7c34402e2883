package io.membership.repository;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.membership.spring.ClusterTemplate;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** Runs the shutdown hook of the guide to member events, as printed. */
@Tag("ci")
class ShutdownHookExampleTests {

	private static final String PRODUCTS = """
			import java.util.List;
			import java.util.concurrent.CopyOnWriteArrayList;

			@org.springframework.stereotype.Component("products")
			class TestProducts implements CacheWarmup.Products {
				final List<Thread> hooks = new CopyOnWriteArrayList<>();
				final List<String> preloaded = new CopyOnWriteArrayList<>();

				public List<String> popular() {
					this.hooks.add(Thread.currentThread());
					return List.of("tea", "milk");
				}

				public int preload(List<String> ids) {
					this.preloaded.addAll(ids);
					return ids.size();
				}
			}""";

	@AutoClose
	private static ExampleApplication example;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(example.type("Application"))
		.withBuilder((builder) -> builder.resourceLoader(new DefaultResourceLoader(example.loader())))
		.withProperties("spring.config.name=none", "membership.suspicion.multiplier=60");

	@BeforeAll
	static void compile(@TempDir Path folder) throws IOException {
		example = new ExampleApplication(folder, PRODUCTS, List.of("CacheWarmup"));
	}

	@Test
	void theHookCallsAnotherMemberAtShutdownButNotForAPauseOrAChildContext() {
		ConfigurableApplicationContext staying = this.applications.start("staying");
		ConfigurableApplicationContext leaving = this.applications.start("leaving");
		eventually(
				() -> assertThat(leaving.getBean(ClusterTemplate.class).members(Map.of("shop", "ready"))).hasSize(2));
		List<Object> hooks = recorded(leaving, "hooks");
		leaving.pause();
		leaving.restart();
		try (GenericApplicationContext child = new GenericApplicationContext(leaving)) {
			child.refresh();
		}
		assertThat(hooks).isEmpty();

		leaving.getBean(SimpleApplicationEventMulticaster.class).setTaskExecutor(new SimpleAsyncTaskExecutor());
		leaving.close();
		assertThat(hooks).containsExactly(Thread.currentThread());
		eventually(() -> assertThat(recorded(staying, "preloaded")).containsExactly("tea", "milk"));
	}

	@Test
	void theHookDoesNotThrowIfTheMemberHasAlreadyStopped() {
		this.applications.start("staying");
		ConfigurableApplicationContext stopped = this.applications.start("stopped");
		eventually(() -> assertThat(stopped.getBean(ClusterTemplate.class).members()).hasSize(2));
		stopped.stop();
		assertThatNoException().isThrownBy(() -> ReflectionTestUtils.invokeMethod(stopped.getBean("cacheWarmup"),
				"onApplicationEvent", new ContextClosedEvent(stopped)));
	}

	@SuppressWarnings("unchecked")
	private static List<Object> recorded(ApplicationContext context, String field) {
		return (List<Object>) ReflectionTestUtils.getField(context.getBean("products"), field);
	}

}
