package io.membership.catalog;

import java.net.InetSocketAddress;
import java.time.Duration;

import io.membership.catalog.CatalogCluster.Node;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.internal.spi.MemberDetails;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a member says about its services holds for one life of the member. The member
 * crashes and is back before any other member suspects it.
 */
class ServiceLifeTests {

	private final CatalogCluster cluster = new CatalogCluster(3);

	private Node observer;

	private InetSocketAddress address;

	@BeforeEach
	void start() {
		this.cluster.form(4);
		this.observer = this.cluster.node(0);
		this.address = this.cluster.node(1).member.address();
		this.cluster.node(1).register("web", 8080);
		this.cluster.awaitAsserted(() -> assertThat(this.observer.passing("web")).containsExactly("n1"), 30);
		this.cluster.world.advance(Duration.ofMinutes(1));
		this.cluster.node(1).member.crash();
	}

	@Test
	void aMemberThatIsBackWithoutACatalogHasNoServices() {
		Node again = this.cluster.start("n1", this.address, false);
		again.member.join(this.observer.member);
		expectNoServices();
	}

	@Test
	@Verifies("discovery-self-preservation")
	void aMemberThatIsBackWithoutACatalogButWithAnotherChannelHasNoServices() {
		Node again = this.cluster.start("n1", this.address, false);
		Channels.of(again.cluster).open(StateChannelConfig.of("other"), new NoState());
		again.member.join(this.observer.member);
		expectNoServices();
	}

	@Test
	void aMemberThatIsBackHasNoServicesUntilItRegistersThem() {
		Node again = this.cluster.start("n1", this.address, true);
		again.member.join(this.observer.member);
		expectNoServices();
		again.register("web", 8081);
		this.cluster.awaitAsserted(() -> assertThat(this.observer.passing("web")).containsExactly("n1"), 2);
		assertThat(this.observer.services.catalog().instances("web")).singleElement()
			.satisfies((instance) -> assertThat(instance.service().port()).isEqualTo(8081));
	}

	@Test
	void aMemberThatClosesItsCatalogKeepsItsServicesUntilItStartsAgain() {
		Node closing = this.cluster.node(2);
		closing.register("stock", 8082);
		this.cluster.awaitAsserted(() -> assertThat(this.observer.passing("stock")).containsExactly("n2"), 5);
		closing.services.close();
		this.cluster.awaitAsserted(
				() -> assertThat(MemberDetails.of(this.observer.cluster.member("n2").orElseThrow()).supportsChannels())
					.as("supportsChannels")
					.isFalse(),
				5);
		this.cluster.world.advance(Duration.ofMinutes(1));
		assertThat(this.observer.passing("stock")).containsExactly("n2");
		closing.member.crash();
		this.cluster.start("n2", closing.member.address(), false).member.join(this.observer.member);
		this.cluster.awaitAsserted(() -> assertThat(this.observer.services.catalog().instances("stock")).isEmpty(), 2);
	}

	/** Some members may hear of the new life later than others. */
	private void expectNoServices() {
		this.cluster.awaitAsserted(() -> this.cluster.running()
			.stream()
			.filter((node) -> node.services != null)
			.forEach((node) -> assertThat(node.services.catalog().instances("web")).isEmpty()), 2);
		for (int i = 0; i < 60; i++) {
			this.cluster.world.advance(Duration.ofSeconds(5));
			assertThat(this.observer.services.catalog().instances("web")).isEmpty();
		}
	}

	private static final class NoState implements ReplicatedState {

		@Override
		public void merge(byte[] change) {
		}

		@Override
		public byte[] snapshot() {
			return new byte[0];
		}

	}

}
