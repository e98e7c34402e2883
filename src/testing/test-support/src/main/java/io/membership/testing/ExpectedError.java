package io.membership.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares the ERROR lines that a test provokes. See {@link UnexpectedErrors}. */
@Target({ ElementType.METHOD, ElementType.TYPE })
@Retention(RetentionPolicy.RUNTIME)
public @interface ExpectedError {

	/**
	 * Returns what is expected.
	 * @return a part of each line
	 */
	String[] value();

}
