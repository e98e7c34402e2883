package io.membership.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.annotation.AliasFor;

/**
 * Tests an application in a cluster of real members: {@link SpringBootTest} with
 * {@link AutoConfigureMembership}.
 *
 * @since 0.1.0
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest
@AutoConfigureMembership
public @interface MembershipTest {

	/**
	 * Returns the number of plain members, which do not run the application. The default
	 * is two, or none if there are {@link #instances}.
	 * @return the number, called {@code member-1}, {@code member-2} and so on
	 */
	@AliasFor(annotation = AutoConfigureMembership.class)
	int members() default -1;

	/**
	 * Returns the number of additional instances of the application. Each has a separate
	 * context with the test's configuration and properties, separate mocks and caches,
	 * and free ports. It uses the application's databases and containers, and never
	 * starts, stops or initializes them. Context hierarchies are not supported.
	 * @return the number, called {@code instance-1}, {@code instance-2} and so on
	 * @see TestMember#getBean
	 */
	@AliasFor(annotation = AutoConfigureMembership.class)
	int instances() default 0;

	/**
	 * Returns properties of the application as {@code key=value}.
	 * @return the properties
	 */
	@AliasFor(annotation = SpringBootTest.class)
	String[] properties() default {};

	/**
	 * Returns the configuration classes of the application.
	 * @return the classes; by default Spring Boot looks for the application
	 */
	@AliasFor(annotation = SpringBootTest.class)
	Class<?>[] classes() default {};

	/**
	 * Returns which web environment the application has.
	 * @return the web environment
	 */
	@AliasFor(annotation = SpringBootTest.class)
	SpringBootTest.WebEnvironment webEnvironment() default SpringBootTest.WebEnvironment.MOCK;

}
