package io.membership.spring.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Supplier;

import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import io.membership.spring.internal.Payloads;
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

	private static final String PARAMETERS = "Declare the event, and the payload as byte[], String or, with a "
			+ "Jackson mapper, any other type; at most one of each.";

	private final Payloads payloads;

	private final List<HandlerMethod> onUserEvent;

	private final List<HandlerMethod> onQuery;

	MessageHandlers(ConfigurableListableBeanFactory beans, Payloads payloads) {
		List<HandlerMethod> methods = new HandlerMethods(beans, ANNOTATIONS).find();
		this.payloads = payloads;
		this.onUserEvent = methods.stream().filter((method) -> method.annotation() == OnUserEvent.class).toList();
		this.onQuery = methods.stream().filter((method) -> method.annotation() == OnQuery.class).toList();
		this.onUserEvent.forEach((method) -> checkParameters(method, UserEvent.class));
		this.onQuery.forEach((method) -> checkParameters(method, QueryEvent.class));
		this.onQuery.forEach(this::checkResult);
		checkOneMethodPerQuery();
	}

	List<HandlerMethod> onUserEvent() {
		return this.onUserEvent;
	}

	List<HandlerMethod> onQuery() {
		return this.onQuery;
	}

	/** Calls a method, and decodes the payload only if the method takes it. */
	static @Nullable Object call(HandlerMethod method, Object event, Supplier<byte[]> payload, Payloads payloads) {
		return method.call((type) -> isEvent(type) ? event : payloads.decode(payload.get(), payloadType(method, type)));
	}

	private void checkParameters(HandlerMethod method, Class<?> event) {
		for (ResolvableType type : method.parameters()) {
			if (isEvent(type) && !type.toClass().isAssignableFrom(event)) {
				throw method.invalid(
						"takes a " + type.toClass().getSimpleName() + ", which is not a " + event.getSimpleName() + ".",
						PARAMETERS);
			}
			if (!isEvent(type) && !this.payloads.supports(payloadType(method, type))) {
				throw method.invalid(
						"takes a " + type.toClass().getName()
								+ ", which needs a Jackson mapper, but none is available.",
						"Add spring-boot-starter-jackson, or declare byte[] or String.");
			}
		}
		long events = method.parameters().stream().filter(MessageHandlers::isEvent).count();
		if (events > 1 || method.parameters().size() - events > 1) {
			throw method.invalid("has more than one parameter for the event or for the payload.", PARAMETERS);
		}
	}

	private static boolean isEvent(ResolvableType type) {
		return ApplicationEvent.class.isAssignableFrom(type.toClass());
	}

	private static Type payloadType(HandlerMethod method, ResolvableType type) {
		Type resolved = HandlerTypes.resolve(type);
		if (resolved == null) {
			throw method.invalid("takes a " + type + ", whose type variable cannot be resolved from the bean's type.",
					"Specify the type argument in a subclass, or in the return type of the @Bean method.");
		}
		return resolved;
	}

	private void checkResult(HandlerMethod method) {
		if (AsyncResult.isUnsupported(method.resultType())) {
			throw method.invalid("returns a " + method.resultType().getName() + ", but a query has one answer.",
					"Return the value, a CompletableFuture, or a type with one value such as Mono.");
		}
		if (method.answers() && !this.payloads.supports(method.resultType())) {
			throw method.invalid(
					"returns a " + method.resultType().getName()
							+ ", which needs a Jackson mapper, but none is available.",
					"Add spring-boot-starter-jackson, or return byte[] or String.");
		}
	}

	/** Rejects two methods for the same query, because only one would be called. */
	private void checkOneMethodPerQuery() {
		for (int i = 0; i < this.onQuery.size(); i++) {
			HandlerMethod method = this.onQuery.get(i);
			for (HandlerMethod other : this.onQuery.subList(i + 1, this.onQuery.size())) {
				String name = commonName(method, other);
				if (name != null) {
					throw method.invalid("answers the query '" + name + "', as " + other + " does.",
							"Let only one of them answer.");
				}
			}
		}
	}

	private static @Nullable String commonName(HandlerMethod one, HandlerMethod other) {
		return one.names().stream().filter(other.names()::contains).findFirst().orElse(null);
	}

}
