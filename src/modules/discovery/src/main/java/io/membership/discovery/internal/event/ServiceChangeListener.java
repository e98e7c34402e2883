package io.membership.discovery.internal.event;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.membership.catalog.CatalogService;
import io.membership.cluster.Cluster;
import io.membership.discovery.OnServiceChange;
import io.membership.discovery.ServiceEvent;
import io.membership.internal.spi.SafeText;
import io.membership.spring.internal.spi.HandlerMethod;
import io.membership.spring.internal.spi.HandlerMethods;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PropertyValues;
import io.membership.spring.observation.ObservedMessageType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Calls the methods annotated with {@link OnServiceChange} for each {@link ServiceEvent}.
 */
public final class ServiceChangeListener
		implements ApplicationListener<ServiceEvent>, SmartInitializingSingleton, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(ServiceChangeListener.class);

	private final ConfigurableApplicationContext context;

	private final Supplier<Cluster> cluster;

	private final MessageObserver observer;

	private volatile List<HandlerMethod> handlerMethods = List.of();

	/** The cluster supplier is not called until an event arrives. */
	public ServiceChangeListener(ConfigurableApplicationContext context, Supplier<Cluster> cluster,
			MessageObserver observer) {
		this.context = context;
		this.cluster = cluster;
		this.observer = observer;
	}

	@Override
	public void afterSingletonsInstantiated() {
		List<HandlerMethod> found = new HandlerMethods(this.context.getBeanFactory(), List.of(OnServiceChange.class))
			.find();
		found.forEach(ServiceChangeListener::checkParameters);
		this.handlerMethods = found;
		if (!found.isEmpty() && this.context.getBeanProvider(ServiceEventPublisher.class).getIfAvailable() == null
				&& PropertyValues.isEnabled(this.context.getEnvironment(), "membership.services.enabled", true)) {
			throw found.get(0)
				.invalidMethodException("is never called, because this application has no service catalog.",
						"Set membership.protocol=serf, or switch service discovery off with membership.services.enabled=false.");
		}
	}

	private static void checkParameters(HandlerMethod method) {
		for (ResolvableType type : method.parameterTypes()) {
			if (!isCatalogServiceType(type) && !type.toClass().isAssignableFrom(ServiceEvent.class)) {
				throw method.invalidMethodException(
						"takes a " + type.toClass().getName() + ", which is not a ServiceEvent or CatalogService.",
						"Declare a ServiceEvent, a CatalogService, or both.");
			}
		}
	}

	private static boolean isCatalogServiceType(ResolvableType type) {
		return type.toClass() == CatalogService.class;
	}

	@Override
	public void onApplicationEvent(ServiceEvent event) {
		for (HandlerMethod method : this.handlerMethods) {
			if (method.handlesName(event.getServiceName())) {
				method.runInLoggingScope(this.cluster.get(), () -> invokeHandler(method, event));
			}
		}
	}

	private void invokeHandler(HandlerMethod method, ServiceEvent event) {
		String name = event.getServiceName();
		try {
			this.observer.observeHandler(method.toHandledMessage(ObservedMessageType.SERVICE_CHANGE, name, null),
					() -> CompletableFuture.completedFuture(method
						.invoke((type) -> isCatalogServiceType(type) ? event.getCatalog().service(name) : event)));
		}
		catch (Exception | LinkageError | AssertionError | StackOverflowError ex) {
			logger.error("{} failed to handle a change of service '{}'", method, SafeText.of(name), ex);
		}
	}

}
