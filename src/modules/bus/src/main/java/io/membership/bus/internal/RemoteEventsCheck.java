package io.membership.bus.internal;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.internal.cache.DefaultClusterCaches;
import io.membership.spring.internal.handler.HandlerMethods;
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
 * Reports at startup why a remote event would not reach a listener as a local event does.
 * The scan reuses the class metadata that the context has cached for its component scan.
 *
 * @param context the context that has the member
 * @param packages the packages and types that this member accepts
 */
public record RemoteEventsCheck(ApplicationContext context,
		List<String> packages) implements SmartInitializingSingleton, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(RemoteEventsCheck.class);

	private static final String MODULITH_REGISTRY_BEAN = "eventPublicationRegistry";

	@Override
	public void afterSingletonsInstantiated() {
		this.context.getBeanProvider(DefaultClusterCaches.class).forEach((it) -> it.requireManagerBeans(this.context));
		// A native image has no class path to scan.
		if (NativeDetector.inNativeImage()) {
			return;
		}
		List<Class<?>> types = RemoteEventTypes.scan(this.packages, this.context);
		types.forEach(RemoteEventsCheck::checkType);
		new HandlerMethods((ConfigurableListableBeanFactory) this.context.getAutowireCapableBeanFactory(),
				List.of(EventListener.class))
			.findAnnotatedMethods()
			.forEach((method) -> checkListener(method, types));
	}

	private static void checkType(Class<?> type) {
		RemoteEventTypes.requireSendable(type);
		ReflectionUtils.doWithFields(type,
				(field) -> logger.warn("Objects in '{}' reach other members as maps. Declare a concrete type", field),
				(field) -> !Modifier.isStatic(field.getModifiers())
						&& field.getGenericType().getTypeName().matches(".*(java\\.lang\\.Object\\b|\\?[,>]).*"));
	}

	private void checkListener(Method method, List<Class<?>> types) {
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		if (annotation == null) {
			return;
		}
		var listener = new ApplicationListenerMethodAdapter("", method.getDeclaringClass(), method);
		boolean receives = types.stream()
			.map((type) -> ResolvableType.forClassWithGenerics(ReceivedRemoteEvent.class, type))
			.anyMatch(listener::supportsEventType);
		if (annotation.defaultExecution()) {
			if (!receives && Stream.of(method.getParameterTypes()).anyMatch(RemoteEventTypes::isRemote)) {
				logger.warn("'{}' is not called for events from other members. Add the package of the event to "
						+ "membership.remote-events.packages, along with that of the application", method);
			}
		}
		else if (receives) {
			checkTransactionalListener(method);
		}
	}

	/**
	 * Events from other members arrive outside a transaction, so Spring skips this
	 * listener.
	 */
	private void checkTransactionalListener(Method method) {
		if (List.of(method.getParameterTypes()).contains(ReceivedRemoteEvent.class)) {
			logger.warn("'{}' is never called, because events from other members arrive outside a transaction. "
					+ "Use @EventListener", method);
		}
		else if (this.context.containsBean(MODULITH_REGISTRY_BEAN) && runsAfterCommit(method)) {
			logger.warn("'{}' is not called for events from other members, but Spring Modulith can record them as "
					+ "incomplete, and resubmitting them repeats the work. For work that must happen once, listen to "
					+ "a separate event without @RemoteEvent. To run it on every member, use @EventListener", method);
		}
		else {
			logger.info("'{}' is not called for events from other members, which arrive outside a transaction. "
					+ "That suits work that must happen once", method);
		}
	}

	private static boolean runsAfterCommit(Method method) {
		var annotation = AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
		return annotation != null && annotation.phase() == TransactionPhase.AFTER_COMMIT;
	}

}
