package io.membership.spring;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when {@linkplain ClusterTemplate#ask asking a member} yields no answer. It is
 * thrown directly if the connection for a large request fails, too many calls to the
 * member are open, the answer cannot be converted, or the local member stops; subclasses
 * stand for the other causes. A {@linkplain ClusterTemplate#query(String) query} throws
 * it if too many queries are open.
 *
 * @since 0.1.0
 */
public class QueryException extends RuntimeException {

	/**
	 * Creates an exception.
	 * @param message the detail message
	 * @param cause the cause, if there is one
	 */
	public QueryException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
