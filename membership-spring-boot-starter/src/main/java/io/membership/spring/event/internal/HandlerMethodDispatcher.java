package io.membership.spring.event.internal;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.membership.SafeText;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterEvent;
import io.membership.cluster.ReceivedQuery;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.Payloads;
import io.membership.spring.event.ContextSubscriber;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import io.membership.spring.observation.MessageObserver;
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
 */
public final class HandlerMethodDispatcher extends ContextSubscriber implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(HandlerMethodDispatcher.class);

	private final ConfigurableApplicationContext context;

	private final Supplier<Cluster> cluster;

	private final Payloads payloads;

	private final MessageObserver observer;

	/**
	 * Creates the dispatcher.
	 * @param context the context whose beans to inspect
	 * @param cluster supplies the cluster to listen to; called only after all singletons
	 * have been created
	 * @param payloads encodes and decodes payloads
	 * @param observer observes the calls of the methods
	 */
	public HandlerMethodDispatcher(ConfigurableApplicationContext context, Supplier<Cluster> cluster, Payloads payloads,
			MessageObserver observer) {
		super(context);
		this.context = context;
		this.cluster = cluster;
		this.payloads = payloads;
		this.observer = observer;
	}

	@Override
	public void afterSingletonsInstantiated() {
		Cluster cluster = this.cluster.get();
		MessageHandlers methods = new MessageHandlers(this.context.getBeanFactory(), this.payloads);
		HandlerScope scope = new HandlerScope(cluster);
		if (!methods.onUserEvent().isEmpty()) {
			add(cluster.subscribePaused((event) -> scope.run(() -> userEvent(methods, cluster, event)),
					Set.of(ClusterEvent.User.class)));
		}
		if (!methods.onQuery().isEmpty()) {
			add(cluster.subscribePaused((event) -> query(methods, scope, cluster, event),
					Set.of(ClusterEvent.Query.class)));
		}
	}

	private void userEvent(MessageHandlers methods, Cluster cluster, ClusterEvent event) {
		ClusterEvent.User user = (ClusterEvent.User) event;
		for (HandlerMethod method : methods.onUserEvent()) {
			if (method.takes(user.name())) {
				call(method, cluster, new UserEvent(user));
			}
		}
	}

	private void query(MessageHandlers methods, HandlerScope scope, Cluster cluster, ClusterEvent event) {
		ReceivedQuery query = ((ClusterEvent.Query) event).query();
		List<HandlerMethod> handlers = methods.onQuery()
			.stream()
			.filter((method) -> method.takes(query.name()))
			.toList();
		if (!handlers.isEmpty()) {
			AtomicInteger left = new AtomicInteger(handlers.size());
			Runnable oneFailed = () -> {
				if (left.decrementAndGet() == 0) {
					// the sender need not wait, and the cause is not disclosed to other
					// members
					query.refuse("its handler has failed");
				}
			};
			onQueryThread(() -> scope
				.run(() -> handlers.forEach((method) -> call(method, cluster, new QueryEvent(query), oneFailed))));
		}
	}

	private void call(HandlerMethod method, Cluster cluster, UserEvent event) {
		try {
			this.observer.process(method.message(ObservedMessageType.EVENT, event.getName(), event.traceParent()),
					() -> AsyncResult.of(MessageHandlers.call(method, event, event::getPayload, this.payloads)));
		}
		catch (Exception | LinkageError | AssertionError | StackOverflowError ex) {
			failed(method, cluster, event.getName(), ex);
		}
	}

	private void call(HandlerMethod method, Cluster cluster, QueryEvent event, Runnable oneFailed) {
		try {
			this.observer
				.process(method.message(ObservedMessageType.QUERY, event.getName(), event.traceParent()),
						() -> AsyncResult.of(MessageHandlers.call(method, event, event::getPayload, this.payloads)))
				.whenComplete((value, failure) -> {
					if (failure != null) {
						failed(method, cluster, event.getName(), failure);
						oneFailed.run();
					}
					else {
						respond(method, event, value);
					}
				});
		}
		catch (Exception | LinkageError | AssertionError | StackOverflowError ex) {
			failed(method, cluster, event.getName(), ex);
			oneFailed.run();
		}
	}

	private void respond(HandlerMethod method, QueryEvent event, @Nullable Object result) {
		if (result == null) {
			return;
		}
		byte[] answer;
		try {
			answer = this.payloads.encode(result);
		}
		catch (IllegalArgumentException ex) {
			notSent(method, event, ex);
			return;
		}
		event.respond(answer).whenComplete((sent, failure) -> {
			if (failure != null) {
				notSent(method, event, (failure instanceof CompletionException) ? failure.getCause() : failure);
			}
		});
	}

	private static void notSent(HandlerMethod method, QueryEvent event, @Nullable Throwable failure) {
		logger.atWarn()
			.addKeyValue("method", method)
			.addKeyValue("query", SafeText.of(event.getName()))
			.log("The answer of {} to the query '{}' was not sent: {}", method, SafeText.of(event.getName()),
					(failure != null) ? SafeText.of(String.valueOf(failure.getMessage())) : "unknown");
	}

	private static void failed(HandlerMethod method, Cluster cluster, String name, Throwable failure) {
		cluster.metrics().listeners().failed(failure);
		logger.atWarn()
			.setCause(failure)
			.addKeyValue("method", method)
			.addKeyValue("name", SafeText.of(name))
			.log("{} has failed for '{}'", method, SafeText.of(name));
	}

}
