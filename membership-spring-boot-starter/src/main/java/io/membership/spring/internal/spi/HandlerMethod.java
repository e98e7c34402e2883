package io.membership.spring.internal.spi;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.cluster.Cluster;
import io.membership.spring.OnQuery;
import io.membership.spring.internal.handler.AsyncResult;
import io.membership.spring.internal.handler.HandlerLoggingScope;
import io.membership.spring.internal.handler.HandlerTypes;
import io.membership.spring.internal.handler.SuspendingFunctions;
import io.membership.spring.internal.spi.MessageObserver.HandledMessage;
import io.membership.spring.observation.ObservedMessageType;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * An annotated bean method that handles the events with certain names.
 */
public final class HandlerMethod {

	static final String VOID_ADVICE = "Let it return void. If it returns a Mono or a future, wait for that in the method.";

	private final Supplier<Object> bean;

	private final Method method;

	private final Method invocableMethod;

	private final List<ResolvableType> parameterTypes;

	private final ResolvableType returnType;

	private final Class<?> annotation;

	private final Set<String> handledNames;

	/**
	 * Validates the method and makes it accessible.
	 * @param bean supplies the bean at each call
	 * @param method the method of the bean's class
	 * @param invocableMethod the same method, invocable on the bean, which may be a proxy
	 * @param types the types that the method declares
	 * @param annotation the annotation that marks it
	 * @param handledNames names to listen to; none for all
	 */
	HandlerMethod(Supplier<Object> bean, Method method, Method invocableMethod, HandlerTypes types, Class<?> annotation,
			Set<String> handledNames) {
		SuspendingFunctions.requireLibraries(method, annotation);
		this.bean = bean;
		this.method = method;
		this.invocableMethod = invocableMethod;
		this.parameterTypes = types.parameterTypes();
		this.returnType = types.returnType();
		this.annotation = annotation;
		this.handledNames = handledNames;
		if (annotation != OnQuery.class && !isVoid(this.returnType)) {
			throw invalidMethodException("returns a value, but return values of event handlers are ignored.",
					VOID_ADVICE);
		}
		ReflectionUtils.makeAccessible(invocableMethod);
	}

	public boolean handlesName(String name) {
		return this.handledNames.isEmpty() || this.handledNames.contains(name);
	}

	public Set<String> handledNames() {
		return this.handledNames;
	}

	/** Describes a message for this method to observers. */
	public HandledMessage toHandledMessage(ObservedMessageType type, String name, @Nullable String traceParent) {
		return new HandledMessage(type, this.handledNames.isEmpty() ? null : name,
				ClassUtils.getShortName(this.method.getDeclaringClass()) + "." + this.method.getName(), traceParent);
	}

	public Class<?> annotation() {
		return this.annotation;
	}

	public List<ResolvableType> parameterTypes() {
		return this.parameterTypes;
	}

	/** Returns whether the method returns an answer, directly or asynchronously. */
	public boolean returnsAnswer() {
		return !isVoid(AsyncResult.valueType(this.returnType));
	}

	/** Returns the class of the result, direct or asynchronous. */
	public Class<?> unwrappedReturnType() {
		return AsyncResult.valueType(this.returnType).toClass();
	}

	private static boolean isVoid(ResolvableType type) {
		return type.toClass() == void.class || type.toClass() == Void.class;
	}

	/**
	 * Calls the method.
	 * @param resolver provides the argument for each parameter type
	 * @return the result of the method
	 */
	public @Nullable Object invoke(Function<ResolvableType, @Nullable Object> resolver) {
		Object[] arguments = this.parameterTypes.stream().map(resolver).toArray();
		if (!KotlinDetector.isSuspendingFunction(this.method)) {
			return ReflectionUtils.invokeMethod(this.invocableMethod, this.bean.get(), arguments);
		}
		// Wait for an event handler, or the next event could overtake this one. Queries
		// are handled concurrently, so their result can complete later.
		return (this.annotation == OnQuery.class)
				? SuspendingFunctions.Invoker.invokeAsPublisher(this.invocableMethod, this.bean.get(), arguments)
				: SuspendingFunctions.Invoker.invokeBlocking(this.invocableMethod, this.bean.get(), arguments);
	}

	/**
	 * Runs code with the local member in the MDC of its log lines.
	 * @param handling calls this method and logs its failure
	 */
	public void runInLoggingScope(Cluster cluster, Runnable handling) {
		new HandlerLoggingScope(cluster).run(handling);
	}

	/** Creates the exception that rejects this method at startup. */
	public InvalidHandlerMethodException invalidMethodException(String problem, String action) {
		return new InvalidHandlerMethodException(this.method, this.annotation, problem, action);
	}

	@Override
	public String toString() {
		return this.method.getDeclaringClass().getName() + "." + this.method.getName();
	}

}
