package io.membership.channel.autoconfigure;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

import io.membership.channel.ReplicatedMaps;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.util.ReflectionUtils;

/**
 * Excludes the beans that inject {@link ReplicatedMaps} from lazy initialization. An
 * instance that has not created a map holds no copy, so a rolling update would lose it.
 */
final class EagerMapOwners implements LazyInitializationExcludeFilter, AopInfrastructureBean {

	private final ConfigurableListableBeanFactory beanFactory;

	EagerMapOwners(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	@Override
	public boolean isExcluded(String name, BeanDefinition definition, Class<?> beanClass) {
		Method factory = (this.beanFactory.getMergedBeanDefinition(name) instanceof RootBeanDefinition merged)
				? merged.getResolvedFactoryMethod() : null;
		try {
			return (factory != null && takesMaps(factory))
					|| Arrays.stream(beanClass.getDeclaredConstructors()).anyMatch(EagerMapOwners::takesMaps)
					|| ReflectionUtils.findField(beanClass, null, ReplicatedMaps.class) != null;
		}
		catch (IllegalStateException | LinkageError ex) {
			// The class refers to an optional dependency that is absent.
			return false;
		}
	}

	private static boolean takesMaps(Executable executable) {
		return List.of(executable.getParameterTypes()).contains(ReplicatedMaps.class);
	}

}
