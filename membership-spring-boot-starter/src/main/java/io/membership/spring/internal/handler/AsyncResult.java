package io.membership.spring.internal.handler;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Adapts asynchronous results: a {@link CompletionStage}, and types that
 * {@link ReactiveAdapterRegistry} knows as having at most one value, such as a Mono.
 */
public final class AsyncResult {

	private static final String PUBLISHER_CLASS_NAME = "org.reactivestreams.Publisher";

	private static final boolean reactiveStreamsPresent = ClassUtils.isPresent(PUBLISHER_CLASS_NAME,
			AsyncResult.class.getClassLoader());

	private AsyncResult() {
	}

	/**
	 * Returns the type of the value, or the type itself if its value is not asynchronous.
	 */
	public static ResolvableType valueType(ResolvableType type) {
		ReactiveAdapter adapter = findReactiveAdapter(type.toClass());
		if (CompletionStage.class.isAssignableFrom(type.toClass())) {
			return valueType(type.as(CompletionStage.class).getGeneric());
		}
		if (adapter == null || adapter.isMultiValue()) {
			return type;
		}
		return adapter.isNoValue() ? ResolvableType.forClass(Void.class)
				: valueType(type.as(adapter.getReactiveType()).getGeneric());
	}

	/**
	 * Returns whether a type cannot be an answer, because it can have several values or
	 * because reading its value blocks.
	 */
	static boolean isUnsupported(Class<?> type) {
		ReactiveAdapter adapter = findReactiveAdapter(type);
		if (CompletionStage.class.isAssignableFrom(type)) {
			return false;
		}
		return (adapter != null) ? adapter.isMultiValue() : Future.class.isAssignableFrom(type)
				|| Flow.Publisher.class.isAssignableFrom(type) || isPublisher(type);
	}

	/**
	 * Adapts a result without blocking.
	 * @param result the result of a method
	 * @return completes with the value, {@code null} if there is none
	 */
	static CompletionStage<?> toCompletionStage(@Nullable Object result) {
		if (result instanceof CompletionStage<?> stage) {
			return stage.thenCompose(AsyncResult::toCompletionStage);
		}
		if (result == null || Optional.empty().equals(result)) {
			return CompletableFuture.completedFuture(null);
		}
		if (isUnsupported(result.getClass())) {
			throw new IllegalStateException(
					"A handler must return a single value, a CompletionStage or a Mono, but returned a "
							+ result.getClass().getName());
		}
		ReactiveAdapter adapter = findReactiveAdapter(result.getClass());
		return (adapter != null)
				? FirstValueSubscriber.subscribeTo(adapter, result).thenCompose(AsyncResult::toCompletionStage)
				: CompletableFuture.completedFuture(result);
	}

	private static @Nullable ReactiveAdapter findReactiveAdapter(Class<?> type) {
		return reactiveStreamsPresent ? ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) : null;
	}

	private static boolean isPublisher(Class<?> type) {
		return ClassUtils.getAllInterfacesForClassAsSet(type)
			.stream()
			.anyMatch((each) -> each.getName().equals(PUBLISHER_CLASS_NAME));
	}

	/** Completes with the first value. Loaded only if Reactive Streams is present. */
	private static final class FirstValueSubscriber implements Subscriber<Object> {

		private final CompletableFuture<@Nullable Object> value = new CompletableFuture<>();

		private @Nullable Subscription subscription;

		static CompletableFuture<@Nullable Object> subscribeTo(ReactiveAdapter adapter, Object result) {
			Publisher<Object> publisher = adapter.toPublisher(result);
			FirstValueSubscriber first = new FirstValueSubscriber();
			publisher.subscribe(first);
			return first.value;
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			this.subscription = subscription;
			subscription.request(1);
		}

		@Override
		public void onNext(Object next) {
			this.value.complete(next);
			if (this.subscription != null) {
				this.subscription.cancel();
			}
		}

		@Override
		public void onError(Throwable failure) {
			this.value.completeExceptionally(failure);
		}

		@Override
		public void onComplete() {
			this.value.complete(null);
		}

	}

}
