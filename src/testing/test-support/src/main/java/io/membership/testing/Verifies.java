package io.membership.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the guarantees or security promises that a test stands behind. The test fails if
 * one of them is broken.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.SOURCE)
public @interface Verifies {

	/**
	 * Returns the promises.
	 * @return the ID of each promise's anchor in the documentation, as a string literal
	 */
	String[] value();

}
