package io.membership.benchmarks.peers;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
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

	/** The CPU time in microseconds. The JDK reports it only in steps of 10 ms. */
	@SuppressWarnings("restricted")
	private static final MethodHandle CLOCK = Linker.nativeLinker()
		.downcallHandle(Linker.nativeLinker().defaultLookup().findOrThrow("clock"),
				FunctionDescriptor.of(ValueLayout.JAVA_LONG));

	static Usage ofThisProcess(long suspicions) throws IOException, JMException {
		long compilers = readCompilerNanos();
		return new Usage(readProcessNanos() - compilers, compilers, readAllocatedBytes(), suspicions);
	}

	static long readAllocatedBytes() throws JMException {
		return (Long) ManagementFactory.getPlatformMBeanServer()
			.getAttribute(new ObjectName(ManagementFactory.THREAD_MXBEAN_NAME), "TotalThreadAllocatedBytes");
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

	private static long readProcessNanos() {
		try {
			return 1000 * (long) CLOCK.invokeExact();
		}
		catch (Throwable ex) {
			throw new IllegalStateException("Cannot read the CPU time", ex);
		}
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
