package io.membership.bus.autoconfigure;

import java.util.Set;

import io.membership.ConfigException;
import io.membership.bus.RemoteEvent;
import io.membership.bus.internal.RemoteEventTypes;
import io.membership.bus.internal.RemoteEvents;
import io.membership.bus.internal.properties.RemoteEventsProperties;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.AotDetector;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

/**
 * Auto-configuration that refuses {@link RemoteEvent remote events} and listed caches if
 * the member cannot propagate them, unless the application has switched them off.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipRemoteEventsAutoConfiguration.class)
@ConditionalOnBean(ClusterRuntime.class)
@ConditionalOnMissingBean(RemoteEvents.class)
public final class MembershipDisabledRemoteEventsAutoConfiguration {

	private static final String PROTOCOL_ADVICE = "Set membership.protocol=serf, or set "
			+ "membership.remote-events.enabled=false to keep events and evictions local.";

	/** Binds the switch itself, because AOT evaluates conditions during the build. */
	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	RemoteEventRefusal membershipRemoteEventRefusal(Environment environment, ClusterRuntime runtime) {
		RemoteEventsProperties properties = Binder.get(environment)
			.bindOrCreate("membership.remote-events", RemoteEventsProperties.class);
		boolean serf = runtime.node().cluster().isPresent();
		if (properties.enabled() && serf && AotDetector.useGeneratedArtifacts()) {
			throw new ConfigException("remote-events", "remote events were disabled during AOT processing.",
					"Set membership.remote-events.enabled=true during the build, or to false at run time.");
		}
		if (properties.enabled() && !serf && !properties.caches().isEmpty()) {
			throw new ConfigException("remote-events.caches",
					"it lists " + properties.caches() + ", but memberlist's protocol cannot propagate evictions.",
					PROTOCOL_ADVICE);
		}
		return new RemoteEventRefusal(properties.enabled() && !serf);
	}

	/** Fails the publisher of a remote event before the local listeners run. */
	@Order(Ordered.HIGHEST_PRECEDENCE)
	record RemoteEventRefusal(
			boolean active) implements ApplicationListener<PayloadApplicationEvent<?>>, AopInfrastructureBean {

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<?> event) {
			Class<?> type = event.getPayload().getClass();
			Assert.state(!this.active || !RemoteEventTypes.isRemote(type), () -> type.getName()
					+ " is a @RemoteEvent, which memberlist's protocol cannot send. " + PROTOCOL_ADVICE);
		}

		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

	}

}
