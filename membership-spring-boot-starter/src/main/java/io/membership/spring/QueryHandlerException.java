package io.membership.spring;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the member that was asked reports that it cannot answer, for example
 * because its handler has thrown an exception, the answer could not be sent, or the
 * member has restarted. The message names the reason. The handler may have run, unless
 * this is a {@link QueryRejectedException}.
 *
 * @since 0.1.0
 */
public class QueryHandlerException extends QueryException {

	/** The class name of what the handler threw. */
	private final @Nullable String exceptionClassName;

	/**
	 * Creates an exception.
	 * @param message the detail message
	 */
	public QueryHandlerException(String message) {
		this(message, null);
	}

	/**
	 * Creates an exception.
	 * @param message the detail message
	 * @param exceptionClassName the class name of what the handler threw, if it did
	 */
	public QueryHandlerException(String message, @Nullable String exceptionClassName) {
		super(message, null);
		this.exceptionClassName = exceptionClassName;
	}

	/**
	 * Returns the {@linkplain Class#getName() class name} of the exception that the
	 * handler threw, or with which its future or {@code Mono} failed. Wrappers such as
	 * {@code CompletionException} are skipped. The exception's message is never sent.
	 * @return untrusted text of at most 128 characters, to be compared but never loaded
	 * as a class; {@code null} unless the member has reported that its handler threw
	 */
	public @Nullable String getExceptionClassName() {
		return this.exceptionClassName;
	}

}
