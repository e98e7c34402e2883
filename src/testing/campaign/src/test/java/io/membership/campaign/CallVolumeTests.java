package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

import io.membership.simulation.LinkConditions;
import io.membership.simulation.Simulation;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks {@link Calls} at a volume that overflows every bounded table many times, under
 * packet loss, duplication, reordering, pauses and restarts.
 */
@Tag("ci")
class CallVolumeTests {

	private static final int CALLS_PER_STEP = 30;

	private static final Duration STEP = Duration.ofMillis(10);

	private static final int CALLS_BETWEEN_FAULTS = 12_000;

	private final List<String> violations = new ArrayList<>();

	private SimulatedCluster world;

	private Calls calls;

	@Test
	void callsGetTheirOwnAnswerAndRunOnceWithLittleMemory() {
		play(48_000, 4 << 20);
	}

	@Test
	@Tag("slow")
	void aMillionCallsGetTheirOwnAnswerAndRunOnce() {
		play(Integer.getInteger("campaign.calls", 1_000_000), 128 << 20);
	}

	private void play(int count, long memory) {
		this.world = SimulatedCluster.of(3)
			.seed(Long.getLong("campaign.start", 1))
			.settings((config) -> config
				.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(memory))
					.withTransport((transport) -> transport.withCompression(false))))
			.start();
		Simulation simulation = this.world.simulation();
		RandomGenerator random = simulation.random("calls");
		this.calls = new Calls(simulation, this.violations::add);
		List<SimulatedMember> members = this.world.members();
		members.forEach((member) -> member.onQuery((query) -> this.calls.handle(member.name(), query)));
		simulation.network()
			.conditions(LinkConditions.GOOD.withLoss(0.03)
				.withDuplication(0.03)
				.withLatency(Duration.ofMillis(1), Duration.ofMillis(20)));

		while (this.calls.started() < count) {
			for (int i = 0; i < CALLS_PER_STEP; i++) {
				SimulatedMember caller = this.world.running().get(random.nextInt(this.world.running().size()));
				int callee = (members.indexOf(caller) + random.nextInt(1, 3)) % 3;
				this.calls.call(caller.cluster(), members.get(callee).name(), random);
			}
			this.world.advance(STEP);
			members.forEach(SimulatedMember::clearEvents);
			if (this.calls.started() % CALLS_BETWEEN_FAULTS == 0) {
				strike(this.calls.started() / CALLS_BETWEEN_FAULTS, random);
			}
		}
		this.world.advance(Duration.ofSeconds(30));

		assertThat(this.violations).isEmpty();
		assertThat(this.calls.answered()).isGreaterThan(count / 10 * 9);
		assertThatAllMembersAnswerEachOther(random);
	}

	/** The first member never restarts, so that its tables keep overflowing. */
	private void strike(int number, RandomGenerator random) {
		List<SimulatedMember> members = this.world.members();
		if (number % 2 == 0) {
			members.get(random.nextInt(3)).pause(Duration.ofMillis(random.nextInt(100, 2000)));
			return;
		}
		SimulatedMember victim = members.get(random.nextInt(1, 3));
		this.world.simulation().network().silent(victim.address(), number % 4 == 1);
		victim.crash();
		this.world.simulation().after(Duration.ofMillis(random.nextInt(1, 500)), () -> {
			victim.start();
			victim.join(members.get(0));
		});
	}

	private void assertThatAllMembersAnswerEachOther(RandomGenerator random) {
		this.world.simulation().network().conditions(LinkConditions.GOOD);
		for (SimulatedMember caller : this.world.members()) {
			for (SimulatedMember callee : this.world.members()) {
				assertThat(this.world.await(this.calls.call(caller.cluster(), callee.name(), random))).isTrue();
			}
		}
	}

}
