package io.membership.bus.autoconfigure;

import java.util.List;
import java.util.stream.Stream;

import io.membership.bus.internal.RemoteEventListeners;
import io.membership.bus.internal.RemoteEventTypes;
import io.membership.bus.internal.RemoteEvents;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * Contributes reflection hints for remote event types, which are loaded by name and
 * converted to and from JSON.
 */
final class RemoteEventsAotProcessor implements BeanFactoryInitializationAotProcessor {

	private final BindingReflectionHintsRegistrar bindingHintsRegistrar = new BindingReflectionHintsRegistrar();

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
		Class<?>[] types = Stream
			.of(RemoteEventTypes.scan(RemoteEventPackages.of(configured, beans),
					new DefaultResourceLoader(beans.getBeanClassLoader())),
					new RemoteEventListeners(beans).namedTypes())
			.flatMap(List::stream)
			.toArray(Class<?>[]::new);
		return (generated, code) -> this.bindingHintsRegistrar
			.registerReflectionHints(generated.getRuntimeHints().reflection(), types);
	}

}
