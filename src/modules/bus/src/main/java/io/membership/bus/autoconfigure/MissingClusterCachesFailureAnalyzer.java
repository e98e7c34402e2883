package io.membership.bus.autoconfigure;

import io.membership.bus.cache.ClusterCaches;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Names the properties that {@link ClusterCaches} requires. Runs before Spring Boot's
 * analyzer, which would suggest defining the bean.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MissingClusterCachesFailureAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause) {
		if (cause.getBeanType() != ClusterCaches.class || cause.getNumberOfBeansFound() > 0) {
			return null;
		}
		return new FailureAnalysis(
				"There is no bean of type " + ClusterCaches.class.getName() + ": remote events are not enabled.",
				"Remove membership.remote-events.enabled=false, membership.enabled=false or "
						+ "membership.protocol=memberlist, or inject an ObjectProvider<ClusterCaches> where the bean may be missing.",
				cause);
	}

}
