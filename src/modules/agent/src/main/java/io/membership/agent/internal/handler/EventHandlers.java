package io.membership.agent.internal.handler;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.SerfListener;
import io.membership.internal.runtime.LimitedExecutor;
import io.membership.internal.runtime.WorkerPool;
import org.jspecify.annotations.Nullable;

/**
 * Runs programs on events of the cluster, as the {@code serf} agent does: with {@code
 * SERF_EVENT}, {@code SERF_SELF_NAME}, {@code SERF_SELF_ROLE}, {@code SERF_TAG_*}, {@code
 * SERF_USER_EVENT}, {@code SERF_USER_LTIME}, {@code SERF_QUERY_NAME} and {@code
 * SERF_QUERY_LTIME} in the environment; the members, one per line, or the payload on
 * standard input; and the standard output of a successful run as the answer to a query.
 * <p>
 * Unlike Serf, programs run without a shell unless
 * {@linkplain EventHandlerSettings#shell() configured}; a timeout kills a program
 * together with its descendants; standard error is not part of an answer; answers are
 * never truncated; and programs get only a {@linkplain EventHandlerSettings#environment()
 * few} variables of this process. They inherit its working directory.
 * <p>
 * The handlers of one event run one after another in their order, as in Serf, so the
 * first one that answers a query decides. Unlike in Serf, a slow handler delays only the
 * events that it shares with others. What a program prints is logged at DEBUG, unless it
 * is an answer.
 * <p>
 * Separate threads run the programs; {@link #clusterEvent} never blocks. Thread-safe.
 */
public final class EventHandlers implements SerfListener, AutoCloseable {

	private final String selfName;

	private final Supplier<Map<String, String>> selfTags;

	private final List<Handler> handlers;

	private final WorkerPool workers = new WorkerPool("membership-handler");

	private volatile @Nullable Subscription subscription;

	/**
	 * Prepares handlers, which run when {@link #clusterEvent} is called.
	 * @param selfName name of this member
	 * @param selfTags supplies the current tags of this member
	 * @param specs the programs and their events
	 * @param settings settings for running them
	 * @throws IllegalArgumentException if a command line cannot be split into a program
	 * and its arguments; the message names it
	 */
	public EventHandlers(String selfName, Supplier<Map<String, String>> selfTags, List<EventHandlerSpec> specs,
			EventHandlerSettings settings) {
		this.selfName = selfName;
		this.selfTags = selfTags;
		Executor executor = new LimitedExecutor(this.workers, settings.concurrency());
		this.handlers = specs.stream().map((spec) -> new Handler(spec, settings, executor)).toList();
	}

	/**
	 * Runs programs for the events of a cluster until {@link #close}.
	 * @param cluster the member of the cluster, started or not
	 * @param specs the programs and their events
	 * @param settings settings for running them
	 * @return the handlers; close them before the cluster
	 * @throws IllegalArgumentException if a command line cannot be split into a program
	 * and its arguments; the message names it
	 */
	public static EventHandlers attach(Cluster cluster, List<EventHandlerSpec> specs, EventHandlerSettings settings) {
		EventHandlers handlers = new EventHandlers(cluster.config().memberlist().name(), cluster::tags, specs,
				settings);
		handlers.subscription = cluster.subscribe(handlers);
		return handlers;
	}

	/**
	 * Returns the handlers as {@code serf info} shows them under {@code event_handlers}.
	 * @return the script by kind of event, {@code TYPE:NAME}; of several scripts for one
	 * kind the last, as in Serf
	 */
	public Map<String, String> scriptsByEvent() {
		Map<String, String> descriptions = new LinkedHashMap<>();
		for (Handler handler : this.handlers) {
			handler.spec().filter().terms().forEach((term) -> descriptions.put(term, handler.spec().script()));
		}
		return descriptions;
	}

	@Override
	public void clusterEvent(SerfEvent event) {
		Invocation invocation = null;
		CompletableFuture<Void> earlier = CompletableFuture.completedFuture(null);
		for (Handler handler : this.handlers) {
			if (handler.spec().filter().matches(event)) {
				if (invocation == null) {
					invocation = Invocation.of(event, this.selfName, this.selfTags.get());
				}
				earlier = handler.enqueueRun(invocation, earlier);
			}
		}
		if (invocation == null && event instanceof SerfEvent.Query asked) {
			asked.query().ignore();
		}
	}

	/**
	 * Stops: drops waiting events and kills running programs, without waiting for their
	 * end. Idempotent.
	 */
	@Override
	public void close() {
		Subscription subscribed = this.subscription;
		if (subscribed != null) {
			subscribed.close();
		}
		this.handlers.forEach(Handler::close);
		this.workers.close();
	}

}
