package io.membership.jobs.internal.guard;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Stream;

import io.membership.jobs.OnOwner;
import io.membership.spring.internal.spi.InvalidHandlerMethodException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * Accepts only repeating scheduled methods as jobs. Any other work would be lost if it
 * arrived while the job moves to another member.
 */
final class JobMethods {

	private static final String ADVICE = "Use the annotation only on a method that is triggered solely by a @Scheduled cron expression, "
			+ "fixed rate, or fixed delay. For work at startup or on an event, remove it, and let every instance insert "
			+ "a unique key into your database in the same transaction as the work. Skip the work if the key exists.";

	private JobMethods() {
	}

	static OnOwner annotationOf(Method method) {
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).get(OnOwner.class).synthesize();
	}

	/** Returns the name of a method in log messages. */
	static String describe(Method method) {
		return method.getDeclaringClass().getSimpleName() + "." + method.getName();
	}

	static void validate(Method method, Class<?> type, @Nullable String initMethod, StringValueResolver resolver) {
		Set<Scheduled> schedules = AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class);
		if (schedules.isEmpty() || !schedules.stream().allMatch((schedule) -> repeats(schedule, resolver))) {
			throw new InvalidHandlerMethodException(method, OnOwner.class,
					"runs without a repeating schedule, so its work could be lost during a deployment.", ADVICE);
		}
		if (hasAnnotation(method, ".*Listener|OnUserEvent|OnQuery|OnServiceChange|PostConstruct|PreDestroy")
				|| method.getName().equals("afterPropertiesSet") || method.getName().equals(initMethod)) {
			throw new InvalidHandlerMethodException(method, OnOwner.class,
					"is also a listener or a lifecycle callback, which could run on every member or on none.", ADVICE);
		}
		if (hasAnnotation(method, "Retry(able)?") || hasAnnotation(type, "Retry(able)?")) {
			throw new InvalidHandlerMethodException(method, OnOwner.class,
					"is retried, which would restart it after another member has taken over.",
					"Retry inside the method instead, and give up when the thread is interrupted.");
		}
	}

	/**
	 * Returns whether a schedule repeats. As in Spring, an empty attribute counts as
	 * unset. The disabled cron expression {@code "-"} is accepted.
	 */
	private static boolean repeats(Scheduled schedule, StringValueResolver resolver) {
		return schedule.fixedRate() >= 0 || schedule.fixedDelay() >= 0
				|| Stream.of(schedule.cron(), schedule.fixedRateString(), schedule.fixedDelayString())
					.anyMatch((value) -> StringUtils.hasText(resolver.resolveStringValue(value)));
	}

	/** Matches by name, so that other libraries need not be dependencies. */
	private static boolean hasAnnotation(AnnotatedElement element, String pattern) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY)
			.stream()
			.anyMatch((annotation) -> annotation.getType().getSimpleName().matches(pattern));
	}

}
