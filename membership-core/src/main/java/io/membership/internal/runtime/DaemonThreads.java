package io.membership.internal.runtime;

/** Creates threads that do not keep the JVM alive. */
public final class DaemonThreads {

	private DaemonThreads() {
	}

	/** Returns a thread that is not started yet. */
	public static Thread create(String name, Runnable task) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

}
