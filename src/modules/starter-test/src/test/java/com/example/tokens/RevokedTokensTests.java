package com.example.tokens;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("ci")
@MembershipTest(instances = 2)
class RevokedTokensTests {

	@Test
	void aRevocationReachesEveryInstance(@Autowired RevokedTokens tokens, @Autowired TestCluster cluster) {
		AtomicBoolean closed = new AtomicBoolean();
		cluster.member("instance-1").getBean(OpenStreams.class).opened("t-17", () -> closed.set(true));
		tokens.revoke("t-17", "ann", Duration.ofMinutes(10));
		await().untilTrue(closed);

		cluster.member("instance-2").crash();
		cluster.member("instance-2").restart();
		assertThat(cluster.member("instance-2").getBean(RevokedTokens.class).isRevoked("t-17")).isTrue();
	}

}
