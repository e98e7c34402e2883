package io.membership.spring.internal.spi;

import org.springframework.context.SmartLifecycle;

/**
 * The phases of the lifecycles of all modules. Spring starts them from top to bottom and
 * stops them from bottom to top. The numbers must not change, because applications place
 * their own beans among them.
 */
public final class LifecyclePhases {

	/** Above the connection pools that a seed provider may need, which are in phase 0. */
	private static final int BASE = SmartLifecycle.DEFAULT_PHASE / 4;

	/** Stops last, because some events are delivered until the member has stopped. */
	public static final int RUNNING_LISTENERS = BASE - 1;

	/** The member itself, which all later phases can use. */
	public static final int TRANSPORT = BASE;

	/** The catalog, the coordination, remote events and the agent need the member. */
	public static final int MODULES = BASE + 1;

	/** The detector of missed evictions and a test's other members need the modules. */
	public static final int AFTER_MODULES = BASE + 2;

	/** The member leaves when its work is done, while the modules are still running. */
	public static final int LEAVE_COMPLETION = BASE + 16;

	/** Listeners and tasks that have outlasted the executors can still use the member. */
	public static final int PENDING_WORK = BASE + 32;

	// Spring's executors and schedulers: DEFAULT_PHASE / 2

	/** The channels that the application has opened by now have their state. */
	public static final int BEFORE_WEB_SERVER = SmartLifecycle.DEFAULT_PHASE - 2049;

	// Spring Boot's web servers: DEFAULT_PHASE - 2048

	// Their graceful shutdown: DEFAULT_PHASE - 1024

	/** An application is registered only while its web server accepts requests. */
	public static final int SERVICE_REGISTRATION = SmartLifecycle.DEFAULT_PHASE - 1;

	/** Jobs are interrupted as soon as the wait in {@link #JOB_GUARD} has timed out. */
	public static final int JOB_INTERRUPT = SmartLifecycle.DEFAULT_PHASE - 1;

	/** Stops first, so that the other members send no new work during the shutdown. */
	public static final int LEAVE_ANNOUNCEMENT = SmartLifecycle.DEFAULT_PHASE;

	/** Stops first, so that running jobs can finish while all they use is available. */
	public static final int JOB_GUARD = SmartLifecycle.DEFAULT_PHASE;

	private LifecyclePhases() {
	}

}
