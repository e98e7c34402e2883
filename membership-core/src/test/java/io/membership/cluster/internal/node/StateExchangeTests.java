package io.membership.cluster.internal.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.ClusterScenario;
import io.membership.cluster.internal.ClusterMetrics.Gauge;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How a member merges the state of a Serf agent, which the tests write by hand. */
class StateExchangeTests extends ClusterScenario {

	private final Memberlist agent;

	private byte[] state = new byte[0];

	private byte[] received = new byte[0];

	StateExchangeTests() {
		form(2);
		UnaryOperator<MemberlistConfig> versioned = (config) -> config
			.withVersions((versions) -> versions.withDelegateMin(2).withDelegateMax(5).withDelegateCurrent(4));
		this.agent = this.world.startMemberlist("agent", this.simulation.nextAddress(), versioned,
				Delegates.none().withUser(new UserDelegate() {

					@Override
					public byte[] localState(boolean join) {
						return StateExchangeTests.this.state;
					}

					@Override
					public void mergeRemoteState(byte[] remote, boolean join) {
						StateExchangeTests.this.received = remote;
					}

				}))
			.memberlist();
	}

	@Test
	void allThreeClocksAreAdopted() {
		exchange(new SerfMessage.PushPull(20, Map.of(), List.of(), 30, List.of(), 40));
		assertThat(List.of(Gauge.MEMBER_TIME, Gauge.EVENT_TIME, Gauge.QUERY_TIME))
			.map(InternalCluster.of(node(0).cluster()).metrics()::value)
			.containsExactly(20L, 30L, 40L);
	}

	@Test
	void aMalformedStateIsCounted() {
		exchange(new SerfMessage.Join(1, "n1"));
		exchange(new byte[] { 2, 0x7f });
		assertThat(InternalCluster.of(node(0).cluster()).memberlist().metrics().drops(GossipDrop.SERF_MESSAGE_INVALID))
			.isEqualTo(2);
	}

	@ParameterizedTest
	@CsvSource({ "-1, FAILED", "0, LEFT", "3, LEFT" })
	void aFailedMemberHasLeftIfTheLeaveIsNotOlderThanItsJoin(int later, MemberStatus expected) throws WireException {
		node(1).crash();
		awaitAsserted(() -> assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.FAILED), 20);
		exchange(stateOf("n1", later, true));
		assertThat(node(0).statusOf("n1")).isEqualTo(expected);
		exchange(new byte[0]);
		SerfMessage.PushPull own = (SerfMessage.PushPull) SerfCodec.decode(this.received);
		assertThat(own.leftMembers().contains("n1")).isEqualTo(expected == MemberStatus.LEFT);
		assertThat(own.events()).hasSize(LamportBuffer.DEFAULT_SIZE);
	}

	@Test
	void aLeaveInAStateDoesNotRemoveAMemberThatIsPresent() {
		ClusterMember before = node(0).view("n1").orElseThrow();
		exchange(stateOf("n1", 3, true));
		assertThat(node(0).view("n1").orElseThrow()).usingRecursiveComparison().isEqualTo(before);
	}

	@Test
	void aLaterJoinClearsTheLeavingStatus() {
		node(1).faults().pause(Duration.ofSeconds(2));
		long time = MemberDetails.of(node(0).view("n1").orElseThrow()).statusLamportTime();
		finish(this.agent.sendReliable(node(0).address(),
				SerfCodec.encode(new SerfMessage.Leave(time + 1, "n1", false))));
		awaitAsserted(() -> assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.LEAVING), 1);
		exchange(stateOf("n1", 1, false));
		assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.ALIVE);
		assertThat(MemberDetails.of(node(0).view("n1").orElseThrow()).statusLamportTime()).isEqualTo(time + 2);
	}

	@ParameterizedTest
	@CsvSource({ "0, false, false", "0, true, true", "3, false, true" })
	void aMemberSupersedesAStateThatIsWrongAboutIt(int later, boolean left, boolean outbids) {
		SerfMessage.PushPull wrong = stateOf("n0", later, left);
		exchange(wrong);
		assertThat(
				MemberDetails.of(node(1).view("n0").orElseThrow()).statusLamportTime() > wrong.statusLtimes().get("n0"))
			.isEqualTo(outbids);
	}

	@Test
	void anEventThatArrivesOnlyInAStateIsRebroadcast() {
		SerfMessage.EventSlot slot = new SerfMessage.EventSlot(1,
				List.of(new SerfMessage.Event("deploy", bytes("7"), 0)));
		exchange(new SerfMessage.PushPull(1, Map.of(), List.of(), 2, List.of(slot), 1));
		assertThat(node(1).userEvents()).containsExactly("deploy=7");
	}

	private SerfMessage.PushPull stateOf(String name, int later, boolean left) {
		return new SerfMessage.PushPull(1,
				Map.of(name, MemberDetails.of(node(0).view(name).orElseThrow()).statusLamportTime() + later),
				left ? List.of(name) : List.of(), 1, List.of(), 1);
	}

	private void exchange(SerfMessage message) {
		exchange(SerfCodec.encode(message));
	}

	private void exchange(byte[] bytes) {
		this.state = bytes;
		finish(this.agent.join(List.of(node(0).joinAddress())));
		this.state = new byte[0];
		this.simulation.runFor(Duration.ofMillis(300));
	}

}
