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

	private static final Path CONTROLLER = Path.of("/sys/fs/cgroup/cpu");

	private static final String MEMBERS = "cgroup.procs";

	private final Path group = CONTROLLER.resolve("membership-test-" + ProcessHandle.current().pid());

	private final List<TestProcess> processes = new ArrayList<>();

	private @Nullable TestProcess burner;

	/**
	 * Creates the group.
	 * @param quota its CPU time per period of 100 ms
	 */
	public ProcessorQuota(Duration quota) {
		assumeTrue(Files.isWritable(CONTROLLER.resolve(MEMBERS)), "the cgroup v1 CPU controller is not writable");
		try {
			Files.createDirectory(this.group);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		write(this.group.resolve("cpu.cfs_period_us"), 100_000);
		write(this.group.resolve("cpu.cfs_quota_us"), quota.toNanos() / 1000);
	}

	/** Adds a process. */
	public void add(TestProcess process) {
		this.processes.add(process);
		write(this.group.resolve(MEMBERS), process.pid());
	}

	/**
	 * Starts a program in the group that takes all the time it gets.
	 * @param host the host on which it runs
	 */
	public void burn(VirtualHost host) {
		TestProcess started = host.start(Path.of("/dev/null"), List.of("sh", "-c", "while :; do :; done"));
		this.burner = started;
		write(this.group.resolve(MEMBERS), started.pid());
	}

	/**
	 * Returns how often the group has used up its quota.
	 * @return the number of throttled periods
	 */
	public long shortages() {
		String name = "nr_throttled ";
		try (Stream<String> lines = Files.lines(this.group.resolve("cpu.stat"))) {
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
		this.processes.forEach((process) -> write(CONTROLLER.resolve(MEMBERS), process.pid()));
		if (this.burner != null) {
			this.burner.close();
		}
		try {
			Files.delete(this.group);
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
