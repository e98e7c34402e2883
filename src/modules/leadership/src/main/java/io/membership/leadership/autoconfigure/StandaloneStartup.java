package io.membership.leadership.autoconfigure;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

import io.membership.leadership.internal.session.Candidacies;
import io.membership.leadership.internal.voter.StandaloneVoter;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Completes the startup of a single instance only when it leads its roles, so that a test
 * or a runner can call a guarded method right away.
 */
final class StandaloneStartup implements ApplicationListener<ContextRefreshedEvent>, Ordered, AopInfrastructureBean {

	/** A parent context can have the role, or a listener can reject it. */
	private static final Duration MAX_WAIT = Duration.ofSeconds(5);

	private final ApplicationContext context;

	private final StandaloneVoter standaloneVoter;

	private final Candidacies candidacies;

	StandaloneStartup(ApplicationContext context, StandaloneVoter standaloneVoter, Candidacies candidacies) {
		this.context = context;
		this.standaloneVoter = standaloneVoter;
		this.candidacies = candidacies;
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		long end = System.nanoTime() + MAX_WAIT.toNanos();
		try {
			while (this.context.equals(event.getApplicationContext()) && this.standaloneVoter.isActive()
					&& System.nanoTime() - end < 0
					&& this.candidacies.tokensByRole().values().stream().anyMatch(OptionalLong::isEmpty)) {
				TimeUnit.MILLISECONDS.sleep(5);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
