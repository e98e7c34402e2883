package io.membership.console.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.membership.Internal;
import io.membership.spring.LocalNodes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Records the history of each of the application's clusters until the application context
 * starts to close. A single thread polls for changes and sends keep-alives to all
 * clients.
 */
@Internal
public final class ClusterHistories
		implements ApplicationListener<ContextClosedEvent>, DisposableBean, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(ClusterHistories.class);

	/** Well below the one-minute idle timeout of common reverse proxies. */
	private static final int KEEP_ALIVE_SECONDS = 15;

	private final ApplicationContext context;

	private final Map<String, ClusterHistory> histories = new LinkedHashMap<>();

	private final List<HistoryRecorder> recorders = new ArrayList<>();

	private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor((task) -> {
		Thread thread = new Thread(task, "cluster-history");
		thread.setDaemon(true);
		return thread;
	});

	/**
	 * Creates the histories and starts recording.
	 * @param context the context; closing it closes all streams
	 * @param nodes the local members
	 */
	public ClusterHistories(ApplicationContext context, LocalNodes nodes) {
		this.context = context;
		nodes.all().forEach((node) -> node.cluster().ifPresent((cluster) -> {
			ClusterHistory history = new ClusterHistory();
			this.histories.put(node.clusterName(), history);
			this.recorders.add(new HistoryRecorder(history, node, cluster));
		}));
		this.clock.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
		this.clock.scheduleWithFixedDelay(this::keepAlive, KEEP_ALIVE_SECONDS, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
	}

	/**
	 * Looks up the history of a cluster.
	 * @param cluster name of the cluster within the application
	 * @return the history, or empty if the cluster is unknown
	 */
	public Optional<ClusterHistory> get(String cluster) {
		return Optional.ofNullable(this.histories.get(cluster));
	}

	/**
	 * Returns the names of the clusters that have a history.
	 * @return the names
	 */
	public List<String> names() {
		return List.copyOf(this.histories.keySet());
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context) {
			destroy();
		}
	}

	@Override
	public void destroy() {
		this.clock.shutdownNow();
		this.recorders.forEach(HistoryRecorder::close);
		this.histories.values().forEach(ClusterHistory::close);
	}

	private void check() {
		try {
			this.recorders.forEach(HistoryRecorder::check);
		}
		catch (RuntimeException ex) {
			logger.debug("Failed to record pauses and key changes in the event history", ex);
		}
	}

	private void keepAlive() {
		this.histories.values().forEach(ClusterHistory::keepAlive);
	}

}
