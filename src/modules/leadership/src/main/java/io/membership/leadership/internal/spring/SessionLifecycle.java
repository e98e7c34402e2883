package io.membership.leadership.internal.spring;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.membership.cluster.Cluster;
import io.membership.leadership.internal.session.SessionKeeper;
import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.voter.LeaderMonitor;
import io.membership.leadership.internal.voter.VoterRunner;
import io.membership.spring.internal.lifecycle.LeaveCompletionLifecycle;
import io.membership.spring.internal.lifecycle.MembershipLifecycle;

/**
 * Starts the voter and the session of this member after the member itself, and stops them
 * before it leaves, because they need a current view of the cluster.
 */
public final class SessionLifecycle extends MembershipLifecycle {

	private final Optional<Cluster> cluster;

	private final LeaderMonitor monitor;

	private final Optional<VoterRunner> voter;

	private final SessionKeeper sessions;

	private final VoterConnection connection;

	private volatile boolean running;

	public SessionLifecycle(Optional<Cluster> cluster, LeaderMonitor monitor, Optional<VoterRunner> voter,
			SessionKeeper sessions, VoterConnection connection) {
		super(LeaveCompletionLifecycle.PHASE + 1);
		this.cluster = cluster;
		this.monitor = monitor;
		this.voter = voter;
		this.sessions = sessions;
		this.connection = connection;
	}

	@Override
	public void start() {
		this.cluster.ifPresent((member) -> this.voter.ifPresent((runner) -> runner.start(member.name())));
		this.sessions.start();
		this.monitor.start();
		this.running = true;
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		this.running = false;
		this.monitor.stop();
		this.sessions.close();
		this.voter.ifPresent(VoterRunner::close);
		this.connection.close();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
