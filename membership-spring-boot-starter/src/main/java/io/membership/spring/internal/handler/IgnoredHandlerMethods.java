package io.membership.spring.internal.handler;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Warns about methods with {@link io.membership.spring.OnUserEvent} or
 * {@link io.membership.spring.OnQuery} if the member speaks memberlist's protocol, which
 * has no user events or queries.
 */
public final class IgnoredHandlerMethods implements SmartInitializingSingleton, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(IgnoredHandlerMethods.class);

	private final ConfigurableListableBeanFactory beanFactory;

	public IgnoredHandlerMethods(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	@Override
	public void afterSingletonsInstantiated() {
		List<Method> ignored = new HandlerMethods(this.beanFactory, MessageHandlers.ANNOTATIONS).findAnnotatedMethods();
		if (!ignored.isEmpty()) {
			logger.warn(
					"These handler methods are never called, because membership.protocol=memberlist has no user events or queries: {}. "
							+ "Set membership.protocol=serf, or listen to MemberlistMessageEvent with @EventListener.",
					ignored.stream()
						.map((method) -> method.getDeclaringClass().getName() + "." + method.getName())
						.sorted()
						.collect(Collectors.joining(", ")));
		}
	}

}
