package io.membership.catalog;

import java.time.Duration;
import java.util.List;

import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.ServiceDiscovery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** How fast a change of the catalog reaches all members, and what it costs. */
class ChangeDeliveryTests {

	private static final Logger logger = LoggerFactory.getLogger(ChangeDeliveryTests.class);

	private static final Duration STEP = Duration.ofMillis(100);

	private final CatalogCluster cluster = new CatalogCluster(4);

	@Test
	void noChangeIsLateAndEachCostsAboutTwoPacketsPerMember() {
		measure(12, 24);
	}

	@Test
	@Tag("slow")
	void noneOf200ChangesIsLateAt99Members() {
		measure(99, 200);
	}

	@Test
	void theServicesOfANewMemberReachAllImmediatelyAndItRelaysNothing() {
		form(12);
		Node late = this.cluster.start("late");
		late.register("db", 1);
		this.cluster.world.advance(Duration.ofSeconds(10));
		long before = late.services.components().channel().metrics().bytesSent();
		late.member.join(this.cluster.node(0).member);
		this.cluster.world.advance(STEP);
		assertThat(this.cluster.nodes).allMatch((node) -> node.passing("db").equals(List.of("late")));
		this.cluster.awaitAgreement(1);
		this.cluster.world.advance(Duration.ofSeconds(10));
		assertThat(late.services.components().channel().metrics().bytesSent() - before).isLessThan(2000);
	}

	@Test
	void aServiceThatOvertakesTheTagOfItsMemberIsNotLost() {
		for (int seed = 0; seed < 10; seed++) {
			CatalogCluster lossy = new CatalogCluster(seed, CatalogConfig.DEFAULT.withExchangeInterval(Duration.ZERO));
			lossy.form(4);
			Node late = lossy.startWithoutCatalog("late");
			late.member.join(lossy.node(0).member);
			lossy.world.advance(Duration.ofSeconds(5));
			lossy.world.loss(0.3);
			ServiceDiscovery services = ServiceDiscovery.create(late.cluster,
					CatalogConfig.DEFAULT.withExchangeInterval(Duration.ZERO));
			services.start();
			services.local().register(ServiceRegistration.of(ServiceDefinition.of("db", 1)));
			lossy.awaitAsserted(
					() -> lossy.nodes.subList(0, 4).forEach((node) -> assertThat(node.passing("db")).hasSize(1)), 20);
		}
	}

	private void measure(int members, int changes) {
		form(members);
		long idle = packets(() -> this.cluster.world.advance(STEP.multipliedBy(changes)));
		long busy = packets(() -> {
			for (int i = 0; i < changes; i++) {
				Node owner = this.cluster.node((i / 2) % members);
				boolean passing = i % 2 == 1;
				owner.services.local().setHealth("web", passing ? HealthStatus.PASSING : HealthStatus.CRITICAL);
				this.cluster.world.advance(STEP);
				assertThat(this.cluster.nodes).as("change %d", i)
					.allMatch((node) -> node.passing("web").contains(owner.member.name()) == passing);
			}
		});
		double packets = (double) (busy - idle) / changes / (members - 1);
		logger.atInfo().log("{} members: {} packets per member and change", members, packets);
		// the change, its acknowledgment, and a notice for up to twelve members that it
		// is stable
		assertThat(packets).isLessThan(2.1 + 12.0 / (members - 1));
	}

	private void form(int members) {
		this.cluster.form(members);
		this.cluster.nodes.forEach((node) -> node.register("web", 80));
		this.cluster.world.advance(Duration.ofSeconds(20));
		assertThat(this.cluster.agreed()).isTrue();
	}

	private long packets(Runnable work) {
		long before = this.cluster.world.simulation().network().traffic().packetsSent();
		work.run();
		return this.cluster.world.simulation().network().traffic().packetsSent() - before;
	}

}
