package io.membership.gossip;

import java.time.Duration;
import java.util.List;

import io.membership.gossip.SimulatedCluster.SimulatedMember;
import io.membership.wire.Message;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The members of a large simulation can share what they all know. */
class SharedMemoryTests {

	@Test
	void membersShareADescriptionOnlyIfTheSimulationAllowsIt() {
		List<SimulatedMember> sharing = play(true);
		assertThat(stateOfFirst(sharing.get(1))).isSameAs(stateOfFirst(sharing.get(2)));
		List<SimulatedMember> separate = play(false);
		assertThat(stateOfFirst(separate.get(1))).isEqualTo(stateOfFirst(separate.get(2)))
			.isNotSameAs(stateOfFirst(separate.get(2)));
	}

	@Test
	void sharingChangesNoEvent() {
		assertThat(play(true).get(0).cluster.simulation.traceHash())
			.isEqualTo(play(false).get(0).cluster.simulation.traceHash());
	}

	private static List<SimulatedMember> play(boolean shared) {
		SimulatedCluster cluster = new SimulatedCluster(7);
		if (shared) {
			cluster.simulation.shareMemory();
		}
		List<SimulatedMember> members = cluster.form(8);
		members.get(7).crash();
		members.get(6).leave();
		members.get(0).pause(Duration.ofSeconds(3));
		cluster.run(Duration.ofMinutes(1));
		return members;
	}

	private static Message.NodeState stateOfFirst(SimulatedMember observer) {
		return observer.list.member("m0").orElseThrow().state();
	}

}
