package io.membership.bus.internal.actuate;

import io.membership.bus.ClusterRefreshEvent;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Endpoint that refreshes the configuration of all members. Not accessible unless {@code
 * management.endpoint.clusterrefresh.access} is {@code unrestricted}.
 */
@WebEndpoint(id = "clusterrefresh", defaultAccess = Access.NONE)
public final class ClusterRefreshEndpoint implements AopInfrastructureBean {

	private final ApplicationEventPublisher eventPublisher;

	public ClusterRefreshEndpoint(ApplicationEventPublisher eventPublisher) {
		this.eventPublisher = eventPublisher;
	}

	/** Refreshes this member and all other members. */
	@WriteOperation
	public void refresh() {
		this.eventPublisher.publishEvent(new ClusterRefreshEvent());
	}

}
