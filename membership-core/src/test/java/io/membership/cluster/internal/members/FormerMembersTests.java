package io.membership.cluster.internal.members;

import java.time.Duration;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.ClusterScenario;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemoryBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Members that have failed: their memory, their end, and the search for them. */
class FormerMembersTests extends ClusterScenario {

	@Test
	void aCallerCanForgetOnlyAMemberThatIsGone() {
		form(2);
		MemoryBudget.Share memory = InternalCluster.of(node(0).cluster())
			.memory()
			.share(MemoryBudget.Use.FORMER_MEMBERS);
		assertThat(finish(node(0).cluster().forget("n1"))).isFalse();
		crashSecond();
		assertThat(memory.used()).isGreaterThan(800);
		assertThat(finish(node(0).cluster().forget("n1"))).isTrue();
		assertThat(memory.used()).isZero();
		assertThat(node(0).statusOf("n1")).isNull();
		assertThat(InternalCluster.of(node(0).cluster()).coordinate("n1")).isEmpty();
	}

	@Test
	void aFailedMemberIsReapedAfterItsTimeout() {
		form(2, (config) -> config.withMembers((members) -> members.withReconnectTimeout(Duration.ofSeconds(40))));
		crashSecond();
		run(39);
		assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.FAILED);
		run(17);
		assertThat(node(0).changesOf("n1")).endsWith(MemberChange.REAPED);
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 70 })
	void aFailedMemberIsReconnected(int seconds) {
		form(2, (config) -> config, (config) -> config);
		crashSecond();
		run(seconds);
		node(1).start();
		awaitAsserted(() -> assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.ALIVE), 35);
		assertThat(InternalCluster.of(node(0).cluster()).memory().share(MemoryBudget.Use.FORMER_MEMBERS).used())
			.isZero();
	}

	private void crashSecond() {
		node(1).crash();
		awaitAsserted(() -> assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.FAILED), 20);
	}

}
