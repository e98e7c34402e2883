package io.membership.spring.autoconfigure;

import java.lang.management.ManagementFactory;

import io.membership.internal.netty.NettyTransportFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.NativeDetector;
import org.springframework.core.SpringProperties;

/**
 * {@linkplain NettyTransportFactory#preloadClasses() Initializes Netty} on another thread
 * while the context creates the web server and the beans of the application. Follows the
 * rules of Spring Boot's background preinitialization, but runs only if the starter
 * defines the transport. Loads more classes in a {@link TrainingRun}.
 */
final class TransportPreparation implements BeanFactoryPostProcessor, DisposableBean, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(TransportPreparation.class);

	private final Runnable classPreloadTask;

	private volatile @Nullable Thread thread;

	TransportPreparation(Runnable classPreloadTask) {
		this.classPreloadTask = classPreloadTask;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (!beans.containsBeanDefinition("membershipTransportFactory")) {
			return;
		}
		if (TrainingRun.isActive(SpringProperties.getProperty("spring.context.exit"),
				() -> ManagementFactory.getRuntimeMXBean().getInputArguments())
				&& beans.getSingleton(
						LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME) instanceof LoggingSystem logging) {
			preloadClasses(() -> TrainingRun.rehearse(logging));
		}
		if (isBackgroundInitializationEnabled()) {
			this.thread = Thread.ofPlatform()
				.daemon()
				.name("membership-prepare")
				.start(() -> preloadClasses(this.classPreloadTask));
		}
	}

	private static boolean isBackgroundInitializationEnabled() {
		return !Boolean.getBoolean("spring.backgroundpreinitializer.ignore") && !NativeDetector.inNativeImage()
				&& Runtime.getRuntime().availableProcessors() > 1;
	}

	private static void preloadClasses(Runnable task) {
		try {
			task.run();
		}
		catch (RuntimeException | LinkageError ex) {
			// Preloading is only an optimization. If the transport runs into the same
			// failure, it is reported then.
			logger.debug("Could not preload the transport classes", ex);
		}
	}

	/**
	 * Waits until preloading ends, so that two threads do not initialize the same
	 * classes.
	 */
	void await() {
		Thread running = this.thread;
		if (running != null) {
			try {
				running.join();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

	@Override
	public void destroy() {
		await();
	}

}
