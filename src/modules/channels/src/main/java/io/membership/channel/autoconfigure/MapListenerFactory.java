package io.membership.channel.autoconfigure;

import java.lang.reflect.Method;

import io.membership.channel.ReplicatedMapEvent;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;

/**
 * Limits each listener of {@link ReplicatedMapEvent} to its value type. Spring ignores
 * that type if the listener inherits it as a type variable, or if the event's own type
 * involves a raw type.
 */
final class MapListenerFactory implements EventListenerFactory, Ordered, AopInfrastructureBean {

	@Override
	public boolean supportsMethod(Method method) {
		return method.getParameterCount() > 0 && method.getParameterTypes()[0] == ReplicatedMapEvent.class;
	}

	@Override
	public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
		ResolvableType declared = ResolvableType.forMethodParameter(method, 0, type);
		return new ApplicationListenerMethodAdapter(beanName, type, method) {

			@Override
			public boolean supportsEventType(ResolvableType eventType) {
				return super.supportsEventType(eventType) && declared.isAssignableFrom(eventType);
			}

		};
	}

	/**
	 * Just before Spring's default factory, and after that of transactional listeners.
	 */
	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE - 1;
	}

}
