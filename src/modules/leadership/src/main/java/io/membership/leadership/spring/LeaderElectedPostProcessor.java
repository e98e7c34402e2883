package io.membership.leadership.spring;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.membership.leadership.LeaderElected;
import io.membership.leadership.Leadership;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;

/**
 * Proxies beans to guard methods annotated with {@link LeaderElected}, and prevents
 * Spring from starting annotated lifecycle beans. Collects the roles for which this
 * member becomes a candidate.
 */
public final class LeaderElectedPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {

	private final ElectedBeans beans = new ElectedBeans();

	private final UnaryOperator<String> placeholders;

	/**
	 * Creates the post-processor.
	 * @param leadership supplies the roles; called only when a guarded method is
	 * @param placeholders replaces placeholders in the annotations
	 * @param proxyClasses whether to proxy classes rather than their interfaces
	 */
	public LeaderElectedPostProcessor(Supplier<Leadership> leadership, UnaryOperator<String> placeholders,
			boolean proxyClasses) {
		this.placeholders = placeholders;
		setBeforeExistingAdvisors(true);
		setProxyTargetClass(proxyClasses);
		this.advisor = new DefaultPointcutAdvisor(
				new ComposablePointcut(new AnnotationMatchingPointcut(LeaderElected.class, true))
					.union(new AnnotationMatchingPointcut(null, LeaderElected.class, true)),
				new Guard(leadership, placeholders));
	}

	/**
	 * Returns the annotated beans.
	 * @return the beans that were created so far, and later ones as they are created
	 */
	public ElectedBeans beans() {
		return this.beans;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		Class<?> type = AopUtils.getTargetClass(bean);
		if (!AnnotationUtils.isCandidateClass(type, LeaderElected.class)) {
			return bean;
		}
		LeaderElected own = AnnotatedElementUtils.findMergedAnnotation(type, LeaderElected.class);
		if (own != null) {
			if (!SmartLifecycle.class.isAssignableFrom(type)) {
				throw new InvalidLeaderElectedException(
						type.getName() + " is annotated with @LeaderElected, but is not a SmartLifecycle.",
						"Implement SmartLifecycle, or annotate the scheduled methods of the class instead.");
			}
			this.beans.add(this.placeholders.apply(own.value()), beanName);
		}
		MethodIntrospector
			.selectMethods(type,
					(MethodIntrospector.MetadataLookup<@Nullable LeaderElected>) LeaderElectedPostProcessor::annotation)
			.forEach((method, annotation) -> {
				check(method);
				this.beans.add(this.placeholders.apply(annotation.value()));
			});
		return super.postProcessAfterInitialization(bean, beanName);
	}

	private static void check(Method method) {
		if (method.getReturnType() != void.class) {
			throw new InvalidLeaderElectedException(
					"The method " + method.getDeclaringClass().getName() + "." + method.getName()
							+ " is annotated with @LeaderElected, but returns a value, which only the leader has.",
					"Let it return void.");
		}
	}

	private static @Nullable LeaderElected annotation(Method method) {
		return AnnotatedElementUtils.findMergedAnnotation(method, LeaderElected.class);
	}

	/** Calls a method only on the leader. */
	private static final class Guard implements MethodInterceptor {

		private static final String NO_ROLE = "";

		private final Supplier<Leadership> leadership;

		private final UnaryOperator<String> placeholders;

		private final Map<Method, String> roles = new ConcurrentHashMap<>();

		private Guard(Supplier<Leadership> leadership, UnaryOperator<String> placeholders) {
			this.leadership = leadership;
			this.placeholders = placeholders;
		}

		@Override
		public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
			Object target = invocation.getThis();
			Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(),
					(target != null) ? target.getClass() : null);
			if (target != null && isAutoStartup(method)
					&& AnnotatedElementUtils.hasAnnotation(AopUtils.getTargetClass(target), LeaderElected.class)) {
				return false;
			}
			String role = this.roles.computeIfAbsent(method, this::role);
			return (role.equals(NO_ROLE) || this.leadership.get().isLeader(role)) ? invocation.proceed() : null;
		}

		private static boolean isAutoStartup(Method method) {
			return method.getName().equals("isAutoStartup") && method.getParameterCount() == 0;
		}

		private String role(Method method) {
			LeaderElected annotation = annotation(method);
			if (annotation == null) {
				return NO_ROLE;
			}
			String role = this.placeholders.apply(annotation.value());
			// the bean may have been created after startup
			this.leadership.get().stand(role);
			return role;
		}

	}

}
