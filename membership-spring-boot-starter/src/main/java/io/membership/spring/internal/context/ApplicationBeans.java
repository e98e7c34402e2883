package io.membership.spring.internal.context;

import java.util.function.Supplier;

import org.springframework.beans.factory.BeanFactory;

/** Distinguishes the beans that an application defines from mocks in its tests. */
public final class ApplicationBeans {

	private ApplicationBeans() {
	}

	/**
	 * Returns the application's bean if it made an auto-configured bean back off, and
	 * otherwise creates the instance. A mock does not count, because it replaces the
	 * auto-configured bean under the same name.
	 * @param <T> type of the bean
	 * @param beans the bean factory
	 * @param name name of the auto-configured bean
	 * @param type type of the bean
	 * @param create creates the instance
	 * @return the instance to use
	 */
	public static <T> T getOrCreate(BeanFactory beans, String name, Class<T> type, Supplier<? extends T> create) {
		return beans.containsBean(name) ? create.get() : beans.getBean(type);
	}

}
