package io.membership.leadership.spring;

import java.util.concurrent.CompletableFuture;

import io.membership.leadership.session.Candidacies;
import io.membership.spring.lifecycle.MembershipLifecycle;

/**
 * Starts competing for this member's roles once the application has started, and
 * relinquishes them before anything else stops.
 */
public final class CandidacyLifecycle extends MembershipLifecycle {

	private final Candidacies candidacies;

	private final ElectedBeans beans;

	private volatile boolean running;

	/**
	 * Creates the lifecycle.
	 * @param candidacies the roles
	 * @param beans the roles of annotated beans and methods
	 */
	public CandidacyLifecycle(Candidacies candidacies, ElectedBeans beans) {
		super(DEFAULT_PHASE);
		this.candidacies = candidacies;
		this.beans = beans;
	}

	@Override
	public void start() {
		this.beans.roles().forEach(this.candidacies::stand);
		this.candidacies.start();
		this.running = true;
	}

	@Override
	protected CompletableFuture<?> end() {
		this.running = false;
		this.candidacies.stop();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
