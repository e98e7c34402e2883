package io.membership.bus.autoconfigure;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.ConfigException;
import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEvent;
import io.membership.bus.internal.RemoteEventTypes;
import io.membership.bus.internal.RemoteEvents;
import io.membership.spring.internal.context.ClusterRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration that logs a warning when a {@link RemoteEvent} is published while
 * remote events are not enabled.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipRemoteEventsAutoConfiguration.class)
@ConditionalOnMissingBean(RemoteEvents.class)
public final class MembershipDisabledRemoteEventsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	LocalOnlyWarning membershipLocalOnlyWarning(Environment environment, ObjectProvider<ClusterRuntime> runtime) {
		// AOT evaluates conditions during the build. If a cache is listed only at run
		// time, its evictions would silently stay local.
		if (AotDetector.useGeneratedArtifacts() && runtime.getIfAvailable() != null
				&& OnRemoteEventsCondition.evaluate(environment).isMatch()) {
			throw new ConfigException("remote-events", "remote events were disabled during AOT processing.",
					"Set membership.remote-events.enabled=true during the build.");
		}
		return new LocalOnlyWarning();
	}

	/** Warns once for each type. */
	static final class LocalOnlyWarning implements ApplicationListener<ApplicationEvent>, AopInfrastructureBean {

		private static final Logger logger = LoggerFactory.getLogger(RemoteEvents.class);

		private final Set<Class<?>> loggedTypes = ConcurrentHashMap.newKeySet();

		@Override
		public void onApplicationEvent(ApplicationEvent event) {
			Class<?> type = ((event instanceof PayloadApplicationEvent<?> published) ? published.getPayload() : event)
				.getClass();
			if (RemoteEventTypes.isRemote(type) && !(event instanceof ReceivedRemoteEvent)
					&& this.loggedTypes.add(type)) {
				logger.warn(
						"Remote events of type {} reach only the listeners of this application. To send them to other "
								+ "members, set membership.remote-events.enabled=true, which requires "
								+ "membership.enabled=true and membership.protocol=serf",
						type.getName());
			}
		}

	}

}
