package io.membership.benchmarks.application;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A web application with actuator endpoints and nothing else. When it has started, it
 * prints what the start has cost.
 */
@SpringBootApplication
public class BenchmarkApplication {

	/**
	 * Starts the application.
	 * @param args properties
	 */
	public static void main(String[] args) {
		ConfigurableApplicationContext context = SpringApplication.run(BenchmarkApplication.class, args);
		long started = ManagementFactory.getRuntimeMXBean().getUptime();
		long cpu = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
		// includes threads that have ended
		long allocated = ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getTotalThreadAllocatedBytes();
		System.out.println("started port=" + context.getEnvironment().getProperty("local.server.port") + " started_ms="
				+ started + " cpu_ms=" + TimeUnit.NANOSECONDS.toMillis(cpu) + " allocated_kb=" + allocated / 1024
				+ " classes=" + ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount());
	}

}
