package io.membership.bus.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import io.membership.bus.RemoteEvent;
import io.membership.bus.internal.RemoteEvents;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.env.Environment;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Contributes reflection hints for remote event types, which are loaded by name and
 * converted to and from JSON.
 */
final class RemoteEventsAotProcessor implements BeanFactoryInitializationAotProcessor {

	private final BindingReflectionHintsRegistrar binding = new BindingReflectionHintsRegistrar();

	@Override
	public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
			ConfigurableListableBeanFactory beans) {
		if (beans.getBeanNamesForType(RemoteEvents.class, true, false).length == 0) {
			return null;
		}
		Environment environment = beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME,
				Environment.class);
		List<String> configured = Binder.get(environment)
			.bind("membership.remote-events.packages", Bindable.listOf(String.class))
			.orElse(List.of());
		Class<?>[] types = find(RemoteEventPackages.of(configured, beans), beans.getBeanClassLoader());
		return (generated, code) -> this.binding.registerReflectionHints(generated.getRuntimeHints().reflection(),
				types);
	}

	private static Class<?>[] find(List<String> packages, @Nullable ClassLoader classes) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.addIncludeFilter(new AnnotationTypeFilter(RemoteEvent.class));
		List<Class<?>> types = new ArrayList<>();
		for (String name : packages) {
			if (ClassUtils.isPresent(name, classes)) {
				types.add(ClassUtils.resolveClassName(name, classes));
			}
			for (BeanDefinition found : scanner.findCandidateComponents(name)) {
				types.add(ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()), classes));
			}
		}
		return types.toArray(Class<?>[]::new);
	}

}
