package io.membership.internal.netty;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** What the kernel and the garbage collector tell of an event loop that could not run. */
class PauseClockTests {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	@TempDir
	private Path root;

	@Test
	void theThrottledTimeIsReadFromEitherCgroupVersion() throws IOException {
		write("proc/self/cgroup", "4:memory:/app\n3:cpu,cpuacct:/app\n0::/app\n");
		write("sys/fs/cgroup/cpu,cpuacct/app/cpu.stat", "nr_periods 9\nnr_throttled 1\nthrottled_time 5000\n");
		PauseClock first = new PauseClock(this.root, 0);
		write("sys/fs/cgroup/cpu,cpuacct/app/cpu.stat", "nr_periods 9\nnr_throttled 2\nthrottled_time 700005000\n");
		assertThat(first.totalPausedNanos(SECOND)).isBetween(700_000_000L, SECOND);
		write("proc/self/cgroup", "0::/app\n");
		write("sys/fs/cgroup/app/cpu.stat", "usage_usec 7\nthrottled_usec 100\n");
		PauseClock second = new PauseClock(this.root, 0);
		write("sys/fs/cgroup/app/cpu.stat", "usage_usec 7\nthrottled_usec 800100\n");
		assertThat(second.totalPausedNanos(SECOND)).isBetween(800_000_000L, SECOND);
	}

	@Test
	void aContainerSeesItsCgroupAtTheRoot() throws IOException {
		write("proc/self/cgroup", "0::/kubepods/pod1\n");
		write("sys/fs/cgroup/cpu.stat", "throttled_usec 0\n");
		PauseClock held = new PauseClock(this.root, 0);
		write("sys/fs/cgroup/cpu.stat", "throttled_usec 900000\n");
		assertThat(held.totalPausedNanos(SECOND)).isBetween(900_000_000L, SECOND);
	}

	@Test
	void cpuWaitTimeCountsUpToTheElapsedTime() throws IOException {
		write("proc/thread-self/schedstat", "100 200 3\n");
		PauseClock held = new PauseClock(this.root, 0);
		write("proc/thread-self/schedstat", "100 600000200 9\n");
		assertThat(held.totalPausedNanos(SECOND)).isBetween(600_000_000L, SECOND);
		write("proc/thread-self/schedstat", "100 90000000200 9\n");
		assertThat(held.totalPausedNanos(2 * SECOND)).isBetween(SECOND, 2 * SECOND);
	}

	@Test
	void missingAndMalformedFilesAreHarmless() throws IOException {
		assertThat(new PauseClock(this.root, 0).totalPausedNanos(SECOND)).isLessThan(SECOND);
		write("proc/self/cgroup", "what\n0::/\n1:cpu:/\n");
		write("sys/fs/cgroup/cpu.stat", "throttled_usec many\n");
		write("proc/thread-self/schedstat", "1");
		assertThat(new PauseClock(this.root, 0).totalPausedNanos(SECOND)).isLessThan(SECOND);
	}

	@Test
	void theTotalForAThreadOfThisProcessNeverDecreases() {
		long before = PauseClock.currentThreadPausedNanos();
		assertThat(before).isNotNegative();
		assertThat(PauseClock.currentThreadPausedNanos()).isGreaterThanOrEqualTo(before);
	}

	private void write(String file, String text) throws IOException {
		Path path = this.root.resolve(file);
		Files.createDirectories(path.getParent());
		Files.writeString(path, text);
	}

}
