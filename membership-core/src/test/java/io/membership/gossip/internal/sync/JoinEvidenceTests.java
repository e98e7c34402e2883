package io.membership.gossip.internal.sync;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.function.Consumer;

import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.node.GossipParts;
import io.membership.gossip.internal.sync.Verdict.Fact;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a starting member waits for. */
class JoinEvidenceTests {

	private static final Message.PushPull STATE = new Message.PushPull(true, List.of(), new byte[1]);

	private static final Message.PushPull NO_STATE = new Message.PushPull(true, List.of(), new byte[0]);

	private final GossipParts parts = ((DefaultMemberlist) SimulatedCluster.of(1).start().member(1).memberlist()).core()
		.parts();

	private final JoinEvidence evidence = new JoinEvidence(this.parts.context, this.parts.table, true, false);

	@Test
	void steadyJoinsOfOtherMembersDoNotProlongTheStart() {
		Consumer<Boolean> first = this.evidence.onMerge(STATE, true);
		Consumer<Boolean> second = this.evidence.onMerge(STATE, false);
		first.accept(true);
		this.evidence.onMerge(STATE, false);
		assertThat(this.evidence.facts()).contains(Fact.MERGING);
		second.accept(true);
		assertThat(this.evidence.facts()).contains(Fact.STATE_MERGED).doesNotContain(Fact.MERGING);
	}

	@ParameterizedTest
	@CsvSource({ "false, proxy, memory", "true, memory, proxy" })
	void aResetIsBlamedOnMemoryOnlyIfAMemberAnswersPings(boolean answers, String advised, String notAdvised) {
		InetSocketAddress seed = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7001);
		this.evidence.onAttempt(seed, Joiner.ANY_NODE_NAME);
		this.evidence.onConnected(seed);
		this.evidence.onFailed(seed, true, new SocketException("reset"));
		if (answers) {
			this.evidence.onPingAnswered(seed);
		}
		this.evidence.onConnected(seed);
		assertThat(List.of(this.evidence.refusal().orElseThrow(), this.evidence.obstacle()))
			.allSatisfy((advice) -> assertThat(advice.toString()).contains("127.0.0.1:7001", "reset", advised)
				.doesNotContain(notAdvised));
	}

	/** The seed can admit this member through its own join in the meantime. */
	@Test
	void anExchangeIsNotReportedAsARefusalUntilItHasTimedOut() {
		InetSocketAddress seed = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7001);
		this.evidence.onAttempt(seed, Joiner.ANY_NODE_NAME);
		this.evidence.onConnected(seed);
		assertThat(this.evidence.refusal()).isEmpty();
		this.evidence.onFailed(seed, true, new SocketTimeoutException("timed out"));
		assertThat(this.evidence.refusal()).isPresent();
		this.evidence.onAnswered(seed);
		assertThat(this.evidence.refusal()).isEmpty();
	}

	/** An established peer omits itself from its state while it is unreachable. */
	@Test
	void aStateThatListsOnlyThisMemberIsNotFromANamesake() {
		Message.NodeState self = this.parts.table.get(this.parts.context.name()).state();
		Message.PushPull state = new Message.PushPull(true, List.of(self), new byte[0], false, 0);
		assertThat(this.evidence.namesakes().onState(state)).isFalse();
		assertThat(this.evidence.facts()).doesNotContain(Fact.NAMESAKE);
	}

	@Test
	void aMergeInProgressIsNamedAsTheObstacle() {
		this.evidence.onMerge(STATE, true);
		assertThat(this.evidence.obstacle().problem()).contains("delegate");
	}

	@Test
	void aMergeThatFailsProvesNothing() {
		this.evidence.onMerge(STATE, true).accept(false);
		assertThat(this.evidence.facts()).containsExactly(Fact.MERGES_STATE);
	}

	@Test
	void aStateThatWasRequestedIsAwaited() {
		this.evidence.onMerge(STATE, true).accept(true);
		this.evidence.onMerge(STATE, true);
		assertThat(this.evidence.facts()).contains(Fact.MERGING);
	}

	@Test
	void theFirstStateThatIsNotEmptyIsAwaited() {
		this.evidence.onMerge(NO_STATE, true).accept(true);
		this.evidence.onMerge(STATE, false);
		assertThat(this.evidence.facts()).contains(Fact.MERGING);
	}

}
