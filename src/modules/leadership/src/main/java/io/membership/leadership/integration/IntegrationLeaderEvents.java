package io.membership.leadership.integration;

import io.membership.leadership.Leadership;
import io.membership.leadership.LeadershipEvent;
import io.membership.leadership.LeadershipGrantedEvent;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

/**
 * Publishes each {@link LeadershipEvent} as an event of Spring Integration, too, whose
 * {@code SmartLifecycleRoleController} then starts and stops the endpoints of that role.
 */
public final class IntegrationLeaderEvents implements ApplicationListener<LeadershipEvent>, AopInfrastructureBean {

	private final ApplicationEventPublisher publisher;

	/**
	 * Creates the listener.
	 * @param publisher publishes the events
	 */
	public IntegrationLeaderEvents(ApplicationEventPublisher publisher) {
		this.publisher = publisher;
	}

	@Override
	public void onApplicationEvent(LeadershipEvent event) {
		Context context = new Role((Leadership) event.getSource(), event.getRole());
		if (event instanceof LeadershipGrantedEvent && !context.isLeader()) {
			// an earlier listener has outlasted the term
			return;
		}
		this.publisher
			.publishEvent((event instanceof LeadershipGrantedEvent) ? new OnGrantedEvent(this, context, event.getRole())
					: new OnRevokedEvent(this, context, event.getRole()));
	}

	/** Roles are published in order, by the event thread of the role. */
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/** Leader context of Spring Integration for one role. */
	private record Role(Leadership leadership, String role) implements Context {

		@Override
		public boolean isLeader() {
			return this.leadership.isLeader(this.role);
		}

		@Override
		public void yield() {
			this.leadership.yield(this.role);
		}

		@Override
		public String getRole() {
			return this.role;
		}

	}

}
