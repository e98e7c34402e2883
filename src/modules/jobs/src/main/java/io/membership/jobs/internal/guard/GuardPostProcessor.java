package io.membership.jobs.internal.guard;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.membership.jobs.OnOwner;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.jobs.internal.properties.JobsProperties;
import io.membership.spring.internal.spi.HandlerMethods;
import io.membership.spring.internal.spi.InvalidHandlerMethodException;
import io.membership.spring.internal.spi.LifecyclePhases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringValueResolver;

/**
 * Proxies beans so that their {@link OnOwner} methods run only on the owner, and rejects
 * methods that a proxy cannot guard. The guard runs inside {@code @Async} and outside
 * {@code @Transactional}, so ownership covers the actual work and its commit. When the
 * context stops or pauses, it waits for running calls and hands the jobs over.
 */
public final class GuardPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
		implements DestructionAwareBeanPostProcessor, SmartInitializingSingleton, SmartLifecycle, DisposableBean {

	private static final Logger logger = LoggerFactory.getLogger(GuardPostProcessor.class);

	private static final int UNPROXYABLE_MODIFIERS = Modifier.FINAL | Modifier.PRIVATE | Modifier.STATIC;

	private static final String KOTLIN_OPEN_HINT = "Declare the class and the function open, and not private.";

	private static final String SCHEDULING_BEAN = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

	private final ApplicationContext context;

	/** What remains to be done for each singleton when scheduling starts. */
	private final Set<Runnable> actionsBeforeScheduling = ConcurrentHashMap.newKeySet();

	/** Whether Spring has a task for each scheduled method of a singleton. */
	private final Map<Method, BooleanSupplier> taskChecks = new ConcurrentHashMap<>();

	/** The tracked methods whose jobs wait until Spring has scheduled all tasks. */
	private final Set<Method> methodsBeingScheduled = ConcurrentHashMap.newKeySet();

	/** The latest proxy of each bean in Spring Cloud's refresh scope, by name. */
	private final Map<String, Object> refreshableBeans = new ConcurrentHashMap<>();

	private final Guard guard;

	private final DefaultPointcutAdvisor guardAdvisor;

	private volatile boolean running;

	/**
	 * Creates the post-processor.
	 * @param context the context of the beans
	 * @param runtime supplies the local member and its {@code Coordination}; not called
	 * until all singletons have been created
	 */
	public GuardPostProcessor(ApplicationContext context, Supplier<JobsRuntime> runtime) {
		this.context = context;
		String scope = JobsProperties.scopeOf(context.getEnvironment());
		String prefix = scope.isEmpty() ? "" : scope + "/";
		this.guard = new Guard(
				(method) -> prefix
						+ context.getEnvironment().resolveRequiredPlaceholders(JobMethods.annotationOf(method).value()),
				runtime);
		this.guardAdvisor = new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, OnOwner.class, true),
				this.guard);
		this.advisor = this.guardAdvisor;
		setBeforeExistingAdvisors(true);
		// Run before the post-processors that add @Async or schedule methods.
		setOrder(LOWEST_PRECEDENCE - 1);
		setProxyTargetClass(context.getEnvironment().getProperty("spring.aop.proxy-target-class", Boolean.class, true));
	}

	/**
	 * Passes all current and future jobs to an observer.
	 * @param observer is called once for each job
	 */
	public void addJobObserver(Consumer<GuardedJob> observer) {
		this.guard.addJobObserver(observer);
	}

	private Set<Method> findGuardedMethods(Class<?> type) {
		return MethodIntrospector.selectMethods(type,
				(ReflectionUtils.MethodFilter) (method) -> AnnotatedElementUtils.hasAnnotation(method, OnOwner.class));
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (isEligible(bean.getClass())) {
			// Validate before initialization. A method that is also an init callback
			// would otherwise run on every member, because the proxy does not exist yet.
			String initMethod = beanFactory().containsBeanDefinition(beanName)
					? beanFactory().getMergedBeanDefinition(beanName).getInitMethodName() : null;
			findGuardedMethods(bean.getClass()).forEach((method) -> JobMethods.validate(method, bean.getClass(),
					initMethod, ifScheduling(beanFactory()::resolveEmbeddedValue)));
		}
		return bean;
	}

	/**
	 * Returns the resolver, or one that resolves nothing if scheduling is disabled.
	 * Spring then ignores the schedules, so their placeholders may be undefined.
	 */
	private StringValueResolver ifScheduling(StringValueResolver resolver) {
		return beanFactory().containsLocalBean(SCHEDULING_BEAN) ? resolver : (value) -> value;
	}

	private ConfigurableListableBeanFactory beanFactory() {
		return ((ConfigurableApplicationContext) this.context).getBeanFactory();
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		if (!HandlerMethods.inspect(type, false, () -> isEligible(type))) {
			return bean;
		}
		Set<Method> methods = findGuardedMethods(type);
		methods.forEach((method) -> validateGuardedMethod(method, type, bean));
		Object proxy = super.postProcessAfterInitialization(bean, beanName);
		if (!(proxy instanceof Advised advised) || advised.indexOf(this.guardAdvisor) < 0) {
			// The bean is a scoped proxy. Its target is guarded separately.
			return proxy;
		}
		methods.forEach((method) -> requireExposedByProxy(method, proxy));
		moveGuardInsideAsync(advised);
		if (beanFactory().containsBeanDefinition(beanName)
				&& "refresh".equals(beanFactory().getMergedBeanDefinition(beanName).getScope())) {
			this.refreshableBeans.put(beanName, proxy);
		}
		addTriggerAdvisor(beanName, advised, methods,
				this.guard.createTriggerInterceptor(beanName, type, this::scheduledTasks));
		return proxy;
	}

	private void addTriggerAdvisor(String beanName, Advised proxy, Set<Method> methods,
			TriggerInterceptor interceptor) {
		Advisor triggers = new DefaultPointcutAdvisor(this.guardAdvisor.getPointcut(), interceptor);
		proxy.addAdvisor(0, triggers);
		if (!this.running || this.refreshableBeans.containsKey(beanName)) {
			methods.forEach((method) -> this.taskChecks.put(method,
					() -> interceptor.hasTask(proxy, AopUtils.selectInvocableMethod(method, proxy.getClass()))));
			this.actionsBeforeScheduling.add(() -> {
				proxy.removeAdvisor(triggers);
				proxy.addAdvisor(0, triggers);
				// Track the methods now, because a run that another member has missed can
				// be due before their first trigger on this member.
				for (Method method : methods) {
					if (interceptor.trackMethod(proxy, AopUtils.selectInvocableMethod(method, proxy.getClass()))) {
						this.methodsBeingScheduled.add(method);
					}
				}
			});
		}
	}

	private void validateGuardedMethod(Method method, Class<?> type, Object bean) {
		HandlerMethods.requireVoid(method, OnOwner.class, "returns a value, which only one member would have.");
		int modifiers = method.getModifiers();
		if ((modifiers & UNPROXYABLE_MODIFIERS) != 0) {
			throw invalidMethodException(method, "is final, private or static, so that no proxy can guard it.",
					KotlinDetector.isKotlinType(type) ? KOTLIN_OPEN_HINT : "Remove these modifiers from the method.");
		}
		if (!Modifier.isPublic(modifiers) && !Modifier.isProtected(modifiers)
				&& !method.getDeclaringClass().getPackageName().equals(type.getPackageName())) {
			throw invalidMethodException(method,
					"is not visible to " + type.getName() + ", so that no proxy can guard it.",
					"Make the method protected or public.");
		}
		if (Modifier.isFinal(type.getModifiers()) && !AopUtils.isAopProxy(bean)
				&& (isProxyTargetClass() || !isDeclaredByInterface(method, type))) {
			throw invalidMethodException(method, "belongs to a final class, so that no proxy can guard it.",
					KotlinDetector.isKotlinType(type) ? KOTLIN_OPEN_HINT
							: "Remove the modifier final from " + type.getName() + ".");
		}
	}

	private void requireExposedByProxy(Method method, Object proxy) {
		if (AopUtils.isJdkDynamicProxy(proxy) && !isDeclaredByInterface(method, proxy.getClass())) {
			throw invalidMethodException(method, "is hidden by an interface-based proxy.",
					"Declare the method in an interface of the bean, or set spring.aop.proxy-target-class=true.");
		}
	}

	private static boolean isDeclaredByInterface(Method method, Class<?> type) {
		return Stream.of(ClassUtils.getAllInterfacesForClass(type))
			.flatMap((each) -> Stream.of(each.getMethods()))
			.anyMatch((declared) -> declared.getName().equals(method.getName())
					&& declared.getParameterCount() == method.getParameterCount());
	}

	private InvalidHandlerMethodException invalidMethodException(Method method, String problem, String action) {
		return new InvalidHandlerMethodException(method, OnOwner.class, problem, action);
	}

	/**
	 * Moves the guard inside the {@code @Async} advice, which is added first if the
	 * application has given {@code @EnableAsync} a higher precedence. The guard would
	 * otherwise cover only the submission of the work.
	 */
	private void moveGuardInsideAsync(Advised advised) {
		Advisor[] advisors = advised.getAdvisors();
		for (int i = advised.indexOf(this.guardAdvisor) + 1; i < advisors.length; i++) {
			if (advisors[i] instanceof AsyncAnnotationAdvisor) {
				advised.removeAdvisor(this.guardAdvisor);
				advised.addAdvisor(i, this.guardAdvisor);
			}
		}
	}

	private List<Task> scheduledTasks() {
		return this.context.getBeansOfType(ScheduledTaskHolder.class, false, false)
			.values()
			.stream()
			.flatMap((holder) -> holder.getScheduledTasks().stream())
			.map(ScheduledTask::getTask)
			.toList();
	}

	/**
	 * Before the member starts, prepares the jobs that it will run. Also validates lazy
	 * beans, and schedules whose expressions can be evaluated only now.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		Set<Method> methods = new HashSet<>(this.taskChecks.keySet());
		methods.addAll(new HandlerMethods(beanFactory(), List.of(OnOwner.class)).findAnnotatedMethods());
		methods.forEach((method) -> JobMethods.validate(method, method.getDeclaringClass(), null,
				ifScheduling(new EmbeddedValueResolver(beanFactory()))));
		methods.forEach(this::prepareJob);
	}

	/**
	 * If the method is scheduled, fetches its latest runs as early as possible, because
	 * the members that know them may stop during a slow startup. Fails if only some
	 * methods of a key are scheduled, because no member would run the others while this
	 * one owns the key.
	 */
	private void prepareJob(Method method) {
		if (hasTask(method)) {
			this.guard.fetchLastRuns(method);
			return;
		}
		String key = this.guard.keyOf(method);
		boolean lazy = !this.taskChecks.containsKey(method);
		if (this.taskChecks.keySet()
			.stream()
			.anyMatch((other) -> this.guard.keyOf(other).equals(key) && hasTask(other))) {
			throw invalidMethodException(method,
					"is " + (lazy ? "lazy" : "disabled") + ", but shares '" + key + "' with a method that is not.",
					"Give it a separate key.");
		}
		logger.info("{} is not scheduled, so this instance does not run job '{}'", JobMethods.describe(method), key);
	}

	private boolean hasTask(Method method) {
		return this.taskChecks.getOrDefault(method, () -> false).getAsBoolean();
	}

	/** Interrupts the calls that have outlasted the shutdown timeout. */
	public void interruptCalls() {
		this.guard.interruptCalls();
	}

	/**
	 * Registers the jobs. Called just before the first trigger, when all other advice has
	 * been added.
	 * @param registrar is about to schedule the tasks
	 */
	public void configureTasks(ScheduledTaskRegistrar registrar) {
		this.guard.setTaskRegistrar(registrar);
		runActionsBeforeScheduling();
	}

	private void runActionsBeforeScheduling() {
		this.actionsBeforeScheduling.forEach(Runnable::run);
		this.actionsBeforeScheduling.clear();
	}

	/**
	 * Makes this member a candidate for its jobs, as the first trigger of a job also
	 * does. If that happened any earlier, a slow startup would take them from members
	 * that can run them.
	 */
	public void onTasksScheduled() {
		this.methodsBeingScheduled.forEach((method) -> this.guard.setScheduled(method, true));
		this.methodsBeingScheduled.clear();
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return isEligible(bean.getClass());
	}

	@Override
	public void postProcessBeforeDestruction(Object bean, String beanName) {
		cancelRefreshableJobs(beanName);
	}

	/** Spring misses these tasks, because it knows the proxy and destroys the target. */
	private void cancelRefreshableJobs(String beanName) {
		Object proxy = this.refreshableBeans.get(beanName);
		if (proxy != null && beanFactory()
			.getSingleton(SCHEDULING_BEAN) instanceof ScheduledAnnotationBeanPostProcessor scheduling) {
			scheduling.postProcessBeforeDestruction(proxy, beanName);
			findGuardedMethods(AopProxyUtils.ultimateTargetClass(proxy))
				.forEach((method) -> this.guard.setScheduled(method, false));
		}
	}

	/** Schedules the jobs of refreshed beans, which would otherwise wait for a call. */
	void recreateRefreshedBeans() {
		for (String name : List.copyOf(this.refreshableBeans.keySet())) {
			try {
				this.context.getBean(name);
			}
			catch (BeansException ex) {
				cancelRefreshableJobs(name);
				logger.error("Could not recreate bean '{}' after a refresh, so its jobs move to other instances", name,
						ex);
			}
		}
		runActionsBeforeScheduling();
		onTasksScheduled();
	}

	@Override
	public void start() {
		this.guard.acceptCalls();
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		this.guard.drain().join();
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored") // The drain never fails.
	public void stop(Runnable callback) {
		this.running = false;
		this.guard.drain().thenRun(callback);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return LifecyclePhases.JOB_GUARD;
	}

	@Override
	public void destroy() {
		this.guard.close();
	}

}
