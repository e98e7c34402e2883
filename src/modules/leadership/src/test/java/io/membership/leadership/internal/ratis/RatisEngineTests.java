package io.membership.leadership.internal.ratis;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.table.Answer;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import io.membership.leadership.internal.table.Lock;
import io.membership.leadership.internal.table.LockTable;
import io.membership.leadership.internal.table.TableCodec;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Voters in one JVM. Ratis waits three seconds whenever it closes a channel between two.
 */
class RatisEngineTests {

	@TempDir
	Path directory;

	@Test
	@Tag("slow")
	void locksSurviveTheLossOfTheLeaderAndARestartOfAll() throws IOException {
		try (Voters voters = new Voters(this.directory, 3)) {
			voters.startAll();
			long token;
			try (ConsensusClient client = voters.connect()) {
				token = takeForLong(voters, client);
				String first = voters.leader();
				voters.stop(first);
				voters.leader();
				assertThat(send(client, new Command.Acquire(open(client, "two"), "reports")).status())
					.isEqualTo(Answer.Status.TAKEN);
				assertThat(read(client, Consistency.CONSISTENT).locks()).extracting(Lock::token).containsExactly(token);
				voters.restart(first);
			}
			for (String voter : voters.group().voters()) {
				voters.stop(voter);
			}
			for (String voter : voters.group().voters()) {
				voters.restart(voter);
			}
			try (ConsensusClient client = voters.connect()) {
				await("the state").until(() -> read(client, Consistency.STALE).locks().size() == 1);
				voters.leader();
				assertThat(read(client, Consistency.LEASED).locks()).extracting(Lock::token).containsExactly(token);
			}
		}
	}

	@Test
	@Tag("ci")
	void afterTheLossOfTheLeadingVoterARoleIsKeptAndThenMovesWithAHigherToken() throws IOException {
		try (Voters voters = new Voters(this.directory, 3); ConsensusClient client = voters.connect()) {
			voters.startAll();
			Duration lease = Duration.ofMinutes(10);
			sendUntilAnswered(client, new Command.Tick());
			voters.skip(lease.multipliedBy(2));
			long holder = sendUntilAnswered(client, new Command.Open("one", lease.toMillis(), 0)).value();
			Answer first = sendUntilAnswered(client, new Command.Acquire(holder, "reports"));
			assertThat(first.status()).isEqualTo(Answer.Status.DONE);

			// unlike a member that shuts down, this does not transfer the lead
			voters.stop(voters.leader());
			assertThat(sendUntilAnswered(client, new Command.Renew(holder)).status()).isEqualTo(Answer.Status.DONE);
			long rival = sendUntilAnswered(client, new Command.Open("two", lease.toMillis(), 0)).value();
			Command takeOver = new Command.Acquire(rival, "reports");
			assertThat(sendUntilAnswered(client, takeOver).status()).isEqualTo(Answer.Status.TAKEN);

			// only the rival renews its lease
			voters.skip(lease.multipliedBy(2).plusMinutes(6));
			sendUntilAnswered(client, new Command.Renew(rival));
			voters.skip(lease.multipliedBy(2).plusMinutes(12));
			assertThat(sendUntilAnswered(client, takeOver).value()).as("the next token").isGreaterThan(first.value());
		}
	}

	@Test
	@Tag("slow")
	void withoutAMajorityOnlyStaleReadsAreAnswered() throws IOException {
		try (Voters voters = new Voters(this.directory, 3)) {
			voters.startAll();
			try (ConsensusClient client = voters.connect()) {
				long session = open(client, "one");
				String leader = voters.leader();
				voters.group().voters().stream().filter((voter) -> !voter.equals(leader)).forEach(voters::stop);
				assertThat(read(client, Consistency.STALE).sessions()).hasSize(1);
				// until its lease ends, the leader may answer without asking the others
				await("the end of the lease").untilAsserted(
						() -> assertThatIOException().isThrownBy(() -> read(client, Consistency.CONSISTENT)));
				assertThatIOException().isThrownBy(() -> send(client, new Command.Renew(session)));
			}
		}
	}

	@Test
	@Tag("slow")
	void anotherVoterCanLeadAndReplaceOne() throws IOException {
		try (Voters voters = new Voters(this.directory, 3)) {
			voters.startAll();
			String first = voters.leader();
			List<String> members = new ArrayList<>(voters.group().voters());
			members.remove(first);
			String second = members.get(0);
			try (ConsensusClient client = voters.connect()) {
				open(client, "one");
				voters.get(first).transferLead(List.of(second), Duration.ofSeconds(20));
				await("the new leader").until(() -> voters.get(second).status().leading());
				voters.stop(first);
				String added = "new";
				voters.start(added, new VoterGroup(voters.group().id(), List.of()), true);
				voters.stop(added);
				voters.start(added, new VoterGroup(voters.group().id(), List.of()), true);
				members.add(added);
				voters.get(second).changeVoters(members);
				await("the state of the new voter").until(() -> voters.get(added).status().voters().contains(added));
				assertThat(read(client, Consistency.CONSISTENT).sessions()).hasSize(1);
			}
		}
	}

	@Test
	@Tag("slow")
	void votersReconnectAndStillAgree() throws IOException {
		try (Voters voters = new Voters(this.directory, 3)) {
			voters.startAll();
			try (ConsensusClient client = voters.connect()) {
				for (String voter : voters.group().voters()) {
					voters.get(voter).reconnect();
					assertThat(open(client, voter)).isPositive();
				}
			}
		}
	}

	@Test
	@Tag("ci")
	void aVoterWhoseFilesAreGoneDoesNotStartEmpty() throws IOException {
		try (Voters voters = new Voters(this.directory, 1)) {
			voters.startAll();
			String voter = voters.leader();
			voters.stop(voter);
			Path log = voters.storage(voter).resolve(voters.group().id().toString());
			Files.move(log, this.directory.resolve("elsewhere"));
			assertThatIOException().isThrownBy(() -> voters.restart(voter))
				.withMessageContaining("The log of this voter is missing");
		}
	}

	@Test
	@Tag("slow")
	void aSnapshotReplacesTheLogAndIsRefusedIfItIsCorrupt() throws IOException {
		try (Voters voters = new Voters(this.directory, 1, null,
				(properties) -> RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 10))) {
			voters.startAll();
			String voter = voters.leader();
			Path snapshots = voters.storage(voter).resolve(voters.group().id().toString()).resolve("sm");
			try (ConsensusClient client = voters.connect()) {
				for (int i = 0; i < 30; i++) {
					open(client, "one");
				}
				await("a snapshot").until(() -> {
					try (Stream<Path> files = Files.list(snapshots)) {
						return files.anyMatch((file) -> file.toString().endsWith(".md5"));
					}
				});
				voters.stop(voter);
				voters.restart(voter);
				voters.leader();
				assertThat(read(client, Consistency.CONSISTENT).sessions()).hasSize(30);
			}
			voters.stop(voter);
			try (DirectoryStream<Path> files = Files.newDirectoryStream(snapshots, "snapshot.*_*")) {
				for (Path file : files) {
					if (!file.toString().endsWith(".md5")) {
						Files.write(file, new byte[1], StandardOpenOption.APPEND);
					}
				}
			}
			assertThatException().isThrownBy(() -> voters.restart(voter)).withStackTraceContaining("MD5");
		}
	}

	@Test
	@Tag("ci")
	void aVoterThatJoinsInstallsTheSnapshotAndRestartsFromItUnlessItsChecksumIsUnreadable() throws IOException {
		try (Voters voters = new Voters(this.directory, 1)) {
			voters.startAll();
			String first = voters.leader();
			try (ConsensusClient client = voters.connect()) {
				await("a session").ignoreExceptionsInstanceOf(IOException.class).until(() -> open(client, "one") > 0);
			}
			// a voter takes a snapshot when it stops
			voters.stop(first);
			voters.restart(first);
			VoterGroup existing = new VoterGroup(voters.group().id(), List.of());
			voters.start("new", existing, true);
			assertThat(voters.get("new").awaitCaughtUp()).isFalse();
			await("the change").ignoreExceptionsInstanceOf(IOException.class)
				.untilAsserted(() -> voters.get(voters.leader()).changeVoters(List.of(first, "new")));
			await("the snapshot").until(voters.get("new")::awaitCaughtUp);
			Path snapshots = voters.storage("new").resolve(voters.group().id().toString()).resolve("sm");
			assertThat(snapshots).isDirectoryContaining("glob:**.md5");
			voters.stop("new");
			voters.start("new", existing, false);
			await("the restart").until(voters.get("new")::awaitCaughtUp);
			voters.stop("new");
			try (DirectoryStream<Path> checksums = Files.newDirectoryStream(snapshots, "*.md5")) {
				for (Path checksum : checksums) {
					Files.writeString(checksum, "?");
				}
			}
			assertThatIOException().isThrownBy(() -> voters.start("new", existing, false))
				.withStackTraceContaining("MD5");
		}
	}

	/**
	 * Heartbeats do not make Ratis resend entries that a voter has acknowledged, but a
	 * new entry or an election can. The test therefore writes nothing after the restart.
	 */
	@Test
	@Tag("slow")
	void aVoterHasNotCaughtUpWhileItsLogIsTruncatedAndCanReturnEmpty() throws IOException {
		try (Voters voters = new Voters(this.directory, 3, null,
				(properties) -> RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false));
				ConsensusClient client = voters.connect()) {
			voters.startAll();
			for (int i = 0; i < 20; i++) {
				open(client, "one");
			}
			List<String> ids = new ArrayList<>(voters.group().voters());
			String damaged = ids.remove(ids.get(0).equals(voters.leader()) ? 1 : 0);
			await("all entries").until(voters.get(damaged)::awaitCaughtUp);
			long applied = voters.get(damaged).status().lastAppliedIndex();
			voters.stop(damaged);
			Path segment = voters.storage(damaged).resolve(voters.group().id() + "/current/log_inprogress_0");
			Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), (int) Files.size(segment) - 300));
			voters.restart(damaged);
			await("its leader").until(() -> voters.get(damaged).status().leader() != null);
			boolean caughtUp = voters.get(damaged).awaitCaughtUp();
			boolean lacksEntries = voters.get(damaged).status().lastAppliedIndex() < applied;
			assertThat(caughtUp && lacksEntries).as("caught up although it lacks entries").isFalse();
			voters.stop(damaged);
			voters.start("emptied", new VoterGroup(voters.group().id(), List.of()), true);
			ids.add("emptied");
			voters.get(voters.leader()).changeVoters(ids);
			await("the log").until(voters.get("emptied")::awaitCaughtUp);
		}
	}

	@Test
	@Tag("ci")
	void anInvalidCommandIsRefusedAndHarmsNoVoter() throws IOException {
		try (Voters voters = new Voters(this.directory, 1)) {
			voters.startAll();
			try (ConsensusClient client = voters.connect()) {
				assertThatIOException().isThrownBy(() -> client.submit(new byte[] { 99 }));
				await("a session within the request timeout").ignoreExceptionsInstanceOf(IOException.class)
					.until(() -> open(client, "one") > 0);
			}
		}
	}

	/** A new table grants the first lock after a lease. */
	private static long takeForLong(Voters voters, ConsensusClient client) throws IOException {
		Duration lease = Duration.ofMinutes(10);
		send(client, new Command.Tick());
		voters.skip(lease);
		long session = send(client, new Command.Open("one", lease.toMillis(), 0)).value();
		Answer answer = send(client, new Command.Acquire(session, "reports"));
		assertThat(answer.isSuccess()).isTrue();
		return answer.value();
	}

	private static long open(ConsensusClient client, String member) throws IOException {
		return send(client, new Command.Open(member, 60_000, 0)).value();
	}

	private static Answer sendUntilAnswered(ConsensusClient client, Command command) {
		return await("an answer to " + command).ignoreExceptionsInstanceOf(IOException.class)
			.until(() -> send(client, command), Objects::nonNull);
	}

	private static Answer send(ConsensusClient client, Command command) throws IOException {
		return CommandCodec.decodeAnswer(client.submit(CommandCodec.encode(command)));
	}

	private static LockTable read(ConsensusClient client, Consistency consistency) throws IOException {
		return TableCodec.read(new DataInputStream(new ByteArrayInputStream(client.read(new byte[0], consistency))));
	}

}
