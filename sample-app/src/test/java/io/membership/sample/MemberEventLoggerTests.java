package io.membership.sample;

import java.util.Map;

import io.membership.test.ClusterEvents;
import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import io.membership.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@MembershipTest(members = 2)
@ExtendWith(OutputCaptureExtension.class)
class MemberEventLoggerTests {

	@Autowired
	private TestCluster cluster;

	@Autowired
	private ClusterEvents events;

	@Test
	@Tag("ci")
	void theLogReportsAMemberThatFallsSilent(CapturedOutput output) {
		this.cluster.partition("member-1");
		assertThat(this.events).containsInOrder("member-1 suspected", "member-1 failed");
		assertThat(output).contains("Failed: member-1@");
	}

	@Test
	void theLogReportsAMemberThatLeavesAndRejoins(CapturedOutput output) {
		this.cluster.member("member-2").stop();
		assertThat(this.events).containsLeft("member-2");
		this.cluster.member("member-2").restart();
		Eventually.eventually(() -> assertThat(output).containsSubsequence("Left: member-2@", "Joined: member-2@"));
	}

	@Test
	void theLogReportsAMemberThatChangesItsTags(CapturedOutput output) {
		this.cluster.member("member-1").setTags(Map.of("zone", "eu-1"));
		Eventually.eventually(() -> assertThat(output).contains("Updated: member-1@"));
	}

}
