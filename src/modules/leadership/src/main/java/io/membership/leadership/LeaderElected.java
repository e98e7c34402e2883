package io.membership.leadership;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Binds work to a role that only one member of the cluster holds at a time.
 * <p>
 * An annotated method runs only on the leader; on other members, calls do nothing. For
 * example, with a scheduled method: <pre class="code">
 * &#64;LeaderElected("reports") &#64;Scheduled(cron = "0 0 * * * *") void write()
 * </pre> The method must return {@code void}. A long run can outlast the leadership, so
 * it should check {@link Leadership#isLeader} between steps.
 * <p>
 * On a class that implements {@link org.springframework.context.SmartLifecycle}, the bean
 * is started when this member becomes the leader and stopped when it loses the role.
 * <p>
 * Can also be used as a meta-annotation.
 *
 * @since 0.1.0
 */
@Documented
@Target({ ElementType.METHOD, ElementType.TYPE })
@Retention(RetentionPolicy.RUNTIME)
public @interface LeaderElected {

	/**
	 * Name of the role; may contain placeholders. All members of the cluster share the
	 * names, whichever application they run.
	 * @return the name, the same on all members
	 */
	String value();

}
