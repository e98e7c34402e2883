package io.membership.leadership.history;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.testing.JavaCommand;
import io.membership.testing.LoadScaledTimeout;
import io.membership.testing.ProcessorQuota;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.Supervisor;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * One of three voters is starved in several ways, while a {@link Supervisor} watches all
 * members. The leading voter must stay, and no member may be killed.
 * {@code -Dleadership.starved.seconds=200} sets the time of each way, and
 * {@code -Dleadership.protected=false} shows what happens without the protection against
 * starved voters. The outcomes are added to {@code target/starved-voter.txt}.
 */
@Tag("slow")
@RequiresVirtualNetwork
@RequiresProgram("nft")
class StarvedVoterRunTests {

	private static final int SECONDS = Integer.getInteger("leadership.starved.seconds", 10);

	private static final boolean PROTECTED = !"false".equals(System.getProperty("leadership.protected"));

	/** The limit of an answer, which a voter can keep that runs from time to time. */
	private static final Duration ANSWER = Duration.ofSeconds(2);

	/** What the runs have measured. */
	private static final Path REPORT = Path.of("target", "starved-voter.txt");

	private static final Logger logger = LoggerFactory.getLogger(StarvedVoterRunTests.class);

	@TempDir
	Path directory;

	/** Starves a voter for a time. */
	@FunctionalInterface
	private interface Starvation {

		void starve(VotersOnHosts members, String voter) throws InterruptedException;

	}

	@Test
	void aStarvedVoterNeitherUnseatsTheLeaderNorCrashesAProcess() throws IOException, InterruptedException {
		try (VotersOnHosts members = new VotersOnHosts(this.directory, 3, "--test.protected=" + PROTECTED)) {
			members.start();
			TestProcess supervisor = startSupervisor(members);
			List<Outcome> outcomes = new ArrayList<>();
			outcomes.add(run("stopped again and again", members, supervisor, StarvedVoterRunTests::stopOften));
			outcomes.add(run("beside a busy neighbour", members, supervisor, StarvedVoterRunTests::throttle));
			outcomes.add(run("every task late", members, supervisor, StarvedVoterRunTests::slowDown));
			outcomes.add(run("70 % of its packets lost", members, supervisor, StarvedVoterRunTests::losePackets));
			assertThat(members.history().contradictions()).isEmpty();
			if (PROTECTED) {
				assertThat(outcomes).allSatisfy((outcome) -> {
					assertThat(outcome.unseated()).isZero();
					assertThat(outcome.killed()).isZero();
				});
			}
			else {
				assertThat(outcomes).anySatisfy((outcome) -> assertThat(outcome.unseated()).isPositive());
			}
		}
	}

	/**
	 * What one way to starve a voter did.
	 *
	 * @param way what was done to the voter
	 * @param seconds for how long
	 * @param unseated how often the voters got another leader, or the same one again
	 * @param withoutLeader milliseconds in which no member had the role
	 * @param writes of the other members
	 * @param killed how often a supervisor kills members for their liveness
	 * @param killedNaively how often it does if they are down without a leader
	 * @param load programs that wait for a processor of this machine, at the end
	 */
	private record Outcome(String way, long seconds, int unseated, long withoutLeader, Writes writes, int killed,
			int killedNaively, double load) {
	}

	private static Outcome run(String way, VotersOnHosts members, TestProcess supervisor, Starvation starvation)
			throws IOException, InterruptedException {
		String leader = members.terms().lastEntry().getValue();
		String starved = members.voters().stream().filter((voter) -> !voter.equals(leader)).findFirst().orElseThrow();
		int terms = members.terms().size();
		Writes writes = members.writesWithout(starved);
		int watched = supervisor.log().length();
		long begin = System.nanoTime();
		starvation.starve(members, starved);
		long end = System.nanoTime();
		String fates = supervisor.log().substring(watched);
		Outcome outcome = new Outcome(way, Duration.ofNanos(end - begin).toSeconds(), members.terms().size() - terms,
				members.history().withoutHolder(begin, end).toMillis(), members.writesWithout(starved).minus(writes),
				count(fates, Supervisor.KILL_LINE_PREFIX + ".*/liveness"),
				count(fates, Supervisor.KILL_LINE_PREFIX + ".*/naive"),
				ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
		logger.info("Protected: {}. {}", PROTECTED, outcome);
		Files.writeString(Files.createDirectories(REPORT.getParent()).resolve(REPORT.getFileName()),
				"protected: " + PROTECTED + ", " + outcome + "\n", StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
		return outcome;
	}

	private static int count(String text, String line) {
		return (int) text.lines().filter((each) -> each.matches(line)).count();
	}

	private static void stopOften(VotersOnHosts members, String voter) throws InterruptedException {
		interrupt(members.process(voter), 900, 1500, 200);
	}

	/** Lets the voter run a fifth of the time, in steps shorter than any time-out. */
	private static void slowDown(VotersOnHosts members, String voter) throws InterruptedException {
		interrupt(members.process(voter), 100, 300, 50);
	}

	private static void interrupt(TestProcess process, int shortest, int longest, int running)
			throws InterruptedException {
		long end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
		for (int i = 0; System.nanoTime() < end; i++) {
			process.signal("-STOP");
			Thread.sleep(shortest + (longest - shortest) * (i % 4) / 3);
			process.signal("-CONT");
			Thread.sleep(running);
		}
	}

	/** So that also its own timers are late. */
	private static void throttle(VotersOnHosts members, String voter) throws InterruptedException {
		try (ProcessorQuota quota = new ProcessorQuota(Duration.ofMillis(20))) {
			quota.add(members.process(voter));
			quota.startBusyLoop(members.host(voter));
			Thread.sleep(SECONDS * 1000L);
		}
	}

	private static void losePackets(VotersOnHosts members, String voter) throws InterruptedException {
		VirtualHost host = members.host(voter);
		host.run("nft", "add table inet loss; add chain inet loss in { type filter hook input priority 0; };"
				+ " add rule inet loss in iifname eth0 numgen random mod 100 < 70 drop");
		Thread.sleep(SECONDS * 1000L);
		host.run("nft", "delete table inet loss");
	}

	private TestProcess startSupervisor(VotersOnHosts members) {
		List<String> command = JavaCommand.of("-Xmx48m", "-XX:TieredStopAtLevel=1", "-cp",
				System.getProperty("java.class.path"), Supervisor.class.getName(),
				Long.toString(LoadScaledTimeout.of(ANSWER).toMillis()));
		for (String group : List.of("liveness", "naive")) {
			members.members().forEach((member) -> command.add(members.health(member, group)));
		}
		TestProcess supervisor = members.network()
			.addHost("supervisor")
			.connect("eth0", "watch", "10.20.40.99/24")
			.start(this.directory.resolve("supervisor.log"), command);
		await("a round in which all members are well").until(() -> {
			String[] rounds = supervisor.log().split(Supervisor.ROUND_LINE_PREFIX);
			return rounds.length > 2 && !rounds[rounds.length - 2].contains(" fails: ");
		});
		return supervisor;
	}

}
