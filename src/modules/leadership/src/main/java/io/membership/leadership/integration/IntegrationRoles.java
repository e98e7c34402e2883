package io.membership.leadership.integration;

import java.util.stream.Stream;

import io.membership.leadership.Leadership;
import io.membership.leadership.spring.RoleParticipant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;

/**
 * Makes this member a candidate for the roles of Spring Integration's endpoints, and
 * stops the endpoints without waiting for event listeners.
 * {@link IntegrationLeaderEvents} starts them.
 */
public final class IntegrationRoles implements RoleParticipant, ApplicationListener<ContextRefreshedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(IntegrationRoles.class);

	private final ApplicationContext context;

	private final Leadership leadership;

	/**
	 * Creates the bridge.
	 * @param context has the endpoints
	 * @param leadership the roles of this member
	 */
	public IntegrationRoles(ApplicationContext context, Leadership leadership) {
		this.context = context;
		this.leadership = leadership;
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (!this.context.equals(event.getApplicationContext())) {
			return;
		}
		controllers().flatMap((controller) -> controller.getRoles().stream()).forEach((role) -> {
			if (hasInitiator()) {
				logger.info("The endpoints of role '{}' follow the application's leader initiator", role);
			}
			else {
				this.leadership.stand(role);
			}
		});
	}

	/** Spring Integration's initiators have no common type. */
	private boolean hasInitiator() {
		return Stream.of(this.context.getBeanNamesForType(Lifecycle.class, false, false))
			.map(this.context::getType)
			.anyMatch(IntegrationRoles::isInitiator);
	}

	private static boolean isInitiator(@Nullable Class<?> type) {
		return type != null && (type.getSimpleName().endsWith("LeaderInitiator") || isInitiator(type.getSuperclass()));
	}

	@Override
	public void stop(String role) {
		controllers().filter((controller) -> controller.getRoles().contains(role))
			.forEach((controller) -> controller.stopLifecyclesInRole(role));
	}

	private Stream<SmartLifecycleRoleController> controllers() {
		return this.context.getBeansOfType(SmartLifecycleRoleController.class, false, false).values().stream();
	}

}
