package io.membership.leadership.internal.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class AddresseeCheckTests {

	@TempDir
	Path directory;

	@Test
	void aVoterDoesNotAnswerAClientInPlaceOfAnother() throws IOException {
		try (Voters voters = new Voters(this.directory, 1)) {
			assertThatOnlyTheAddresseeAnswers(voters);
		}
	}

	static void assertThatOnlyTheAddresseeAnswers(Voters voters) throws IOException {
		voters.startAll();
		voters.misdirect("other", voters.leader());
		try (ConsensusClient right = voters.connect();
				ConsensusClient wrong = voters.connect(new VoterGroup(voters.group().id(), List.of("other")))) {
			await("an answer").ignoreExceptionsInstanceOf(IOException.class)
				.until(() -> right.read(new byte[0], Consistency.STALE).length > 0);
			assertThatIOException().isThrownBy(() -> wrong.read(new byte[0], Consistency.STALE));
		}
	}

	@Test
	@Tag("ci")
	void aVoterAtTheAddressOfAnotherDoesNotCountTwice() throws IOException {
		try (Voters voters = new Voters(this.directory, 5)) {
			List<String> running = voters.group().voters().subList(0, 3);
			for (String voter : running) {
				voters.start(voter, voters.group(), true);
			}
			String leader = voters.leader();
			List<String> followers = running.stream().filter((voter) -> !voter.equals(leader)).toList();
			voters.misdirect(voters.group().voters().get(3), followers.get(0));
			await("the follower").until(() -> voters.get(followers.get(0)).awaitCaughtUp());
			voters.stop(followers.get(1));
			await("two of five voters to lose the lead").until(
					() -> !voters.get(leader).status().leading() && !voters.get(followers.get(0)).status().leading());
		}
	}

	@Test
	@Tag("ci")
	void aVoterDoesNotInstallTheSnapshotForAnother() throws IOException {
		try (Voters voters = new Voters(this.directory, 1)) {
			voters.startAll();
			String first = voters.leader();
			try (ConsensusClient client = voters.connect()) {
				await("an entry").ignoreExceptionsInstanceOf(IOException.class)
					.until(() -> client.submit(CommandCodec.encode(new Command.Tick())).length > 0);
			}
			// a voter takes a snapshot when it stops
			voters.stop(first);
			voters.restart(first);
			voters.start("bystander", new VoterGroup(voters.group().id(), List.of()), true);
			voters.misdirect("new", "bystander");
			assertThatIOException().isThrownBy(() -> voters.get(voters.leader()).changeVoters(List.of(first, "new")));
			assertThat(voters.get("bystander").status().lastAppliedIndex()).isNegative();
		}
	}

}
