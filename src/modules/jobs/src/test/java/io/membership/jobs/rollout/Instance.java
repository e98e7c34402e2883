package io.membership.jobs.rollout;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.InternalCluster;
import io.membership.jobs.Coordination;
import io.membership.jobs.QuorumConfig;
import io.membership.jobs.internal.guard.SimulatedScheduler;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.LocalNode;

/** An application with a store and jobs, which starts and stops as the starter does. */
final class Instance {

	enum Phase {

		STARTING, READY, STOPPING, GONE

	}

	static final String APPLICATION = "orders";

	static final List<String> JOBS = List.of("job-0", "job-1", "job-2", "job-3");

	private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

	final SimulatedMember member;

	final Store store;

	final Settings settings;

	/** Whether its settings differ from the cluster's. */
	final boolean mismatched;

	private final SimulatedCluster cluster;

	private final Oracle oracle;

	private final LocalNode node;

	private final SimulatedScheduler scheduler;

	private final CompletableFuture<?> gone = new CompletableFuture<>();

	private Duration timeToOpen = Duration.ZERO;

	private Phase phase = Phase.STARTING;

	/** Starts the member. */
	Instance(Deployment deployment, String name, InetSocketAddress address, Settings settings) {
		this.cluster = deployment.cluster;
		this.oracle = deployment.oracle;
		this.settings = settings;
		this.mismatched = !settings.equals(deployment.settings);
		Store.Kind kind = deployment.kind;
		this.store = kind.factory.get();
		UnaryOperator<MemberlistConfig> configure = (config) -> deployment.applyTo(settings.applyTo(config), address);
		this.member = kind.usesSerf
				? this.cluster.create(name, address, (config) -> config.withMemberlist(configure)).start()
				: this.cluster.startMemberlist(name, address, configure, this.store.delegates());
		this.node = new LocalNode(kind.usesSerf ? this.member.cluster() : this.member.memberlist());
		this.node.memberlist().setApplicationName(APPLICATION);
		Coordination coordination = Coordination.of(this.node.membership(), QuorumConfig.DEFAULT);
		// As the guard does before the member starts
		coordination.lastRun(JOBS.get(0));
		coordination.start();
		this.scheduler = new SimulatedScheduler(this.node, coordination);
	}

	/**
	 * Continues the startup until the instance is ready or has failed.
	 * @param timeToOpen how long other beans take before the store is opened
	 * @param schedulesEarly whether the jobs do not wait for the startup, as with
	 * {@code wait-for-join=0s}
	 * @param onFailure runs if the startup fails
	 */
	void start(Duration timeToOpen, boolean schedulesEarly, Runnable onFailure) {
		this.timeToOpen = timeToOpen;
		if (schedulesEarly) {
			scheduleJobs();
		}
		this.node.memberlist()
			.onArrival(ArrivalSteps::whenAttempted)
			.thenCompose((attempted) -> after(timeToOpen))
			.thenCompose((elapsed) -> CompletableFuture.allOf(this.store.open(this.node),
					this.node.memberlist().onArrival(ArrivalSteps::whenDecided)))
			.whenComplete(
					(started, failure) -> outsideOfMember(() -> onStartupEnded(failure, !schedulesEarly, onFailure)));
	}

	private void onStartupEnded(Throwable failure, boolean scheduleJobs, Runnable onFailure) {
		if (this.phase != Phase.STARTING) {
			return;
		}
		if (failure != null) {
			this.oracle.onFailed(this, failure);
			stop();
			onFailure.run();
			return;
		}
		this.phase = Phase.READY;
		this.oracle.onReady(this);
		if (scheduleJobs) {
			scheduleJobs();
		}
	}

	/** The jobs take turns, so that a trigger is due in each second. */
	private void scheduleJobs() {
		for (String job : JOBS) {
			this.scheduler.schedule(job, JOBS.indexOf(job) + "/" + JOBS.size() + " * * * * *",
					(trigger) -> this.oracle.onRun(this, job, trigger));
		}
	}

	/** Begins a graceful stop. As in the starter, it continues if a step fails. */
	void stop() {
		this.phase = Phase.STOPPING;
		this.scheduler.drain();
		CompletableFuture<?> announced = this.node.cluster()
			.<CompletableFuture<?>>map(InternalCluster::announceLeave)
			.orElse(CompletableFuture.completedFuture(null));
		ended(announced).thenCompose((done) -> ended(this.node.leave(LEAVE_TIMEOUT)))
			.thenCompose((done) -> ended(this.node.membership().shutdown()))
			.thenRun(() -> {
				this.phase = Phase.GONE;
				this.gone.complete(null);
			});
	}

	/** Completes when a graceful stop has ended. */
	CompletableFuture<?> whenGone() {
		return this.gone;
	}

	void crash() {
		this.phase = Phase.GONE;
		this.member.crash();
		this.oracle.onCrashed(this);
	}

	/** Unlike after a crash, nothing closes its connections or refuses new ones. */
	void loseHost() {
		LinkConditions cut = LinkConditions.GOOD.withPacketsBlocked().withStreamsBlocked();
		this.cluster.simulation().network().inbound(address(), cut);
		this.cluster.simulation().network().outbound(address(), cut);
		this.phase = Phase.GONE;
		this.member.crash();
		this.oracle.onHostLost(this);
	}

	/**
	 * A delegate makes the other beans wait for the search, instead of overlapping it.
	 */
	Duration timeAfterArrival() {
		return (this.store instanceof DelegateStore) ? this.timeToOpen : Duration.ZERO;
	}

	boolean is(Phase phase) {
		return this.phase == phase;
	}

	InetSocketAddress address() {
		return this.member.address();
	}

	private static CompletableFuture<?> ended(CompletableFuture<?> step) {
		return step.handle((result, failure) -> null);
	}

	private CompletableFuture<?> after(Duration delay) {
		CompletableFuture<?> elapsed = new CompletableFuture<>();
		this.cluster.simulation().after(delay, () -> elapsed.complete(null));
		return elapsed;
	}

	/** A future would swallow the oracle's exceptions. */
	private void outsideOfMember(Runnable action) {
		this.cluster.simulation().after(Duration.ZERO, action);
	}

	@Override
	public String toString() {
		return this.member.name();
	}

}
