package io.membership.leadership.history;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.membership.leadership.history.LeaseHistory.Tenure;
import io.membership.testing.ApplicationProcess;
import io.membership.testing.Ports;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applications in separate processes, which are stopped and killed. Whatever happens, two
 * of them never lead at the same time. {@code -Dleadership.rounds=100} runs for longer,
 * and {@code -Dleadership.protected=false} shows what happens without the protection
 * against starved voters.
 */
@Tag("slow")
class LeadersInProcessesTests {

	private static final int ROUNDS = Integer.getInteger("leadership.rounds", 3);

	private static final int STOPS = 5 * ROUNDS;

	private static final Duration LEASE = Duration.ofSeconds(5);

	private static final String LEADING_VOTER = "The leading voter is ";

	private static final Logger logger = LoggerFactory.getLogger(LeadersInProcessesTests.class);

	@TempDir
	Path directory;

	private final List<ApplicationProcess> members = new ArrayList<>();

	@AfterEach
	void endAll() {
		this.members.stream().filter((member) -> member.process().isAlive()).forEach((member) -> {
			member.process().signal("-CONT");
			member.process().kill();
		});
	}

	@Test
	void twoMembersNeverLeadAtTheSameTime() throws InterruptedException {
		for (int i = 0; i < 3; i++) {
			this.members.add(start("voter-" + i));
		}
		this.members.add(start("client"));
		Tenure leader = awaitLeaderAfter(0);
		Random random = new Random(1);
		for (int round = 0; round < ROUNDS; round++) {
			ApplicationProcess leading = member(leader.member());
			switch (round % 3) {
				case 0 -> {
					// longer than its lease, so another member leads when it wakes
					leading.process().signal("-STOP");
					leader = measure("stopped", leader);
					leading.process().signal("-CONT");
				}
				case 1 -> {
					leading.process().kill();
					leader = measure("killed", leader);
					leading.start();
					// the next fault would leave no majority
					await("its vote").until(() -> leading.name().equals("client")
							|| leading.process().log().contains("This member votes as "));
				}
				default -> {
					// the rest is no majority, and the leader must notice that itself
					List<ApplicationProcess> others = this.members.stream()
						.filter((member) -> member != leading && member.name().startsWith("voter"))
						.limit(2)
						.toList();
					others.forEach((member) -> member.process().signal("-STOP"));
					String revoked = "no longer leads 'reports'";
					int before = count(leading.log(), revoked);
					await("the end of the lease").until(() -> count(leading.log(), revoked) > before);
					Thread.sleep(random.nextInt(2000));
					others.forEach((member) -> member.process().signal("-CONT"));
					leader = measure("without a majority", leader);
				}
			}
		}
		LeaseHistory history = history();
		logger.info("{} leaders: {}", history.tenures().size(), history.tenures());
		assertThat(history.tenures()).hasSizeGreaterThan(ROUNDS);
		assertThat(history.contradictions()).isEmpty();
	}

	/**
	 * The others hear from it for a tenth of each second, so it misses most heartbeats.
	 */
	@Test
	void aVoterThatIsStoppedMostOfTheTimeDoesNotUnseatTheLeader() throws InterruptedException {
		for (int i = 0; i < 3; i++) {
			this.members.add(start("voter-" + i));
		}
		awaitLeaderAfter(0);
		ApplicationProcess leading = leaderOfVoters();
		ApplicationProcess starved = this.members.stream()
			.filter((member) -> member != leading)
			.findFirst()
			.orElseThrow();
		int before = count(leading.log(), LEADING_VOTER);
		for (int i = 0; i < STOPS; i++) {
			starved.process().signal("-STOP");
			Thread.sleep(900 + 300 * (i % 5));
			starved.process().signal("-CONT");
			Thread.sleep(100);
		}
		int changes = count(leading.log(), LEADING_VOTER) - before;
		logger.info("A voter was stopped {} times, and the leading voter changed {} times", STOPS, changes);
		assertThat(changes).isZero();
	}

	/** Plants a fault, to show that the history of real processes reveals one. */
	@Test
	void twoStandaloneInstancesAreDetectedAsOverlappingLeaders() {
		for (String name : List.of("one", "two")) {
			ApplicationProcess member = new ApplicationProcess(this.directory, name, LeaderProgram.class.getName(),
					System.getProperty("java.class.path"), Map.of("membership.node-name", name));
			this.members.add(member);
			member.start();
		}
		await("the overlap").until(() -> !history().contradictions().isEmpty());
	}

	private ApplicationProcess leaderOfVoters() {
		String log = this.members.get(0).log();
		String name = log.substring(log.lastIndexOf(LEADING_VOTER) + LEADING_VOTER.length());
		return member(name.substring(0, name.indexOf('/')));
	}

	private Tenure measure(String what, Tenure last) {
		long begin = System.nanoTime();
		Tenure next = awaitLeaderAfter(last.token());
		logger.info("{} was {}: {} leads after {} ms", last.member(), what, next.member(),
				(next.first() - begin) / 1_000_000);
		return next;
	}

	private Tenure awaitLeaderAfter(long token) {
		await("a leader").until(() -> history().tenures().stream().anyMatch((tenure) -> tenure.token() > token));
		List<Tenure> tenures = history().tenures();
		return tenures.get(tenures.size() - 1);
	}

	private LeaseHistory history() {
		LeaseHistory history = new LeaseHistory();
		this.members.forEach((member) -> history.read(member.name(), member.log()));
		return history;
	}

	private ApplicationProcess member(String name) {
		return this.members.stream().filter((member) -> member.name().equals(name)).findFirst().orElseThrow();
	}

	private ApplicationProcess start(String name) {
		Map<String, Object> properties = new HashMap<>(
				Map.of("membership.node-name", name, "membership.leadership.lease", LEASE.toMillis() + "ms",
						"membership.leadership.voters", "voter-0,voter-1,voter-2", "membership.leadership.port",
						Ports.reserve(), "membership.leadership.storage", this.directory.resolve("log-" + name),
						"test.protected", System.getProperty("leadership.protected", "true")));
		if (!this.members.isEmpty()) {
			properties.put("membership.join", this.members.get(this.members.size() - 1).address());
		}
		ApplicationProcess member = new ApplicationProcess(this.directory, name, LeaderProgram.class.getName(),
				System.getProperty("java.class.path"), properties);
		member.start();
		return member;
	}

	private static int count(String text, String part) {
		return text.split(part, -1).length - 1;
	}

}
