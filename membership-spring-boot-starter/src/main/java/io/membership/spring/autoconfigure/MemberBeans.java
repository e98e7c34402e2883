package io.membership.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.membership.ConfigException;
import io.membership.SettingRules;
import io.membership.cluster.Cluster;
import io.membership.coordination.Owners;
import io.membership.coordination.Quorum;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.Clusters;
import io.membership.spring.Payloads;
import io.membership.spring.lifecycle.LeaveCompletionLifecycle;
import io.membership.spring.lifecycle.MemberLeave;
import io.membership.spring.lifecycle.MembershipLeaveLifecycle;
import io.membership.spring.lifecycle.MembershipTransportLifecycle;
import io.membership.spring.observation.MessageObserver;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Defines the beans that each cluster has: its lifecycles, and for an additional cluster
 * also its {@link ClusterRuntime} and the beans that applications inject. A child context
 * defines none, because the members belong to the parent.
 */
final class MemberBeans implements ImportBeanDefinitionRegistrar {

	private final Environment environment;

	MemberBeans(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
		DefaultListableBeanFactory beans = (DefaultListableBeanFactory) registry;
		if (registry.containsBeanDefinition("membershipClusterRuntime")) {
			defineLifecycles(new ClusterBeans(beans, Clusters.PRIMARY),
					Binder.get(this.environment).bind("membership.leave.on-shutdown", Boolean.class).orElse(true));
		}
		if (registry.containsBeanDefinition("membershipClusters")) {
			Map<String, MembershipProperties> clusters;
			try {
				clusters = ClusterBeans.properties(this.environment, MembershipProperties.class);
			}
			catch (BindException ex) {
				// the check runs later, but explains the mistake better
				new PropertyCheck(this.environment).check(null);
				throw ex;
			}
			for (String name : ClusterBeans.properties(this.environment, Object.class).keySet()) {
				if (!clusters.containsKey(name)) {
					throw new ConfigException("clusters." + name, "none of its properties configures a member.",
							"Set at least its bind-port or bind-address.");
				}
			}
			clusters.forEach((name, properties) -> {
				if (properties.enabled()) {
					defineAdditional(new ClusterBeans(beans, name), properties);
				}
			});
		}
	}

	private static void defineAdditional(ClusterBeans beans, MembershipProperties properties) {
		if (beans.isPrimary()) {
			throw new ConfigException("clusters." + beans.cluster(),
					"this name is reserved for the cluster that is configured directly under membership.",
					"Choose another name.");
		}
		for (String method : List.of("runtime", "cluster", "template", "quorum", "owners")) {
			beans.define(MemberBeans.class, method);
		}
		defineLifecycles(beans, properties.leave().onShutdown());
	}

	private static void defineLifecycles(ClusterBeans beans, boolean leaveOnShutdown) {
		beans.define(MemberBeans.class, "transportLifecycle");
		if (leaveOnShutdown) {
			beans.define(MemberBeans.class, "leave");
			beans.define(MemberBeans.class, "leaveLifecycle");
			beans.define(MemberBeans.class, "leaveCompletion");
		}
	}

	static ClusterRuntime runtime(String name, ClusterRuntimeFactory factory) {
		return factory.additional(name);
	}

	static Cluster cluster(ClusterRuntime runtime) {
		return runtime.cluster();
	}

	static ClusterTemplate template(String name, Cluster cluster, Payloads payloads,
			ObjectProvider<MessageObserver> observer) {
		return new ClusterTemplate(cluster, payloads, name, observer.getIfAvailable(() -> MessageObserver.NONE));
	}

	static Quorum quorum(ClusterRuntime runtime) {
		return runtime.node().coordination().quorum();
	}

	static Owners owners(ClusterRuntime runtime) {
		return runtime.node().coordination().owners();
	}

	static MembershipTransportLifecycle transportLifecycle(ClusterRuntime runtime) {
		return ClusterBeans.configure(runtime.name(), () -> {
			MembershipProperties properties = runtime.properties();
			Duration waitForJoin = Objects.requireNonNullElse(properties.waitForJoin(), Duration.ZERO);
			SettingRules.notNegative("wait-for-join", waitForJoin);
			if (properties.failFast() && waitForJoin.isZero()) {
				throw new ConfigException("fail-fast",
						"it is true, but wait-for-join is 0s or not set, so no member is waited for.",
						"Set membership.wait-for-join to the longest time that joining may take, or membership.fail-fast to false.");
			}
			int minMembers = properties.start().minMembers();
			SettingRules.between("start.min-members", minMembers, 1, Integer.MAX_VALUE);
			if (minMembers > 2 && waitForJoin.isZero()) {
				throw new ConfigException("start.min-members",
						"it is " + minMembers
								+ ", but wait-for-join is 0s or not set, so the start waits for no member.",
						"Set membership.wait-for-join to the longest time that the start may wait.");
			}
			return new MembershipTransportLifecycle(runtime.node(), waitForJoin, minMembers, properties.failFast(),
					runtime.beforeStart());
		});
	}

	static LeaveCompletionLifecycle leaveCompletion(MemberLeave leave) {
		return new LeaveCompletionLifecycle(leave);
	}

	static MembershipLeaveLifecycle leaveLifecycle(MemberLeave leave) {
		return new MembershipLeaveLifecycle(leave);
	}

	static MemberLeave leave(ClusterRuntime runtime) {
		return ClusterBeans.configure(runtime.name(), () -> {
			Duration timeout = runtime.properties().leave().timeout();
			SettingRules.notNegative("leave.timeout", timeout);
			return new MemberLeave(runtime.node(), timeout);
		});
	}

}
