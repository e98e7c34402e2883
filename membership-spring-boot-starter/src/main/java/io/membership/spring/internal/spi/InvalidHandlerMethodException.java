package io.membership.spring.internal.spi;

import java.lang.reflect.Method;

/** Thrown when an annotated handler method has an invalid signature or annotation. */
public final class InvalidHandlerMethodException extends RuntimeException {

	private final String action;

	public InvalidHandlerMethodException(Method method, Class<?> annotation, String problem, String action) {
		super("The method " + method.getDeclaringClass().getName() + "." + method.getName() + " is annotated with @"
				+ annotation.getSimpleName() + " and " + problem);
		this.action = action;
	}

	/** Returns a sentence that explains how to fix the problem. */
	public String action() {
		return this.action;
	}

}
