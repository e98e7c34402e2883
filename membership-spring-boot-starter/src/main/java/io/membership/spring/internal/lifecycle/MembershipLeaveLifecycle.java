package io.membership.spring.internal.lifecycle;

import java.util.concurrent.CompletableFuture;

import io.membership.spring.internal.spi.ContextSubscriber;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Announces on shutdown that this member leaves, before anything else stops: other
 * members stop sending new work while the web server completes its requests.
 * {@link LeaveCompletionLifecycle} completes the leave after that, and the member answers
 * probes until {@link MembershipTransportLifecycle} stops it.
 * <p>
 * When the context closes, the announcement precedes the application's listeners and
 * lifecycles, which could otherwise hand state over to this very member. Only listeners
 * of the highest precedence come earlier, such as the deregistration of a service.
 * <p>
 * If the JVM shuts down during startup, the member leaves immediately. Spring stops an
 * application only after startup has completed; if that takes too long, the process is
 * killed, and the others would see a failure.
 */
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
public final class MembershipLeaveLifecycle extends MembershipLifecycle
		implements ApplicationListener<ContextClosedEvent>, SmartInitializingSingleton, DisposableBean {

	private static final Logger logger = LoggerFactory.getLogger(MembershipLeaveLifecycle.class);

	private final ApplicationContext context;

	private final MemberLeave leave;

	private final Thread shutdownHook = new Thread(this::leaveDuringStartup, "membership-leave");

	private volatile boolean started;

	public MembershipLeaveLifecycle(ApplicationContext context, MemberLeave leave) {
		super(LifecyclePhases.LEAVE_ANNOUNCEMENT);
		this.context = context;
		this.leave = leave;
	}

	@Override
	public void afterSingletonsInstantiated() {
		try {
			Runtime.getRuntime().addShutdownHook(this.shutdownHook);
		}
		catch (IllegalStateException ex) {
			logger.debug("The JVM is already shutting down");
		}
	}

	/**
	 * Removes the shutdown hook, which is needed only until this last phase starts. The
	 * member was started in an earlier phase.
	 */
	@Override
	public void start() {
		this.leave.reset();
		this.started = true;
		removeShutdownHook();
	}

	@Override
	public void destroy() {
		removeShutdownHook();
	}

	private void removeShutdownHook() {
		try {
			Runtime.getRuntime().removeShutdownHook(this.shutdownHook);
		}
		catch (IllegalStateException ex) {
			logger.debug("The JVM is already shutting down");
		}
	}

	private void leaveDuringStartup() {
		if (this.leave.isMemberRunning()) {
			this.leave.complete().join();
		}
	}

	/** Blocks until this member sees itself as leaving, or the leave's timeout ends. */
	@Override
	@SuppressWarnings("ReferenceEquality")
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context && isRunning() && this.leave.canAnnounce()) {
			// End the subscriptions first. They would get the event about this leave, and
			// either publish it or warn that they have discarded it.
			this.context.getBeansOfType(ContextSubscriber.class, false, false)
				.values()
				.forEach((subscriber) -> subscriber.onApplicationEvent(event));
			stop();
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		this.started = false;
		return this.leave.announce();
	}

	/**
	 * Returns {@code false} before {@link #start()}, although the member is already
	 * running. Spring would otherwise skip that method.
	 */
	@Override
	public boolean isRunning() {
		return this.started && this.leave.isMemberRunning();
	}

}
