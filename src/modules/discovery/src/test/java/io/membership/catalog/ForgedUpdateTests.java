package io.membership.catalog;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.replica.EntryCodec;
import io.membership.catalog.internal.replica.OwnerRecord;
import io.membership.catalog.internal.replica.OwnerUpdate;
import io.membership.catalog.internal.replica.StoredEntry;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.Tags;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whoever can send to a member can speak for another one, but the owner has the last
 * word.
 */
class ForgedUpdateTests {

	/**
	 * Epochs up to the far future are believed, because the clock of an owner may be
	 * wrong.
	 */
	private static final long LATEST = 36_500L * 86_400_000 << 16;

	@ParameterizedTest
	@ValueSource(longs = { 1, LATEST, (1L << 61), (1L << 62) - 1, 1L << 62, (1L << 62) + 1, Long.MAX_VALUE, -1 })
	@Tag("ci")
	void noForgedEpochTakesTheServicesOfAMemberAway(long epoch) {
		CatalogCluster cluster = formed();
		forgeAt(cluster.node(2), new OwnerUpdate("n1", epoch, 1, new long[0], List.of()));
		cluster.world.advance(Duration.ofSeconds(5));
		cluster.node(1).register("new", 1);
		cluster.awaitAgreement(120);
		cluster.node(1).member.crash();
		cluster.world.advance(Duration.ofSeconds(40));
		Node again = cluster.start("n1", cluster.node(1).member.address(), true);
		again.member.join(cluster.node(0).member);
		again.register("orders", 1001);
		cluster.awaitAgreement(120);
	}

	/**
	 * A member that was cut off for a moment hears the forgery in place of the update
	 * that it has missed, so only the contents tell that it is wrong.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 0, 3000 })
	void aForgedUpdateInPlaceOfAMissedOneIsCorrectedWithoutAChangeByTheOwner(int size) {
		CatalogCluster cluster = formed();
		Node victim = cluster.node(1);
		Node fooled = cluster.node(2);
		cluster.world.simulation()
			.network()
			.partition(List.of(List.of(fooled.member.address()), List.of(cluster.node(0).member.address(),
					victim.member.address(), cluster.node(3).member.address())));
		victim.register("new", 1);
		cluster.awaitAsserted(() -> assertThat(cluster.node(0).passing("new")).hasSize(1), 2);
		OwnerRecord real = victim.services.components().replica().localRecord();
		byte[] forgery = OwnerUpdate.encode(List.of(forge(real.owner(), real.epoch(), real.sequence(), size)));
		InternalCluster.of(fooled.cluster)
			.runtime()
			.execute(() -> fooled.services.components().replica().merge(forgery));
		cluster.awaitAsserted(() -> assertThat(fooled.passing("forged")).hasSize(1), 1);
		cluster.world.simulation().network().heal();
		cluster.awaitAgreement(180);
		assertThat(fooled.passing("new")).containsExactly("n1");
	}

	/** The member refutes it, and no member has to fetch its services again. */
	@ParameterizedTest
	@ValueSource(strings = { "", "99999999999999" })
	@Tag("ci")
	void aForgedAliveMessageHidesTheServicesOfAMemberOnlyBriefly(String run) throws Exception {
		CatalogCluster cluster = formed();
		cluster.world.advance(Duration.ofSeconds(60));
		Node victim = cluster.node(1);
		Map<String, String> tags = run.isEmpty() ? Map.of("role", "app") : Map.of("role", "app", "_ms", run);
		InetSocketAddress stranger = cluster.world.simulation().nextAddress();
		Transport transport = InternalSimulation.of(cluster.world.simulation())
			.transportFactory()
			.bind(TransportOptions.of(stranger, Duration.ofSeconds(1)));
		byte[] alive = MessageCodec
			.encode(new Message.Alive(99, "n1", victim.member.address().getAddress().getAddress(),
					victim.member.address().getPort(), Tags.encode(tags, 5), new byte[] { 1, 5, 2, 2, 5, 5 }));
		cluster.nodes.forEach(
				(node) -> transport.runtime().execute(() -> transport.sendPacket(node.member.address(), alive, null)));
		cluster.world.advance(Duration.ofMillis(200));
		assertThat(cluster.agreed()).isTrue();
	}

	@Property(tries = 20)
	@Tag("ci")
	void allMembersSeeTheOwnersVersionOfItsServicesDespiteAnyForgery(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		CatalogCluster cluster = formed();
		for (int i = 0; i < 5; i++) {
			OwnerRecord real = cluster.node(draw.between(0, 3)).services.components().replica().localRecord();
			forgeAt(cluster.node(draw.between(0, 2)), forged(draw, real));
			cluster.world.advance(Duration.ofMillis(draw.between(0, 3000)));
		}
		cluster.awaitAgreement(180);
		assertThat(cluster.node(0).holds()).hasSize(4);
	}

	/** Near what the owner has said, or anything. */
	private static OwnerUpdate forged(Draw draw, OwnerRecord real) {
		long epoch = draw.bool() ? real.epoch() + draw.between(-1, 1) : draw.u64() & Long.MAX_VALUE;
		long sequence = Math.max(1, draw.bool() ? real.sequence() + draw.between(-1, 1) : draw.u64() & Long.MAX_VALUE);
		if (draw.bool()) {
			return new OwnerUpdate(real.owner(), epoch, sequence, new long[0], List.of());
		}
		return forge(real.owner(), epoch, sequence, draw.bool() ? 0 : 3000);
	}

	private static CatalogCluster formed() {
		CatalogCluster cluster = new CatalogCluster(77);
		cluster.form(4);
		for (int i = 0; i < 4; i++) {
			cluster.node(i).register("orders", 1000 + i);
		}
		cluster.awaitAgreement(60);
		return cluster;
	}

	/** Passes an update to a replica as if another member had sent it. */
	private static void forgeAt(Node to, OwnerUpdate update) {
		byte[] change = OwnerUpdate.encode(List.of(update));
		InternalCluster.of(to.cluster).runtime().execute(() -> to.services.components().replica().merge(change));
	}

	private static OwnerUpdate forge(String owner, long epoch, long sequence, int size) {
		ServiceEntry entry = new ServiceEntry(
				ServiceDefinition.of("forged", 666).withMetadata(Map.of("text", "x".repeat(size))),
				HealthStatus.PASSING);
		return new OwnerUpdate(owner, epoch, sequence, new long[] { sequence },
				List.of(new StoredEntry(sequence, EntryCodec.encode(entry), entry)));
	}

}
