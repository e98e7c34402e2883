package io.membership.spring.internal.lifecycle;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.ConfigException;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.spring.internal.spi.MembershipLifecycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the member before the web server and Spring's executors, and shuts it down after
 * they have stopped, so that requests and tasks in progress can use the cluster.
 */
public final class MembershipTransportLifecycle extends MembershipLifecycle {

	/** Limits the wait, because the phase must end in any case. */
	private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

	private static final Logger logger = LoggerFactory.getLogger(MembershipTransportLifecycle.class);

	/** The configured ports of the running members of this JVM. */
	private static final Set<Integer> portsInUse = ConcurrentHashMap.newKeySet();

	private final LocalNode node;

	private final @Nullable Duration joinTimeout;

	private final boolean failFast;

	private final int minMembers;

	private final Runnable beforeStart;

	/**
	 * Stays set if the member stops itself, because its seed providers must still be
	 * closed.
	 */
	private volatile boolean started;

	/**
	 * Configures how startup waits for other members.
	 * @param joinTimeout longest time that {@link #start()} waits for other members; zero
	 * to not wait, or {@code null} to wait only for the first attempt to join
	 * @param minMembers number of members to wait for, the local one included
	 * @param failFast whether the start fails if that time passes
	 * @param beforeStart prepares the member for each start
	 */
	public MembershipTransportLifecycle(LocalNode node, @Nullable Duration joinTimeout, int minMembers,
			boolean failFast, Runnable beforeStart) {
		super(LifecyclePhases.TRANSPORT);
		this.node = node;
		this.joinTimeout = joinTimeout;
		this.failFast = failFast;
		this.minMembers = minMembers;
		this.beforeStart = beforeStart;
	}

	/**
	 * Binds the sockets, announces the member through the seed providers that need it,
	 * and starts to join.
	 * @throws MembershipStartException if the address or port cannot be bound
	 * @throws ConfigException if a file that the member needs cannot be read, or a
	 * library is missing
	 * @throws MembershipJoinException if a delegate cannot get the cluster's state, too
	 * few members were reached in time and fail-fast is enabled, or the wait was
	 * interrupted
	 */
	@Override
	public void start() {
		this.beforeStart.run();
		MemberlistConfig config = this.node.memberlist().config();
		try {
			this.node.membership().start();
			this.started = true;
			portsInUse.add(configuredPort());
		}
		catch (IOException ex) {
			throw new MembershipStartException(config, configuredPort() != 0 && portsInUse.contains(configuredPort()),
					ex);
		}
		catch (ConfigException ex) {
			throw mapTlsSettingToSslBundle(ex);
		}
		// Announce before waiting. Members that start together would otherwise wait for
		// each other without being able to find each other.
		if (config.seeds().provider() instanceof JoinDiscovery discovery) {
			discovery.announce(config.name(), this.node.memberlist().localMember().address());
		}
		if (!Duration.ZERO.equals(this.joinTimeout)) {
			awaitJoin();
		}
	}

	private int configuredPort() {
		return this.node.memberlist().config().network().bindPort();
	}

	private static ConfigException mapTlsSettingToSslBundle(ConfigException ex) {
		return ex.setting().equals("transport.tls") ? new ConfigException("ssl.bundle", ex.problem(), ex.action()) : ex;

	}

	/** Completes when the ports are free again, or after a timeout. */
	@Override
	protected CompletableFuture<?> stopAsync() {
		this.started = false;
		portsInUse.remove(configuredPort());
		if (this.node.memberlist().config().seeds().provider() instanceof JoinDiscovery discovery) {
			discovery.close();
		}
		return Futures.withTimeout(this.node.membership().shutdown(), SHUTDOWN_TIMEOUT);
	}

	@Override
	protected void onStopFailure(Throwable failure) {
		logger.warn("The cluster member did not shut down cleanly", failure);
	}

	@Override
	public boolean isRunning() {
		return this.started || this.node.memberlist().isRunning();
	}

	private void awaitJoin() {
		InternalMemberlist member = this.node.memberlist();
		boolean expectsOthers = this.failFast || this.minMembers > 2 || !member.config().seeds().isEmpty();
		if (this.joinTimeout == null || !expectsOthers) {
			StartupWait.await(member.onArrival(ArrivalSteps::whenAttempted));
			return;
		}
		CompletableFuture<?> enough = Futures
			.withTimeout(member.onArrival((arrival) -> arrival.whenPresent(this.minMembers)), this.joinTimeout);
		CompletableFuture<?> enoughOrGrace = Futures.withTimeout(enough, member.config().seeds().grace());
		StartupWait.await(member.onArrival(ArrivalSteps::whenAttempted));
		StartupWait.await(enoughOrGrace);
		if (!enough.isDone()) {
			logger.info("Startup is still waiting for {} members, for up to membership.wait-for-join={}",
					this.minMembers, this.joinTimeout);
		}
		StartupWait.await(enough);
		// The first attempt can outlast the timeout, and still find the members.
		int present = this.node.memberCounts().present();
		if (enough.isCompletedExceptionally() && present < this.minMembers) {
			reportShortfall(present, this.joinTimeout);
		}
	}

	private void reportShortfall(int present, Duration waited) {
		if (this.failFast) {
			Diagnosis diagnosis = StartupWait.await(this.node.memberlist().diagnose());
			throw MembershipJoinException.tooFewMembers(present, this.minMembers, waited,
					(diagnosis != null) ? diagnosis.findings() : List.of());
		}
		logger.warn("{} within membership.wait-for-join={}, continuing {}",
				MembershipJoinException.describeShortfall(present, this.minMembers), waited,
				(present <= 1) ? "alone" : "with them");
	}

}
