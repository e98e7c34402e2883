package io.membership.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;

import io.membership.cluster.Cluster;
import io.membership.internal.spi.TransportFactory;
import io.membership.spring.internal.spi.ClusterRuntime;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.AotDetector;
import org.springframework.boot.test.context.ReactiveWebMergedContextConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.SmartContextLoader;
import org.springframework.test.context.aot.AotContextLoader;
import org.springframework.test.context.aot.AotTestContextInitializers;
import org.springframework.test.context.cache.DefaultCacheAwareContextLoaderDelegate;
import org.springframework.test.context.web.WebMergedContextConfiguration;
import org.springframework.util.Assert;
import org.springframework.util.FileSystemUtils;

/**
 * Runs another instance of the application under test, by loading the test's context
 * configuration again. Its context is not in Spring's context cache.
 */
final class ApplicationInstance {

	private final String name;

	private final MergedContextConfiguration configuration;

	private final TransportFactory network;

	private final ApplicationContext application;

	/** Outlasts a restart, as a disk does. */
	private final Path files;

	private volatile @Nullable ConfigurableApplicationContext context;

	ApplicationInstance(String name, MergedContextConfiguration configuration, TransportFactory network,
			ApplicationContext application) {
		this.name = name;
		this.configuration = configuration;
		this.network = network;
		this.application = application;
		try {
			this.files = Files.createTempDirectory("membership-" + name);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Starts a new context, and returns its member when the application is ready. */
	Cluster start(int port, List<String> seeds) {
		MergedContextConfiguration merged = configurationWith(
				new InstanceCustomizer(this.name, port, seeds, this.files, this.network, this.application));
		try {
			return callOnNewThread(() -> start(merged));
		}
		catch (RuntimeException ex) {
			close();
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			String advice = (cause instanceof BindException || cause instanceof OverlappingFileLockException)
					? ". All instances run in one JVM, so their beans cannot use a fixed port, a locked file or "
							+ "another exclusive resource"
					: "";
			throw new IllegalStateException(
					"Could not start " + this.name + " of the application under test: " + cause + advice, ex);
		}
	}

	void publishEvent(Object event) {
		callOnNewThread(Executors.callable(() -> context().publishEvent(event)));
	}

	/** Hides the transaction, request and user of the test's thread from the instance. */
	private <T> T callOnNewThread(Callable<T> call) {
		FutureTask<T> task = new FutureTask<>(call);
		Thread thread = Thread.ofPlatform().name(this.name).inheritInheritableThreadLocals(false).unstarted(task);
		thread.setContextClassLoader(this.application.getClassLoader());
		thread.start();
		try {
			return task.get();
		}
		catch (InterruptedException ex) {
			task.cancel(true);
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for " + this.name, ex);
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : new IllegalStateException(ex.getCause());
		}
	}

	private Cluster start(MergedContextConfiguration merged) throws Exception {
		IdentityHashMap<Object, String> caches = SeparateCaches.find(this.application);
		return SeparateCaches.withNewProviders(this.application.getClassLoader(), () -> {
			ConfigurableApplicationContext started = (ConfigurableApplicationContext) load(merged);
			this.context = started;
			SeparateCaches.createLazyUsers(started);
			SeparateCaches.require(caches, started);
			Cluster cluster = started.getBean(ClusterRuntime.class).cluster();
			Assert.state(cluster.name().equals(this.name), () -> "A bean has named the member '" + cluster.name()
					+ "'. Take the name from membership.node-name");
			return cluster;
		});
	}

	private static ApplicationContext load(MergedContextConfiguration merged) throws Exception {
		if (AotDetector.useGeneratedArtifacts() && merged.getContextLoader() instanceof AotContextLoader loader) {
			return loader.loadContextForAotRuntime(merged, Objects
				.requireNonNull(new AotTestContextInitializers().getContextInitializer(merged.getTestClass())));
		}
		return ((SmartContextLoader) merged.getContextLoader()).loadContext(merged);
	}

	private MergedContextConfiguration configurationWith(InstanceCustomizer instance) {
		MergedContextConfiguration test = this.configuration;
		Set<ContextCustomizer> customizers = new LinkedHashSet<>(test.getContextCustomizers());
		customizers.removeIf(TestClusterContextCustomizerFactory.Customizer.class::isInstance);
		customizers.removeIf(SharedResources::startsServer);
		// It runs last, so that its properties override the test's dynamic ones.
		customizers.add(instance);
		MergedContextConfiguration copy = new MergedContextConfiguration(test.getTestClass(), test.getLocations(),
				test.getClasses(), test.getContextInitializerClasses(), test.getActiveProfiles(),
				test.getPropertySourceDescriptors(), test.getPropertySourceProperties(), customizers,
				test.getContextLoader(), new DefaultCacheAwareContextLoaderDelegate(), null);
		if (test instanceof WebMergedContextConfiguration web) {
			return new WebMergedContextConfiguration(copy, web.getResourceBasePath());
		}
		return (test instanceof ReactiveWebMergedContextConfiguration) ? new ReactiveWebMergedContextConfiguration(copy)
				: copy;
	}

	/** Returns {@code false} also if the application has closed its own context. */
	boolean isRunning() {
		return this.context != null && this.context.isActive();
	}

	ConfigurableApplicationContext context() {
		if (this.context == null || !isRunning()) {
			throw new IllegalStateException(this.name + " is not running");
		}
		return this.context;
	}

	/** Shuts the application down gracefully, if it is running. */
	void close() {
		if (this.context != null) {
			this.context.close();
			this.context = null;
		}
	}

	/** Closes the context without waiting for requests and tasks in progress. */
	void abort() {
		context().getBeanProvider(DefaultLifecycleProcessor.class)
			.ifUnique((lifecycles) -> lifecycles.setTimeoutPerShutdownPhase(0));
		close();
	}

	void deleteFiles() {
		FileSystemUtils.deleteRecursively(this.files.toFile());
	}

}
