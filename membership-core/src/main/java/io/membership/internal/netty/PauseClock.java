package io.membership.internal.netty;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.netty.util.concurrent.FastThreadLocal;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long an event loop was prevented from running by garbage collection, by
 * its container's CPU limit (cgroup v1 and v2), and by other threads. Reads a few small
 * Linux pseudo-files; where they are missing, only garbage collection counts. Confined to
 * the event loop.
 */
final class PauseClock {

	/** Members that share a loop share one reading of the files. */
	private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final FastThreadLocal<PauseClock> OF_THREAD = new FastThreadLocal<>() {

		@Override
		protected PauseClock initialValue() {
			return new PauseClock(Path.of("/"), System.nanoTime());
		}

	};

	private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans()
		.stream()
		// concurrent collector cycles do not pause the application
		.filter((collector) -> !collector.getName().endsWith("Cycles"))
		.toList();

	private final @Nullable Path cpuStat;

	private final Path schedStat;

	private long readAt;

	private long collected;

	private long throttled;

	private long waited;

	private long total;

	/**
	 * Starts to count.
	 * @param root the root of the file system
	 * @param now the time
	 */
	PauseClock(Path root, long now) {
		this.cpuStat = cpuStat(root);
		this.schedStat = root.resolve("proc/thread-self/schedstat");
		this.readAt = now;
		this.collected = collected();
		this.throttled = throttled();
		this.waited = waited();
	}

	static long ofThisThread() {
		return OF_THREAD.get().total(System.nanoTime());
	}

	long total(long now) {
		long elapsed = now - this.readAt;
		if (elapsed >= FRESH_NANOS) {
			long collectedNow = collected();
			long throttledNow = throttled();
			long waitedNow = waited();
			// the causes overlap, and the kernel counts a throttled group once for each
			// CPU
			long held = Math.max(collectedNow - this.collected,
					Math.max(throttledNow - this.throttled, waitedNow - this.waited));
			this.total += Math.max(0, Math.min(held, elapsed));
			this.collected = collectedNow;
			this.throttled = throttledNow;
			this.waited = waitedNow;
			this.readAt = now;
		}
		return this.total;
	}

	private long collected() {
		long millis = 0;
		for (GarbageCollectorMXBean collector : this.collectors) {
			millis += Math.max(0, collector.getCollectionTime());
		}
		return TimeUnit.MILLISECONDS.toNanos(millis);
	}

	private long throttled() {
		for (String line : read(this.cpuStat).lines().toList()) {
			if (line.startsWith("throttled_usec ")) {
				return TimeUnit.MICROSECONDS.toNanos(number(line, 1));
			}
			if (line.startsWith("throttled_time ")) {
				return number(line, 1);
			}
		}
		return 0;
	}

	/** The second number is the time that the thread was runnable but not running. */
	private long waited() {
		return number(read(this.schedStat), 1);
	}

	private static long number(String line, int index) {
		String[] parts = line.trim().split(" ", -1);
		try {
			return (parts.length > index) ? Long.parseLong(parts[index]) : 0;
		}
		catch (NumberFormatException ex) {
			return 0;
		}
	}

	private static String read(@Nullable Path file) {
		try {
			return (file != null) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
		}
		catch (IOException | SecurityException ex) {
			return "";
		}
	}

	/**
	 * Finds the statistics of this process's group, which a container sees at the top.
	 */
	private static @Nullable Path cpuStat(Path root) {
		Path groups = root.resolve("sys/fs/cgroup");
		for (String line : read(root.resolve("proc/self/cgroup")).lines().toList()) {
			String[] parts = line.split(":", 3);
			if (parts.length < 3) {
				continue;
			}
			boolean cgroupV2 = parts[1].isEmpty();
			if (!cgroupV2 && !List.of(parts[1].split(",", -1)).contains("cpu")) {
				continue;
			}
			Path mount = cgroupV2 ? groups : groups.resolve(parts[1]);
			for (Path group : List.of(mount.resolve(parts[2].substring(1)), mount)) {
				Path file = group.resolve("cpu.stat");
				if (read(file).contains("throttled")) {
					return file;
				}
			}
		}
		return null;
	}

}
