package io.membership.jobs.internal.guard;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Notifies the guard when the set of scheduled tasks has changed: after Spring's own
 * listener has scheduled them at startup, and after a refresh by Spring Cloud. Both
 * listeners have the lowest precedence, and Spring's is registered first.
 */
public final class SchedulingListener implements SmartApplicationListener, AopInfrastructureBean {

	private static final String SCOPE_REFRESHED_EVENT = "org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent";

	private final GuardPostProcessor guard;

	public SchedulingListener(GuardPostProcessor guard) {
		this.guard = guard;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return ContextRefreshedEvent.class.isAssignableFrom(type) || type.getName().equals(SCOPE_REFRESHED_EVENT);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ContextRefreshedEvent) {
			this.guard.onTasksScheduled();
		}
		else {
			this.guard.recreateRefreshedBeans();
		}
	}

}
