package io.membership.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Runs real members in the JVM of a test, in one cluster with the application. Control
 * them through the {@link TestCluster} bean; the events that the application receives are
 * recorded in the {@link ClusterEvents} bean. Each test method begins with all members
 * running and in agreement, with no tags on the plain members, and with an empty record.
 * <p>
 * In a slice test such as {@code @WebMvcTest}, it also imports the auto-configuration of
 * the member, replicated maps, service discovery, remote events and jobs. Requires Serf's
 * protocol, which is the default.
 *
 * @since 0.1.0
 * @see MembershipTest
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ImportAutoConfiguration
public @interface AutoConfigureMembership {

	/**
	 * Returns the number of plain members, which do not run the application. The default
	 * is two, or none if there are {@link #instances}.
	 * @return the number, called {@code member-1}, {@code member-2} and so on
	 */
	int members() default -1;

	/**
	 * Returns the number of additional instances of the application. Each has a separate
	 * context with the test's configuration and properties, separate mocks and caches,
	 * and free ports. It uses the application's databases and containers, and never
	 * starts, stops or initializes them. Context hierarchies are not supported.
	 * @return the number, called {@code instance-1}, {@code instance-2} and so on
	 * @see TestMember#getBean
	 */
	int instances() default 0;

}
