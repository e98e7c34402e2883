package io.membership.discovery.internal.cloud;

import java.util.List;

import io.membership.discovery.cloud.MembershipRegistration;
import io.membership.discovery.internal.registration.ApplicationService;
import io.membership.discovery.internal.registration.ServiceRegistrar;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Registers the application through Spring Cloud's {@link ServiceRegistry}, with Spring
 * Cloud's events, so that hooks into either are called.
 */
public final class MembershipAutoServiceRegistration
		implements AutoServiceRegistration, ServiceRegistrar, AopInfrastructureBean {

	private final ServiceRegistry<MembershipRegistration> registry;

	private final MembershipRegistration registration;

	private final List<RegistrationLifecycle<MembershipRegistration>> lifecycles;

	private final ApplicationEventPublisher eventPublisher;

	public MembershipAutoServiceRegistration(ServiceRegistry<MembershipRegistration> registry,
			MembershipRegistration registration, List<RegistrationLifecycle<MembershipRegistration>> lifecycles,
			ApplicationEventPublisher eventPublisher) {
		this.registry = registry;
		this.registration = registration;
		this.lifecycles = List.copyOf(lifecycles);
		this.eventPublisher = eventPublisher;
	}

	@Override
	public void register(ApplicationService service) {
		this.eventPublisher.publishEvent(new InstancePreRegisteredEvent(this, this.registration));
		this.lifecycles.forEach((lifecycle) -> lifecycle.postProcessBeforeStartRegister(this.registration));
		this.registry.register(this.registration);
		this.lifecycles.forEach((lifecycle) -> lifecycle.postProcessAfterStartRegister(this.registration));
		this.eventPublisher.publishEvent(new InstanceRegisteredEvent<>(this, service.settings()));
	}

	@Override
	public void deregister(ApplicationService service) {
		this.lifecycles.forEach((lifecycle) -> lifecycle.postProcessBeforeStopRegister(this.registration));
		this.registry.deregister(this.registration);
		this.lifecycles.forEach((lifecycle) -> lifecycle.postProcessAfterStopRegister(this.registration));
	}

}
