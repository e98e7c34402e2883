package io.membership.spring.internal.observation;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.cluster.PendingQuery;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.observation.DefaultMessageProcessObservationConvention;
import io.membership.spring.observation.DefaultMessageSendObservationConvention;
import io.membership.spring.observation.MembershipObservation;
import io.membership.spring.observation.MessageProcessObservationContext;
import io.membership.spring.observation.MessageProcessObservationConvention;
import io.membership.spring.observation.MessageSendObservationContext;
import io.membership.spring.observation.MessageSendObservationConvention;
import io.membership.spring.observation.ObservedMessageType;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.util.function.SingletonSupplier;

/** Reports messages to an {@link ObservationRegistry}. */
public final class MicrometerMessageObserver
		implements MessageObserver, SmartInitializingSingleton, AopInfrastructureBean {

	private static final MessageSendObservationConvention DEFAULT_SEND_CONVENTION = new DefaultMessageSendObservationConvention();

	private static final MessageProcessObservationConvention DEFAULT_PROCESS_CONVENTION = new DefaultMessageProcessObservationConvention();

	private final SingletonSupplier<ObservationRegistry> registry;

	private final @Nullable MessageSendObservationConvention sendConvention;

	private final @Nullable MessageProcessObservationConvention processConvention;

	private final @Nullable String clusterTag;

	/**
	 * A {@code null} convention selects the default, and a {@code null} cluster tag omits
	 * the key {@code membership.cluster}.
	 */
	public MicrometerMessageObserver(Supplier<ObservationRegistry> registry,
			@Nullable MessageSendObservationConvention sendConvention,
			@Nullable MessageProcessObservationConvention processConvention, @Nullable String clusterTag) {
		this.registry = SingletonSupplier.of(registry);
		this.sendConvention = sendConvention;
		this.processConvention = processConvention;
		this.clusterTag = clusterTag;
	}

	/**
	 * Looks the registry up after all beans exist. A bean post-processor can depend on
	 * the template, and Spring Boot does not configure a registry that is created that
	 * early.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		this.registry.obtain();
	}

	@Override
	public PendingQuery observeQuery(String name, Function<@Nullable String, PendingQuery> send) {
		MessageSendObservationContext context = createSendContext(ObservedMessageType.QUERY, name);
		return runObserved(startSendObservation(context), () -> send.apply(readTraceParent(context)),
				(query) -> query.result().whenComplete((result, failure) -> {
					if (result != null) {
						context.setAnswers(result.answers().size());
					}
				}));
	}

	@Override
	public CompletableFuture<@Nullable Void> observePublish(String name,
			Function<@Nullable String, CompletableFuture<@Nullable Void>> send) {
		MessageSendObservationContext context = createSendContext(ObservedMessageType.EVENT, name);
		return runObserved(startSendObservation(context), () -> send.apply(readTraceParent(context)), (sent) -> sent);
	}

	@Override
	public CompletionStage<?> observeHandler(HandledMessage message, Supplier<CompletionStage<?>> handler) {
		Observation observation = MembershipObservation.PROCESS.start(this.processConvention,
				DEFAULT_PROCESS_CONVENTION, () -> new MessageProcessObservationContext(message.type(), this.clusterTag,
						message.name(), message.method(), message.traceParent()),
				this.registry.obtain());
		return runObserved(observation, handler, (result) -> result);
	}

	private MessageSendObservationContext createSendContext(ObservedMessageType type, String name) {
		return new MessageSendObservationContext(type, this.clusterTag, name);
	}

	/** The tracer puts the header into the carrier when the observation starts. */
	private static @Nullable String readTraceParent(MessageSendObservationContext context) {
		Map<String, String> headers = context.getCarrier();
		return (headers != null) ? headers.get("traceparent") : null;
	}

	private Observation startSendObservation(MessageSendObservationContext context) {
		return MembershipObservation.SEND.start(this.sendConvention, DEFAULT_SEND_CONVENTION, () -> context,
				this.registry.obtain());
	}

	/**
	 * Runs a task in the scope of an observation that has already been started.
	 * @param end returns the future whose completion stops the observation
	 */
	private static <T> T runObserved(Observation observation, Supplier<T> task,
			Function<T, ? extends CompletionStage<?>> end) {
		try {
			T result = observation.scoped(task);
			if (result != null) {
				end.apply(result).whenComplete((value, failure) -> stopObservation(observation, failure));
			}
			else {
				// Only a mock returns null, and then there is nothing to wait for.
				observation.stop();
			}
			return result;
		}
		catch (RuntimeException | Error ex) {
			observation.stop();
			throw ex;
		}
	}

	private static void stopObservation(Observation observation, @Nullable Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		if (cause != null) {
			observation.error(cause);
		}
		observation.stop();
	}

}
