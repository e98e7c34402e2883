package io.membership.sample;

import java.lang.management.ManagementFactory;

import io.membership.spring.OnQuery;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;
import org.springframework.util.unit.DataSize;

/** Answers the {@code load} query, which any member or its console can send. */
@Component
@ConditionalOnProperty(name = "membership.protocol", havingValue = "serf", matchIfMissing = true)
class LoadQueryHandler {

	@OnQuery("load")
	Load currentLoad() {
		double average = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
		long usedBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
		return new Load(Runtime.getRuntime().availableProcessors(), Math.round(average * 100) / 100.0,
				DataSize.ofBytes(usedBytes).toMegabytes());
	}

	/** The response, which is sent as JSON. */
	record Load(int processors, double average, long usedMegabytes) {

	}

}
