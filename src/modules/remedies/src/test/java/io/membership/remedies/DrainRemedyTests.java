package io.membership.remedies;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.Maintenance;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceDiscovery;
import io.membership.catalog.ServiceRegistration;
import io.membership.coordination.Coordination;
import io.membership.coordination.QuorumConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Members that take their services out of rotation, in virtual time. */
class DrainRemedyTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final SimulatedCluster cluster = SimulatedCluster.of(5).start();

	private final Map<SimulatedMember, ServiceDiscovery> services = new HashMap<>();

	private final SimulatedMember unhealthy = this.cluster.member(3);

	@BeforeEach
	void registerServices() {
		for (SimulatedMember member : this.cluster.members()) {
			ServiceDiscovery own = ServiceDiscovery.create(member.cluster(), CatalogConfig.DEFAULT);
			own.start();
			own.local().register(ServiceRegistration.of(ServiceDefinition.of("web", 80)));
			this.services.put(member, own);
			Coordination coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT);
			coordination.start();
			Remedies
				.of(member.cluster(), coordination.quorum(), RemedyConfig.DEFAULT.withDryRun(false),
						List.of(new DrainRemedy(own.local(), own.catalog())), own.catalog()::criticalMembers)
				.start();
		}
		this.cluster.advance(MINUTE.multipliedBy(10));
	}

	@Test
	void aMemberThatWasAwayGetsWorkAgainWhenItHasBeenHealthyForAMinute() {
		this.unhealthy.pause(MINUTE.multipliedBy(3));
		this.cluster.advance(MINUTE.multipliedBy(3).plusSeconds(30));
		assertThat(this.unhealthy.cluster().members()).allMatch((member) -> member.isPresent());
		assertThat(seen().reason()).hasValue("drained by a remedy");
		assertThat(seen().health()).isEqualTo(HealthStatus.WARNING);
		this.cluster.advance(MINUTE.multipliedBy(2));
		assertThat(seen().isPassing()).isTrue();
	}

	@Test
	void theOnlyInstanceOfAServiceTakesCallsInAnyCase() {
		ServiceDiscovery own = this.services.get(this.unhealthy);
		own.local().register(ServiceRegistration.of(ServiceDefinition.of("mail", 25)));
		this.unhealthy.pause(MINUTE.multipliedBy(3));
		this.cluster.advance(MINUTE.multipliedBy(3).plusSeconds(30));
		assertThat(seen().isPassing()).isFalse();
		assertThat(this.services.get(this.cluster.member(1)).catalog().passing("mail")).hasSize(1);
	}

	@Test
	void aDrainedMemberTakesCallsWhenTheOthersHaveFailed() {
		this.unhealthy.pause(MINUTE.multipliedBy(3));
		this.cluster.advance(MINUTE.multipliedBy(3).plusSeconds(20));
		ServiceDiscovery own = this.services.get(this.unhealthy);
		assertThat(own.local().service("web").orElseThrow().health()).isEqualTo(HealthStatus.WARNING);
		this.cluster.members().stream().filter((member) -> member != this.unhealthy).forEach(SimulatedMember::crash);
		this.cluster.advance(MINUTE.multipliedBy(2));
		assertThat(own.local().service("web").orElseThrow().health()).isEqualTo(HealthStatus.PASSING);
	}

	@Test
	void aRemediationThatIsUndoneImmediatelyLeavesNothingBehind() {
		ServiceDiscovery own = this.services.get(this.unhealthy);
		DrainRemedy remedy = new DrainRemedy(own.local(), own.catalog());
		remedy.appliedLocally(true);
		remedy.appliedLocally(false);
		this.cluster.advance(MINUTE);
		assertThat(seen().isPassing()).isTrue();
	}

	@Test
	void theMaintenanceOfAnOperatorStays() {
		this.cluster.await(this.services.get(this.unhealthy).local().startMaintenance(Maintenance.of("new disk")));
		this.unhealthy.pause(MINUTE.multipliedBy(3));
		this.cluster.advance(MINUTE.multipliedBy(10));
		assertThat(seen().reason()).hasValue("maintenance: new disk");
	}

	@Test
	void onlyAMemberWithoutAnyUsableServiceIsUnhealthyForThat() {
		ServiceDiscovery own = this.services.get(this.unhealthy);
		own.local().register(ServiceRegistration.of(ServiceDefinition.of("mail", 25)));
		own.local().setHealth("web", HealthStatus.CRITICAL);
		this.cluster.advance(MINUTE);
		assertThat(critical()).isEmpty();
		own.local().setHealth("mail", HealthStatus.CRITICAL);
		this.cluster.advance(MINUTE);
		assertThat(critical()).containsExactly(this.unhealthy.name());
		own.local().startMaintenance(Maintenance.of("new disk"));
		this.cluster.advance(MINUTE);
		assertThat(critical()).isEmpty();
	}

	private Iterable<String> critical() {
		return this.services.get(this.cluster.member(1)).catalog().criticalMembers();
	}

	private CatalogInstance seen() {
		return this.services.get(this.cluster.member(1))
			.catalog()
			.instances("web")
			.stream()
			.filter((instance) -> instance.member().equals(this.unhealthy.name()))
			.findFirst()
			.orElseThrow();
	}

}
