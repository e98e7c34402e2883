package io.membership.leadership.internal.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

import io.membership.leadership.Leadership;
import io.membership.leadership.LeadershipGrantedEvent;
import io.membership.leadership.LeadershipRevokedEvent;
import io.membership.leadership.internal.session.RoleListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;

/** Starts and stops the beans of a role, and publishes events. */
public final class LeaderNotifier implements RoleListener {

	private static final Logger logger = LoggerFactory.getLogger(LeaderNotifier.class);

	private final ApplicationContext context;

	private final ElectedBeans beans;

	private final Supplier<Leadership> leadership;

	public LeaderNotifier(ApplicationContext context, ElectedBeans beans, Supplier<Leadership> leadership) {
		this.context = context;
		this.beans = beans;
		this.leadership = leadership;
	}

	@Override
	public void startWork(String role) {
		for (Lifecycle bean : beansOf(role)) {
			if (!Thread.currentThread().isInterrupted()) {
				bean.start();
			}
		}
	}

	/** Stops all beans, even if some of them fail. */
	@Override
	public void stopWork(String role) {
		List<Lifecycle> stopping = new ArrayList<>(beansOf(role));
		Collections.reverse(stopping);
		for (Lifecycle bean : stopping) {
			runAndLogFailure(role, () -> {
				if (bean.isRunning()) {
					bean.stop();
				}
			});
		}
	}

	@Override
	public void onGranted(String role, long token) {
		this.context.publishEvent(new LeadershipGrantedEvent(this.leadership.get(), role, token));
	}

	@Override
	public void onRevoked(String role, long token) {
		runAndLogFailure(role,
				() -> this.context.publishEvent(new LeadershipRevokedEvent(this.leadership.get(), role, token)));
	}

	private List<Lifecycle> beansOf(String role) {
		return this.beans.beansInStartOrder(role, (name) -> this.context.getBean(name, Lifecycle.class));
	}

	private static void runAndLogFailure(String role, Runnable action) {
		try {
			action.run();
		}
		catch (RuntimeException | Error ex) {
			logger.error("An error occurred while handling the end of the leadership of '{}'", role, ex);
		}
	}

}
