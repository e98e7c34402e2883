package io.membership.internal.spi;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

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

	/** Returns a factory that appends a number to the name of each thread. */
	public static ThreadFactory factory(String name) {
		AtomicInteger count = new AtomicInteger();
		return (task) -> create(name + "-" + count.incrementAndGet(), task);
	}

}
