package io.membership.discovery.autoconfigure;

import java.util.List;
import java.util.Set;

import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.spring.internal.spi.PropertyValues;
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
		String property = findDisablingProperty();
		if (property == null) {
			return null;
		}
		String setting = property + "=" + this.environment.getProperty(property);
		return new FailureAnalysis(
				"There is no bean of type " + type.getName() + ": " + setting + " disables service discovery.",
				"Remove " + setting + ", or inject an ObjectProvider<" + type.getSimpleName()
						+ "> where the bean may be missing.",
				cause);
	}

	private @Nullable String findDisablingProperty() {
		for (String property : List.of("membership.enabled", "membership.services.enabled")) {
			if (!PropertyValues.isEnabled(this.environment, property, true)) {
				return property;
			}
		}
		return PropertyValues.usesSerf(this.environment) ? null : "membership.protocol";
	}

}
