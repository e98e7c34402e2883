package io.membership.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A group of processes that share a quota of processor time, as the containers of a pod
 * do.
 */
public final class ProcessorQuota implements AutoCloseable {

	private static final Path CPU_CGROUP_ROOT = Path.of("/sys/fs/cgroup/cpu");

	private static final String PROCESS_LIST_FILE = "cgroup.procs";

	private final Path cgroup = CPU_CGROUP_ROOT.resolve("membership-test-" + ProcessHandle.current().pid());

	private final List<TestProcess> processes = new ArrayList<>();

	private @Nullable TestProcess busyLoopProcess;

	/**
	 * Creates the group.
	 * @param quota its CPU time per period of 100 ms
	 */
	public ProcessorQuota(Duration quota) {
		assumeTrue(Files.isWritable(CPU_CGROUP_ROOT.resolve(PROCESS_LIST_FILE)),
				"the cgroup v1 CPU controller is not writable");
		try {
			Files.createDirectory(this.cgroup);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		write(this.cgroup.resolve("cpu.cfs_period_us"), 100_000);
		write(this.cgroup.resolve("cpu.cfs_quota_us"), quota.toNanos() / 1000);
	}

	/** Adds a process. */
	public void add(TestProcess process) {
		this.processes.add(process);
		write(this.cgroup.resolve(PROCESS_LIST_FILE), process.pid());
	}

	/**
	 * Starts a program in the group that takes all the time it gets.
	 * @param host the host on which it runs
	 */
	public void startBusyLoop(VirtualHost host) {
		TestProcess started = host.start(Path.of("/dev/null"), List.of("sh", "-c", "while :; do :; done"));
		this.busyLoopProcess = started;
		write(this.cgroup.resolve(PROCESS_LIST_FILE), started.pid());
	}

	/**
	 * Returns how often the group has used up its quota.
	 * @return the number of throttled periods
	 */
	public long throttledPeriods() {
		String name = "nr_throttled ";
		try (Stream<String> lines = Files.lines(this.cgroup.resolve("cpu.stat"))) {
			return lines.filter((line) -> line.startsWith(name))
				.mapToLong((line) -> Long.parseLong(line.substring(name.length())))
				.sum();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Frees the processes and removes the group. */
	@Override
	public void close() {
		this.processes.forEach((process) -> write(CPU_CGROUP_ROOT.resolve(PROCESS_LIST_FILE), process.pid()));
		if (this.busyLoopProcess != null) {
			this.busyLoopProcess.close();
		}
		try {
			Files.delete(this.cgroup);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void write(Path file, long value) {
		try {
			Files.writeString(file, Long.toString(value));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
