package io.membership.spring.lifecycle;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.runtime.Futures;
import io.membership.spring.LocalNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Announces on shutdown that this member leaves, before anything else stops: other
 * members stop sending new work while the web server completes its requests. The member
 * answers probes until {@link MembershipTransportLifecycle} stops it.
 * <p>
 * If the JVM shuts down during startup, the member leaves immediately. Spring stops an
 * application only after startup has completed; if that takes too long, the process is
 * killed, and the others would see a failure.
 */
public final class MembershipLeaveLifecycle extends MembershipLifecycle
		implements SmartInitializingSingleton, DisposableBean {

	/** The highest phase stops first. */
	public static final int PHASE = DEFAULT_PHASE;

	/** Extra margin, in case the core does not honor the timeout. */
	private static final Duration GRACE = Duration.ofMillis(500);

	private static final Logger logger = LoggerFactory.getLogger(MembershipLeaveLifecycle.class);

	private final LocalNode node;

	private final Duration timeout;

	private final Thread earlyLeave = new Thread(this::leaveEarly, "membership-leave");

	/** The leave, once it has begun: by the stop, or early. */
	private final AtomicReference<@Nullable CompletableFuture<@Nullable Object>> leave = new AtomicReference<>();

	/**
	 * Creates the lifecycle.
	 * @param node the local member
	 * @param timeout longest time until the leave has been gossiped
	 */
	public MembershipLeaveLifecycle(LocalNode node, Duration timeout) {
		super(PHASE);
		this.node = node;
		this.timeout = timeout;
	}

	@Override
	public void afterSingletonsInstantiated() {
		try {
			Runtime.getRuntime().addShutdownHook(this.earlyLeave);
		}
		catch (IllegalStateException ex) {
			logger.debug("The JVM is already shutting down");
		}
	}

	/** Called last of all; the member was started in an earlier phase. */
	@Override
	public void start() {
		this.leave.set(null);
		removeHook();
	}

	@Override
	public void destroy() {
		removeHook();
	}

	private void removeHook() {
		try {
			Runtime.getRuntime().removeShutdownHook(this.earlyLeave);
		}
		catch (IllegalStateException ex) {
			logger.debug("The JVM is already shutting down");
		}
	}

	private void leaveEarly() {
		if (isRunning()) {
			endInAnyCase().join();
		}
	}

	@Override
	protected CompletableFuture<?> end() {
		CompletableFuture<@Nullable Object> own = new CompletableFuture<>();
		CompletableFuture<@Nullable Object> begun = this.leave.compareAndExchange(null, own);
		if (begun != null) {
			return begun;
		}
		this.node.leave(this.timeout).whenComplete((nothing, failure) -> {
			if (failure != null) {
				own.completeExceptionally(failure);
			}
			else {
				own.complete(null);
			}
		});
		return Futures.within(own, this.node.leaveLimit(this.timeout).plus(GRACE));
	}

	@Override
	protected void endFailed(Throwable failure) {
		if (!isRunning()) {
			// it never was a member, or has stopped in the meantime
			logger.debug("The member is not running, so it did not leave", failure);
			return;
		}
		logger.warn(
				"Could not notify all members that this one leaves; some may consider it failed. timeout={} cause={}",
				this.timeout, failure.toString());
	}

	@Override
	public boolean isRunning() {
		return this.node.memberlist().isRunning();
	}

}
