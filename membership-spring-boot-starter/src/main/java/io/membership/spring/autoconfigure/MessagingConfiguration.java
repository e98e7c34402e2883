package io.membership.spring.autoconfigure;

import io.membership.cluster.Cluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.PayloadCodec;
import io.membership.spring.internal.DefaultClusterTemplate;
import io.membership.spring.internal.handler.HandlerMethodDispatcher;
import io.membership.spring.internal.handler.QueryThreads;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configures the template, and the annotated methods that receive its messages.
 */
@Configuration(proxyBeanMethods = false)

@ConditionalOnBean(ClusterRuntime.class)
class MessagingConfiguration {

	@Bean
	@ConditionalOnMissingBean
	PayloadConverter membershipPayloads(ObjectProvider<PayloadCodec> codec) {
		return new PayloadConverter(codec.getIfAvailable());
	}

	@Bean
	@ConditionalOnMissingBean
	ClusterTemplate membershipClusterTemplate(ClusterRuntime runtime, PayloadConverter payloads,
			ObjectProvider<MessageObserver> observer) {
		return new DefaultClusterTemplate(runtime.node().membership(), payloads,
				observer.getIfAvailable(() -> MessageObserver.NONE));
	}

	/**
	 * Defined in every context, because a parent cannot see a child's handler methods.
	 */
	@Bean
	@ConditionalOnSingleCandidate(Cluster.class)
	HandlerMethodDispatcher membershipHandlerMethodDispatcher(ConfigurableApplicationContext context,
			ObjectProvider<ClusterRuntime> runtime, PayloadConverter payloads, ObjectProvider<MessageObserver> observer,
			MembershipProperties properties) {
		return new HandlerMethodDispatcher(context, () -> runtime.getObject().cluster(),
				() -> runtime.getObject().handledQueries(), payloads,
				observer.getIfAvailable(() -> MessageObserver.NONE),
				new QueryThreads(context.getEnvironment(), properties.queries().maxConcurrentCalls()));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(JsonMapper.class)
	static class Json {

		@Bean
		@ConditionalOnMissingBean(PayloadCodec.class)
		JacksonPayloadCodec membershipPayloadCodec() {
			return new JacksonPayloadCodec();
		}

	}

}
