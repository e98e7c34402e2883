package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.LocalNodes;
import io.membership.spring.autoconfigure.ClusterBeans;
import io.membership.spring.autoconfigure.ClusterRuntime;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.MembershipProperties;
import io.membership.spring.guard.GuardPostProcessor;
import io.membership.spring.metrics.ChannelMeters;
import io.membership.spring.metrics.ClusterMeters;
import io.membership.spring.metrics.ClusterTimers;
import io.membership.spring.metrics.GossipMeters;
import io.membership.spring.metrics.JobMeters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Auto-configuration of the member's meters.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
@ConditionalOnSingleCandidate(LocalNodes.class)
@Import(MembershipMetricsAutoConfiguration.Meters.class)
public final class MembershipMetricsAutoConfiguration {

	static final class Meters implements ImportBeanDefinitionRegistrar {

		@Override
		public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
			for (ClusterBeans beans : ClusterBeans.all(registry)) {
				beans.defineUnqualified(Meters.class, "gossip");
				beans.defineUnqualified(Meters.class, "channels");
				beans.defineUnqualified(Meters.class, "jobs");
				if (beans.registry().containsBean("membershipClusters")) {
					beans.defineUnqualified(Meters.class, "cluster");
				}
				beans.define(Meters.class, "timers");
				if (!beans.isPrimary()) {
					beans.defineUnqualified(Meters.class, "timersBinder");
				}
			}
		}

		static GossipMeters gossip(ClusterRuntime runtime, MembershipProperties properties) {
			return new GossipMeters(runtime.node(), ClusterNameTag.of(properties, runtime.name()));
		}

		static ChannelMeters channels(ClusterRuntime runtime, MembershipProperties properties) {
			return new ChannelMeters(runtime.node().memberlist().channelMetrics(),
					ClusterNameTag.of(properties, runtime.name()));
		}

		static JobMeters jobs(String cluster, ObjectProvider<GuardPostProcessor> guards,
				MembershipProperties properties) {
			return new JobMeters(guards.stream().toList(), cluster, ClusterNameTag.of(properties, cluster));
		}

		static ClusterMeters cluster(ClusterRuntime runtime, MembershipProperties properties) {
			return new ClusterMeters(runtime.cluster(), ClusterNameTag.of(properties, runtime.name()));
		}

		/** Must not depend on the runtime, which is created with this observer. */
		static ClusterTimers timers(String cluster, MembershipProperties properties) {
			return new ClusterTimers(ClusterNameTag.of(properties, cluster));
		}

		/** Spring Boot does not bind the timers themselves if they need a qualifier. */
		@SuppressWarnings("UnnecessaryMethodReference") // must not be a second observer
		static MeterBinder timersBinder(ClusterTimers timers) {
			return timers::bindTo;
		}

	}

}
