package io.membership.spring.internal.event;

import java.lang.reflect.Method;
import java.util.List;

import io.membership.spring.event.MemberEvent;
import io.membership.spring.internal.spi.HandlerMethods;
import io.membership.spring.internal.spi.InvalidHandlerMethodException;
import io.membership.spring.internal.spi.ModuleEvent;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Refuses transactional listeners of this library's events. These are published outside a
 * transaction, so Spring would silently skip the listeners.
 *
 * @param beans the bean factory whose listeners are checked
 */
public record TransactionalListenerCheck(
		ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton, AopInfrastructureBean {

	@Override
	public void afterSingletonsInstantiated() {
		for (Method method : new HandlerMethods(this.beans, List.of(TransactionalEventListener.class))
			.findAnnotatedMethods()) {
			if (HandlerMethods.requiresTransaction(method) && HandlerMethods.eventTypes(method)
				.map(ResolvableType::toClass)
				.anyMatch(TransactionalListenerCheck::isLibraryEvent)) {
				throw new InvalidHandlerMethodException(method, TransactionalEventListener.class,
						"is never called, because the cluster's events are published outside a transaction.",
						"Use @EventListener, and add @Async or @Transactional if you need them.");
			}
		}
	}

	private static boolean isLibraryEvent(Class<?> type) {
		return type.isAnnotationPresent(ModuleEvent.class)
				|| type.getPackageName().equals(MemberEvent.class.getPackageName());
	}

}
