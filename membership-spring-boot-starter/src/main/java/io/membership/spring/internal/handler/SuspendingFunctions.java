package io.membership.spring.internal.handler;

import java.lang.reflect.Method;

import io.membership.spring.internal.spi.InvalidHandlerMethodException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.core.CoroutinesUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.util.ClassUtils;

/**
 * Supports Kotlin's {@code suspend} functions as annotated methods. Can be loaded without
 * Kotlin and Reactor.
 */
public final class SuspendingFunctions {

	private SuspendingFunctions() {
	}

	/**
	 * Checks that a method, if it is a suspending function, can be called.
	 * @throws InvalidHandlerMethodException if a library is missing
	 */
	public static void requireLibraries(Method method, Class<?> annotation) {
		if (KotlinDetector.isSuspendingFunction(method) && !(KotlinDetector.isKotlinReflectPresent()
				&& ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt", KotlinDetector.class.getClassLoader()))) {
			throw new InvalidHandlerMethodException(method, annotation,
					"is a suspending function, but a library that Spring needs to call it is missing.",
					"Add the dependencies org.jetbrains.kotlinx:kotlinx-coroutines-reactor and "
							+ "org.jetbrains.kotlin:kotlin-reflect.");
		}
	}

	/** Returns {@code true} for {@code void}, and for {@code Unit} in Kotlin. */
	public static boolean returnsNothing(Method method) {
		Class<?> type = new MethodParameter(method, -1).getParameterType();
		return type == void.class
				|| (KotlinDetector.isSuspendingFunction(method) && type.getName().equals("kotlin.Unit"));
	}

	/** Loaded only for suspending functions. */
	public static final class Invoker {

		private Invoker() {
		}

		public static Object invokeAsPublisher(Method method, Object bean, @Nullable Object[] arguments) {
			return CoroutinesUtils.invokeSuspendingFunction(method, bean, arguments);
		}

		/** Calls the function and waits for it. An interrupt cancels the coroutine. */
		public static @Nullable Object invokeBlocking(Method method, Object bean, @Nullable Object[] arguments) {
			return Mono.from(CoroutinesUtils.invokeSuspendingFunction(method, bean, arguments)).block();
		}

	}

}
