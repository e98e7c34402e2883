package io.membership.sample;

import java.util.List;

import io.membership.bus.cache.CacheMeters;
import io.membership.channel.autoconfigure.TopicMeters;
import io.membership.discovery.actuate.ServiceMeters;
import io.membership.jobs.actuate.JobMeters;
import io.membership.spring.metrics.ClusterMeter;
import io.membership.spring.metrics.MeterDefinition;

/** The meters of the starter and of the optional modules that the sample includes. */
public final class AllMeters {

	private AllMeters() {
	}

	public static List<MeterDefinition> list() {
		List<List<MeterDefinition>> byModule = List.of(List.of(ClusterMeter.values()), TopicMeters.DEFINITIONS,
				ServiceMeters.DEFINITIONS, JobMeters.DEFINITIONS, CacheMeters.DEFINITIONS);
		return byModule.stream().flatMap(List::stream).toList();
	}

}
