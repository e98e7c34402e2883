package io.membership.spring.internal.spi;

import java.util.function.Supplier;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;

/**
 * Distinguishes the beans that an application defines from mocks in its tests.
 *
 * @param beanFactory the bean factory
 * @param autoConfigurationClass the class that declares the auto-configured beans
 */
public record ApplicationBeans(ConfigurableBeanFactory beanFactory, Class<?> autoConfigurationClass) {

	/**
	 * Returns the application's bean if it made an auto-configured bean back off, and
	 * otherwise creates the instance. A mock does not count, because it replaces the
	 * instance of the auto-configured bean but keeps its definition.
	 * @param name name of the auto-configured bean
	 */
	public <T> T getOrCreate(String name, Class<T> type, Supplier<? extends T> create) {
		return isAutoConfigured(name) ? create.get() : this.beanFactory.getBean(type);
	}

	/**
	 * Checks which class declares the bean, because the application's own bean can have
	 * the same name as the auto-configured one.
	 */
	private boolean isAutoConfigured(String name) {
		try {
			String factory = this.beanFactory.getMergedBeanDefinition(name).getFactoryBeanName();
			return factory != null && this.beanFactory.isTypeMatch(factory, this.autoConfigurationClass);
		}
		catch (NoSuchBeanDefinitionException ex) {
			return false;
		}
	}

}
