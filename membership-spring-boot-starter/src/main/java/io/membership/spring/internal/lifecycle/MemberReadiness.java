package io.membership.spring.internal.lifecycle;

import io.membership.cluster.LifecycleState;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Makes the application refuse traffic while its member has lost its name, and after an
 * internal error has stopped it, because its replicated state and caches go stale. When
 * the member regains its name, the application returns to the readiness that it last
 * published itself.
 */
public final class MemberReadiness
		implements ApplicationListener<ApplicationReadyEvent>, DisposableBean, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(MemberReadiness.class);

	private final ConfigurableApplicationContext context;

	private final ApplicationListener<AvailabilityChangeEvent<?>> readinessListener = new ReadinessListener();

	private boolean failed;

	private boolean nameLost;

	/** Until the member is first unavailable, readiness is left alone. */
	private boolean managesReadiness;

	private @Nullable ReadinessState requestedReadiness;

	public MemberReadiness(ConfigurableApplicationContext context, LocalNode node) {
		this.context = context;
		node.memberlist().whenFailed((cause) -> onFailure());
		node.cluster().ifPresent((cluster) -> cluster.whenNameLostOrHeld(() -> onNameLostOrHeld(cluster)));
	}

	/**
	 * Spring Boot is about to accept traffic. The listener is added this late so that it
	 * runs last. Any listener after it would receive the correction before the event that
	 * it corrects.
	 */
	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		availabilityContext().addApplicationListener(this.readinessListener);
	}

	@Override
	public void destroy() {
		availabilityContext().removeApplicationListener(this.readinessListener);
	}

	/** Returns the context that records the states, which may be a parent. */
	private ConfigurableApplicationContext availabilityContext() {
		ConfigurableApplicationContext owner = this.context;
		while (owner.getBeanFactory().getBeanNamesForType(ApplicationAvailability.class, true, false).length == 0
				&& owner.getParent() instanceof ConfigurableApplicationContext parent && parent.isActive()) {
			owner = parent;
		}
		return owner;
	}

	private synchronized void onFailure() {
		this.failed = true;
		updateReadiness();
	}

	private synchronized void onNameLostOrHeld(InternalCluster cluster) {
		LifecycleState state = cluster.state();
		// A member that leaves or stops without its name has not regained it.
		this.nameLost = state == LifecycleState.NAME_LOST || (this.nameLost && state != LifecycleState.ALIVE);
		updateReadiness();
	}

	private synchronized void onReadinessRequested(ReadinessState state) {
		this.requestedReadiness = state;
		updateReadiness();
	}

	private synchronized void updateReadiness() {
		boolean unavailable = this.nameLost || this.failed;
		this.managesReadiness |= unavailable;
		ReadinessState target = unavailable ? ReadinessState.REFUSING_TRAFFIC : this.requestedReadiness;
		if (this.managesReadiness && target != null && this.context.isActive()) {
			this.context.getBeanProvider(ApplicationAvailability.class).ifUnique((availability) -> {
				if (availability.getReadinessState() != target) {
					logger.info("Changing the readiness to {}, because the cluster member {}", target,
							unavailable ? "has lost its name or has failed" : "has regained its name");
					publish(target);
				}
			});
		}
	}

	private void publish(ReadinessState state) {
		try {
			AvailabilityChangeEvent.publish(this.context, this, state);
		}
		catch (RuntimeException ex) {
			logger.warn("A listener for the readiness state {} has thrown an exception", state, ex);
		}
	}

	private final class ReadinessListener implements ApplicationListener<AvailabilityChangeEvent<?>> {

		@Override
		public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
			if (event.getState() instanceof ReadinessState state && !(event.getSource() instanceof MemberReadiness)) {
				onReadinessRequested(state);
			}
		}

	}

}
