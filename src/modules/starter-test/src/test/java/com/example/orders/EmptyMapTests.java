package com.example.orders;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;
import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("ci")
@MembershipTest(instances = 1)
class EmptyMapTests {

	@Autowired
	private TestCluster cluster;

	@BeforeEach
	void emptyTheMap(@Autowired ReplicatedMaps maps) {
		flags(maps).asMap().keySet().forEach(flags(maps)::remove);
		await().until(() -> flagsOf("instance-1").asMap().isEmpty());
	}

	@RepeatedTest(2)
	void aFlagReachesTheApplication(@Autowired ReplicatedMaps maps) {
		assertThat(flags(maps).get("dark-mode")).isNull();
		flagsOf("instance-1").put("dark-mode", true);
		await().until(() -> flags(maps).get("dark-mode") != null);
	}

	private ReplicatedMap<Boolean> flagsOf(String instance) {
		return flags(this.cluster.member(instance).getBean(ReplicatedMaps.class));
	}

	private static ReplicatedMap<Boolean> flags(ReplicatedMaps maps) {
		return maps.create("flags", Boolean.class);
	}

}
