package io.membership.discovery;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a bean method that is called when the instances of a service change: an instance
 * is registered or deregistered, or its health or attributes change.
 * <p>
 * The method may have two parameters in any order: the
 * {@link io.membership.catalog.CatalogService} in its current state, with all its
 * instances, and the {@link io.membership.discovery.ServiceEvent} with the change. It
 * returns {@code
 * void}. Names, tags and metadata of services come from the network and are untrusted
 * text.
 * <p>
 * Methods are called sequentially on the thread that publishes {@code ServiceEvent}s,
 * from the refresh of the application context until its shutdown has completed the
 * requests and tasks in progress, which may still depend on current instances. After the
 * refresh, they are called for each instance that is already known. A slow method delays
 * other {@code ServiceEvent} listeners, and an instance's pending changes are coalesced
 * as for a {@link io.membership.catalog.CatalogListener}. A method in a child context is
 * called only for changes that occur while that context is running, not for the instances
 * that were known earlier. Exceptions are logged.
 * <p>
 * Can also be used as a meta-annotation.
 *
 * @since 0.1.0
 */
@Documented
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Reflective
public @interface OnServiceChange {

	/**
	 * Names of the services; may contain placeholders.
	 * @return the names; none for all services
	 */
	String[] value() default {};

}
