package io.membership.spring.internal.lifecycle;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.membership.internal.spi.Futures;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * The two steps in which a member leaves. Their lifecycles share this bean instead of
 * depending on each other, because Spring would then stop both in the same phase.
 */
public final class MemberLeave implements AopInfrastructureBean {

	/** Extra margin, in case the core does not honor the timeout. */
	private static final Duration TIMEOUT_MARGIN = Duration.ofMillis(500);

	private static final Logger logger = LoggerFactory.getLogger(MemberLeave.class);

	private final LocalNode node;

	private final Duration timeout;

	/** The leave, once it has begun. */
	private final AtomicReference<@Nullable CompletableFuture<@Nullable Object>> leaveFuture = new AtomicReference<>();

	private final BooleanSupplier postponed;

	public MemberLeave(LocalNode node, Duration timeout, BooleanSupplier postponed) {
		this.node = node;
		this.timeout = timeout;
		this.postponed = postponed;
	}

	/** Prepares for the next run of the member. */
	public void reset() {
		this.leaveFuture.set(null);
	}

	/** Returns whether the protocol can announce a leave. Memberlist's cannot. */
	boolean canAnnounce() {
		return this.node.cluster().isPresent();
	}

	/**
	 * Announces the leave. If the protocol has no such step, the member leaves
	 * immediately, unless a module has postponed that.
	 */
	public CompletableFuture<?> announce() {
		if (canAnnounce()) {
			return runWithTimeoutLoggingFailure(() -> this.node.cluster().orElseThrow().announceLeave());
		}
		return this.postponed.getAsBoolean() ? CompletableFuture.completedFuture(null) : complete();
	}

	/** Leaves, once in each run. */
	public CompletableFuture<?> complete() {
		CompletableFuture<@Nullable Object> own = new CompletableFuture<>();
		CompletableFuture<@Nullable Object> begun = this.leaveFuture.compareAndExchange(null, own);
		if (begun != null) {
			return begun;
		}
		return runWithTimeoutLoggingFailure(() -> this.node.leave(this.timeout)).thenRun(() -> own.complete(null));
	}

	public boolean isMemberRunning() {
		return this.node.memberlist().isRunning();
	}

	/** The result always completes normally; a failure or timeout is logged. */
	private CompletableFuture<?> runWithTimeoutLoggingFailure(
			Supplier<CompletableFuture<? extends @Nullable Object>> step) {
		try {
			return Futures.withTimeout(step.get(), this.node.maxLeaveDuration(this.timeout).plus(TIMEOUT_MARGIN))
				.exceptionally((failure) -> {
					logLeaveFailure(failure);
					return null;
				});
		}
		catch (RuntimeException ex) {
			logLeaveFailure(ex);
			return CompletableFuture.completedFuture(null);
		}
	}

	private void logLeaveFailure(Throwable failure) {
		if (!isMemberRunning()) {
			// The member never started, or has stopped in the meantime.
			logger.debug("The member is not running, so it did not leave", failure);
			return;
		}
		logger.warn(
				"Could not notify all members that this one leaves; some may consider it failed. timeout={} cause={}",
				this.timeout, failure.toString());
	}

}
