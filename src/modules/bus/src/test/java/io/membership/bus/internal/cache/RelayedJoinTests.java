package io.membership.bus.internal.cache;

import java.time.Duration;

import io.membership.bus.internal.cache.Shops.Shop;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two members first learn of each other from alive messages without a run ID and
 * capabilities, which is how a Serf agent relays them.
 */
class RelayedJoinTests {

	@ParameterizedTest
	@ValueSource(ints = { 10, 1000 })
	void anEvictionSoonAfterARelayedJoinLeavesNoStaleEntry(int millisAfterJoin) {
		try (Shops shops = new Shops(SimulatedCluster.of(0).start())) {
			Shop writer = startWithNothingToGossip(shops, "writer");
			Shop reader = startWithNothingToGossip(shops, "reader");
			shops.world.simulation().network().latency(Duration.ofMillis(50), Duration.ofMillis(50));
			relayAlive(writer.member(), reader.member());
			relayAlive(reader.member(), writer.member());
			shops.world.advance(Duration.ofMillis(millisAfterJoin));
			assertThat(writer.member().alive()).contains("reader");
			int before = reader.price(1);
			writer.raise(1);
			shops.settle();
			assertThat(reader.price(1)).isGreaterThan(before).isEqualTo(writer.price(1));
		}
	}

	/** A member without peers would keep its complete alive message queued. */
	private static Shop startWithNothingToGossip(Shops shops, String name) {
		Shop shop = shops.start(shops.world.start(name));
		SimulatedMember peer = shops.world.start(name + "-peer");
		peer.join(shop.member());
		shops.world.advance(Duration.ofSeconds(10));
		peer.stop();
		return shop;
	}

	private static void relayAlive(SimulatedMember about, SimulatedMember to) {
		Message.NodeState state = ((DefaultMember) about.memberlist().localMember()).state();
		byte[] packet = MessageCodec.encode(new Message.Alive(state.incarnation(), state.name(), state.addr(),
				state.port(), state.meta(), state.vsn()));
		DefaultMemberlist receiver = (DefaultMemberlist) to.memberlist();
		receiver.runtime().execute(() -> receiver.core().parts().inbound.onPacket(about.address(), packet));
	}

}
