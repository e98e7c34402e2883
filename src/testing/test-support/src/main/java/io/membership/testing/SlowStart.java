package io.membership.testing;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.ApplicationRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Starts an application on another thread, and holds it at two steps: in a
 * {@link SmartLifecycle}, between the join and the refresh, and in a runner, between the
 * refresh and readiness.
 *
 * <pre>
 * try (SlowStart start = SlowStart.begin(this.applications, "b")) {
 *     // b is held in the lifecycle
 *     start.refresh();
 *     // b is held in the runner
 *     start.finish();
 *     // b is ready
 * }
 * </pre>
 */
public final class SlowStart implements AutoCloseable {

	private final Step lifecycle = new Step("the slow lifecycle");

	private final Step runner = new Step("the slow runner");

	private final CompletableFuture<ConfigurableApplicationContext> ready = new CompletableFuture<>();

	private final int phase;

	private volatile @Nullable ConfigurableApplicationContext context;

	private volatile boolean failing;

	private SlowStart(int phase) {
		this.phase = phase;
	}

	/**
	 * Starts a member as {@link TestApplications#start} does, and returns when it is held
	 * in a lifecycle of the default phase, which follows the start of the web server.
	 */
	public static SlowStart begin(TestApplications applications, String name, String... properties) {
		return begin(applications, SmartLifecycle.DEFAULT_PHASE, name, properties);
	}

	/** Starts a member, and returns when it is held in a lifecycle of the given phase. */
	public static SlowStart begin(TestApplications applications, int phase, String name, String... properties) {
		SlowStart start = new SlowStart(phase);
		TestApplications slowApplications = applications.withInitializer(start::registerBeans);
		start.ready.completeAsync(() -> slowApplications.start(name, properties),
				(task) -> new Thread(task, "start-" + name).start());
		start.awaitStep(start.lifecycle);
		return start;
	}

	private void registerBeans(GenericApplicationContext context) {
		this.context = context;
		context.registerBean("slowLifecycle", SmartLifecycle.class, () -> new SlowLifecycle());
		context.registerBean("slowRunner", ApplicationRunner.class, () -> (arguments) -> hold(this.runner));
	}

	/** Returns the context, whose beans have all been created. */
	public ConfigurableApplicationContext context() {
		return Objects.requireNonNull(this.context);
	}

	/** Lets the context refresh, and returns when the application is held in a runner. */
	public void refresh() {
		this.lifecycle.released.countDown();
		awaitStep(this.runner);
	}

	/** Lets the startup continue, and returns when the application is ready. */
	public ConfigurableApplicationContext finish() {
		close();
		return this.ready.join();
	}

	/** Fails the current step, and returns when the application has closed. */
	public void fail() {
		this.failing = true;
		close();
		if (!this.ready.isCompletedExceptionally()) {
			throw new IllegalStateException("The application was already ready");
		}
	}

	/** Ends a startup that is still held, so that a failed test leaves nothing behind. */
	@Override
	public void close() {
		this.lifecycle.released.countDown();
		this.runner.released.countDown();
		Eventually.await("the end of the startup").until(this.ready::isDone);
	}

	private void awaitStep(Step step) {
		Eventually.await(step.name).until(() -> step.reached.getCount() == 0 || this.ready.isDone());
		// Throws if the startup failed before the step
		this.ready.getNow(null);
	}

	private void hold(Step step) {
		step.reached.countDown();
		Eventually.blockUntil(step.released, "the end of " + step.name);
		if (this.failing) {
			throw new IllegalStateException("The test failed the startup in " + step.name);
		}
	}

	private record Step(String name, CountDownLatch reached, CountDownLatch released) {

		Step(String name) {
			this(name, new CountDownLatch(1), new CountDownLatch(1));
		}

	}

	private final class SlowLifecycle implements SmartLifecycle {

		private volatile boolean running;

		@Override
		public void start() {
			hold(SlowStart.this.lifecycle);
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public int getPhase() {
			return SlowStart.this.phase;
		}

	}

}
