package io.membership.leadership.internal.ratis;

import java.io.IOException;
import java.util.List;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

class RatisVoterTests {

	@Test
	@Tag("ci")
	void aNewConnectionIsNotReplacedBeforeItCanCarryAVote() throws IOException {
		RaftGroupId group = RaftGroupId.emptyGroupId();
		RaftServer server = mock(RETURNS_DEEP_STUBS);
		given(server.getDivision(group).getRaftConf().getCurrentPeers())
			.willReturn(RatisEngine.toRaftPeers(List.of("distant")));
		RatisVoter voter = new RatisVoter(server, group, mock());
		voter.reconnect();
		voter.reconnect();
		then(server.getServerRpc()).should().handleException(any(), any(), eq(true));
	}

}
