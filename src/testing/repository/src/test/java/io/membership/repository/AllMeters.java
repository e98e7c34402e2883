package io.membership.repository;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.bus.internal.cache.CacheMeters;
import io.membership.channel.internal.metrics.StateMeters;
import io.membership.channel.internal.metrics.TopicMeters;
import io.membership.discovery.internal.actuate.ServiceMeters;
import io.membership.jobs.internal.actuate.JobMeters;
import io.membership.spring.internal.metrics.ClusterMeters;
import io.membership.spring.internal.spi.MeterDefinition;

/** The meters of the starter and of the optional modules . */
public final class AllMeters {

	private AllMeters() {
	}

	public static List<MeterDefinition> list() {
		return byModule().values().stream().flatMap(List::stream).toList();
	}

	static Map<String, List<MeterDefinition>> byModule() {
		Map<String, List<MeterDefinition>> meters = new LinkedHashMap<>();
		meters.put("Starter", ClusterMeters.DEFINITIONS);
		meters.put("Channels", TopicMeters.DEFINITIONS);
		meters.put("Replicated maps and state channels", StateMeters.DEFINITIONS);
		meters.put("Service discovery", ServiceMeters.DEFINITIONS);
		meters.put("Jobs", JobMeters.DEFINITIONS);
		meters.put("Cache eviction", CacheMeters.DEFINITIONS);
		return meters;
	}

}
