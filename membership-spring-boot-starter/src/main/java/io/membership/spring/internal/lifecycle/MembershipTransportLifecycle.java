package io.membership.spring.internal.lifecycle;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

import io.membership.ConfigException;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.runtime.Futures;
import io.membership.spring.internal.LocalNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the member before the web server and Spring's executors, and shuts it down after
 * they have stopped, so that requests and tasks in progress can use the cluster.
 */
public final class MembershipTransportLifecycle extends MembershipLifecycle {

	/** Limits the wait for seeds, seed providers and the members of a snapshot. */
	private static final Duration FIRST_JOIN_ATTEMPT_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration MERGE_TIMEOUT = Duration.ofMinutes(1);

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
	 * @throws MembershipJoinException if too few members were reached in time and
	 * fail-fast is enabled, or if the wait was interrupted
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
		try {
			awaitJoin();
			// The member list of a large cluster is merged in slices. Wait for the rest,
			// or the application would start with a partial list. The list has already
			// arrived, so only a lack of CPU time can prolong this wait.
			JoinWait.await(() -> !this.node.memberlist().isJoiningLargeCluster(), MERGE_TIMEOUT);
			if (!Duration.ZERO.equals(this.joinTimeout)) {
				this.node.memberlist().whenPendingJoinsHandled().get();
			}
		}
		catch (ExecutionException ex) {
			logger.debug("The member stopped before its delegates had handled the join", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw MembershipJoinException.interrupted();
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

	/** Waits without a timeout, for the reason given in {@link JoinWait}. */
	private List<Diagnosis.Finding> awaitDiagnosisFindings() throws InterruptedException {
		try {
			return this.node.memberlist().diagnose().get().findings();
		}
		catch (ExecutionException ex) {
			// The member was stopped in the meantime.
			return List.of();
		}
	}

	private void awaitJoin() throws InterruptedException {
		if (this.joinTimeout == null) {
			JoinWait.await(() -> !this.node.memberlist().isJoining(), FIRST_JOIN_ATTEMPT_TIMEOUT);
			return;
		}
		boolean expectsOthers = this.failFast || this.minMembers > 2
				|| !this.node.memberlist().config().seeds().isEmpty();
		if (this.joinTimeout.isZero() || !expectsOthers
				|| JoinWait.await(() -> this.node.memberCounts().present() >= this.minMembers, this.joinTimeout)) {
			return;
		}
		int present = this.node.memberCounts().present();
		if (this.failFast) {
			throw MembershipJoinException.tooFewMembers(present, this.minMembers, this.joinTimeout,
					awaitDiagnosisFindings());
		}
		logger.warn("{} within membership.wait-for-join={}, continuing {}",
				MembershipJoinException.describeShortfall(present, this.minMembers), this.joinTimeout,
				(present <= 1) ? "alone" : "with them");
	}

}
