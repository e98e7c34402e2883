package io.membership.discovery.internal.cloud;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import ch.qos.logback.classic.Level;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.discovery.Members;
import io.membership.discovery.cloud.MembershipRegistration;
import io.membership.discovery.cloud.MembershipServiceRegistry;
import io.membership.discovery.internal.registration.MetadataOverrides;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.Answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;

class MembershipServiceRegistryTests {

	private final LocalServices services = mock(LocalServices.class, Answers.RETURNS_MOCKS);

	private final MembershipServiceRegistry registry = new MembershipServiceRegistry(this.services);

	private final Memberlist memberlist = runningMember();

	private final ServiceRegistration service = ServiceRegistration
		.of(ServiceDefinition.of("stock", 8080).withId("stock-1"));

	private final MembershipRegistration registration = new DefaultMembershipRegistration(() -> this.service,
			new MetadataOverrides(), new LocalNode(this.memberlist));

	@Test
	void aRegistrationBecomesAServiceOfThisMember() {
		this.registry.register(this.registration);
		verify(this.services).register(this.service);
		this.registry.deregister(this.registration);
		verify(this.services).deregister("stock-1");
		this.registry.close();
	}

	@Test
	void aRejectedRegistrationOrStatusIsLogged() {
		given(this.services.register(this.service)).willReturn(failure("too large"));
		given(this.services.setStatus("stock-1", HealthStatus.CRITICAL)).willReturn(failure("no service"));
		given(this.services.deregister("stock-1")).willReturn(failure("not running"));
		try (RecordedLog log = new RecordedLog(MembershipServiceRegistry.class.getName())) {
			this.registry.register(this.registration);
			this.registry.setStatus(this.registration, "DOWN");
			this.registry.deregister(this.registration);
			assertThat(log.messagesAt(Level.WARN)).satisfiesExactly(
					(line) -> assertThat(line).contains("register", "stock-1", "too large"),
					(line) -> assertThat(line).contains("status", "stock-1", "no service"),
					(line) -> assertThat(line).contains("deregister", "stock-1", "not running"));
		}
	}

	@Test
	void anAddressThatNoCallerCanUseIsRefused() {
		ServiceDefinition unusable = new ServiceDefinition("stock-1", "stock", "stock_1", 8080, List.of(), Map.of());
		MembershipRegistration own = new DefaultMembershipRegistration(() -> ServiceRegistration.of(unusable),
				new MetadataOverrides(), new LocalNode(this.memberlist));
		assertThatIllegalArgumentException().isThrownBy(() -> this.registry.register(own))
			.withMessageContaining("'stock_1' cannot be the host of a URL");
		verifyNoMoreInteractions(this.services);
	}

	@Test
	void aRegistrationWithoutAnAddressUsesTheMembersAddress() {
		assertThat(this.registration.getHost()).isEqualTo("[fe80:0:0:0:0:0:0:1]");
		assertThat(this.registration.getUri()).hasToString("http://[fe80:0:0:0:0:0:0:1]:8080");
		assertThat(this.registration.getServiceId()).isEqualTo("stock");
		assertThat(this.registration.isSecure()).isFalse();
		assertThat(this.registration.getScheme()).isEqualTo("http");
	}

	@Test
	void aRegistrationIsTheInstanceThatTheOtherMembersFind() {
		ServiceDefinition tagged = new ServiceDefinition("stock-1", "stock", "10.0.0.1", 8080, List.of("blue"),
				Map.of());
		MembershipRegistration own = new DefaultMembershipRegistration(() -> ServiceRegistration.of(tagged),
				new MetadataOverrides(), new LocalNode(this.memberlist));
		MembershipServiceInstance found = MembershipServiceInstance
			.of(new CatalogInstance("self", tagged, HealthStatus.PASSING, false));
		assertThat(own.getInstanceId()).isEqualTo(found.getInstanceId()).isEqualTo("self:stock-1");
		assertThat(own.getMetadata()).isEqualTo(found.getMetadata()).containsEntry("tags", "blue");
		assertThat(own.getUri()).isEqualTo(found.getUri());
	}

	@Test
	void beforeStartupARegistrationHasNoHost() {
		given(this.memberlist.isRunning()).willReturn(false);
		assertThat(this.registration.getHost()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "UP, PASSING", "passing, PASSING", "warning, WARNING", "DOWN, CRITICAL", "critical, CRITICAL",
			"OUT_OF_SERVICE, CRITICAL" })
	void aStatusMapsToAHealthStatus(String status, HealthStatus health) {
		this.registry.setStatus(this.registration, status);
		verify(this.services).setStatus("stock-1", health);
	}

	@Test
	void anUnknownStatusIsRefusedWithTheKnownOnes() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.registry.setStatus(this.registration, "SIDEWAYS"))
			.withMessageContaining("SIDEWAYS")
			.withMessageContaining("out_of_service");
	}

	@Test
	void theStatusComesFromTheLocalService() {
		LocalService local = new LocalService(this.service.service(), HealthStatus.WARNING, List.of(), true);
		given(this.services.service("stock-1")).willReturn(Optional.empty()).willReturn(Optional.of(local));
		assertThat(this.registry.<String>getStatus(this.registration)).isEqualTo("UNKNOWN");
		assertThat(this.registry.<String>getStatus(this.registration)).isEqualTo("warning");
	}

	private static <T> CompletableFuture<T> failure(String message) {
		return CompletableFuture.failedFuture(new IllegalArgumentException(message));
	}

	private static Memberlist runningMember() {
		Memberlist memberlist = mock(InternalMemberlist.class);
		given(memberlist.memberlist()).willReturn(memberlist);
		given(memberlist.isRunning()).willReturn(true);
		given(memberlist.config()).willReturn(MemberlistConfig.lan("self"));
		given(memberlist.localMember()).willReturn(Members.alive("self", "fe80::1"));
		return memberlist;
	}

}
