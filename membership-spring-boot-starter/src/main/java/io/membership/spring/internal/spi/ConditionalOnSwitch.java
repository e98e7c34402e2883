package io.membership.spring.internal.spi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Conditional;

/**
 * Matches if boolean properties bind to {@code true}, and fails if one is not a boolean.
 * Spring Boot's own condition compares the text, so {@code "true "} or {@code yes} would
 * disable a feature.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Conditional(OnSwitchCondition.class)
public @interface ConditionalOnSwitch {

	/** The full names of the properties, all of which must be {@code true}. */
	String[] name();

	/** The value of a property that is not set. */
	boolean matchIfMissing() default false;

}
