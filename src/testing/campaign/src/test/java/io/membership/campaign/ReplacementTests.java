package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.QuorumConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Replaces the members of a cluster with members of new names and addresses, and checks
 * that no job starves or has two owners. Members leave, are killed, or lose their host,
 * and the network loses one percent of the packets.
 */
class ReplacementTests {

	private static final List<String> KEYS = IntStream.range(0, 10).mapToObj((i) -> "job-" + i).toList();

	/** Covers detecting a failure, the grace period and starting the replacement. */
	private static final Duration LONGEST_WITHOUT_OWNER = Duration.ofSeconds(45);

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.membership");

	private final Level level = this.logger.getLevel();

	private final Map<SimulatedMember, Coordination> members = new LinkedHashMap<>();

	private final Duration[] owned = new Duration[KEYS.size()];

	private SimulatedCluster cluster = SimulatedCluster.of(0).start();

	@BeforeEach
	void quiet() {
		this.logger.setLevel(Level.ERROR);
	}

	@AfterEach
	void restore() {
		this.logger.setLevel(this.level);
	}

	@Tag("ci")
	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 4 })
	void noJobStarvesWhileMembersAreReplaced(int size) {
		play(size, Duration.ofMinutes(40), 60);
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void noJobStarvesWhileMembersAreReplacedForWeeks(int size) {
		play(size, Duration.ofDays(14), 3600);
	}

	private void play(int size, Duration duration, int longestQuietSeconds) {
		long seed = Long.getLong("campaign.start", 0) + size;
		SplittableRandom random = new SplittableRandom(seed);
		this.cluster = SimulatedCluster.of(0).seed(seed).start();
		this.cluster.loss(0.01);
		for (int i = 0; i < size; i++) {
			add();
			this.cluster.advance(Duration.ofSeconds(2));
		}
		while (this.cluster.now().compareTo(duration) < 0) {
			List<SimulatedMember> running = List.copyOf(this.members.keySet());
			// long-lived members have the longest history, so they go less often
			SimulatedMember victim = running.get(Math.max(random.nextInt(size), random.nextInt(size)));
			Arrays.fill(this.owned, this.cluster.now());
			boolean surge = random.nextInt(4) == 0;
			if (surge) {
				add();
				watch(random.nextInt(2, 10));
			}
			remove(victim, random.nextInt(3));
			if (!surge) {
				watch(random.nextInt(20));
				add();
			}
			do {
				watch(1);
			}
			while (!Arrays.stream(this.owned).allMatch(this.cluster.now()::equals));
			watch(random.nextInt(5, 30));
			this.cluster.advance(Duration.ofSeconds(random.nextInt(longestQuietSeconds)));
		}
	}

	private void add() {
		List<String> seeds = this.members.keySet().stream().map(SimulatedMember::joinAddress).toList();
		SimulatedMember member = this.cluster.start("pod-" + this.cluster.members().size(),
				(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((all) -> all.withAddresses(seeds))));
		Coordination coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT);
		KEYS.forEach(coordination::job);
		coordination.start();
		this.members.put(member, coordination);
	}

	private void remove(SimulatedMember victim, int kind) {
		this.members.remove(victim);
		if (kind == 0) {
			victim.stop();
			return;
		}
		this.cluster.simulation().network().silent(victim.address(), kind == 1);
		victim.crash();
	}

	private void watch(int seconds) {
		for (int second = 0; second < seconds; second++) {
			this.cluster.advance(Duration.ofSeconds(1));
			for (int i = 0; i < KEYS.size(); i++) {
				List<SimulatedMember> runners = runners(KEYS.get(i));
				assertThat(runners).as(() -> "owners of a job\n" + this.cluster.timeline()).hasSizeLessThan(2);
				this.owned[i] = runners.isEmpty() ? this.owned[i] : this.cluster.now();
				assertThat(this.cluster.now().minus(this.owned[i]))
					.as(() -> "time without an owner\n" + this.cluster.timeline())
					.isLessThan(LONGEST_WITHOUT_OWNER);
			}
		}
	}

	private List<SimulatedMember> runners(String key) {
		List<SimulatedMember> runners = new ArrayList<>();
		this.members.forEach((member, coordination) -> {
			Optional<Job.Run> run = coordination.job(key).tryStart();
			run.ifPresent(Job.Run::close);
			run.ifPresent((started) -> runners.add(member));
		});
		return runners;
	}

}
