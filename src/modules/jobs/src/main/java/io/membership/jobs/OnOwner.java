package io.membership.jobs;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Restricts a scheduled method to the member that owns a key; on other members, calls do
 * nothing. The owner is chosen among the members that have a method with this key and the
 * same {@code membership.jobs.scope}, which defaults to the application's name. Use it
 * for scheduled methods that only one instance of an application should run:
 * <pre class="code">
 * &#64;OnOwner("billing") &#64;Scheduled(cron = "0 0 2 * * *") void bill()
 * </pre> The method must return {@code void}, and neither it nor its class may be final.
 * It must not be private or static. Each of its {@code @Scheduled} annotations must have
 * a cron expression, a fixed rate, or a fixed delay. Startup fails for any other method,
 * and for one that is also a listener or a lifecycle callback, or has {@code @Retryable}.
 * Only members on which the method is scheduled can own its key.
 * <p>
 * An execution that no member could start, for example during startup or a failover, runs
 * late unless {@link #skipIfMissed()} is set. Direct calls are never deferred. The job
 * does not move while a call is running, and a shutdown waits for the call. During a
 * network partition, each side runs the job, unless {@code membership.quorum.size} is
 * set. If the member loses that quorum, the call is interrupted. Without that setting,
 * executions can also overlap after a long pause. If work must never happen twice, guard
 * it with a row lock or a unique key in the transaction that stores its result. With
 * {@code membership.enabled=false}, the annotation has no effect.
 * <p>
 * A Kotlin {@code suspend} function is guarded until its coroutine ends, and is canceled
 * instead of interrupted.
 * <p>
 * Can also be used as a meta-annotation.
 *
 * @since 0.1.0
 */
@Documented
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
public @interface OnOwner {

	/**
	 * The key, such as the name of the job; may contain placeholders. Methods with
	 * different keys can run on different members.
	 * @return the key, the same on all members
	 */
	String value();

	/**
	 * Whether to skip an execution that no member could start on time, for example during
	 * startup or a failover. By default, it runs late.
	 * @return {@code true} to wait for the next trigger instead
	 */
	boolean skipIfMissed() default false;

}
