package io.membership.leadership.internal.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

import io.membership.leadership.LeaderElected;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Collects the lifecycle beans whose class or factory method is annotated with
 * {@link LeaderElected}, and prevents Spring from starting them. A bean is proxied only
 * if it has no {@code autoStartup} property, because many classes of other libraries have
 * final methods.
 */
public final class ElectedBeanPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {

	private final ElectedBeans beans = new ElectedBeans();

	private final ConfigurableApplicationContext context;

	private final NameMatchMethodPointcutAdvisor manualStartupAdvisor = new NameMatchMethodPointcutAdvisor(
			(MethodInterceptor) (invocation) -> false);

	public ElectedBeanPostProcessor(ConfigurableApplicationContext context) {
		this.context = context;
		this.manualStartupAdvisor.setMappedName("isAutoStartup");
		this.advisor = this.manualStartupAdvisor;
		setBeforeExistingAdvisors(true);
		setProxyTargetClass(true);
	}

	/**
	 * Returns the annotated beans.
	 * @return the beans that were created so far, and later ones as they are created
	 */
	public ElectedBeans beans() {
		return this.beans;
	}

	@Override
	public Class<?> determineBeanType(Class<?> type, String beanName) {
		return (SmartLifecycle.class.isAssignableFrom(type) && findAnnotation(type, beanName) != null
				&& autoStartupSetter(type) == null && canSubclass(type)) ? super.determineBeanType(type, beanName)
						: type;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		LeaderElected annotation = findAnnotation(type, beanName);
		if (annotation == null || bean instanceof ScopedObject
				|| (bean instanceof FactoryBean && !(bean instanceof Lifecycle))) {
			return bean;
		}
		if (!(bean instanceof Lifecycle)) {
			throw new InvalidLeaderElectedException(
					"The bean '" + beanName + "' is annotated with @LeaderElected, but " + type.getName()
							+ " is not a Lifecycle.",
					"Implement SmartLifecycle, or annotate the scheduled methods of the class instead.");
		}
		this.beans.add(this.context.getEnvironment().resolveRequiredPlaceholders(annotation.value()), beanName);
		return (bean instanceof SmartLifecycle lifecycle) ? withoutAutoStartup(lifecycle, type, beanName) : bean;
	}

	private Object withoutAutoStartup(SmartLifecycle bean, Class<?> type, String beanName) {
		Method setter = autoStartupSetter(bean.getClass());
		if (setter != null) {
			ReflectionUtils.makeAccessible(setter);
			ReflectionUtils.invokeMethod(setter, bean, false);
		}
		if (!bean.isAutoStartup()) {
			return bean;
		}
		if (AopUtils.isJdkDynamicProxy(bean) || canSubclass(type)) {
			return super.postProcessAfterInitialization(bean, beanName);
		}
		Method factory = findFactoryMethod(beanName);
		if (factory == null || !factory.getReturnType().isInterface()) {
			throw new InvalidLeaderElectedException(
					"The bean '" + beanName + "' is annotated with @LeaderElected, but would start on every member: "
							+ type.getName() + " is final or has final methods, and has no autoStartup property.",
					"Let isAutoStartup() return false, or declare an interface as the return type of the @Bean method.");
		}
		ProxyFactory proxy = new ProxyFactory(bean);
		proxy.addAdvisor(this.manualStartupAdvisor);
		return proxy.getProxy(this.context.getClassLoader());
	}

	private static @Nullable Method autoStartupSetter(Class<?> type) {
		return ClassUtils.getMethodIfAvailable(type, "setAutoStartup", boolean.class);
	}

	private static boolean canSubclass(Class<?> type) {
		return !Modifier.isFinal(type.getModifiers()) && Stream
			.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
			.mapToInt(Method::getModifiers)
			.noneMatch((each) -> Modifier.isFinal(each) && !Modifier.isStatic(each) && !Modifier.isPrivate(each));
	}

	private @Nullable LeaderElected findAnnotation(Class<?> type, String beanName) {
		Method factory = findFactoryMethod(beanName);
		LeaderElected declared = (factory != null)
				? AnnotatedElementUtils.findMergedAnnotation(factory, LeaderElected.class) : null;
		return (declared != null) ? declared : AnnotatedElementUtils.findMergedAnnotation(type, LeaderElected.class);
	}

	private @Nullable Method findFactoryMethod(String beanName) {
		ConfigurableListableBeanFactory factory = this.context.getBeanFactory();
		return (factory.containsBeanDefinition(beanName)
				&& factory.getMergedBeanDefinition(beanName) instanceof RootBeanDefinition definition)
						? definition.getResolvedFactoryMethod() : null;
	}

}
