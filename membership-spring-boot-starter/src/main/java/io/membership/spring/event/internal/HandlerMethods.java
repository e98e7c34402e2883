package io.membership.spring.event.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.spring.OnQuery;
import io.membership.spring.OnServiceChange;
import io.membership.spring.OnUserEvent;
import io.membership.spring.Payloads;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.ServiceEvent;
import io.membership.spring.event.UserEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the annotated methods of all beans in the same way as Spring finds event
 * listeners.
 */
final class HandlerMethods {

	private static final List<Class<? extends Annotation>> ANNOTATIONS = List.of(OnUserEvent.class, OnQuery.class,
			OnServiceChange.class);

	private final ConfigurableListableBeanFactory beans;

	private final Payloads payloads;

	private final List<HandlerMethod> onUserEvent = new ArrayList<>();

	private final List<HandlerMethod> onQuery = new ArrayList<>();

	private final List<HandlerMethod> onServiceChange = new ArrayList<>();

	HandlerMethods(ConfigurableListableBeanFactory beans, Payloads payloads) {
		this.beans = beans;
		this.payloads = payloads;
	}

	List<HandlerMethod> onUserEvent() {
		return this.onUserEvent;
	}

	List<HandlerMethod> onQuery() {
		return this.onQuery;
	}

	List<HandlerMethod> onServiceChange() {
		return this.onServiceChange;
	}

	/**
	 * Inspects all beans, without creating lazy ones.
	 * @throws InvalidHandlerMethodException if a method has an invalid signature or
	 * annotation
	 */
	void find() {
		forEachCandidate(this.beans, this::find);
		for (HandlerMethod method : Stream.concat(this.onUserEvent.stream(), this.onServiceChange.stream()).toList()) {
			if (method.returns()) {
				throw method.invalid("returns a value, but return values of event handlers are ignored.",
						"Let it return void.");
			}
		}
		for (HandlerMethod method : this.onQuery) {
			checkResult(method);
		}
		checkOneAnswerEach();
	}

	/** Returns the annotated methods of all beans, without checking them. */
	static List<Method> annotated(ConfigurableListableBeanFactory beans) {
		List<Method> methods = new ArrayList<>();
		forEachCandidate(beans, (name, type) -> methods.addAll(annotated(type)));
		return methods;
	}

	private static Set<Method> annotated(Class<?> type) {
		return MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter) (method) -> {
			MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
			return ANNOTATIONS.stream().anyMatch(annotations::isPresent);
		});
	}

	private static void forEachCandidate(ConfigurableListableBeanFactory beans,
			BiConsumer<String, Class<?>> candidate) {
		AnnotatedTypes annotated = new AnnotatedTypes(ANNOTATIONS);
		for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
			Class<?> type = ScopedProxyUtils.isScopedTarget(name) ? null
					: AutoProxyUtils.determineTargetClass(beans, definition(beans, name));
			if (type != null && !isPartOfSpring(type) && annotated.includes(type)) {
				candidate.accept(name, type);
			}
		}
	}

	/** Returns the name under which a bean is defined: behind a scoped proxy, another. */
	private static String definition(ConfigurableListableBeanFactory beans, String name) {
		String target = ScopedProxyUtils.getTargetBeanName(name);
		return beans.containsBeanDefinition(target) ? target : name;
	}

	/**
	 * Returns whether the bean is one of Spring's own, which are most beans of an
	 * application. Spring leaves these out when it looks for event listeners, too.
	 */
	private static boolean isPartOfSpring(Class<?> type) {
		return type.getName().startsWith("org.springframework.")
				&& !AnnotatedElementUtils.isAnnotated(ClassUtils.getUserClass(type), Component.class);
	}

	private void find(String beanName, Class<?> type) {
		String definition = definition(this.beans, beanName);
		ResolvableType bean = HandlerTypes.ofBean(type, this.beans.containsBeanDefinition(definition)
				? this.beans.getMergedBeanDefinition(definition).getResolvableType() : null);
		Map<Method, OnUserEvent> events = MethodIntrospector.selectMethods(type,
				(Method method) -> AnnotatedElementUtils.findMergedAnnotation(method, OnUserEvent.class));
		events.forEach((method, annotation) -> this.onUserEvent
			.add(handler(beanName, bean, method, OnUserEvent.class, UserEvent.class, annotation.value())));
		Map<Method, OnQuery> queries = MethodIntrospector.selectMethods(type,
				(Method method) -> AnnotatedElementUtils.findMergedAnnotation(method, OnQuery.class));
		queries.forEach((method, annotation) -> this.onQuery
			.add(handler(beanName, bean, method, OnQuery.class, QueryEvent.class, annotation.value())));
		Map<Method, OnServiceChange> changes = MethodIntrospector.selectMethods(type,
				(Method method) -> AnnotatedElementUtils.findMergedAnnotation(method, OnServiceChange.class));
		changes.forEach((method, annotation) -> this.onServiceChange
			.add(handler(beanName, bean, method, OnServiceChange.class, ServiceEvent.class, annotation.value())));
	}

	private HandlerMethod handler(String beanName, ResolvableType bean, Method method, Class<?> annotation,
			Class<?> event, String[] names) {
		Set<String> resolved = resolve(names);
		HandlerMethod handler = new HandlerMethod(() -> this.beans.getBean(beanName), method,
				invocable(beanName, method, bean.toClass()), new HandlerTypes(method, bean), annotation, event,
				resolved, this.payloads);
		if (resolved.contains("") || (resolved.isEmpty() && annotation == OnQuery.class)) {
			throw handler.invalid("has no name.",
					"Write the name, as in @" + annotation.getSimpleName() + "(\"name\").");
		}
		return handler;
	}

	private Method invocable(String beanName, Method method, Class<?> target) {
		Class<?> type = this.beans.getType(beanName);
		if (type == null) {
			return method;
		}
		// a generic interface declares the method with different parameters from its
		// class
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

	private Set<String> resolve(String[] texts) {
		return Arrays.stream(texts)
			.map((text) -> Objects.requireNonNullElse(this.beans.resolveEmbeddedValue(text), ""))
			.collect(Collectors.toCollection(LinkedHashSet::new));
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

	/**
	 * Rejects two methods that answer the same query: only the first answer counts, so
	 * the result would be arbitrary.
	 */
	private void checkOneAnswerEach() {
		List<HandlerMethod> answering = this.onQuery.stream().filter(HandlerMethod::answers).toList();
		for (int i = 0; i < answering.size(); i++) {
			for (HandlerMethod other : answering.subList(i + 1, answering.size())) {
				String name = commonName(answering.get(i), other);
				if (name != null) {
					throw answering.get(i)
						.invalid("answers the query '" + name + "', as " + other + " does.",
								"Let only one of them answer, or return void.");
				}
			}
		}
	}

	private static @Nullable String commonName(HandlerMethod one, HandlerMethod other) {
		return one.names().stream().filter(other.names()::contains).findFirst().orElse(null);
	}

}
