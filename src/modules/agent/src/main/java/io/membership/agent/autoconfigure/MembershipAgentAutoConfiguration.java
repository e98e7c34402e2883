package io.membership.agent.autoconfigure;

import java.util.List;

import ch.qos.logback.classic.LoggerContext;
import io.membership.agent.AgentLog;
import io.membership.cluster.Cluster;
import io.membership.spring.Clusters;
import io.membership.spring.autoconfigure.ClusterBeans;
import io.membership.spring.autoconfigure.ClusterRuntime;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.SeedProviderFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Auto-configuration of the Serf agent features for each cluster: the RPC server, event
 * handler programs and multicast DNS.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnBean(ClusterRuntime.class)
@EnableConfigurationProperties(MembershipAgentProperties.class)
@Import(MembershipAgentAutoConfiguration.Lifecycles.class)
public final class MembershipAgentAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	AgentLog membershipAgentLog() {
		return new AgentLog();
	}

	@Bean
	SeedProviderFactory membershipMdnsSeeds(MembershipAgentProperties primary, Environment environment) {
		return (cluster) -> AgentPropertiesMapper.mdns(properties(cluster, primary, environment));
	}

	private static MembershipAgentProperties properties(String cluster, MembershipAgentProperties primary,
			Environment environment) {
		if (cluster.equals(Clusters.PRIMARY)) {
			return primary;
		}
		MembershipAgentProperties bound = ClusterBeans.properties(environment, MembershipAgentProperties.class)
			.get(cluster);
		return (bound != null) ? bound
				: new Binder(List.of()).bindOrCreate("membership", MembershipAgentProperties.class);
	}

	static final class Lifecycles implements ImportBeanDefinitionRegistrar {

		@Override
		public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
			for (ClusterBeans beans : ClusterBeans.all(registry)) {
				if (beans.has(Cluster.class)) {
					beans.define(Lifecycles.class, "lifecycle");
				}
			}
		}

		static AgentLifecycle lifecycle(ClusterRuntime runtime, MembershipAgentProperties primary, AgentLog log,
				ConfigurableApplicationContext context) {
			MembershipAgentProperties properties = properties(runtime.name(), primary, context.getEnvironment());
			AgentSettings settings = ClusterBeans.configure(runtime.name(),
					() -> AgentPropertiesMapper.map(properties));
			return new AgentLifecycle(runtime.name(), runtime.cluster(), settings, log, () -> {
				if (properties.rpc().closeApplicationOnLeave()) {
					context.close();
				}
			});
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(LoggerContext.class)
	@ConditionalOnBooleanProperty("membership.rpc.enabled")
	static class Logback {

		@Bean
		@ConditionalOnMissingBean(name = "membershipAgentLogFeed")
		DisposableBean membershipAgentLogFeed(AgentLog log) {
			return LogbackAgentLog.attach(log);
		}

	}

}
