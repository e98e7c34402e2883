package io.membership.spring.internal.spi;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.membership.internal.spi.ArrivalException;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.internal.lifecycle.StartupWait;
import io.membership.spring.internal.properties.MembershipProperties;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * The local member, together with its properties. The starter and its modules inject it
 * instead of the beans that applications inject, so that a test can replace those with
 * mocks while the member keeps running.
 *
 * @param node the local member
 * @param properties its properties, which only the starter may read
 * @param handledQueries a thread-safe set of predicates, each of which matches the query
 * names that the {@code @OnQuery} methods of one application context handle
 * @param leaveConditions a thread-safe list of the conditions that postpone the leave
 * @param beforeStart prepares the member for each start
 */
public record ClusterRuntime(LocalNode node, MembershipProperties properties, Set<Predicate<String>> handledQueries,
		List<BooleanSupplier> leaveConditions, Runnable beforeStart) implements AopInfrastructureBean {

	/**
	 * Returns the cluster of a member that uses Serf's protocol.
	 * @throws IllegalStateException if the member uses memberlist's protocol
	 */
	public InternalCluster cluster() {
		return this.node.cluster().orElseThrow(() -> new IllegalStateException("membership.protocol=serf is required"));
	}

	/** Returns {@code membership.leave.timeout}. */
	public Duration leaveTimeout() {
		return this.properties.leave().timeout();
	}

	/** Returns whether {@code membership.wait-for-join} lets the startup wait at all. */
	public boolean waitsForJoin() {
		return !Duration.ZERO.equals(this.properties.waitForJoin());
	}

	/**
	 * Blocks the startup until a future of the member completes. Fails the startup if the
	 * future fails with an {@link ArrivalException}, or if the application stops
	 * meanwhile. Other failures are ignored.
	 * @param future must limit the wait itself
	 */
	public void awaitDuringStartup(CompletableFuture<?> future) {
		StartupWait.await(future);
	}

	/**
	 * Keeps a member that uses memberlist's protocol in the cluster until the
	 * application's work has ended.
	 * @param condition is evaluated when the shutdown begins
	 */
	public void postponeLeaveIf(BooleanSupplier condition) {
		this.leaveConditions.add(condition);
	}

	/** Returns whether a condition of {@link #postponeLeaveIf} holds. */
	public boolean isLeavePostponed() {
		return this.leaveConditions.stream().anyMatch(BooleanSupplier::getAsBoolean);
	}

}
