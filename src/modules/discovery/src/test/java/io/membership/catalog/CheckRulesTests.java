package io.membership.catalog;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.catalog.internal.local.CheckProbe.Result;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * How many results of a check count, and what becomes of a service that stays critical.
 */
class CheckRulesTests {

	private static final ServiceRegistration DATABASE = ServiceRegistration.of(ServiceDefinition.of("db", 5432))
		.withChecks(new CheckDefinition.Tcp("port", "127.0.0.1", 80, Duration.ofSeconds(10), Duration.ofSeconds(1)));

	private final CatalogCluster cluster = new CatalogCluster(4);

	/** What the check finds, run by run: a letter each, and the last one for ever. */
	private String findings = "";

	private final AtomicInteger runs = new AtomicInteger();

	private ServiceDiscovery services;

	@BeforeEach
	void start() {
		Node node = this.cluster.startWithoutCatalog("checking");
		this.services = new ServiceDiscovery(node.cluster, CatalogConfig.DEFAULT, (check, found) -> {
			int run = Math.min(this.runs.getAndIncrement(), this.findings.length() - 1);
			found.accept(new Result((this.findings.charAt(run) == '+') ? HealthStatus.PASSING : HealthStatus.CRITICAL,
					"run " + run));
		});
		this.services.start();
	}

	@Test
	void aSingleFailureOrSuccessDoesNotFlap() {
		this.findings = "+++-+--+---+-++---+++";
		this.cluster.world.await(this.services.local()
			.register(DATABASE.withRules(CheckRules.DEFAULT.withSuccesses(3).withFailures(3))));
		StringBuilder health = new StringBuilder();
		for (int i = 1; i <= this.findings.length(); i++) {
			int run = i;
			this.cluster.awaitAsserted(() -> assertThat(this.runs.get()).isEqualTo(run), 30);
			this.cluster.world.advance(Duration.ofSeconds(1));
			health.append((health() == HealthStatus.PASSING) ? '+' : '-');
		}
		assertThat(health).hasToString("--++++++++----------+");
	}

	@Test
	@Tag("ci")
	void aServiceThatStaysCriticalIsDeregisteredAndOneThatRecoversIsNot() {
		CheckRules rules = CheckRules.DEFAULT.withDeregisterAfter(Duration.ofMinutes(2));
		this.findings = "+---------++----+-";
		this.cluster.world.await(this.services.local().register(DATABASE.withRules(rules)));
		this.cluster.awaitAsserted(() -> assertThat(this.runs.get()).isEqualTo(this.findings.length()), 300);
		assertThat(this.services.local().services()).hasSize(1);
		this.cluster.world.advance(Duration.ofSeconds(110));
		assertThat(this.services.local().services()).hasSize(1);
		this.cluster.world.advance(Duration.ofSeconds(50));
		assertThat(this.services.local().services()).isEmpty();
	}

	@Test
	void aMemberThatWasStoppedDoesNotDeregisterItsServices() {
		this.findings = "+-+";
		this.cluster.world.await(this.services.local()
			.register(DATABASE.withRules(CheckRules.DEFAULT.withDeregisterAfter(Duration.ofMinutes(1)))));
		this.cluster.awaitAsserted(() -> assertThat(this.runs.get()).isEqualTo(2), 60);
		this.cluster.node(0).member.pause(Duration.ofMinutes(10));
		this.cluster.world.advance(Duration.ofMinutes(12));
		assertThat(this.services.local().services()).hasSize(1);
	}

	@Test
	void invalidRulesAreRejected() {
		for (Runnable rules : List.<Runnable>of(() -> CheckRules.DEFAULT.withFailures(0),
				() -> CheckRules.DEFAULT.withSuccesses(-1),
				() -> CheckRules.DEFAULT.withDeregisterAfter(Duration.ZERO))) {
			assertThatIllegalArgumentException().isThrownBy(rules::run);
		}
	}

	private HealthStatus health() {
		return this.services.local().service("db").orElseThrow().health();
	}

}
