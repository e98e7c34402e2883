package io.membership.spring.internal.handler;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.cluster.internal.DispatchedQuery;
import io.membership.internal.SettingRules;

import org.springframework.boot.thread.Threading;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Runs the application's query handlers concurrently, with a bulkhead for each handler.
 * <p>
 * Calls above a handler's limit wait, but a queue that does not drain within a second is
 * rejected as a whole. Handlers that call each other could otherwise hold all threads
 * while the calls that they wait for stay queued behind new ones. Thread-safe.
 */
public final class QueryThreads {

	private static final String THREAD_NAME_PREFIX = "membership-query-";

	private static final long THREAD_KEEP_ALIVE_SECONDS = 10;

	private static final long MAX_QUEUE_SECONDS = 1;

	/** How long a shutdown accepts the calls of members that have yet to learn of it. */
	private static final Duration SHUTDOWN_ACCEPT_PERIOD = Duration.ofMillis(250);

	/** How long a shutdown waits for a handler whose caller has given up. */
	private static final Duration SHUTDOWN_WAIT_AFTER_DEADLINE = Duration.ofSeconds(5);

	private final Map<Object, Bulkhead> bulkheads = new HashMap<>();

	/** The calls that have been neither finished nor rejected. */
	private final Set<Call> acceptedCalls = new HashSet<>();

	private final Executor executor;

	private final ScheduledThreadPoolExecutor timer;

	private final int maxConcurrentCalls;

	private long acceptedQueryBytes;

	private volatile boolean rejectingNewCalls;

	/**
	 * Creates the executor, which starts threads on demand.
	 * @param environment decides whether the threads are virtual
	 * @param maxConcurrentCalls the number of concurrent calls of each handler
	 */
	public QueryThreads(Environment environment, int maxConcurrentCalls) {
		SettingRules.requireBetween("queries.max-concurrent-calls", maxConcurrentCalls, 1, 1_000_000);
		CustomizableThreadFactory factory = new CustomizableThreadFactory(THREAD_NAME_PREFIX);
		factory.setDaemon(true);
		// pooled, because starting a platform thread takes longer than most handlers do
		this.executor = Threading.VIRTUAL.isActive(environment) ? new VirtualThreadTaskExecutor(THREAD_NAME_PREFIX)
				: new ThreadPoolExecutor(0, Integer.MAX_VALUE, THREAD_KEEP_ALIVE_SECONDS, TimeUnit.SECONDS,
						new SynchronousQueue<>(), factory);
		this.timer = new ScheduledThreadPoolExecutor(1, factory, new ThreadPoolExecutor.DiscardPolicy());
		this.timer.setRemoveOnCancelPolicy(true);
		this.maxConcurrentCalls = maxConcurrentCalls;
	}

	/**
	 * Runs, queues or rejects a call. Never blocks.
	 * @param handler identifies the bulkhead
	 * @param query the query
	 * @param work calls the handler; its result completes when the reply has been sent
	 * @param reject receives the reason if the call does not run
	 */
	public synchronized void submit(Object handler, DispatchedQuery query, Supplier<CompletionStage<?>> work,
			Consumer<String> reject) {
		if (this.rejectingNewCalls || this.acceptedQueryBytes > query.memoryLimit() / 4) {
			reject.accept(this.rejectingNewCalls ? "the member is shutting down"
					: "the requests in progress exceed a quarter of membership.limits.memory");
			return;
		}
		Call call = new Call(query, work, reject, new CompletableFuture<>());
		this.acceptedCalls.add(call);
		this.acceptedQueryBytes += query.size();
		call.completion().thenRun(() -> onCallFinished(call));
		this.bulkheads.computeIfAbsent(handler, (key) -> new Bulkhead()).startOrEnqueue(call);
	}

	private synchronized void onCallFinished(Call call) {
		this.acceptedCalls.remove(call);
		this.acceptedQueryBytes -= call.query().size();
	}

	/**
	 * Waits for the calls in progress, then rejects new ones, and waits for those that
	 * have arrived meanwhile.
	 * @param closing false if the context may restart, in which case nothing is rejected
	 */
	synchronized CompletableFuture<?> drain(boolean closing) {
		CompletableFuture<Boolean> grace = completeOnTimeout(new CompletableFuture<>(),
				this.bulkheads.isEmpty() ? Duration.ZERO : SHUTDOWN_ACCEPT_PERIOD);
		return CompletableFuture.allOf(whenAcceptedCallsFinish(), grace).thenCompose((finished) -> {
			this.rejectingNewCalls = closing;
			return whenAcceptedCallsFinish();
		});
	}

	synchronized CompletableFuture<?> whenAcceptedCallsFinish() {
		return CompletableFuture.allOf(this.acceptedCalls.stream()
			.map((call) -> completeOnTimeout(call.completion().copy(),
					call.query().remaining().plus(SHUTDOWN_WAIT_AFTER_DEADLINE)))
			.toArray(CompletableFuture<?>[]::new));
	}

	/** Avoids the JDK's method of the same name, whose timer thread never ends. */
	private CompletableFuture<Boolean> completeOnTimeout(CompletableFuture<Boolean> future, Duration time) {
		if (time.isZero() || future.isDone() || this.timer.isShutdown()) {
			future.complete(false);
			return future;
		}
		Future<?> timeout = this.timer.schedule(() -> future.complete(false), time.toNanos(), TimeUnit.NANOSECONDS);
		return future.whenComplete((done, failure) -> timeout.cancel(false));
	}

	/**
	 * Rejects new calls and ends the idle threads. Running handlers are not interrupted.
	 */
	public synchronized void close() {
		this.rejectingNewCalls = true;
		this.bulkheads.values().forEach((bulkhead) -> rejectAll(bulkhead.queue, "the member is shutting down"));
		this.timer.shutdownNow();
		if (this.executor instanceof ExecutorService pool) {
			pool.shutdown();
		}
	}

	private synchronized void rejectAll(Queue<Call> queue, String reason) {
		for (Call call = queue.poll(); call != null; call = queue.poll()) {
			call.rejectionCallback().accept(reason);
			call.completion().complete(false);
		}
	}

	private record Call(DispatchedQuery query, Supplier<CompletionStage<?>> invocation,
			Consumer<String> rejectionCallback, CompletableFuture<Boolean> completion) {

	}

	/** The calls of one handler. Guarded by the enclosing instance. */
	private final class Bulkhead {

		/** Replaced after it has drained, so that its timer finds it empty. */
		private Queue<Call> queue = new ArrayDeque<>();

		private int runningCalls;

		void startOrEnqueue(Call call) {
			if (this.runningCalls < QueryThreads.this.maxConcurrentCalls) {
				startCall(call);
				return;
			}
			if (this.queue.isEmpty()) {
				Queue<Call> next = new ArrayDeque<>();
				this.queue = next;
				QueryThreads.this.timer.schedule(
						() -> rejectAll(next,
								"its handler is busy with " + QueryThreads.this.maxConcurrentCalls
										+ " calls, the limit of membership.queries.max-concurrent-calls"),
						MAX_QUEUE_SECONDS, TimeUnit.SECONDS);
			}
			this.queue.add(call);
		}

		private void startCall(Call call) {
			QueryThreads.this.executor.execute(() -> {
				try {
					if (!call.query().skipIfExpired()) {
						call.invocation().get().whenComplete((reply, failure) -> call.completion().complete(true));
					}
				}
				finally {
					// the result of an asynchronous method may never complete
					completeOnTimeout(call.completion(), call.query().remaining());
					releaseSlotAndStartNext();
				}
			});
			this.runningCalls++;
		}

		private void releaseSlotAndStartNext() {
			synchronized (QueryThreads.this) {
				this.runningCalls--;
				if (!this.queue.isEmpty()) {
					startCall(this.queue.remove());
				}
			}
		}

	}

}
