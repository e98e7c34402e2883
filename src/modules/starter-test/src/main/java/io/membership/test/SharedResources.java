package io.membership.test;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import javax.sql.DataSource;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jmx.export.MBeanExporter;
import org.springframework.jmx.support.RegistrationPolicy;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Connects an instance to what is outside the application under test, such as databases
 * and containers, and keeps it from starting, stopping or emptying them. It works on
 * beans instead of properties, because an application can declare these beans itself.
 */
final class SharedResources implements BeanPostProcessor {

	/**
	 * The beans that an instance takes from the application instead of creating them:
	 * resources, and initializers, which change a database when they are created.
	 */
	private static final String[] SHARED_TYPES = { "javax.sql.DataSource", "io.r2dbc.spi.ConnectionFactory",
			"org.testcontainers.lifecycle.Startable", "org.testcontainers.containers.Network",
			"org.springframework.kafka.test.EmbeddedKafkaBroker",
			"org.springframework.boot.sql.init.AbstractScriptDatabaseInitializer",
			"org.springframework.jdbc.datasource.init.DataSourceInitializer",
			"org.springframework.r2dbc.connection.init.ConnectionFactoryInitializer", "org.flywaydb.core.Flyway",
			"org.springframework.boot.flyway.autoconfigure.FlywayMigrationInitializer",
			"liquibase.integration.spring.SpringLiquibase", "liquibase.integration.spring.MultiTenantSpringLiquibase" };

	/** The JPA settings that generate a schema. Hibernate also accepts a suffix. */
	private static final List<String> SCHEMA_SETTINGS = List.of("jakarta.persistence.schema-generation.database.action",
			"javax.persistence.schema-generation.database.action", "hibernate.hbm2ddl.auto",
			"eclipselink.ddl-generation");

	private static final Set<String> CLOSING_METHODS = Set.of("close", "shutdown", "destroy");

	private final ApplicationContext application;

	private final ConfigurableListableBeanFactory instance;

	private SharedResources(ApplicationContext application, ConfigurableListableBeanFactory instance) {
		this.application = application;
		this.instance = instance;
	}

	static void share(ApplicationContext application, ConfigurableApplicationContext instance) {
		refuseUnmanagedSchemaGeneration(application);
		Map<String, Object> shared = Beans.ofTypes(application, SHARED_TYPES);
		// The instance builds its own routers and wrappers around the shared data
		// sources.
		Set<String> dataSources = Beans.ofTypes(application, DataSource.class.getName()).keySet();
		ConfigurableListableBeanFactory original = ((ConfigurableApplicationContext) application).getBeanFactory();
		dataSources.stream()
			.filter((name) -> Arrays.stream(original.getDependenciesForBean(name)).anyMatch(dataSources::contains))
			.forEach(shared::remove);
		// Spring neither initializes nor closes a registered singleton. Registering the
		// bean's definition would discard an earlier one.
		instance.addBeanFactoryPostProcessor((beans) -> shared.forEach((name, bean) -> {
			if (!beans.containsSingleton(name)) {
				beans.registerSingleton(name, (bean instanceof DataSource) ? separateView(bean, application) : bean);
			}
		}));
		instance.getBeanFactory().addBeanPostProcessor(new SharedResources(application, instance.getBeanFactory()));
	}

	/** Such a customizer starts its server before a bean could be shared. */
	static boolean startsServer(ContextCustomizer customizer) {
		return Beans.extendsClass(customizer, "org.springframework.kafka.test.context.EmbeddedKafkaContextCustomizer");
	}

	/**
	 * Returns the same data source under another identity. Spring binds a transaction to
	 * that identity, so the instance would otherwise join the transaction of the test.
	 */
	private static Object separateView(Object dataSource, ApplicationContext application) {
		if (Beans.extendsClass(dataSource, "org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy")) {
			// It looks for a transaction under the identity of its target.
			Object target = Objects
				.requireNonNull(new BeanWrapperImpl(dataSource).getPropertyValue("targetDataSource"));
			Object copy = BeanUtils.instantiateClass(ClassUtils.getUserClass(dataSource));
			new BeanWrapperImpl(copy).setPropertyValue("targetDataSource", separateView(target, application));
			return copy;
		}
		ProxyFactory view = new ProxyFactory();
		// Two proxies are equal if their target sources are.
		view.setTargetSource(new TargetSource() {

			@Override
			public Class<?> getTargetClass() {
				return dataSource.getClass();
			}

			@Override
			public Object getTarget() {
				return dataSource;
			}

		});
		view.setInterfaces(ClassUtils.getAllInterfaces(dataSource));
		view.setProxyTargetClass(canBeExtended(dataSource.getClass()));
		view.addAdvice((MethodInterceptor) (call) -> CLOSING_METHODS.contains(call.getMethod().getName()) ? null
				: call.proceed());
		return view.getProxy(application.getClassLoader());
	}

	private static boolean canBeExtended(Class<?> type) {
		return !Modifier.isFinal(type.getModifiers()) && Arrays.stream(type.getDeclaredConstructors())
			.anyMatch((constructor) -> !Modifier.isPrivate(constructor.getModifiers()));
	}

	/** A factory that a bean method has already built is past any post-processor. */
	private static void refuseUnmanagedSchemaGeneration(ApplicationContext application) {
		Map<String, Object> factories = Beans.ofTypes(application, "jakarta.persistence.EntityManagerFactory");
		// By their settings, because another bean can be the unwrapped form of a factory.
		List<Map<Object, Object>> managed = factories.entrySet()
			.stream()
			.filter((bean) -> application.containsBean(BeanFactory.FACTORY_BEAN_PREFIX + bean.getKey()))
			.map((bean) -> settings(bean.getValue(), "properties"))
			.toList();
		factories.forEach((name, factory) -> {
			Map<Object, Object> settings = settings(factory, "properties");
			if (!managed.contains(settings)) {
				settings.forEach((key, action) -> Assert
					.state(!isSchemaSetting(key) || !String.valueOf(action).matches("(?i)create|.*(drop|truncate).*"),
							() -> "The bean '" + name + "' would empty the shared database, because it has " + key + "="
									+ action
									+ ". Return the LocalContainerEntityManagerFactoryBean from its bean method"));
			}
		});
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (Beans.extendsClass(bean, "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean")) {
			disableSchemaGeneration(settings(bean, "jpaPropertyMap"));
		}
		else if (Beans.extendsClass(bean, "org.springframework.orm.jpa.hibernate.LocalSessionFactoryBean")) {
			disableSchemaGeneration(settings(bean, "hibernateProperties"));
		}
		else if (bean instanceof MBeanExporter exporter) {
			// The JVM has one MBean server, where the application has taken the names.
			exporter.setRegistrationPolicy(RegistrationPolicy.IGNORE_EXISTING);
		}
		else if (isBeanOfApplication(bean, name)
				&& this.instance.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition) {
			// It comes from a static field, as a mock server often does.
			definition.setInitMethodName(null);
			definition.setDestroyMethodName("");
		}
		return bean;
	}

	@SuppressWarnings("ReferenceEquality") // An equal bean is still the instance's own.
	private boolean isBeanOfApplication(Object bean, String name) {
		return this.instance.containsBeanDefinition(name)
				&& this.application.getAutowireCapableBeanFactory() instanceof SingletonBeanRegistry singletons
				&& singletons.getSingleton(name) == bean;
	}

	private static void disableSchemaGeneration(Map<Object, Object> settings) {
		settings.replaceAll((key, value) -> isSchemaSetting(key) ? "none" : value);
		// These override persistence.xml, hibernate.properties and the vendor adapter.
		// The old spelling is overridden by the new one, and would log a warning.
		SCHEMA_SETTINGS.stream().filter((key) -> !key.startsWith("javax")).forEach((key) -> settings.put(key, "none"));
	}

	private static boolean isSchemaSetting(Object key) {
		return SCHEMA_SETTINGS.stream()
			.anyMatch((setting) -> key.equals(setting) || key.toString().startsWith(setting + "."));
	}

	@SuppressWarnings("unchecked") // These properties are maps with any keys and values.
	private static Map<Object, Object> settings(Object bean, String property) {
		return (Map<Object, Object>) Objects.requireNonNull(new BeanWrapperImpl(bean).getPropertyValue(property));
	}

}
