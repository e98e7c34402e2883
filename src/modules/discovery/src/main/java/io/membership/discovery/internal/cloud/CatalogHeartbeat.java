package io.membership.discovery.internal.cloud;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.membership.discovery.ServiceEvent;
import io.membership.spring.internal.spi.LocalNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;

/**
 * Publishes Spring Cloud's {@link HeartbeatEvent} once for each batch of changes of the
 * catalog, and at most once per second, because Gateway rebuilds all its routes for each
 * event. Every change is followed by an event.
 */
public final class CatalogHeartbeat
		implements ApplicationListener<ServiceEvent>, DisposableBean, AopInfrastructureBean {

	/** Time in which further changes join the batch. */
	private static final long BATCH_WINDOW_MILLIS = 100;

	/** Pause after the listeners of an event have returned. */
	private static final long MIN_INTERVAL_MILLIS = 1000;

	private static final Logger logger = LoggerFactory.getLogger(CatalogHeartbeat.class);

	private final ApplicationEventPublisher eventPublisher;

	private final ScheduledExecutorService timer;

	private long changeCount;

	private long publishedChangeCount;

	/** Whether a batch is being collected or published, or the pause is not over. */
	private boolean publishScheduled;

	/** Publishes only while the member runs, so that a shutdown awaits each listener. */
	public CatalogHeartbeat(ApplicationEventPublisher eventPublisher, LocalNode node) {
		this((event) -> node.runningListeners().run(() -> {
			if (node.memberlist().isRunning()) {
				eventPublisher.publishEvent(event);
			}
		}), startTimer());
	}

	CatalogHeartbeat(ApplicationEventPublisher eventPublisher, ScheduledExecutorService timer) {
		this.eventPublisher = eventPublisher;
		this.timer = timer;
	}

	@Override
	public synchronized void onApplicationEvent(ServiceEvent event) {
		this.changeCount++;
		if (!this.publishScheduled) {
			this.publishScheduled = true;
			schedulePublish(BATCH_WINDOW_MILLIS);
		}
	}

	@Override
	public void destroy() {
		this.timer.shutdownNow();
	}

	private void publishIfChanged() {
		long value;
		synchronized (this) {
			this.publishScheduled = this.changeCount != this.publishedChangeCount;
			if (!this.publishScheduled) {
				return;
			}
			value = this.changeCount;
			this.publishedChangeCount = value;
		}
		try {
			this.eventPublisher.publishEvent(new HeartbeatEvent(this, value));
		}
		catch (RuntimeException ex) {
			if (!this.timer.isShutdown()) {
				logger.error("A listener of HeartbeatEvent has failed", ex);
			}
		}
		finally {
			schedulePublish(MIN_INTERVAL_MILLIS);
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void schedulePublish(long millis) {
		try {
			this.timer.schedule(this::publishIfChanged, millis, TimeUnit.MILLISECONDS);
		}
		catch (RejectedExecutionException ex) {
			logger.debug("No HeartbeatEvent is published, because the context is closed");
		}
	}

	/**
	 * Starts the thread in advance, because the process may have reached its thread limit
	 * when the first change arrives.
	 */
	private static ScheduledExecutorService startTimer() {
		ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
				Thread.ofPlatform().daemon().name("membership-heartbeat").factory());
		timer.prestartCoreThread();
		return timer;
	}

}
