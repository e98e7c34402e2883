package io.membership.spring.autoconfigure;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.membership.ConfigException;
import io.membership.Internal;
import io.membership.spring.Clusters;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Defines beans for one cluster, so that a feature is configured in the same way for each
 * cluster. Applications inject the beans of an additional cluster with its name as
 * {@link Qualifier}; without a qualifier, injection points and conditions see only the
 * beans of the primary cluster.
 *
 * @param registry receives the definitions
 * @param cluster name of the cluster
 */
@Internal
public record ClusterBeans(DefaultListableBeanFactory registry, String cluster) {

	private static final String RUNTIME = "membershipClusterRuntime";

	/**
	 * Returns an instance for each cluster that has a {@link ClusterRuntime}.
	 * @param registry receives the definitions
	 * @return the instances, that of the primary cluster first
	 */
	public static List<ClusterBeans> all(BeanDefinitionRegistry registry) {
		DefaultListableBeanFactory beans = (DefaultListableBeanFactory) registry;
		return Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, ClusterRuntime.class, true, false))
			.map((name) -> name.startsWith(RUNTIME + ".") ? name.substring(RUNTIME.length() + 1) : Clusters.PRIMARY)
			.map((cluster) -> new ClusterBeans(beans, cluster))
			.toList();
	}

	/**
	 * Binds the properties of the additional clusters.
	 * @param <T> type of the properties
	 * @param environment the environment
	 * @param type type of the properties below the name of a cluster
	 * @return the properties by cluster name
	 */
	public static <T> Map<String, T> properties(Environment environment, Class<T> type) {
		return Binder.get(environment).bind("membership.clusters", Bindable.mapOf(String.class, type)).orElse(Map.of());
	}

	/**
	 * Runs code that uses the properties of a cluster, so that an exception names the
	 * invalid property in full.
	 * @param <T> type of the result
	 * @param cluster name of the cluster
	 * @param use uses the properties
	 * @return the result
	 * @throws ConfigException if a property is invalid
	 */
	public static <T extends @Nullable Object> T configure(String cluster, Supplier<T> use) {
		try {
			return use.get();
		}
		catch (ConfigException ex) {
			throw cluster.equals(Clusters.PRIMARY) ? ex : ex.within("clusters." + cluster);
		}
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
	public static <T> T applicationBeanOr(BeanFactory beans, String name, Class<T> type, Supplier<? extends T> create) {
		return beans.containsBean(name) ? create.get() : beans.getBean(type);
	}

	/** Returns the beans of a type that were defined for an additional cluster. */
	static <T> List<T> ofAdditional(ListableBeanFactory beans, Class<T> type, String cluster) {
		return Stream.of(beans.getBeanNamesForType(type))
			.filter((name) -> name.startsWith("membership") && name.substring(name.indexOf('.') + 1).equals(cluster))
			.map((name) -> beans.getBean(name, type))
			.toList();
	}

	/**
	 * Returns whether this is the cluster configured directly under {@code membership}.
	 * @return whether the cluster is the primary one
	 */
	public boolean isPrimary() {
		return this.cluster.equals(Clusters.PRIMARY);
	}

	/**
	 * Returns whether the cluster has a bean, in this context or in a parent.
	 * @param type the type of the bean
	 * @return whether there is such a bean
	 */
	public boolean has(Class<?> type) {
		if (!isPrimary()) {
			return this.registry.containsBean(name(type));
		}
		return Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.registry, type, true, false))
			.anyMatch((name) -> !(name.startsWith("membership") && name.contains(".")));
	}

	/**
	 * Defines a bean, unless the cluster already has one of its type.
	 * @param factory the class of the method
	 * @param method the static method that creates the bean. A {@code String} parameter
	 * receives the name of the cluster, and the others receive beans, preferably those
	 * already defined for this cluster.
	 */
	public void define(Class<?> factory, String method) {
		define(factory, method, !isPrimary());
	}

	/**
	 * Defines a bean that needs no qualifier, because the framework collects all beans of
	 * its type, such as meter binders.
	 * @param factory the class of the method
	 * @param method see {@link #define(Class, String)}
	 */
	public void defineUnqualified(Class<?> factory, String method) {
		define(factory, method, false);
	}

	private void define(Class<?> factory, String methodName, boolean qualified) {
		Method method = Stream.of(factory.getDeclaredMethods())
			.filter((candidate) -> candidate.getName().equals(methodName))
			.findFirst()
			.orElseThrow();
		if (has(method.getReturnType())) {
			return;
		}
		RootBeanDefinition definition = new RootBeanDefinition(factory);
		definition.setTargetType(method.getReturnType());
		definition.setFactoryMethodName(methodName);
		definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
		Class<?>[] parameters = method.getParameterTypes();
		for (int i = 0; i < parameters.length; i++) {
			if (parameters[i] == String.class) {
				definition.getConstructorArgumentValues().addIndexedArgumentValue(i, this.cluster);
			}
			else if (!isPrimary() && has(parameters[i])) {
				definition.getConstructorArgumentValues()
					.addIndexedArgumentValue(i, new RuntimeBeanReference(name(parameters[i])));
			}
		}
		// lookups and mocks by type find the bean of the primary cluster
		definition.setFallback(!isPrimary());
		if (qualified) {
			definition.setDefaultCandidate(false);
			definition.addQualifier(new AutowireCandidateQualifier(Qualifier.class, this.cluster));
		}
		this.registry.registerBeanDefinition(name(method.getReturnType()), definition);
	}

	private String name(Class<?> type) {
		return "membership" + type.getSimpleName().replaceFirst("^Membership", "")
				+ (isPrimary() ? "" : "." + this.cluster);
	}

}
