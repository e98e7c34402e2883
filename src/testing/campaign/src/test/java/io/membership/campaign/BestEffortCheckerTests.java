package io.membership.campaign;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class BestEffortCheckerTests {

	private final CampaignCluster cluster = new CampaignCluster(Variant.of(-272), new BranchCoverage());

	/** An event that is still queued at its sender has the time 0. */
	@ParameterizedTest
	@CsvSource({ "0, false", "5, true", "6, false" })
	void aMissingEventIsExcusedOnlyIfAnAgentUsedItsLamportTimeBeforeTheJoin(long time, boolean excused) {
		Node agent = this.cluster.nodes().get(0);
		List<Node> applications = this.cluster.nodes().stream().filter((node) -> node.direct).limit(2).toList();
		agent.start();
		recordEvent(agent.run(), 5);
		applications.forEach(Node::start);
		MemberRun sender = applications.get(0).run();
		this.cluster.world.await("the join", () -> sender.knows(applications.get(1).run()), Duration.ofMinutes(5));
		recordEvent(sender, time);
		String missing = new BestEffortChecker(this.cluster).missing();
		assertThat(missing == null).as("excused; the checker reports: %s", missing).isEqualTo(excused);
	}

	/** Enters an event in the ledger without sending it. */
	private void recordEvent(MemberRun sender, long time) {
		int id = this.cluster.ledger.sent().size();
		SentMessage event = new SentMessage(id, id, MessageKind.EVENT, sender, 1, Duration.ZERO, this.cluster);
		event.lamportTime = time;
		this.cluster.ledger.sent().add(event);
	}

}
