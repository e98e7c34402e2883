package io.membership.spring.internal.handler;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.membership.Subscription;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.DispatchedQuery;
import io.membership.cluster.internal.Refusal;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import io.membership.spring.internal.spi.ContextSubscriber;
import io.membership.spring.internal.spi.HandlerMethod;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.spring.observation.ObservedMessageType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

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

	/** What reflection, futures and Reactor wrap around a handler's exception. */
	private static final Set<String> WRAPPER_CLASS_NAMES = Set.of("java.lang.reflect.InvocationTargetException",
			"java.lang.reflect.UndeclaredThrowableException", "java.util.concurrent.CompletionException",
			"java.util.concurrent.ExecutionException", "reactor.core.Exceptions$ReactiveException");

	/** Ends the search in a chain of causes that is circular. */
	private static final int MAX_CAUSE_DEPTH = 16;

	private static final Logger logger = LoggerFactory.getLogger(HandlerMethodDispatcher.class);

	private final RateLimit unsentAnswerWarnings = new RateLimit(Duration.ofSeconds(10));

	private final ConfigurableApplicationContext context;

	private final Supplier<InternalCluster> cluster;

	private final Supplier<Set<Predicate<String>>> handledQueries;

	private final PayloadConverter payloadConverter;

	private final MessageObserver observer;

	private final QueryThreads queryThreads;

	private volatile @Nullable Subscription userEventSubscription;

	private volatile @Nullable Predicate<String> ownQueries;

	private volatile @Nullable Runnable releaseQueries;

	/** The suppliers are called only after all singletons have been created. */
	public HandlerMethodDispatcher(ConfigurableApplicationContext context, Supplier<InternalCluster> cluster,
			Supplier<Set<Predicate<String>>> handledQueries, PayloadConverter payloadConverter,
			MessageObserver observer, QueryThreads queryThreads) {
		super(context);
		this.queryThreads = queryThreads;
		this.context = context;
		this.cluster = cluster;
		this.handledQueries = handledQueries;
		this.payloadConverter = payloadConverter;
		this.observer = observer;
	}

	@Override
	public void afterSingletonsInstantiated() {
		InternalCluster cluster = this.cluster.get();
		MessageHandlers methods = new MessageHandlers(this.context.getBeanFactory(), this.payloadConverter);
		HandlerLoggingScope scope = new HandlerLoggingScope(cluster);
		if (!methods.userEventMethods().isEmpty()) {
			this.userEventSubscription = addSubscription(cluster.subscribePaused("that calls the @OnUserEvent methods",
					(event) -> scope.run(() -> dispatchUserEvent(methods, cluster, event)),
					Set.of(SerfEvent.User.class)));
		}
		if (!methods.queryMethods().isEmpty()) {
			addSubscription(cluster.subscribePaused("that calls the @OnQuery methods",
					(event) -> dispatchQuery(methods, scope, cluster, event), Set.of(SerfEvent.Query.class)));
			Predicate<String> own = (
					name) -> methods.queryMethods().stream().anyMatch((each) -> each.handlesName(name));
			Set<Predicate<String>> all = this.handledQueries.get();
			this.ownQueries = own;
			all.add(own);
			this.releaseQueries = () -> all.remove(own);
		}
	}

	@Override
	protected void onContextClosing() {
		Subscription subscription = this.userEventSubscription;
		if (subscription != null) {
			subscription.close();
		}
	}

	@Override
	protected synchronized void close() {
		Optional.ofNullable(this.releaseQueries).ifPresent(Runnable::run);
		super.close();
		this.queryThreads.close();
	}

	/**
	 * Waits for the queries that are being handled, which may depend on further calls to
	 * this member. Then rejects new queries if the context is closing, and waits for
	 * those that were accepted in the meantime.
	 * @return completes when each has been answered or rejected, or is overdue
	 */
	public CompletableFuture<?> drainQueries() {
		return this.queryThreads.drain(this.context.isClosed());
	}

	private void dispatchUserEvent(MessageHandlers methods, InternalCluster cluster, SerfEvent event) {
		SerfEvent.User user = (SerfEvent.User) event;
		for (HandlerMethod method : methods.userEventMethods()) {
			if (method.handlesName(user.name())) {
				invokeHandler(method, cluster, new UserEvent(user));
				// The method may have set the interrupt flag. Clear it, or blocking calls
				// would fail in the next method.
				Thread.interrupted();
			}
		}
	}

	/** Submits a query to the one method that handles its name, if there is one. */
	private void dispatchQuery(MessageHandlers methods, HandlerLoggingScope scope, InternalCluster cluster,
			SerfEvent event) {
		DispatchedQuery query = (DispatchedQuery) ((SerfEvent.Query) event).query();
		methods.queryMethods()
			.stream()
			.filter((method) -> method.handlesName(query.name()))
			.findFirst()
			.ifPresentOrElse((method) -> this.queryThreads.submit(method, query,
					() -> scope.call(() -> invokeHandler(method, cluster, query)), (reason) -> reject(query, reason)),
					query::ignore);
	}

	private void reject(DispatchedQuery query, String reason) {
		query.recordSkipped(reason);
		// A parent or child context with a method for the same name may be running it.
		boolean notRun = this.handledQueries.get()
			.stream()
			.noneMatch((other) -> !other.equals(this.ownQueries) && other.test(query.name()));
		query.refuse(new Refusal(reason, notRun, ""));
	}

	private void invokeHandler(HandlerMethod method, InternalCluster cluster, UserEvent event) {
		try {
			this.observer.observeHandler(
					method.toHandledMessage(ObservedMessageType.EVENT, event.getName(), event.getTraceParent()),
					() -> AsyncResult.toCompletionStage(method.invoke(MessageHandlers.resolveArguments(method, event,
							event::getPayload, this.payloadConverter))));
		}
		catch (Throwable ex) {
			reportHandlerFailure(Level.ERROR, method, cluster, event.getName(), ex);
		}
	}

	private CompletionStage<CompletionStage<?>> invokeHandler(HandlerMethod method, InternalCluster cluster,
			DispatchedQuery query) {
		QueryEvent event = new QueryEvent(query);
		AtomicBoolean invoked = new AtomicBoolean();
		CompletionStage<?> result;
		try {
			result = this.observer.observeHandler(
					method.toHandledMessage(ObservedMessageType.QUERY, event.getName(), event.getTraceParent()), () -> {
						var arguments = MessageHandlers.resolveArguments(method, event, event::getPayload,
								this.payloadConverter);
						invoked.set(true);
						return AsyncResult.toCompletionStage(method.invoke(arguments));
					});
		}
		catch (Throwable ex) {
			result = CompletableFuture.failedFuture(ex);
		}
		return result.whenComplete((value, failure) -> {
			if (failure != null) {
				// The caller learns of the failure, and decides whether it is an error.
				reportHandlerFailure(Level.WARN, method, cluster, query.name(), failure);
				// Notify the sender, so that it does not wait for its timeout. The
				// exception's message is not disclosed, because it can contain anything.
				query.refuse(
						new Refusal("its handler has failed", false, invoked.get() ? thrownClassName(failure) : ""));
			}
		}).thenApply((value) -> sendAnswer(method, query, value));
	}

	private static String thrownClassName(Throwable failure) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.limit(MAX_CAUSE_DEPTH)
			.map((cause) -> cause.getClass().getName())
			.filter((name) -> !WRAPPER_CLASS_NAMES.contains(name))
			.findFirst()
			.orElse(failure.getClass().getName());
	}

	private CompletableFuture<@Nullable Void> sendAnswer(HandlerMethod method, DispatchedQuery query,
			@Nullable Object result) {
		boolean takesEvent = method.parameterTypes().stream().anyMatch((type) -> type.toClass() == QueryEvent.class);
		if (result == null && (query.isAnswered() || (takesEvent && !method.returnsAnswer()))) {
			return CompletableFuture.completedFuture(null);
		}
		if (result == null && !query.isDirect()) {
			query.refuse("");
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<@Nullable Void> sent;
		try {
			sent = query.respond(this.payloadConverter.encode(result));
		}
		catch (RuntimeException | OutOfMemoryError | StackOverflowError ex) {
			query.refuse("its answer could not be encoded");
			if (this.unsentAnswerWarnings.tryAcquire(System.nanoTime())) {
				// The exception is logged in full, because it names the remedy.
				logger.warn("The answer of {} to the query '{}' could not be encoded ({} more not logged)", method,
						SafeText.of(query.name()), this.unsentAnswerWarnings.takeSuppressed(), SafeText.printable(ex));
			}
			return CompletableFuture.failedFuture(ex);
		}
		return sent.whenComplete((nothing, failure) -> {
			// Limit the warnings, because an overloaded member drops thousands of
			// answers.
			if (failure != null && this.unsentAnswerWarnings.tryAcquire(System.nanoTime())) {
				String reason = String.valueOf(Futures.unwrapCompletionException(failure).getMessage());
				logger.warn("The answer of {} to the query '{}' was not sent: {} ({} more not logged)", method,
						SafeText.of(query.name()), SafeText.of(reason), this.unsentAnswerWarnings.takeSuppressed());
			}
		});
	}

	private static void reportHandlerFailure(Level level, HandlerMethod method, InternalCluster cluster, String name,
			Throwable failure) {
		cluster.metrics().listeners().recordFailure();
		logger.atLevel(level)
			.log("The handler {} failed to process the event or query '{}'", method, SafeText.of(name),
					SafeText.printable(failure));
	}

}
