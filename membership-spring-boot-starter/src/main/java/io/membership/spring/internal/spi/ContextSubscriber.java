package io.membership.spring.internal.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.membership.Subscription;
import io.membership.internal.spi.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Ties subscriptions to the lifecycle of the application context. They start paused and
 * resume on {@link ContextRefreshedEvent}, so all eager singletons are ready for the
 * first event, and a slow listener does not delay startup. The application's own
 * listeners of that event, and its runners, may not have run yet. By default, the
 * subscriptions end when the context begins to close. Until they resume, the member
 * buffers events in its mailboxes, so this class needs no queue.
 */
public abstract class ContextSubscriber
		implements ApplicationListener<ApplicationContextEvent>, Ordered, DisposableBean, AopInfrastructureBean {

	private enum Phase {

		STARTING, READY, CLOSED

	}

	private static final Logger logger = LoggerFactory.getLogger(ContextSubscriber.class);

	private final ApplicationContext context;

	private final List<Subscription> subscriptions = new ArrayList<>();

	private Phase phase = Phase.STARTING;

	private volatile Consumer<ApplicationEvent> recorder = (event) -> {
	};

	protected ContextSubscriber(ApplicationContext context) {
		this.context = context;

	}

	/**
	 * Adds a subscription. It resumes immediately if the context is ready, and ends
	 * immediately if the context has begun to close.
	 * @param paused the subscription, which must be paused
	 * @return the subscription, so the caller can end it earlier
	 */
	protected final synchronized Subscription addSubscription(Subscription paused) {
		switch (this.phase) {
			case STARTING -> this.subscriptions.add(paused);
			case READY -> {
				this.subscriptions.add(paused);
				paused.resume();
			}
			case CLOSED -> paused.close();
		}
		return paused;
	}

	/**
	 * Publishes an application event. An exception from a listener is logged and counted.
	 * @param node the local member
	 * @param event the event
	 */
	protected final void publish(LocalNode node, ApplicationEvent event) {
		try {
			publishOrThrow(event);
		}
		catch (Throwable ex) {
			node.memberlist().metrics().listenerMetrics().recordFailure();
			logger.error("A listener of {} has failed", event, SafeText.printable(ex));
		}
		// A listener may have set the interrupt flag. Clear it, or blocking calls would
		// fail in the listeners of the next event in the same batch.
		Thread.interrupted();
	}

	/** Publishes an application event, and passes on an exception from a listener. */
	protected final void publishOrThrow(ApplicationEvent event) {
		try {
			this.context.publishEvent(event);
		}
		finally {
			this.recorder.accept(event);
		}
	}

	/**
	 * Lets the test starter record each event after its listeners, even if one has
	 * failed.
	 * @param recorder receives the events; must not throw an exception
	 */
	public final void setRecorder(Consumer<ApplicationEvent> recorder) {
		this.recorder = recorder;
	}

	/**
	 * Ignores events of child contexts, which also reach listeners of their parents.
	 */
	@Override
	@SuppressWarnings("ReferenceEquality")
	public final void onApplicationEvent(ApplicationContextEvent event) {
		if (event.getApplicationContext() != this.context) {
			return;
		}
		if (event instanceof ContextRefreshedEvent) {
			resumeSubscriptions();
		}
		else if (event instanceof ContextClosedEvent) {
			onContextClosing();
		}
	}

	/** Called when the context begins to close. Ends the subscriptions by default. */
	protected void onContextClosing() {
		close();
	}

	@Override
	public final int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	/**
	 * Ends the subscriptions if the refresh fails: such a context is destroyed without a
	 * close event.
	 */
	@Override
	public final void destroy() {
		close();
	}

	private synchronized void resumeSubscriptions() {
		if (this.phase == Phase.STARTING) {
			this.phase = Phase.READY;
			this.subscriptions.forEach(Subscription::resume);
		}
	}

	/** Ends the subscriptions. */
	protected synchronized void close() {
		this.phase = Phase.CLOSED;
		this.subscriptions.forEach(Subscription::close);
		this.subscriptions.clear();

	}

}
