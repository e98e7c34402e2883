package com.example.flags;

import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("ci")
@MembershipTest(instances = 2)
class FeatureFlagsTests {

	@Test
	void aFlagReachesEveryInstance(@Autowired FeatureFlags flags, @Autowired TestCluster cluster) {
		flags.set("dark-mode", new FeatureFlags.Flag(true, "ann"));
		await().until(() -> cluster.member("instance-1").getBean(FeatureFlags.class).isEnabled("dark-mode"));

		cluster.member("instance-2").crash();
		cluster.member("instance-2").restart();
		assertThat(cluster.member("instance-2").getBean(FeatureFlags.class).isEnabled("dark-mode")).isTrue();
	}

}
