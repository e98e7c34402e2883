package io.membership.leadership.internal.spring;

import java.util.function.Supplier;

import io.membership.leadership.Leadership;
import io.membership.leadership.LeadershipGrantedEvent;
import io.membership.leadership.LeadershipRevokedEvent;
import io.membership.leadership.internal.session.RoleListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;

/** Publishes the start and the end of each term as application events. */
public final class LeaderNotifier implements RoleListener {

	private static final Logger logger = LoggerFactory.getLogger(LeaderNotifier.class);

	private final ApplicationContext context;

	private final Supplier<Leadership> leadership;

	public LeaderNotifier(ApplicationContext context, Supplier<Leadership> leadership) {
		this.context = context;
		this.leadership = leadership;
	}

	@Override
	public void onGranted(String role, long token) {
		this.context.publishEvent(new LeadershipGrantedEvent(this.leadership.get(), role, token));
	}

	@Override
	public void onRevoked(String role, long token) {
		try {
			this.context.publishEvent(new LeadershipRevokedEvent(this.leadership.get(), role, token));
		}
		catch (RuntimeException | Error ex) {
			logger.error("An error occurred while handling the end of the leadership of '{}'", role, ex);
		}
	}

}
