package io.membership.leadership.internal.actuate;

import java.nio.file.Path;
import java.util.List;

import io.membership.leadership.Leadership;
import io.membership.spring.internal.metrics.MeterDefinition;
import io.membership.testing.TestApplications;
import io.membership.testing.TestCertificates;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.TestApplications.joiningAll;
import static org.assertj.core.api.Assertions.assertThat;

/** Causes the condition behind each meter with real voters. */
class LeadershipMetersTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Voter.class)
		.withProperties("membership.profile=local", "membership.leadership.voters=one,two,three",
				"membership.leadership.port=0", "membership.leadership.lease=2s",
				"membership.leadership.ssl.bundle=voters", "membership.leadership.bind-address=127.0.0.1");

	@TempDir
	private Path folder;

	@Test
	@org.junit.jupiter.api.Tag("slow")
	void eachSeriesFollowsItsCondition() {
		WatchedSeries series = watch();
		series.assertRise(() -> start("one"), "leadership.voter.expected", "leadership.certificate.expiry");
		assertThat(series.value("leadership.voter.expected")).isEqualTo(3);
		series.assertRise(() -> List.of("two", "three").forEach(this::start), "leadership.voter.running",
				"leadership.voter.term", "leadership.voter.leading");
		start("worker");
		series.assertRise(() -> this.applications.get("worker").getBean(Leadership.class).stand("reports"),
				"leadership.roles");

		Runnable stopVoters = () -> this.applications.running()
			.subList(0, 3)
			.forEach(ConfigurableApplicationContext::close);
		series.assertRise(() -> series.assertFall(stopVoters, "leadership.roles"), "leadership.lost");

		series.assertAllMoved();
	}

	private void start(String name) {
		Path tls = TestCertificates.MEMBER.writeTo(this.folder.resolve(name + "-tls"));
		this.applications.start(name, joiningAll(this.applications.running()),
				"membership.leadership.storage=" + this.folder.resolve(name),
				"spring.ssl.bundle.pem.voters.keystore.certificate=" + tls.resolve("cert.pem").toUri(),
				"spring.ssl.bundle.pem.voters.keystore.private-key=" + tls.resolve("key.pem").toUri(),
				"spring.ssl.bundle.pem.voters.truststore.certificate=" + tls.resolve("ca.pem").toUri());
	}

	/** Watches the highest value that a running application reports. */
	private WatchedSeries watch() {
		WatchedSeries series = new WatchedSeries((what, condition) -> await(what).until(condition::getAsBoolean));
		for (MeterDefinition meter : LeadershipMeterDefinitions.ALL) {
			for (Tags tags : meter.tagCombinations()) {
				series.add(meter.name(), tags.stream().map(Tag::getValue),
						() -> this.applications.running()
							.stream()
							.flatMap((application) -> application.getBean(MeterRegistry.class)
								.find(meter.name())
								.tags(tags)
								.meters()
								.stream())
							.mapToDouble((bound) -> bound.measure().iterator().next().getValue())
							.max()
							.orElse(0));
			}
		}
		return series;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Voter {

	}

}
