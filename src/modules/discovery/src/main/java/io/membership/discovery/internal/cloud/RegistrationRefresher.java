package io.membership.discovery.internal.cloud;

import io.membership.discovery.internal.registration.ApplicationService;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;

/** Publishes the application's tags and metadata again at a refresh. */
public final class RegistrationRefresher implements ApplicationListener<EnvironmentChangeEvent>, AopInfrastructureBean {

	private final ListableBeanFactory beans;

	public RegistrationRefresher(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void onApplicationEvent(EnvironmentChangeEvent event) {
		this.beans.getBeansOfType(ApplicationService.class).values().forEach(ApplicationService::refresh);
	}

}
