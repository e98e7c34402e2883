package io.membership.benchmarks.peers;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The resources that one or more JVMs have used, including their terminated threads.
 *
 * @param cpuNanos user and system time, without that of the JIT compilers
 * @param compilerNanos the CPU time of the JIT compilers
 * @param allocatedBytes the bytes allocated on the heap
 * @param suspicions the suspicions that their members have started
 */
record Usage(long cpuNanos, long compilerNanos, long allocatedBytes, long suspicions) {

	static Usage ofThisProcess(long suspicions) throws IOException, JMException {
		long compilers = readCompilerNanos();
		return new Usage(attribute(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME, "ProcessCpuTime") - compilers,
				compilers, attribute(ManagementFactory.THREAD_MXBEAN_NAME, "TotalThreadAllocatedBytes"), suspicions);
	}

	static Usage parse(String line) {
		String[] fields = line.split(" ", -1);
		return new Usage(Long.parseLong(fields[0]), Long.parseLong(fields[1]), Long.parseLong(fields[2]),
				Long.parseLong(fields[3]));
	}

	String toLine() {
		return this.cpuNanos + " " + this.compilerNanos + " " + this.allocatedBytes + " " + this.suspicions;
	}

	Usage plus(Usage other) {
		return new Usage(this.cpuNanos + other.cpuNanos, this.compilerNanos + other.compilerNanos,
				this.allocatedBytes + other.allocatedBytes, this.suspicions + other.suspicions);
	}

	Usage since(Usage before) {
		return plus(new Usage(-before.cpuNanos, -before.compilerNanos, -before.allocatedBytes, -before.suspicions));
	}

	double compilerPercent() {
		return 100.0 * this.compilerNanos / (this.cpuNanos + this.compilerNanos);
	}

	private static long attribute(String bean, String name) throws JMException {
		return (Long) ManagementFactory.getPlatformMBeanServer().getAttribute(new ObjectName(bean), name);
	}

	/** Requires {@code -XX:-UseDynamicNumberOfCompilerThreads}. */
	private static long readCompilerNanos() throws IOException {
		long nanos = 0;
		try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
			for (Path thread : threads) {
				if (isCompiler(thread)) {
					nanos += Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]);
				}
			}
		}
		return nanos;
	}

	private static boolean isCompiler(Path thread) {
		try {
			return Files.readString(thread.resolve("comm")).contains(" CompilerThre");
		}
		catch (IOException ex) {
			// the thread has terminated
			return false;
		}
	}

}
