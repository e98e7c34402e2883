package io.membership.leadership.internal.ratis;

import java.io.IOException;
import java.nio.file.Path;

import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A voter without processor time misses the heartbeats of the leader and stands for
 * election, again and again.
 */
class StarvedVoterTests {

	private static final int TIMES = Integer.getInteger("leadership.starved", 3);

	private static final Logger logger = LoggerFactory.getLogger(StarvedVoterTests.class);

	@TempDir
	Path directory;

	@Test
	@Tag("ci")
	void aStarvedVoterCannotUnseatTheLeader() throws IOException {
		assertThat(unseated(true)).isZero();
	}

	/** So the other test can fail. */
	@Test
	@Tag("slow")
	void withoutAPreVoteItUnseatsTheLeader() throws IOException {
		assertThat(unseated(false)).isPositive();
	}

	/**
	 * Returns how often the leader has lost its office, which always begins a new term.
	 */
	private int unseated(boolean preVote) throws IOException {
		try (Voters voters = new Voters(this.directory, 3, null,
				(properties) -> RaftServerConfigKeys.LeaderElection.setPreVote(properties, preVote));
				ConsensusClient client = voters.connect()) {
			voters.startAll();
			int unseated = 0;
			for (int i = 0; i < TIMES; i++) {
				String leader = voters.leader();
				client.submit(CommandCodec.encode(new Command.Tick()));
				ConsensusVoter healthy = voters.get(leader);
				String starved = voters.group()
					.voters()
					.stream()
					.filter((id) -> !id.equals(leader))
					.findFirst()
					.orElseThrow();
				await("a heartbeat").until(() -> leader.equals(voters.get(starved).status().leader()));
				long term = healthy.status().term();
				voters.port(starved).deaf(true);
				await("the voter to stand for election")
					.until(() -> voters.get(starved).status().leader() == null || healthy.status().term() > term);
				voters.port(starved).deaf(false);
				await("the voter to know a leader").until(() -> voters.get(starved).status().leader() != null);
				unseated += (healthy.status().term() > term) ? 1 : 0;
			}
			logger.info("With pre-vote: {}. Voters starved: {}, leaders unseated: {}", preVote, TIMES, unseated);
			return unseated;
		}
	}

}
