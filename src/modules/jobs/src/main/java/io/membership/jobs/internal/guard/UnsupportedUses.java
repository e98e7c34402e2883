package io.membership.jobs.internal.guard;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.membership.spring.internal.handler.InvalidHandlerMethodException;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Rejects the methods on which a guard would lose messages, do nothing, or be bypassed.
 * Types of other libraries are recognized by name, so that no broker needs a dependency.
 */
final class UnsupportedUses {

	private static final String CONSUMER_TYPES = ".*(Message|Stream)Listener.*|MessageHandler|RocketMQListener|MessageMapping|ServiceActivator";

	private static final String CALLBACK_TYPES = "PostConstruct|PreDestroy|InitializingBean|DisposableBean|(Auto)?Closeable|SmartInitializingSingleton|Lifecycle|ApplicationRunner|CommandLineRunner";

	private static final String USE_EVENTS = "Remove the annotation. With leader election, start the consumer on LeadershipGrantedEvent, "
			+ "and stop it on LeadershipRevokedEvent.";

	private UnsupportedUses() {
	}

	static void reject(Method method, Class<?> type, @Nullable BeanDefinition definition, Class<?> guard) {
		MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
		// the annotations of the method, and the interfaces that declare it
		List<String> types = Stream
			.concat(namesOf(annotations),
					ClassUtils.getAllInterfacesForClassAsSet(type)
						.stream()
						.flatMap((each) -> Stream.of(each.getMethods()))
						.filter((declared) -> declared.getName().equals(method.getName())
								&& declared.getParameterCount() == method.getParameterCount())
						.map((declared) -> declared.getDeclaringClass().getSimpleName()))
			.toList();
		if (annotations.isPresent(Bean.class)) {
			throw new InvalidHandlerMethodException(method, guard,
					"defines a bean, but only calls of methods can be guarded.", USE_EVENTS);
		}
		if (types.stream().anyMatch((name) -> name.matches(CONSUMER_TYPES))
				|| (!annotations.isPresent(EventListener.class)
						&& namesOf(annotations).anyMatch((name) -> name.endsWith("Listener")))) {
			throw new InvalidHandlerMethodException(method, guard,
					"consumes messages, which the other members would acknowledge without handling them.", USE_EVENTS);
		}
		if (types.stream().anyMatch((name) -> name.matches(CALLBACK_TYPES))
				|| listensToContextEvent(method, annotations)
				|| (definition != null
						&& Arrays.asList(definition.getInitMethodName(), definition.getDestroyMethodName())
							.contains(method.getName()))) {
			throw new InvalidHandlerMethodException(method, guard,
					"is called during startup or shutdown, when it would run on every member or on none.",
					"For work at startup, use @Scheduled(initialDelay = 0) instead.");
		}
		if (Stream.concat(namesOf(annotations), namesOf(MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY)))
			.anyMatch((name) -> name.matches("Retry(able)?"))) {
			throw new InvalidHandlerMethodException(method, guard,
					"is retried, which would restart it after another member has taken over.",
					"Retry inside the method instead, and give up when the thread is interrupted.");
		}
	}

	private static Stream<String> namesOf(MergedAnnotations annotations) {
		return annotations.stream().map((annotation) -> annotation.getType().getSimpleName());
	}

	private static boolean listensToContextEvent(Method method, MergedAnnotations annotations) {
		Class<?>[] declared = annotations.get(EventListener.class)
			.getValue("classes", Class[].class)
			.orElse(new Class<?>[0]);
		return Stream.concat(Stream.of(declared), Stream.of(method.getParameterTypes()))
			.anyMatch((event) -> SpringApplicationEvent.class.isAssignableFrom(event)
					|| AvailabilityChangeEvent.class.isAssignableFrom(event)
					|| ApplicationContextEvent.class.isAssignableFrom(event));
	}

}
