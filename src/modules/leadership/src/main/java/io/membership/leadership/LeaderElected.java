package io.membership.leadership;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Binds work to a role that one member of the cluster has at a time.
 * <p>
 * A method runs only on the leader; on the other members a call does nothing. For
 * scheduled methods:
 *
 * <pre class="code">
 * &#64;LeaderElected("reports")
 * &#64;Scheduled(cron = "0 0 * * * *")
 * void write()
 * </pre>
 *
 * The method returns {@code void}. A run that takes long can outlast the leadership; let
 * it ask {@link Leadership#isLeader} between its steps.
 * <p>
 * On a class, which is a {@link org.springframework.context.SmartLifecycle}, the bean
 * starts when this member becomes the leader, and stops when it is not any more.
 * <p>
 * As a meta-annotation it creates annotations of the application's own.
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
