package io.membership.bus.internal;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.internal.cache.DefaultClusterCaches;
import io.membership.spring.internal.spi.HandlerMethods;
import io.membership.spring.internal.spi.InvalidHandlerMethodException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListener;
import org.springframework.core.NativeDetector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.util.ReflectionUtils;

/**
 * Checks at startup that remote events and evictions work as their local forms do. The
 * scan reuses the class metadata that the context has cached for its component scan.
 *
 * @param context the context that has the member
 * @param packages the packages and types that this member accepts
 */
public record RemoteEventsCheck(ApplicationContext context,
		List<String> packages) implements SmartInitializingSingleton, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(RemoteEventsCheck.class);

	private static final String MODULITH_REGISTRY_BEAN = "eventPublicationRegistry";

	private static final String MODULITH_TRIGGER_PROPERTY = "spring.modulith.events.registry-trigger-annotation";

	@Override
	public void afterSingletonsInstantiated() {
		this.context.getBeanProvider(DefaultClusterCaches.class).forEach((it) -> it.requireManagerBeans(this.context));
		// A native image has no class path to scan.
		if (NativeDetector.inNativeImage()) {
			return;
		}
		List<Class<?>> types = RemoteEventTypes.scan(this.packages, this.context);
		types.forEach(RemoteEventsCheck::checkType);
		var listeners = new RemoteEventListeners(
				(ConfigurableListableBeanFactory) this.context.getAutowireCapableBeanFactory());
		List<Class<?>> accepted = Stream.concat(types.stream(), listeners.namedTypes().stream()).toList();
		listeners.methods()
			.stream()
			.filter(HandlerMethods::requiresTransaction)
			.forEach((method) -> checkTransactionalListener(method, accepted));
	}

	private static void checkType(Class<?> type) {
		RemoteEventTypes.requireSendable(type);
		ReflectionUtils.doWithFields(type,
				(field) -> logger.warn("Objects in '{}' reach other members as maps. Declare a concrete type", field),
				(field) -> !Modifier.isStatic(field.getModifiers())
						&& field.getGenericType().getTypeName().matches(".*(java\\.lang\\.Object\\b|\\?[,>]).*"));
	}

	/**
	 * Events from other members arrive outside a transaction, so Spring skips this
	 * listener.
	 */
	private void checkTransactionalListener(Method method, List<Class<?>> types) {
		var listener = new ApplicationListenerMethodAdapter("", method.getDeclaringClass(), method);
		if (types.stream()
			.map((type) -> ResolvableType.forClassWithGenerics(ReceivedRemoteEvent.class, type))
			.noneMatch(listener::supportsEventType)) {
			return;
		}
		if (isRecordedByModulith(method)) {
			throw new InvalidHandlerMethodException(method, TransactionalEventListener.class,
					"listens to a @RemoteEvent. Spring Modulith would record the events of other members as "
							+ "incomplete, and resubmitting them would repeat the work.",
					"For work that must happen once, listen to a separate event without @RemoteEvent. "
							+ "To run it on every member, use @EventListener.");
		}
		logger.info("'{}' is not called for events from other members, which arrive outside a transaction. "
				+ "That suits work that must happen once", method);
	}

	private boolean isRecordedByModulith(Method method) {
		String trigger = this.context.getEnvironment().getProperty(MODULITH_TRIGGER_PROPERTY, "").strip();
		var annotation = AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
		return this.context.containsBean(MODULITH_REGISTRY_BEAN) && annotation != null
				&& annotation.phase() == TransactionPhase.AFTER_COMMIT
				&& (trigger.isEmpty() || AnnotatedElementUtils.isAnnotated(method, trigger));
	}

}
