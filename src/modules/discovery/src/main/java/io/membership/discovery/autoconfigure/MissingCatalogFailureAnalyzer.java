package io.membership.discovery.autoconfigure;

import java.util.List;
import java.util.Set;

import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.internal.ServiceDiscovery;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Names the property that disables service discovery. Runs before Spring Boot's analyzer,
 * which would suggest defining the bean.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MissingCatalogFailureAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

	private static final Set<Class<?>> CATALOG_BEAN_TYPES = Set.of(ServiceCatalog.class, LocalServices.class,
			ServiceDiscovery.class);

	private static final List<Requirement> REQUIRED_PROPERTIES = List.of(new Requirement("membership.enabled", "true"),
			new Requirement("membership.protocol", "serf"), new Requirement("membership.services.enabled", "true"));

	private final Environment environment;

	MissingCatalogFailureAnalyzer(Environment environment) {
		this.environment = environment;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause) {
		Class<?> type = cause.getBeanType();
		if (type == null || !CATALOG_BEAN_TYPES.contains(type) || cause.getNumberOfBeansFound() > 0) {
			return null;
		}
		for (Requirement required : REQUIRED_PROPERTIES) {
			String value = this.environment.getProperty(required.property(), required.value());
			if (!required.value().equalsIgnoreCase(value)) {
				String setting = required.property() + "=" + value;
				return new FailureAnalysis(
						"There is no bean of type " + type.getName() + ": " + setting + " disables service discovery.",
						"Remove " + setting + ", or inject an ObjectProvider<" + type.getSimpleName()
								+ "> where the bean may be missing.",
						cause);
			}
		}
		return null;
	}

	private record Requirement(String property, String value) {
	}

}
