package io.membership.bus.autoconfigure;

import java.time.Duration;

import io.membership.cluster.Cluster;
import io.membership.gossip.ArrivalState;
import io.membership.gossip.SeedProvider;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.autoconfigure.MemberlistConfigCustomizer;
import io.membership.spring.internal.lifecycle.MembershipJoinException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** A refusal stops an application with the bus, but a longer search does not delay it. */
class RefusalCheckTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(MembershipAutoConfiguration.class, MembershipRemoteEventsAutoConfiguration.class))
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0",
				"membership.cluster-name=shop")
		.withBean(MemberlistConfigCustomizer.class,
				() -> (config) -> config.withSeeds((seeds) -> seeds.withGrace(Duration.ofMillis(100))));

	@Test
	@Verifies("startup-refusal")
	void aRefusedApplicationDoesNotStart() {
		this.runner.run((old) -> joining(old).withPropertyValues("membership.cluster-name=shpo")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(MembershipJoinException.class)
				.hasMessageContaining("a cluster of another name")));
	}

	@ParameterizedTest
	@ValueSource(strings = { "membership.cluster-name=shop", "membership.remote-events.enabled=false",
			"membership.wait-for-join=0s" })
	@Tag("ci")
	void itStartsIfItIsAdmittedOrHasOptedOut(String setting) {
		this.runner.run((old) -> joining(old).withPropertyValues("membership.cluster-name=shpo", setting)
			.run((context) -> assertThat(context).hasNotFailed()));
	}

	@Test
	void itStartsWhileItsSourceOfSeedsFails() {
		SeedProvider failing = () -> {
			throw new IllegalStateException("The database is down");
		};
		this.runner.withPropertyValues("membership.encryption.required=false")
			.withBean(SeedProvider.class, () -> failing)
			.run((context) -> assertThat(
					InternalMemberlist.of(context.getBean(Cluster.class).memberlist()).arrivalState())
				.isEqualTo(ArrivalState.SEARCHING));
	}

	private ApplicationContextRunner joining(ApplicationContext seed) {
		return this.runner.withPropertyValues("membership.join=127.0.0.1:"
				+ seed.getBean(Cluster.class).memberlist().localMember().address().getPort());
	}

}
