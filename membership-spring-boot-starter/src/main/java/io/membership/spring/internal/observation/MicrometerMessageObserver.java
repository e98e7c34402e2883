package io.membership.spring.internal.observation;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.cluster.PendingQuery;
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

/** Reports messages to an {@link ObservationRegistry}. */
public final class MicrometerMessageObserver implements MessageObserver, AopInfrastructureBean {

	private static final MessageSendObservationConvention SEND = new DefaultMessageSendObservationConvention();

	private static final MessageProcessObservationConvention PROCESS = new DefaultMessageProcessObservationConvention();

	private final ObservationRegistry registry;

	private final @Nullable MessageSendObservationConvention send;

	private final @Nullable MessageProcessObservationConvention process;

	private final @Nullable String clusterTag;

	/**
	 * A {@code null} convention selects the default, and a {@code null} cluster tag omits
	 * the key {@code membership.cluster}.
	 */
	public MicrometerMessageObserver(ObservationRegistry registry, @Nullable MessageSendObservationConvention send,
			@Nullable MessageProcessObservationConvention process, @Nullable String clusterTag) {
		this.registry = registry;
		this.send = send;
		this.process = process;
		this.clusterTag = clusterTag;
	}

	@Override
	public PendingQuery query(String name, Function<@Nullable String, PendingQuery> send) {
		MessageSendObservationContext context = sent(ObservedMessageType.QUERY, name);
		return ObservedTask.run(start(context), () -> send.apply(span(context)),
				(query) -> query.result().whenComplete((result, failure) -> {
					if (result != null) {
						context.setAnswers(result.answers().size());
					}
				}));
	}

	@Override
	public CompletableFuture<@Nullable Void> publish(String name,
			Function<@Nullable String, CompletableFuture<@Nullable Void>> send) {
		MessageSendObservationContext context = sent(ObservedMessageType.EVENT, name);
		return ObservedTask.run(start(context), () -> send.apply(span(context)), (sent) -> sent);
	}

	@Override
	public CompletionStage<?> process(HandledMessage message, Supplier<CompletionStage<?>> handler) {
		Observation observation = MembershipObservation.PROCESS.start(this.process, PROCESS,
				() -> new MessageProcessObservationContext(message.type(), this.clusterTag, message.name(),
						message.method(), message.traceParent()),
				this.registry);
		return ObservedTask.run(observation, handler, (result) -> result);
	}

	private MessageSendObservationContext sent(ObservedMessageType type, String name) {
		return new MessageSendObservationContext(type, this.clusterTag, name);
	}

	/** The tracer puts the header into the carrier when the observation starts. */
	private static @Nullable String span(MessageSendObservationContext context) {
		Map<String, String> headers = context.getCarrier();
		return (headers != null) ? headers.get("traceparent") : null;
	}

	private Observation start(MessageSendObservationContext context) {
		return MembershipObservation.SEND.start(this.send, SEND, () -> context, this.registry);
	}

}
