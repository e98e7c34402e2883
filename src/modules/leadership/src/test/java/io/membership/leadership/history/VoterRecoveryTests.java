package io.membership.leadership.history;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.VirtualHost;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.util.FileSystemUtils;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Causes each failure in the recovery table of {@code voters.md}, and follows its advice.
 * The tests share one cluster, which each leaves with three running voters and a leader.
 */
@Tag("slow")
@RequiresVirtualNetwork
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VoterRecoveryTests {

	private static final String EMPTY_THE_DIRECTORY = "empty its voter's directory";

	private static final String OPEN_SEGMENT = "log_inprogress.*";

	private final Map<String, SmallDisk> disks = new TreeMap<>();

	private VotersOnHosts members;

	private String leading;

	private List<String> followers;

	@BeforeAll
	void startCluster(@TempDir Path directory) {
		this.members = new VotersOnHosts(directory, 2);
		this.members.members().forEach((member) -> this.disks.put(member, new SmallDisk(this.members.storage(member))));
		this.members.start();
	}

	@BeforeEach
	void findLeadingVoter() {
		this.members.awaitSnapshots();
		this.leading = this.members.leadingVoter();
		this.followers = this.members.voters().stream().filter((voter) -> !voter.equals(this.leading)).toList();
	}

	@AfterEach
	void checkRecovery() {
		this.members.awaitRunningVoters();
		this.members.awaitLeader();
		this.members.members().forEach(this.members::awaitWrite);
		assertThat(this.members.history().contradictions()).isEmpty();
		assertThat(this.members.linesWith("several groups")).isEmpty();
	}

	@AfterAll
	void stopCluster() {
		this.members.close();
		this.disks.values().forEach(SmallDisk::close);
	}

	@Test
	void aCrashedVoterIsRestarted() {
		this.members.process(this.leading).kill();
		this.members.awaitLeader();
		this.members.start(List.of(this.leading));
	}

	@Test
	void anUnreachableVoterReturnsWithTheNetwork() {
		List<VirtualHost> host = List.of(this.members.host(this.leading));
		this.members.network().partition(host);
		this.members.awaitVoterState(this.leading, "reaches no majority");
		this.followers.forEach(this.members::awaitWrite);
		this.members.network().heal(host);
	}

	/** The leading voter's connections to the old host stay open, and never respond. */
	@Test
	void aVoterWhoseHostIsLostReturnsWithItsDirectoryAtAnotherAddress() {
		String voter = this.followers.get(0);
		this.members.changeAddress(voter);
		this.members.process(voter).kill();
		this.members.start(List.of(voter));
	}

	@Test
	void aLostHostIsReplacedUnderTheSameNameAfterTheOtherVotersHaveRestarted() throws IOException {
		loseHost(this.leading);
		this.members.stop(this.followers);
		this.members.start(this.followers);
		this.members.awaitLeader();
		this.members.start(List.of(this.leading));
	}

	@ParameterizedTest
	@EnumSource
	void aDamagedDirectoryIsReportedAndEmptied(Damage damage) throws IOException {
		String voter = this.followers.get(0);
		await("entries to damage").ignoreExceptions()
			.until(() -> usedBytes(Files.readAllBytes(this.members.files(voter, OPEN_SEGMENT).get(0))),
					(bytes) -> bytes > 500 && bytes < 4000);
		this.members.process(voter).kill();
		for (Path file : this.members.files(voter, damage.files)) {
			Files.write(file, damage.change.apply(Files.readAllBytes(file)));
		}
		this.members.start(List.of(voter));
		this.members.awaitVoterState(voter, EMPTY_THE_DIRECTORY);
		emptyAndRestart(List.of(voter));
	}

	@Test
	void aVoterWithAFullDiskStopsAndIsEmptied() throws IOException {
		this.disks.get(this.leading).fill();
		this.members.awaitVoterState(this.leading, "disk was full");
		this.followers.forEach(this.members::awaitWrite);
		this.disks.get(this.leading).free();
		emptyAndRestart(List.of(this.leading));
	}

	@Test
	void aLostMajorityIsReportedAndAllVotersAreEmptied() throws IOException {
		for (String voter : this.followers) {
			loseHost(voter);
		}
		this.members.start(this.followers);
		this.members.awaitVoterState(this.followers.get(0), "Stop all voters, empty their directories");
		emptyAndRestart(this.members.voters());
	}

	@Test
	void anEmptyVoterFormsNoSecondGroupWhileTheMajorityIsCutOff() throws IOException {
		List<VirtualHost> majority = this.followers.stream().map(this.members::host).toList();
		this.members.network().partition(majority);
		emptyAndRestart(List.of(this.leading));
		this.members.awaitVoterState(this.leading, "waiting for the voters " + this.followers);
		this.followers.forEach(this.members::awaitWrite);
		this.members.network().heal(majority);
	}

	/** The other members still list the lost voter with the old group. */
	@Test
	void aDifferentListIsRefusedUntilAllVotersAreEmptied() throws IOException {
		List<String> others = new ArrayList<>(this.members.members());
		others.removeAll(this.members.voters());
		String successor = others.get(0);
		loseHost(this.leading);
		this.members.setVoters(Stream.concat(this.followers.stream(), Stream.of(successor)).sorted().toList());
		emptyAndRestart(List.of(successor));
		this.members.awaitVoterState(successor, "differs on " + this.followers);
		emptyAndRestart(this.members.voters());
		this.members.awaitWrite(others.get(1));
		this.members.start(List.of(this.leading));
	}

	private void loseHost(String member) throws IOException {
		this.members.changeAddress(member);
		this.members.process(member).kill();
		emptyDirectory(member);
	}

	private void emptyAndRestart(List<String> voters) throws IOException {
		this.members.stop(voters);
		for (String voter : voters) {
			emptyDirectory(voter);
		}
		this.members.start(voters);
	}

	private void emptyDirectory(String voter) throws IOException {
		try (DirectoryStream<Path> entries = Files.newDirectoryStream(this.members.storage(voter))) {
			for (Path entry : entries) {
				FileSystemUtils.deleteRecursively(entry);
			}
		}
	}

	/** A segment is padded with zeros. */
	private static int usedBytes(byte[] segment) {
		int end = segment.length;
		while (segment[end - 1] == 0) {
			end--;
		}
		return end;
	}

	enum Damage {

		FLIPPED_BIT(OPEN_SEGMENT, (bytes) -> {
			bytes[40] ^= 1;
			return bytes;
		}),

		UNREADABLE_CHECKSUM(".*\\.md5", (bytes) -> new byte[] { '?' });

		private final String files;

		private final UnaryOperator<byte[]> change;

		Damage(String files, UnaryOperator<byte[]> change) {
			this.files = files;
			this.change = change;
		}

	}

}
