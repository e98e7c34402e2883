package io.membership.spring.internal.spi;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.spring.OnQuery;
import io.membership.spring.internal.handler.HandlerTypes;
import io.membership.spring.internal.handler.SuspendingFunctions;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Finds the annotated methods of all beans in the same way as Spring finds event
 * listeners.
 */
public final class HandlerMethods {

	private final ConfigurableListableBeanFactory beanFactory;

	private final List<Class<? extends Annotation>> annotations;

	/**
	 * Each annotation must have a {@code value} attribute that lists the handled names.
	 */
	public HandlerMethods(ConfigurableListableBeanFactory beanFactory, List<Class<? extends Annotation>> annotations) {
		this.beanFactory = beanFactory;
		this.annotations = annotations;
	}

	/**
	 * Inspects all beans, without creating lazy ones.
	 * @return the annotated methods
	 * @throws InvalidHandlerMethodException if a method has an invalid signature or
	 * annotation
	 */
	public List<HandlerMethod> find() {
		List<HandlerMethod> found = new ArrayList<>();
		forEachCandidateBean((name, type) -> found.addAll(findInBean(name, type)));
		return found;
	}

	/** Returns the annotated methods of all beans, without checking them. */
	public List<Method> findAnnotatedMethods() {
		List<Method> methods = new ArrayList<>();
		forEachCandidateBean((name, type) -> methods.addAll(findAnnotatedMethods(type)));
		return methods;
	}

	private Set<Method> findAnnotatedMethods(Class<?> type) {
		return inspect(type, Set.of(), () -> MethodIntrospector.selectMethods(type, (MethodFilter) (method) -> {
			MergedAnnotations present = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
			return this.annotations.stream().anyMatch(present::isPresent);
		}));
	}

	/**
	 * Inspects the class of a bean, or returns the fallback if its methods name a missing
	 * class. Spring accepts such a class for an unused lazy bean or the product of a
	 * factory bean, so an exception would stop an application that starts without this
	 * library.
	 */
	public static <T> T inspect(Class<?> type, T fallback, Supplier<T> inspection) {
		try {
			return inspection.get();
		}
		catch (IllegalStateException | TypeNotPresentException | LinkageError ex) {
			LoggerFactory.getLogger(HandlerMethods.class).debug("Skipping {}, whose methods cannot be read", type, ex);
			return fallback;
		}
	}

	private void forEachCandidateBean(BiConsumer<String, Class<?>> candidate) {
		for (String name : this.beanFactory.getBeanNamesForType(Object.class, true, false)) {
			Class<?> type = ScopedProxyUtils.isScopedTarget(name) ? null
					: AutoProxyUtils.determineTargetClass(this.beanFactory, targetBeanName(name));
			if (type != null && !isPartOfSpring(type) && AnnotationUtils.isCandidateClass(type, this.annotations)) {
				candidate.accept(name, type);
			}
		}
	}

	/** Returns the name of the target if the bean is a scoped proxy. */
	private String targetBeanName(String name) {
		String target = ScopedProxyUtils.getTargetBeanName(name);
		return this.beanFactory.containsBeanDefinition(target) ? target : name;
	}

	/**
	 * Returns whether the bean is one of Spring's own, which are most beans of an
	 * application. Spring leaves these out when it looks for event listeners, too.
	 */
	private static boolean isPartOfSpring(Class<?> type) {
		return type.getName().startsWith("org.springframework.")
				&& !AnnotatedElementUtils.isAnnotated(ClassUtils.getUserClass(type), Component.class);
	}

	private List<HandlerMethod> findInBean(String beanName, Class<?> type) {
		List<HandlerMethod> found = new ArrayList<>();
		for (Method method : findAnnotatedMethods(type)) {
			String definition = targetBeanName(beanName);
			ResolvableType bean = HandlerTypes.resolveBeanType(type, this.beanFactory.containsBeanDefinition(definition)
					? this.beanFactory.getMergedBeanDefinition(definition).getResolvableType() : null);
			MergedAnnotations present = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
			for (Class<? extends Annotation> annotation : this.annotations) {
				present.get(annotation)
					.getValue("value", String[].class)
					.ifPresent((names) -> found.add(createHandlerMethod(beanName, bean, method, annotation, names)));
			}
		}
		return found;
	}

	private HandlerMethod createHandlerMethod(String beanName, ResolvableType bean, Method method, Class<?> annotation,
			String[] names) {
		Set<String> resolved = resolvePlaceholders(names);
		HandlerMethod handler = new HandlerMethod(() -> this.beanFactory.getBean(beanName), method,
				selectInvocableMethod(beanName, method, bean.toClass()), new HandlerTypes(method, bean), annotation,
				resolved);
		if (resolved.contains("") || (resolved.isEmpty() && annotation == OnQuery.class)) {
			throw handler.invalidMethodException("has no name.",
					"Write the name, as in @" + annotation.getSimpleName() + "(\"name\").");
		}
		return handler;
	}

	private Method selectInvocableMethod(String beanName, Method method, Class<?> target) {
		Class<?> type = this.beanFactory.getType(beanName);
		if (type == null) {
			return method;
		}
		// A JDK proxy has only the methods of its interfaces. If an interface is generic,
		// its erased parameter types differ from those of the bean's method, so the
		// lookup by signature below would fail.
		for (Class<?> each : Proxy.isProxyClass(type) ? type.getInterfaces() : new Class<?>[0]) {
			for (Method declared : each.getMethods()) {
				Method specific = AopUtils.getMostSpecificMethod(declared, target);
				if (specific.equals(method)) {
					return declared;
				}
			}
		}
		return AopUtils.selectInvocableMethod(method, type);
	}

	private Set<String> resolvePlaceholders(String[] texts) {
		return Arrays.stream(texts)
			.map((text) -> Objects.requireNonNullElse(this.beanFactory.resolveEmbeddedValue(text), ""))
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	/**
	 * Checks that an annotated method returns nothing and, if it is a suspending
	 * function, that it can be called.
	 * @param problem describes a method that returns a value
	 * @throws InvalidHandlerMethodException if not
	 */
	public static void requireVoid(Method method, Class<?> annotation, String problem) {
		SuspendingFunctions.requireLibraries(method, annotation);
		if (!SuspendingFunctions.returnsNothing(method)) {
			throw new InvalidHandlerMethodException(method, annotation, problem, HandlerMethod.VOID_ADVICE);
		}
	}

	/** Returns whether an {@link EventListener} method runs only in a transaction. */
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
