package io.membership.sample;

import io.membership.test.ClusterEvents;
import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import io.membership.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/** What the log of the sample tells of real members. */
@MembershipTest(members = 2)
@ExtendWith(OutputCaptureExtension.class)
class MembershipLogTests {

	@Autowired
	private TestCluster cluster;

	@Autowired
	private ClusterEvents events;

	@Test
	void theLogReportsAMemberThatFallsSilent(CapturedOutput output) {
		this.cluster.partition("member-1");
		assertThat(this.events).containsInOrder("member-1 suspected", "member-1 failed");
		assertThat(output).contains("member-1 suspected | alive: ").contains("member-1 failed | alive: ");
	}

	@Test
	void theLogReportsAMemberThatLeft(CapturedOutput output) {
		this.cluster.member("member-2").stop();
		assertThat(this.events).containsLeft("member-2");
		assertThat(output).contains("member-2 left | alive: ").contains("left: member-2");
	}

	@Test
	void theLogReportsUserEvents(CapturedOutput output) {
		this.cluster.member("member-1").sendEvent("deploy", "v7");
		Eventually.eventually(() -> assertThat(output).contains("Event deploy: v7"));
	}

}
