package io.membership.spring.internal.handler;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.membership.Subscription;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.DispatchedQuery;
import io.membership.cluster.internal.InternalCluster;
import io.membership.internal.SafeText;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import io.membership.spring.internal.ContextSubscriber;
import io.membership.spring.internal.Payloads;
import io.membership.spring.internal.observation.MessageObserver;
import io.membership.spring.observation.ObservedMessageType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Calls the methods annotated with {@link OnUserEvent} and {@link OnQuery}. Finds and
 * checks them after all singletons have been created. User events are handled
 * sequentially and in order, and queries concurrently, so that a method can send queries.
 * Queries are also answered while the context closes, as web requests are, because other
 * members may not have heard of the shutdown yet.
 */
public final class HandlerMethodDispatcher extends ContextSubscriber implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(HandlerMethodDispatcher.class);

	private final ConfigurableApplicationContext context;

	private final Supplier<InternalCluster> cluster;

	private final Payloads payloads;

	private final MessageObserver observer;

	private final QueryThreads threads;

	private volatile @Nullable Subscription userEvents;

	/** The cluster supplier is called only after all singletons have been created. */
	public HandlerMethodDispatcher(ConfigurableApplicationContext context, Supplier<InternalCluster> cluster,
			Payloads payloads, MessageObserver observer, QueryThreads threads) {
		super(context);
		this.threads = threads;
		this.context = context;
		this.cluster = cluster;
		this.payloads = payloads;
		this.observer = observer;
	}

	@Override
	public void afterSingletonsInstantiated() {
		InternalCluster cluster = this.cluster.get();
		MessageHandlers methods = new MessageHandlers(this.context.getBeanFactory(), this.payloads);
		HandlerScope scope = new HandlerScope(cluster);
		if (!methods.onUserEvent().isEmpty()) {
			this.userEvents = add(cluster.subscribePaused(
					(event) -> scope.run(() -> userEvent(methods, cluster, event)), Set.of(SerfEvent.User.class)));
		}
		if (!methods.onQuery().isEmpty()) {
			add(cluster.subscribePaused((event) -> query(methods, scope, cluster, event),
					Set.of(SerfEvent.Query.class)));
		}
	}

	@Override
	protected void closing() {
		Subscription subscription = this.userEvents;
		if (subscription != null) {
			subscription.close();
		}
	}

	@Override
	protected synchronized void close() {
		super.close();
		this.threads.close();
	}

	/**
	 * Waits for the queries that are being handled, which may depend on further calls to
	 * this member. Then rejects new queries if the context is closing, and waits for
	 * those that were accepted in the meantime.
	 * @return completes when each has been answered or rejected, or is overdue
	 */
	public CompletableFuture<?> drain() {
		return this.threads.drain(this.context.isClosed());
	}

	private void userEvent(MessageHandlers methods, InternalCluster cluster, SerfEvent event) {
		SerfEvent.User user = (SerfEvent.User) event;
		for (HandlerMethod method : methods.onUserEvent()) {
			if (method.takes(user.name())) {
				call(method, cluster, new UserEvent(user));
			}
		}
	}

	/** A query name has at most one method. */
	private void query(MessageHandlers methods, HandlerScope scope, InternalCluster cluster, SerfEvent event) {
		DispatchedQuery query = (DispatchedQuery) ((SerfEvent.Query) event).query();
		methods.onQuery()
			.stream()
			.filter((method) -> method.takes(query.name()))
			.findFirst()
			.ifPresentOrElse((method) -> this.threads.run(method, query,
					() -> scope.call(() -> call(method, cluster, query)), query::reject), query::ignore);
	}

	private void call(HandlerMethod method, InternalCluster cluster, UserEvent event) {
		try {
			this.observer.process(method.message(ObservedMessageType.EVENT, event.getName(), event.traceParent()),
					() -> AsyncResult.of(MessageHandlers.call(method, event, event::getPayload, this.payloads)));
		}
		catch (Exception | LinkageError | AssertionError | StackOverflowError ex) {
			failed(method, cluster, event.getName(), ex);
		}
	}

	private CompletionStage<?> call(HandlerMethod method, InternalCluster cluster, DispatchedQuery query) {
		QueryEvent event = new QueryEvent(query);
		CompletionStage<?> result;
		try {
			result = this.observer.process(
					method.message(ObservedMessageType.QUERY, event.getName(), event.traceParent()),
					() -> AsyncResult.of(MessageHandlers.call(method, event, event::getPayload, this.payloads)));
		}
		catch (Exception | LinkageError | AssertionError | StackOverflowError ex) {
			result = CompletableFuture.failedFuture(ex);
		}
		return result.whenComplete((value, failure) -> {
			if (failure != null) {
				failed(method, cluster, query.name(), failure);
				// the sender need not wait, and the cause is not disclosed to other
				// members
				query.refuse("its handler has failed");
			}
		}).thenCompose((value) -> respond(method, query, value));
	}

	private CompletableFuture<@Nullable Void> respond(HandlerMethod method, DispatchedQuery query,
			@Nullable Object result) {
		boolean takesEvent = method.parameters().stream().anyMatch((type) -> type.toClass() == QueryEvent.class);
		if (result == null && (query.isAnswered() || (takesEvent && !method.answers()))) {
			return CompletableFuture.completedFuture(null);
		}
		if (result == null && !query.isDirect()) {
			query.refuse("");
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<@Nullable Void> sent;
		try {
			sent = query.respond(this.payloads.encode(result));
		}
		catch (IllegalArgumentException ex) {
			query.refuse("its answer could not be encoded");
			sent = CompletableFuture.failedFuture(ex);
		}
		return sent.whenComplete((nothing, failure) -> {
			if (failure != null) {
				Throwable cause = (failure instanceof CompletionException && failure.getCause() != null)
						? failure.getCause() : failure;
				logger.warn("The answer of {} to the query '{}' was not sent: {}", method, SafeText.of(query.name()),
						SafeText.of(String.valueOf(cause.getMessage())));
			}
		});
	}

	private static void failed(HandlerMethod method, InternalCluster cluster, String name, Throwable failure) {
		cluster.metrics().listeners().failed(failure);
		logger.warn("The handler {} failed to process the event or query '{}'", method, SafeText.of(name), failure);
	}

}
