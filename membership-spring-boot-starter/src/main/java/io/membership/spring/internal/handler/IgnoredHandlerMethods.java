package io.membership.spring.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;

import io.membership.spring.internal.spi.HandlerMethods;
import io.membership.spring.internal.spi.InvalidHandlerMethodException;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Refuses methods with {@link io.membership.spring.OnUserEvent} or
 * {@link io.membership.spring.OnQuery} if the member speaks memberlist's protocol, which
 * has no user events or queries.
 */
public final class IgnoredHandlerMethods implements SmartInitializingSingleton, AopInfrastructureBean {

	private final ConfigurableListableBeanFactory beanFactory;

	public IgnoredHandlerMethods(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	@Override
	public void afterSingletonsInstantiated() {
		for (Class<? extends Annotation> annotation : MessageHandlers.ANNOTATIONS) {
			List<Method> ignored = new HandlerMethods(this.beanFactory, List.of(annotation)).findAnnotatedMethods();
			if (!ignored.isEmpty()) {
				throw new InvalidHandlerMethodException(ignored.get(0), annotation,
						"is never called, because membership.protocol=memberlist has no user events or queries.",
						"Set membership.protocol=serf, or listen to MemberlistMessageEvent with @EventListener.");
			}
		}
	}

}
