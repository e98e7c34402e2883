package io.membership.console.internal.history;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.membership.spring.internal.spi.LocalNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Records the history of the cluster until the application context starts to close. A
 * single thread polls for changes and sends keep-alives to all clients.
 */
@Order(Ordered.HIGHEST_PRECEDENCE) // Before the leave, whose event it might discard.
public final class HistoryLifecycle
		implements ApplicationListener<ContextClosedEvent>, DisposableBean, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(HistoryLifecycle.class);

	/** Well below the one-minute idle timeout of common reverse proxies. */
	private static final int KEEP_ALIVE_SECONDS = 15;

	private final ApplicationContext context;

	private final ClusterHistory history = new ClusterHistory();

	private final HistoryRecorder recorder;

	private final ScheduledExecutorService scheduler = Executors
		.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("cluster-history").factory());

	/** Starts recording. Closing the context closes all streams. */
	public HistoryLifecycle(ApplicationContext context, LocalNode node) {
		this.context = context;
		this.recorder = new HistoryRecorder(this.history, node, node.cluster().orElseThrow());
		this.scheduler.scheduleWithFixedDelay(this::pollForStallsAndKeyChanges, 1, 1, TimeUnit.SECONDS);
		this.scheduler.scheduleWithFixedDelay(this.history::keepAliveOrCloseStreams, KEEP_ALIVE_SECONDS,
				KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
	}

	public ClusterHistory history() {
		return this.history;
	}

	@Override
	@SuppressWarnings("ReferenceEquality")
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context) {
			destroy();
		}
	}

	@Override
	public void destroy() {
		this.scheduler.shutdownNow();
		this.recorder.close();
		this.history.close();
	}

	private void pollForStallsAndKeyChanges() {
		try {
			this.recorder.recordStallsAndKeyChanges();
		}
		catch (RuntimeException ex) {
			logger.debug("Failed to record pauses and key changes in the event history", ex);
		}
	}

}
