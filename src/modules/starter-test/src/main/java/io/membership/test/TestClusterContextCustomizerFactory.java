package io.membership.test;

import java.util.List;

import io.membership.simulation.internal.PartitionableTransportFactory;
import org.jspecify.annotations.Nullable;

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
			BeanDefinitionRegistry registry = (BeanDefinitionRegistry) context.getBeanFactory();
			registry.registerBeanDefinition("membershipTestTransports",
					new RootBeanDefinition(PartitionableTransportFactory.class));
			registry.registerBeanDefinition("membershipTestEvents", new RootBeanDefinition(ClusterEvents.class));
			RootBeanDefinition cluster = new RootBeanDefinition(TestCluster.class);
			cluster.getConstructorArgumentValues().addIndexedArgumentValue(0, this.memberCount);
			cluster.getConstructorArgumentValues().addIndexedArgumentValue(1, this.instanceCount);
			cluster.getConstructorArgumentValues().addIndexedArgumentValue(2, merged);
			cluster.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
			registry.registerBeanDefinition("membershipTestCluster", cluster);
		}

	}

}
