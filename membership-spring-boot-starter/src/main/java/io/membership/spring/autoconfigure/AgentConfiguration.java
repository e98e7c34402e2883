package io.membership.spring.autoconfigure;

import ch.qos.logback.classic.LoggerContext;
import io.membership.agent.AgentLog;
import io.membership.spring.Clusters;
import io.membership.spring.agent.AgentLifecycle;
import io.membership.spring.agent.AgentSettings;
import io.membership.spring.agent.LogbackAgentLog;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;

/** Configures the agent features: RPC server, programs on events. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSingleCandidate(Clusters.class)
@Import(AgentConfiguration.Lifecycles.class)
class AgentConfiguration {

	@Bean
	@ConditionalOnMissingBean
	AgentLog membershipAgentLog() {
		return new AgentLog();
	}

	static final class Lifecycles implements ImportBeanDefinitionRegistrar {

		@Override
		public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
			ClusterBeans.all(registry).forEach((beans) -> beans.define(Lifecycles.class, "lifecycle"));
		}

		static AgentLifecycle lifecycle(ClusterRuntime runtime, AgentLog log, ConfigurableApplicationContext context) {
			MembershipProperties properties = runtime.properties();
			AgentSettings settings = ClusterBeans.configure(runtime.name(), () -> AgentConfigMapper.map(properties));
			return new AgentLifecycle(runtime.cluster(), settings, log, () -> {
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
