package io.membership.discovery.autoconfigure;

import io.membership.discovery.OnServiceChange;
import io.membership.discovery.internal.event.ServiceChangeListener;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.MessageObserver;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of {@link OnServiceChange} methods. Also applies without a catalog,
 * to refuse methods that would never be called.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnBean(ClusterRuntime.class)
public final class MembershipServiceChangeAutoConfiguration {

	/**
	 * Defined in every context, because a parent's listener does not find the annotated
	 * methods of a child's beans.
	 */
	@Bean
	ServiceChangeListener membershipServiceChangeListener(ConfigurableApplicationContext context,
			ObjectProvider<ClusterRuntime> runtime, ObjectProvider<MessageObserver> observer) {
		return new ServiceChangeListener(context, () -> runtime.getObject().cluster(),
				observer.getIfAvailable(() -> MessageObserver.NONE));
	}

}
