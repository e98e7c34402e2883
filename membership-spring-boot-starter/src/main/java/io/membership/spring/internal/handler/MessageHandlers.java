package io.membership.spring.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import io.membership.spring.internal.spi.HandlerMethod;
import io.membership.spring.internal.spi.HandlerMethods;
import io.membership.spring.internal.spi.PayloadConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.core.ResolvableType;

/**
 * The {@link OnUserEvent} and {@link OnQuery} methods of an application. Checks their
 * signatures, and converts payloads to their parameters.
 */
final class MessageHandlers {

	static final List<Class<? extends Annotation>> ANNOTATIONS = List.of(OnUserEvent.class, OnQuery.class);

	private static final String PARAMETER_ADVICE = "Declare the event, and the payload as byte[], String or, with a "
			+ "PayloadCodec, any other type; at most one of each.";

	private final PayloadConverter payloadConverter;

	private final List<HandlerMethod> userEventMethods;

	private final List<HandlerMethod> queryMethods;

	MessageHandlers(ConfigurableListableBeanFactory beans, PayloadConverter payloadConverter) {
		List<HandlerMethod> methods = new HandlerMethods(beans, ANNOTATIONS).find();
		this.payloadConverter = payloadConverter;
		this.userEventMethods = methods.stream().filter((method) -> method.annotation() == OnUserEvent.class).toList();
		this.queryMethods = methods.stream().filter((method) -> method.annotation() == OnQuery.class).toList();
		this.userEventMethods.forEach((method) -> checkParameters(method, UserEvent.class));
		this.queryMethods.forEach((method) -> checkParameters(method, QueryEvent.class));
		this.queryMethods.forEach(this::checkReturnType);
		checkOneMethodPerQuery();
	}

	List<HandlerMethod> userEventMethods() {
		return this.userEventMethods;
	}

	List<HandlerMethod> queryMethods() {
		return this.queryMethods;
	}

	/**
	 * Prepares the arguments of a method, and decodes the payload only if it takes it.
	 */
	static Function<ResolvableType, @Nullable Object> resolveArguments(HandlerMethod method, Object event,
			Supplier<byte[]> payload, PayloadConverter payloads) {
		Object decoded = method.parameterTypes()
			.stream()
			.filter((type) -> !isEvent(type))
			.findFirst()
			.map((type) -> payloads.decode(payload.get(), payloadType(method, type)))
			.orElse(null);
		return (type) -> isEvent(type) ? event : decoded;
	}

	private void checkParameters(HandlerMethod method, Class<?> event) {
		for (ResolvableType type : method.parameterTypes()) {
			if (isEvent(type) && !type.toClass().isAssignableFrom(event)) {
				throw method.invalidMethodException(
						"takes a " + type.toClass().getSimpleName() + ", which is not a " + event.getSimpleName() + ".",
						PARAMETER_ADVICE);
			}
			if (!isEvent(type) && !this.payloadConverter.supports(payloadType(method, type))) {
				throw method.invalidMethodException(
						"takes a " + type.toClass().getName() + ", which needs a PayloadCodec, but none is available.",
						PayloadConverter.CODEC_ADVICE);
			}
		}
		long events = method.parameterTypes().stream().filter(MessageHandlers::isEvent).count();
		if (events > 1 || method.parameterTypes().size() - events > 1) {
			throw method.invalidMethodException("has more than one parameter for the event or for the payload.",
					PARAMETER_ADVICE);
		}
	}

	private static boolean isEvent(ResolvableType type) {
		return ApplicationEvent.class.isAssignableFrom(type.toClass());
	}

	private static Type payloadType(HandlerMethod method, ResolvableType type) {
		Type resolved = HandlerTypes.resolveTypeVariables(type);
		if (resolved == null) {
			throw method.invalidMethodException(
					"takes a " + type + ", whose type variable cannot be resolved from the bean's type.",
					"Specify the type argument in a subclass, or in the return type of the @Bean method.");
		}
		return resolved;
	}

	private void checkReturnType(HandlerMethod method) {
		if (AsyncResult.isUnsupported(method.unwrappedReturnType())) {
			throw method.invalidMethodException(
					"returns a " + method.unwrappedReturnType().getName() + ", but a query has one answer.",
					"Return the value, a CompletableFuture, or a type with one value such as Mono.");
		}
		if (method.returnsAnswer() && !this.payloadConverter.supports(method.unwrappedReturnType())) {
			throw method.invalidMethodException("returns a " + method.unwrappedReturnType().getName()
					+ ", which needs a PayloadCodec, but none is available.", PayloadConverter.CODEC_ADVICE);
		}
	}

	/** Rejects two methods for the same query, because only one would be called. */
	private void checkOneMethodPerQuery() {
		for (int i = 0; i < this.queryMethods.size(); i++) {
			HandlerMethod method = this.queryMethods.get(i);
			for (HandlerMethod other : this.queryMethods.subList(i + 1, this.queryMethods.size())) {
				String name = findSharedQueryName(method, other);
				if (name != null) {
					throw method.invalidMethodException("answers the query '" + name + "', as " + other + " does.",
							"Let only one of them answer.");
				}
			}
		}
	}

	private static @Nullable String findSharedQueryName(HandlerMethod one, HandlerMethod other) {
		return one.handledNames().stream().filter(other.handledNames()::contains).findFirst().orElse(null);
	}

}
