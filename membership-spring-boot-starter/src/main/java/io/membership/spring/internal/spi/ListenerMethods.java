package io.membership.spring.internal.spi;

import java.lang.reflect.Method;
import java.util.stream.Stream;

import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Reads the declaration of an {@link EventListener} method as Spring does. */
public final class ListenerMethods {

	private ListenerMethods() {
	}

	public static boolean requiresTransaction(Method method) {
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		return annotation != null && !annotation.defaultExecution();
	}

	/** As in Spring, the classes of the annotation take precedence over the parameter. */
	public static Stream<ResolvableType> eventTypes(Method method) {
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		return (annotation != null && annotation.classes().length > 0)
				? Stream.of(annotation.classes()).map(ResolvableType::forClass)
				: Stream.of(method.getGenericParameterTypes()).map(ResolvableType::forType);
	}

}
