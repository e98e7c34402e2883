package io.membership.remedies.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import io.membership.ConfigException;
import io.membership.agent.autoconfigure.EventHandlerProperties;
import io.membership.agent.autoconfigure.MembershipAgentProperties;
import io.membership.agent.handler.EventHandlerSettings;
import io.membership.catalog.ServiceDiscovery;
import io.membership.coordination.Quorum;
import io.membership.remedies.DrainRemedy;
import io.membership.remedies.HttpRemedy;
import io.membership.remedies.ProgramRemedy;
import io.membership.remedies.Remedies;
import io.membership.remedies.Remedy;
import io.membership.remedies.RemedyConfig;
import io.membership.remedies.observation.RemedyObserver;
import io.membership.spring.LocalNode;
import io.membership.spring.LocalNodes;
import io.membership.spring.autoconfigure.ClusterBeans;
import io.membership.spring.autoconfigure.ClusterRuntime;
import io.membership.spring.autoconfigure.discovery.CatalogRuntime;
import io.membership.spring.autoconfigure.discovery.MembershipServicesAutoConfiguration;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration for remediation in the primary cluster. Uses the remedies configured
 * through properties and all {@link Remedy} beans, and backs off if there are none.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipServicesAutoConfiguration.class)
@ConditionalOnSingleCandidate(LocalNodes.class)
@EnableConfigurationProperties(MembershipRemediesProperties.class)
public final class MembershipRemediesAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBooleanProperty("membership.remedies.drain")
	DrainRemedy membershipDrainRemedy(ObjectProvider<CatalogRuntime> services) {
		ServiceDiscovery own = services.stream()
			.findFirst()
			.orElseThrow(() -> new ConfigException("remedies.drain",
					"it is true, but service discovery is not enabled on this member.",
					"Use Serf's protocol with membership.services.enabled=true, or set membership.remedies.drain to false."))
			.discovery();
		return new DrainRemedy(own.local(), own.catalog());
	}

	@Bean
	@ConditionalOnMissingBean
	@Conditional(HttpProperties.class)
	HttpRemedy membershipHttpRemedy(MembershipRemediesProperties properties) {
		return RemedyMapper.http(properties);
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBean(Remedy.class)
	Remedies membershipRemedies(RemediesRuntime runtime) {
		return runtime.remedies();
	}

	@Bean
	@ConditionalOnSingleCandidate(Remedies.class)
	@ConditionalOnMissingBean
	RemediesRuntime membershipRemediesRuntime(BeanFactory beans, MembershipRemediesProperties properties,
			ClusterRuntime runtime, ObjectProvider<CatalogRuntime> services, ObjectProvider<Remedy> remedies,
			ObjectProvider<RemedyObserver> observers) {
		RemedyObserver observer = observers.getIfAvailable(() -> (remedy) -> remedy);
		return new RemediesRuntime(ClusterBeans.applicationBeanOr(beans, "membershipRemedies", Remedies.class,
				() -> create(RemedyMapper.config(properties), runtime.node(),
						services.stream()
							.findFirst()
							.<Supplier<Set<String>>>map((own) -> own.discovery().catalog()::criticalMembers)
							.orElse(Set::of),
						remedies.orderedStream().map(observer::observe).toList())));
	}

	private static Remedies create(RemedyConfig config, LocalNode node, Supplier<Set<String>> critical,
			List<Remedy> remedies) {
		Quorum quorum = node.coordination().quorum();
		return node.cluster()
			.map((cluster) -> Remedies.of(cluster, quorum, config, remedies, critical))
			.orElseGet(() -> Remedies.of(node.memberlist(), quorum, config, remedies));
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(Remedies.class)
	RemedyEventPublisher membershipRemedyEventPublisher(ApplicationContext context, RemediesRuntime runtime) {
		return new RemedyEventPublisher(context, runtime.remedies());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(Remedies.class)
	RemediesLifecycle membershipRemediesLifecycle(RemediesRuntime runtime) {
		return new RemediesLifecycle(runtime.remedies());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(EventHandlerSettings.class)
	@Conditional(ProgramProperties.class)
	@EnableConfigurationProperties(MembershipAgentProperties.class)
	static class ProgramConfiguration {

		@Bean
		@ConditionalOnMissingBean
		ProgramRemedy membershipProgramRemedy(MembershipRemediesProperties properties, MembershipAgentProperties agent,
				ClusterRuntime runtime) {
			EventHandlerProperties handler = agent.eventHandler();
			EventHandlerSettings settings = new EventHandlerSettings(handler.shell(), properties.stepTimeout(), 1, 1,
					handler.environment().stream().map(String::strip).toList());
			Supplier<String> self = runtime.node().membership()::name;
			return RemedyMapper.valid("remedies.program",
					"Specify a program and its arguments, for example /opt/restart.sh --soft.",
					() -> new ProgramRemedy("program", self, RemedyMapper.scripts(properties.program()), settings));
		}

	}

	/** Matches if any property under a prefix has a non-blank value. */
	private abstract static class AnyProperty implements Condition {

		private final String prefix;

		AnyProperty(String prefix) {
			this.prefix = prefix;
		}

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return Binder.get(context.getEnvironment())
				.bind(this.prefix, Bindable.mapOf(String.class, String.class))
				.orElse(Map.of())
				.values()
				.stream()
				.anyMatch(StringUtils::hasText);
		}

	}

	static final class ProgramProperties extends AnyProperty {

		ProgramProperties() {
			super("membership.remedies.program");
		}

	}

	static final class HttpProperties extends AnyProperty {

		HttpProperties() {
			super("membership.remedies.http");
		}

	}

}
