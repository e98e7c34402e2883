package io.membership.leadership.internal.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class RatisVoterTests {

	@Test
	void aRemovalThatRatisReportsAfterTheStopIsNotMistakenForAFault() {
		CompletableFuture<Boolean> removed = new CompletableFuture<>();
		RatisVoter voter = new RatisVoter(mock(RaftServer.class), RaftGroupId.randomId(), removed);
		removed.completeOnTimeout(true, 300, TimeUnit.MILLISECONDS);
		assertThat(voter.wasRemoved()).isTrue();
	}

}
