package io.membership.leadership.history;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.membership.leadership.history.LeaseHistory.Tenure;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three voters and another member on hosts of their own. Whatever happens to them, two
 * members never lead at the same time. {@code -Dleadership.rounds=100} runs for longer,
 * with faults of up to a minute, and {@code -Dleadership.seed=2} has other ones.
 */
@Tag("slow")
@RequiresVirtualNetwork
@RequiresProgram("nft")
class LeadersUnderFaultsTests {

	private static final int ROUNDS = Integer.getInteger("leadership.rounds", Fault.values().length);

	private static final int LONGEST_SECONDS = (ROUNDS > Fault.values().length) ? 60 : 8;

	private static final Logger logger = LoggerFactory.getLogger(LeadersUnderFaultsTests.class);

	@TempDir
	Path directory;

	private final Random random = new Random(Integer.getInteger("leadership.seed", 1));

	private VotersOnHosts members;

	private enum Fault {

		STOPPED, KILLED, CUT_OFF, PARTITIONED, ALL_KILLED

	}

	@BeforeEach
	void start() {
		this.members = new VotersOnHosts(this.directory, 1);
		this.members.start();
	}

	@AfterEach
	void end() {
		if (this.members != null) {
			this.members.close();
		}
	}

	@Test
	void twoMembersNeverLeadAtTheSameTime() throws InterruptedException {
		suffer(Stream.generate(Fault::values).flatMap(Stream::of).limit(ROUNDS).toList());
		assertThat(this.members.history().tenures()).hasSizeGreaterThan(1);
	}

	private void suffer(List<Fault> faults) throws InterruptedException {
		for (Fault fault : faults) {
			Tenure leader = this.members.awaitLeaderAfter(0);
			String leading = this.members.terms().lastEntry().getValue();
			harm(fault, this.random.nextBoolean() ? leader.member() : leading);
			long healed = System.nanoTime();
			await("a leader after " + fault)
				.until(() -> this.members.history().tenures().stream().anyMatch((tenure) -> tenure.last() > healed));
			logger.info("{}: a member leads {} ms after the end of the fault", fault,
					this.members.history().withoutHolder(healed, System.nanoTime()).toMillis());
		}
		LeaseHistory history = this.members.history();
		logger.info("{} leaders: {}", history.tenures().size(), history.tenures());
		assertThat(history.contradictions()).isEmpty();
	}

	/**
	 * Returns when the fault is over.
	 * @param member the member that has the role, or the leading voter
	 */
	private void harm(Fault fault, String member) throws InterruptedException {
		switch (fault) {
			case STOPPED -> {
				this.members.process(member).signal("-STOP");
				pass();
				this.members.process(member).signal("-CONT");
			}
			case KILLED -> restart(List.of(member));
			case CUT_OFF -> {
				this.members.network().partition(List.of(this.members.host(member)));
				pass();
				this.members.network().heal(List.of(this.members.host(member)));
			}
			case PARTITIONED -> partition();
			case ALL_KILLED -> restart(this.members.members());
		}
	}

	private void restart(List<String> some) {
		some.forEach((member) -> this.members.process(member).kill());
		this.members.start(some);
	}

	/**
	 * Any shape: each member hears each other one, or does not, also in one direction
	 * only.
	 */
	private void partition() throws InterruptedException {
		List<String> cut = new ArrayList<>();
		for (String member : this.members.members()) {
			StringBuilder rules = new StringBuilder(
					"add table inet cut; add chain inet cut in { type filter hook input priority 0; };");
			for (String other : this.members.members()) {
				if (!other.equals(member) && this.random.nextBoolean()) {
					rules.append(" add rule inet cut in ip saddr ")
						.append(this.members.address(other))
						.append(" drop;");
					cut.add(other + " to " + member);
				}
			}
			this.members.host(member).run("nft", rules.toString());
		}
		logger.info("Cut: {}", cut);
		pass();
		this.members.members().forEach((member) -> this.members.host(member).run("nft", "delete table inet cut"));
	}

	private void pass() throws InterruptedException {
		Thread.sleep(this.random.nextInt(1000, LONGEST_SECONDS * 1000));
	}

}
