package io.membership.testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * A bean that can hold its application's shutdown in the phase in which a web server
 * waits for its open requests. Add it to the application's sources.
 */
public class Drain implements SmartLifecycle {

	private static final int GRACEFUL_SHUTDOWN_PHASE = DEFAULT_PHASE - 1024;

	private final CountDownLatch reached = new CountDownLatch(1);

	private final CountDownLatch released = new CountDownLatch(1);

	private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

	private volatile boolean holding;

	private volatile boolean running;

	/** Starts to close the application, and returns when it is draining. */
	public static Drain begin(ConfigurableApplicationContext application) {
		Drain drain = application.getBean(Drain.class);
		drain.holding = true;
		new Thread(() -> {
			application.close();
			drain.closed.complete(true);
		}, "drain").start();
		Eventually.awaitLatch(drain.reached, "the drain");
		return drain;
	}

	/** Lets the shutdown continue, and returns when the application has closed. */
	public void finish() {
		this.released.countDown();
		Eventually.result(this.closed, "the shutdown");
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		if (this.holding) {
			this.reached.countDown();
			Eventually.blockUntil(this.released, "the end of the drain");
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return GRACEFUL_SHUTDOWN_PHASE;
	}

}
