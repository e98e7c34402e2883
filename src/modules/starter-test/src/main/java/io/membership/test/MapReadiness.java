package io.membership.test;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.channel.internal.map.DefaultReplicatedMaps;

import org.springframework.context.ApplicationContext;

/**
 * Asserts that all copies of each replicated map are equal, which takes a moment after a
 * partition has healed. Requires the optional channels module.
 */
final class MapReadiness {

	private MapReadiness() {
	}

	static void require(List<? extends ApplicationContext> applications) {
		Map<String, byte[]> first = new HashMap<>();
		applications.stream()
			.flatMap((context) -> context.getBeansOfType(DefaultReplicatedMaps.class, false, false).values().stream())
			.forEach((maps) -> maps.digests().forEach((name, digest) -> {
				if (!Arrays.equals(digest, first.computeIfAbsent(name, (key) -> digest))) {
					throw new AssertionError("The instances have different entries in map '" + name + "'");
				}
			}));
	}

}
