package io.membership.test;

import java.util.List;
import java.util.function.Supplier;

import io.membership.simulation.internal.PartitionableTransportFactory;
import io.membership.spring.internal.spi.ClusterRuntime;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.Assert;

/** Adds the members of a test with {@link AutoConfigureMembership} to its context. */
final class TestClusterContextCustomizerFactory implements ContextCustomizerFactory {

	@Override
	public @Nullable ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> attributes) {
		AutoConfigureMembership wanted = TestContextAnnotationUtils.findMergedAnnotation(testClass,
				AutoConfigureMembership.class);
		if (wanted == null) {
			return null;
		}
		int instances = wanted.instances();
		Assert.isTrue(instances >= 0, () -> testClass.getName() + " has instances = " + instances + "; use 0 or more");
		Assert.state(instances == 0 || !TestContextAnnotationUtils.hasAnnotation(testClass, ContextHierarchy.class),
				() -> testClass.getName() + " has instances = " + instances + " and a @ContextHierarchy, whose parent "
						+ "contexts cannot be started again. Use a single context, or plain members");
		int defaultMembers = (instances == 0) ? 2 : 0;
		return new Customizer((wanted.members() >= 0) ? wanted.members() : defaultMembers, instances);
	}

	/** A record, so that tests with the same number of members share a context. */
	record Customizer(int memberCount, int instanceCount) implements ContextCustomizer {

		@Override
		public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
			register(context, "membershipTestTransports", PartitionableTransportFactory.class,
					PartitionableTransportFactory::new);
			register(context, "membershipTestEvents", ClusterEvents.class, ClusterEvents::new);
			register(context, "membershipTestCluster", TestCluster.class,
					() -> new TestCluster(this.memberCount, this.instanceCount, merged,
							context.getBeanProvider(ClusterRuntime.class),
							context.getBean(PartitionableTransportFactory.class), context.getBean(ClusterEvents.class),
							context));
		}

		private static <T> void register(ConfigurableApplicationContext context, String name, Class<T> type,
				Supplier<T> supplier) {
			RootBeanDefinition definition = new RootBeanDefinition(type, supplier);
			// This customizer also runs in AOT mode, and the generated code must not give
			// an instance a cluster of its own.
			definition.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
			((BeanDefinitionRegistry) context.getBeanFactory()).registerBeanDefinition(name, definition);
		}

	}

}
