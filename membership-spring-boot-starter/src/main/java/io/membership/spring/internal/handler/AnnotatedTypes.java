package io.membership.spring.internal.handler;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/**
 * Determines whether a type or one of its supertypes declares a method with certain
 * annotations. Few beans do, and this costs far less than Spring's search, which looks
 * through all supertypes for each method. Thread-safe.
 */
public final class AnnotatedTypes {

	/** Packages of many types with many methods, none of which has the annotations. */
	private static final List<String> SKIPPED_PACKAGES = List.of("java.", "org.springframework.boot.",
			"org.springframework.context.", "org.springframework.web.", "io.micrometer.", "tools.jackson.");

	private final Map<Class<?>, Boolean> resultCache = new ConcurrentReferenceHashMap<>();

	private final List<Class<? extends Annotation>> annotations;

	public AnnotatedTypes(List<Class<? extends Annotation>> annotations) {
		this.annotations = annotations;
	}

	/**
	 * Returns whether a type has an annotated method.
	 * @param type the type
	 * @return whether the type declares or inherits one
	 */
	public boolean hasAnnotatedMethod(@Nullable Class<?> type) {
		if (type == null) {
			return false;
		}
		Boolean included = this.resultCache.get(type);
		if (included == null) {
			included = SKIPPED_PACKAGES.stream().noneMatch(type.getName()::startsWith)
					&& (declaresAnnotatedMethod(type) || inheritsAnnotatedMethod(type));
			this.resultCache.put(type, included);
		}
		return included;
	}

	private boolean declaresAnnotatedMethod(Class<?> type) {
		return Stream.of(ReflectionUtils.getDeclaredMethods(type))
			.anyMatch((method) -> this.annotations.stream().anyMatch(MergedAnnotations.from(method)::isPresent));
	}

	private boolean inheritsAnnotatedMethod(Class<?> type) {
		return Stream.of(type.getInterfaces()).anyMatch(this::hasAnnotatedMethod)
				|| hasAnnotatedMethod(type.getSuperclass());
	}

}
