package io.membership.spring.autoconfigure.diagnostics;

import java.util.Set;

import io.membership.cluster.Cluster;
import io.membership.gossip.Memberlist;
import io.membership.spring.autoconfigure.MembershipProperties.Protocol;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Names the property that disables a starter bean. Runs before Spring Boot's analyzer,
 * which would suggest defining the bean.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MissingBeanFailureAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

	private static final Set<Class<?>> SERF = Set.of(Cluster.class);

	private final Environment environment;

	MissingBeanFailureAnalyzer(Environment environment) {
		this.environment = environment;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause) {
		Class<?> type = cause.getBeanType();
		if (type == null || cause.getNumberOfBeansFound() > 0) {
			return null;
		}
		boolean serf = SERF.contains(type);
		if (!type.getName().startsWith("io.membership.")) {
			return null;
		}
		if (isOff("membership.enabled")) {
			return leftOut(type, "membership.enabled", "all beans of the cluster member", cause);
		}
		if (serf && protocol() == Protocol.MEMBERLIST) {
			return analysis(type, "membership.protocol=memberlist selects a protocol without it.",
					"Set membership.protocol=serf or inject " + Memberlist.class.getName() + " instead", cause);
		}
		return null;
	}

	/** Returns what the conditions of the beans see: they match only {@code true}. */
	private boolean isOff(String property) {
		return !"true".equalsIgnoreCase(this.environment.getProperty(property, "true"));
	}

	private Protocol protocol() {
		return Binder.get(this.environment).bind("membership.protocol", Protocol.class).orElse(Protocol.SERF);
	}

	private FailureAnalysis leftOut(Class<?> type, String property, String what, Throwable cause) {
		String setting = property + "=" + this.environment.getProperty(property);
		return analysis(type, setting + " leaves out " + what + ".", "Remove " + setting, cause);
	}

	private static FailureAnalysis analysis(Class<?> type, String reason, String action, Throwable cause) {
		return new FailureAnalysis("There is no bean of type " + type.getName() + ": " + reason,
				action + ", or inject an ObjectProvider<" + type.getSimpleName() + "> where the bean may be missing.",
				cause);
	}

}
