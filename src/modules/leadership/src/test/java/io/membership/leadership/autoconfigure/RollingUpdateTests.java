package io.membership.leadership.autoconfigure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.voter.GossipedVoters;
import io.membership.leadership.internal.voter.VoterRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Voters are replaced by others with new names and empty directories. */
@Tag("slow")
class RollingUpdateTests {

	private Applications applications;

	private int started;

	@BeforeEach
	void create(@TempDir Path directory) {
		this.applications = new Applications(directory);
	}

	@AfterEach
	void stop() {
		this.applications.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theGroupSurvivesThreeRounds(boolean surge) {
		startVoters(3);
		Object group = group();
		long token = awaitLeader(0);
		for (int round = 0; round < 3; round++) {
			// as without a readiness check: nothing waits until a new voter has a seat
			for (ConfigurableApplicationContext old : this.applications.running) {
				if (surge) {
					startVoter();
				}
				this.applications.stop(old);
				if (!surge) {
					startVoter();
				}
			}
			awaitSeats(3);
			token = awaitLeader(token);
			assertThat(group()).isEqualTo(group);
		}
	}

	@Test
	void theGroupSurvivesWhenAllOldVotersLeaveTogether() {
		startVoters(3);
		Object group = group();
		List<ConfigurableApplicationContext> old = List.copyOf(this.applications.running);
		for (int i = 0; i < 3; i++) {
			ConfigurableApplicationContext spare = startVoter();
			await("a spare").until(() -> spare.getBean(VoterRunner.class).problem().contains("spare"));
		}
		old.stream()
			.map((context) -> CompletableFuture.runAsync(() -> this.applications.stop(context),
					(task) -> new Thread(task).start()))
			.toList()
			.forEach(CompletableFuture::join);
		awaitSeats(3);
		awaitLeader(0);
		assertThat(group()).isEqualTo(group);
	}

	@Test
	void votersThatKeepTheirDirectoriesGetSeatsAgain() {
		startVoters(3);
		Object group = group();
		for (int i = 0; i < 3; i++) {
			ConfigurableApplicationContext old = this.applications.running.get(0);
			if (i == 1) {
				// this one does not learn of its removal
				old.getBean(VoterRunner.class).close();
			}
			this.applications.stop(old);
			await("its removal").until(() -> this.applications.running.get(0)
				.getBean(VoterRunner.class)
				.voter()
				.orElseThrow()
				.status()
				.voters()
				.size() == 2);
			this.applications.start("pod-" + i, Applications.VOTER);
			awaitSeats(3);
		}
		awaitLeader(0);
		assertThat(group()).isEqualTo(group);
	}

	@Test
	void tokensRiseInANewGroupWhileAMemberRemembersOne() throws IOException {
		String[] single = { Applications.VOTER, "membership.leadership.expect=1" };
		ConfigurableApplicationContext first = this.applications.start("first", single);
		awaitSeats(1);
		// as if the clock of this voter were a year ahead
		long ahead = System.currentTimeMillis() + 365L * 24 * 3600 * 1000;
		first.getBean(VoterConnection.class).send(new Command.Floor(ahead));
		ConfigurableApplicationContext client = this.applications.start("client");
		long token = awaitLeader(ahead);
		assertThat(client.getBean(VoterConnection.class).read(Consistency.CONSISTENT).lastNumber())
			.isGreaterThanOrEqualTo(token);
		Object group = group();
		this.applications.stop(first);
		this.applications.start("second", single);
		awaitLeader(token);
		assertThat(group()).isNotEqualTo(group);
	}

	private void startVoters(int count) {
		for (int i = 0; i < count; i++) {
			startVoter();
		}
		awaitSeats(count);
	}

	private ConfigurableApplicationContext startVoter() {
		return this.applications.start("pod-" + this.started++, Applications.VOTER);
	}

	private Object group() {
		return this.applications.running.get(0).getBean(GossipedVoters.class).group().orElseThrow().id();
	}

	private long awaitLeader(long previous) {
		return await("a leader with a higher token").until(this.applications::token, (token) -> token > previous);
	}

	private void awaitSeats(int count) {
		await("a seat for each voter").until(() -> {
			List<VoterRunner> voters = this.applications.running.stream()
				.map((context) -> context.getBean(VoterRunner.class))
				.toList();
			return voters.stream()
				.allMatch((runner) -> runner.problem().isEmpty()
						&& runner.voter().filter((voter) -> voter.status().voters().size() == count).isPresent());
		});
	}

}
