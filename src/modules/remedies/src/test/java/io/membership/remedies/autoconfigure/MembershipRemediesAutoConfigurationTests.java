package io.membership.remedies.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.remedies.DrainRemedy;
import io.membership.remedies.HttpRemedy;
import io.membership.remedies.Remedies;
import io.membership.remedies.Remedy;
import io.membership.remedies.RemedyConfig;
import io.membership.remedies.RemedyEvent;
import io.membership.remedies.RemedyStep;
import io.membership.remedies.actuate.ClusterRemediesEndpoint;
import io.membership.remedies.actuate.RemedyMeters;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipSanitizingAutoConfiguration;
import io.membership.spring.autoconfigure.discovery.MembershipServicesAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.mock.env.MockEnvironment;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

class MembershipRemediesAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class,
				MembershipServicesAutoConfiguration.class, MembershipRemediesAutoConfiguration.class,
				MembershipRemediesEndpointAutoConfiguration.class, MembershipRemediesMetricsAutoConfiguration.class))
		.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local",
				"membership.node-name=self", "management.endpoints.web.exposure.include=*");

	@Test
	void withoutARemedyThereIsNothing() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(Remedies.class)
			.doesNotHaveBean(ClusterRemediesEndpoint.class)
			.doesNotHaveBean(RemedyMeters.class));
	}

	@ParameterizedTest
	@ValueSource(strings = { "program.recover=${RESTART:}", "http.undo= " })
	void aBlankPropertyCountsAsAbsent(String property) {
		this.runner.withPropertyValues("membership.remedies." + property)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(Remedies.class));
	}

	@ParameterizedTest
	@CsvSource({ "serf,drain=true,drain", "serf,program.recover=/opt/restart.sh --soft,program",
			"memberlist,http.undo=https://example.com/back?key=secret,http" })
	void aPropertyIsEnoughForTheGivenRemedies(String protocol, String property, String name) {
		this.runner.withPropertyValues("membership.protocol=" + protocol, "membership.remedies." + property)
			.run((context) -> {
				assertThat(context).hasSingleBean(Remedies.class).hasSingleBean(RemedyMeters.class);
				assertThat(context.getBean(Remedy.class).name()).isEqualTo(name);
				assertThat(context.getBean(ClusterRemediesEndpoint.class).remedies().dryRun()).isTrue();
			});
	}

	@Test
	void anOperatorPausesAndResumesAndTheApplicationIsNotified() {
		this.runner.withUserConfiguration(Own.class).run((context) -> {
			ClusterRemediesEndpoint endpoint = context.getBean(ClusterRemediesEndpoint.class);
			assertThat(endpoint.change("pause", "a new switch").getStatus()).isEqualTo(WebEndpointResponse.STATUS_OK);
			assertThat(endpoint.remedies().paused()).isTrue();
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			context.getBean(RemedyMeters.class).bindTo(registry);
			assertThat(registry.get("membership.remedies.paused").gauge().value()).isEqualTo(1);
			assertThat(RemedyMeters.DEFINITIONS)
				.allSatisfy((meter) -> assertThat(registry.get(meter.meterName()).meters())
					.hasSize(meter.tags().isEmpty() ? 1 : meter.tags().get(0).values().size()));
			assertThat(endpoint.change("stop", "").getStatus()).isEqualTo(WebEndpointResponse.STATUS_BAD_REQUEST);
			assertThat(endpoint.change("resume", "done").getStatus()).isEqualTo(WebEndpointResponse.STATUS_OK);
			assertThat(endpoint.remedies().paused()).isFalse();
			assertThat(endpoint.remedies().history()).extracting(ClusterRemediesEndpoint.Event::kind)
				.containsExactly("resumed", "paused");
			List<String> heard = context.getBean(Own.class).heard;
			await("the events").until(() -> heard.size() == 2);
			assertThat(heard).containsExactly("paused: a new switch", "resumed: done");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "program.recover='", "http.undo=file:/x", "http.undo=http://a b", "brakes.at-once=0",
			"isolate-after=0s", "drain=true" })
	void anInvalidPropertyIsNamed(String property) {
		List<String> all = new ArrayList<>(List.of("membership.remedies." + property));
		if (property.startsWith("drain")) {
			all.add("membership.services.enabled=false");
		}
		else {
			all.add("membership.remedies.program.isolate=/bin/true");
		}
		String name = property.substring(0, property.indexOf('='));
		this.runner.withPropertyValues(all.toArray(String[]::new))
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("remedies." + (name.startsWith("brakes") ? name : name.replaceAll("\\..*", ""))));
	}

	@ParameterizedTest
	@ValueSource(strings = { "membership.remedies.http.token", "membership.remedies.http.recover",
			"MEMBERSHIP_REMEDIES_HTTP_TOKEN" })
	void theEndpointsOfBootHideTheTokenAndTheUrls(String name) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(MembershipSanitizingAutoConfiguration.class))
			.run((context) -> assertThat(context.getBean(SanitizingFunction.class)
				.apply(new SanitizableData(null, name, "secret"))
				.getValue()).isEqualTo(SanitizableData.SANITIZED_VALUE));
	}

	@Test
	void theDefaultsAreThoseOfTheCore() {
		MembershipRemediesProperties properties = Binder.get(new MockEnvironment())
			.bindOrCreate("membership.remedies", MembershipRemediesProperties.class);
		assertThat(RemedyMapper.config(properties)).isEqualTo(RemedyConfig.DEFAULT);
	}

	@Test
	void onlyTheProgramRemedyRequiresTheAgent() {
		ApplicationContextRunner withoutAgent = this.runner
			.withClassLoader(new FilteredClassLoader("io.membership.agent"));
		withoutAgent.withPropertyValues("membership.remedies.http.recover=https://example.com/restart")
			.run((context) -> assertThat(context).hasSingleBean(Remedies.class));
		withoutAgent.withPropertyValues("membership.remedies.program.recover=/opt/restart.sh")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("io.membership:membership-agent"));
	}

	@Test
	void beansAddToTheGivenRemedies() {
		this.runner.withPropertyValues("membership.remedies.drain=true")
			.withUserConfiguration(Own.class)
			.run((context) -> assertThat(context).hasSingleBean(DrainRemedy.class)
				.doesNotHaveBean(HttpRemedy.class)
				.getBeans(Remedy.class)
				.hasSize(2));
	}

	@Configuration(proxyBeanMethods = false)
	static class Own {

		private final List<String> heard = new CopyOnWriteArrayList<>();

		@Bean
		Remedy restart() {
			return new Remedy() {

				@Override
				public String name() {
					return "restart";
				}

				@Override
				public Set<RemedyStep> steps() {
					return Set.of(RemedyStep.RECOVER);
				}

			};
		}

		@EventListener
		void onEvent(RemedyEvent event) {
			this.heard.add(event.toString());
		}

	}

}
