package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.web.TargetMemberAdvisor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code member} argument, with which a request to an endpoint
 * names the member that it is for.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnClass(OperationInvokerAdvisor.class)
@ConditionalOnWebApplication
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipTargetMemberAutoConfiguration {

	@Bean
	TargetMemberAdvisor membershipTargetMemberAdvisor(ObjectProvider<ClusterRuntime> runtime) {
		return new TargetMemberAdvisor(() -> runtime.getObject().node().memberlist().config().name());
	}

}
