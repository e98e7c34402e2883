package io.membership.spring.event.internal;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.membership.spring.LocalNodes;
import io.membership.spring.OnOwner;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Proxies beans to guard methods annotated with {@link OnOwner}. The proxy is created
 * before Spring looks for scheduled methods.
 */
public final class OwnerMethodPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
		implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(OwnerMethodPostProcessor.class);

	private static final int UNGUARDED = Modifier.FINAL | Modifier.PRIVATE | Modifier.STATIC;

	private final AnnotatedTypes annotated = new AnnotatedTypes(List.of(OnOwner.class));

	private final Set<Method> found = ConcurrentHashMap.newKeySet();

	private final Guard guard;

	private volatile boolean complete;

	/**
	 * Creates the post-processor.
	 * @param nodes supplies the local members; called when all beans are there, and only
	 * if one has a guarded method
	 * @param placeholders replaces placeholders in the annotations
	 * @param proxyClasses whether to proxy classes rather than their interfaces
	 */
	public OwnerMethodPostProcessor(Supplier<LocalNodes> nodes, UnaryOperator<String> placeholders,
			boolean proxyClasses) {
		setBeforeExistingAdvisors(true);
		setProxyTargetClass(proxyClasses);
		this.guard = new Guard(nodes, placeholders);
		this.advisor = new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, OnOwner.class, true),
				this.guard);
	}

	@Override
	protected boolean isEligible(Class<?> targetClass) {
		boolean eligible = this.annotated.includes(targetClass) && super.isEligible(targetClass);
		if (eligible) {
			MethodIntrospector
				.selectMethods(targetClass,
						(MethodIntrospector.MetadataLookup<@Nullable OnOwner>) OwnerMethodPostProcessor::annotation)
				.keySet()
				.forEach(this::found);
		}
		return eligible;
	}

	/** The members are available only once all singletons exist. */
	private void found(Method method) {
		check(method);
		this.found.add(method);
		if (this.complete) {
			this.guard.rule(method);
		}
	}

	/** Registers the local members as candidates before they start. */
	@Override
	public void afterSingletonsInstantiated() {
		this.complete = true;
		this.found.forEach(this.guard::rule);
	}

	private static void check(Method method) {
		if (method.getReturnType() != void.class) {
			throw new InvalidHandlerMethodException(method, OnOwner.class, "returns a value, which only the owner has.",
					"Let it return void.");
		}
		if ((method.getModifiers() & UNGUARDED) != 0) {
			throw new InvalidHandlerMethodException(method, OnOwner.class,
					"is final, private or static, so that no proxy can guard it.",
					"Remove these modifiers from the method.");
		}
	}

	private static @Nullable OnOwner annotation(Method method) {
		return AnnotatedElementUtils.findMergedAnnotation(method, OnOwner.class);
	}

	/** Calls a method only on the owner of its key. */
	private static final class Guard implements MethodInterceptor {

		private final Supplier<LocalNodes> nodes;

		private final UnaryOperator<String> placeholders;

		/** Whether this member owns the key of each method. */
		private final Map<Method, BooleanSupplier> rules = new ConcurrentHashMap<>();

		private Guard(Supplier<LocalNodes> nodes, UnaryOperator<String> placeholders) {
			this.nodes = nodes;
			this.placeholders = placeholders;
		}

		@Override
		public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
			Object target = invocation.getThis();
			Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(),
					(target != null) ? target.getClass() : null);
			if (rule(method).getAsBoolean()) {
				return invocation.proceed();
			}
			logger.debug("{} does not run here, because this member does not own its key", method);
			return null;
		}

		private BooleanSupplier rule(Method method) {
			return this.rules.computeIfAbsent(method, this::offer);
		}

		private BooleanSupplier offer(Method method) {
			OnOwner annotation = annotation(method);
			if (annotation == null) {
				throw new IllegalStateException(method + " has no annotation @OnOwner");
			}
			String cluster = this.placeholders.apply(annotation.cluster());
			io.membership.coordination.Job job = this.nodes.get()
				.get(cluster)
				.orElseThrow(() -> new InvalidHandlerMethodException(method, OnOwner.class,
						"refers to unknown cluster '" + cluster + "'.", "Use one of " + this.nodes.get().names() + "."))
				.coordination()
				.job(this.placeholders.apply(annotation.value()));
			return () -> job.tryStart().map((run) -> {
				run.close();
				return true;
			}).orElse(false);
		}

	}

}
