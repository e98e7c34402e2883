package io.membership.spring.autoconfigure;

import java.util.stream.Stream;

import io.membership.coordination.Owners;
import io.membership.coordination.Quorum;
import io.membership.gossip.Memberlist;
import io.membership.spring.LocalNodes;
import io.membership.spring.OnOwner;
import io.membership.spring.event.MembershipEventPublisher;
import io.membership.spring.event.ParentEvents;
import io.membership.spring.guard.GuardPostProcessor;
import io.membership.spring.guard.JobLease;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Configures the runtimes of the local members, and publishes their events. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSingleCandidate(Memberlist.class)
@Import(MemberBeans.class)
class LocalNodeConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ClusterRuntime membershipClusterRuntime(ClusterRuntimeFactory factory) {
		return factory.primary();
	}

	@Bean
	@ConditionalOnMissingBean
	ClusterRuntimes membershipClusterRuntimes(ListableBeanFactory beans) {
		// by name, because a lookup by type would skip a runtime that is being created
		return new ClusterRuntimes(Stream.of(beans.getBeanNamesForType(ClusterRuntime.class))
			.map((name) -> beans.getBean(name, ClusterRuntime.class))
			.toList());
	}

	@Bean
	@ConditionalOnMissingBean(name = "membershipLocalNodes")
	LocalNodes membershipLocalNodes(ClusterRuntimes runtimes) {
		return runtimes.nodes();
	}

	@Bean
	@ConditionalOnMissingBean
	Quorum membershipQuorum(ClusterRuntime runtime) {
		return MemberBeans.quorum(runtime);
	}

	@Bean
	@ConditionalOnMissingBean
	Owners membershipOwners(ClusterRuntime runtime) {
		return MemberBeans.owners(runtime);
	}

	/**
	 * Defined in every context, because a parent's post-processors do not apply to a
	 * child's beans.
	 */
	@Bean
	static GuardPostProcessor membershipOnOwnerGuard(ApplicationContext context,
			ObjectProvider<ClusterRuntimes> runtimes) {
		return new GuardPostProcessor(OnOwner.class, context,
				(method, attributes) -> new JobLease(method, attributes, runtimes.getObject().nodes()));
	}

	@Bean
	@ConditionalOnMissingBean
	MembershipEventPublisher membershipEventPublisher(ApplicationContext context,
			ObjectProvider<ClusterRuntimes> runtimes) {
		return new MembershipEventPublisher(context, () -> runtimes.getObject().nodes());
	}

	/** Defined in every context, because a child does not receive its parent's events. */
	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	ParentEvents membershipParentEvents(ConfigurableApplicationContext context) {
		return new ParentEvents(context);
	}

}
