package com.example.orders;

import java.nio.charset.StandardCharsets;

import io.membership.cluster.SerfEvent;
import io.membership.spring.ClusterTemplate;
import io.membership.test.ClusterEvents;
import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;

@MembershipTest(members = 3)
class ClusterTests {

	@Autowired
	private ClusterTemplate application;

	@Autowired
	private TestCluster cluster;

	@Autowired
	private ClusterEvents events;

	@Test
	void aCrashAndARestartAreNoticed() {
		this.cluster.member("member-1").crash();
		assertThat(this.events).containsFailed("member-1");
		this.cluster.member("member-1").restart();
		assertThat(this.events).containsJoined("member-1");
	}

	@Test
	void anEventReachesTheApplication() {
		this.cluster.member("member-2").sendEvent("deploy", "1.2");
		assertThat(this.events).containsUserEvent("deploy", "1.2").doesNotContain("member-2 failed");
	}

	@Test
	@Tag("ci")
	void theApplicationSeesAPartitionAndItsEnd() {
		this.cluster.partition("member-1", "member-2");
		this.cluster.awaitAgreement();
		assertThat(this.application.member("member-1").orElseThrow().hasFailed()).isTrue();
		this.cluster.heal();
		this.cluster.awaitAgreement();
		assertThat(this.events).containsInOrder("member-1 failed", "member-1 joined");
	}

	@Tag("ci")
	@Test
	void aMemberAnswersACall() {
		try (var handler = this.cluster.member("member-3").cluster().subscribe((event) -> {
			if (event instanceof SerfEvent.Query call && call.query().name().equals("stock")) {
				call.query().respond("{\"count\":7}".getBytes(StandardCharsets.UTF_8));
			}
		})) {
			assertThat(this.application.ask("member-3", "stock").answer(Stock.class)).isEqualTo(new Stock(7));
		}
	}

	record Stock(int count) {
	}

}
