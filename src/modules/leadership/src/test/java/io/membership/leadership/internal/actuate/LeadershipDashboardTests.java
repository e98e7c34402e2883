package io.membership.leadership.internal.actuate;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.leadership.Leadership;
import io.membership.testing.PrometheusQuery;
import io.membership.testing.PrometheusServer;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestCertificates;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** The leadership dashboard and the alert rules, with data of a real voter. */
@RequiresProgram("prometheus")
class LeadershipDashboardTests {

	private static final Pattern SERIES = Pattern.compile("membership_leadership_[a-z_]+");

	@TempDir
	Path folder;

	@Test
	void everyPanelAndRuleHasDataAndEveryMeterIsShown() throws Exception {
		List<PrometheusQuery> panels = PrometheusQuery.ofDashboards()
			.stream()
			.filter(PrometheusQuery::usesLeadershipMeters)
			.toList();
		List<PrometheusQuery> rules = PrometheusQuery.ofAlertRules()
			.stream()
			.filter(PrometheusQuery::usesLeadershipMeters)
			.map(PrometheusQuery::withBoolComparisons)
			.toList();
		assertThat(panels).isNotEmpty();
		assertThat(rules).isNotEmpty();
		Path tls = TestCertificates.MEMBER.writeTo(this.folder.resolve("tls"));
		try (ServletWebServerApplicationContext voter = (ServletWebServerApplicationContext) SpringApplication.run(
				Voter.class, "--server.port=0", "--management.endpoints.web.exposure.include=prometheus",
				"--membership.bind-address=127.0.0.1", "--membership.bind-port=0", "--membership.leadership.voters=one",
				"--membership.node-name=one", "--membership.leadership.port=0", "--membership.leadership.lease=2s",
				"--membership.leadership.ssl.bundle=voters", "--membership.leadership.bind-address=127.0.0.1",
				"--spring.ssl.bundle.pem.voters.keystore.certificate=" + tls.resolve("cert.pem").toUri(),
				"--spring.ssl.bundle.pem.voters.keystore.private-key=" + tls.resolve("key.pem").toUri(),
				"--spring.ssl.bundle.pem.voters.truststore.certificate=" + tls.resolve("ca.pem").toUri(),
				"--membership.leadership.storage=" + this.folder.resolve("voter"));
				PrometheusServer prometheus = new PrometheusServer(this.folder,
						List.of(voter.getWebServer().getPort()))) {
			voter.getBean(Leadership.class).stand("reports");
			assertThat(series(panels)).isEqualTo(meters(voter.getBean(MeterRegistry.class)));
			prometheus.start();
			for (PrometheusQuery query : Stream.concat(panels.stream(), rules.stream()).toList()) {
				eventually(
						() -> assertThat(prometheus.queryValues(query.expression())).as(query.toString()).isNotEmpty());
			}
			eventually(
					() -> assertThat(prometheus.queryValues("sum(membership_leadership_roles)")).containsExactly(1.0));
		}
	}

	private static Set<String> series(List<PrometheusQuery> queries) {
		return queries.stream()
			.flatMap((query) -> SERIES.matcher(query.expression()).results())
			.map(MatchResult::group)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static Set<String> meters(MeterRegistry registry) {
		return registry.getMeters()
			.stream()
			.map(Meter::getId)
			.filter((id) -> id.getName().startsWith(LeadershipMeters.PREFIX))
			.map((id) -> id.getName().replace('.', '_') + ((id.getBaseUnit() != null) ? "_" + id.getBaseUnit() : "")
					+ ((id.getType() == Meter.Type.COUNTER) ? "_total" : ""))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Voter {

	}

}
