package io.membership.spring.internal.spi;

import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;

import io.membership.internal.spi.InternalCluster;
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
 * @param beforeStart prepares the member for each start
 */
public record ClusterRuntime(LocalNode node, MembershipProperties properties, Set<Predicate<String>> handledQueries,
		Runnable beforeStart) implements AopInfrastructureBean {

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

}
