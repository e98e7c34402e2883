package io.membership.spring.internal.actuate;

import java.time.Duration;
import java.util.function.LongSupplier;

import io.membership.MemberStatus;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.internal.ClusterMetrics.Counter;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.internal.spi.LocalNode;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Reports the health of the local member's event loop, not that of the cluster. Failed or
 * unreachable members are reported but do not change the status: restarting an
 * application, or taking it out of service, because of them would make a network fault
 * worse. The status is down only if the member is not running, its event loop is dead,
 * its advertised address is lost or no other member can reach it, or it has lost a name
 * conflict to a node that is still present. It is out of service after a leave requested
 * by an operator or the application.
 * <p>
 * Not included in the liveness or readiness group by default. Reads only counters.
 */
public final class ClusterHealthIndicator extends AbstractHealthIndicator implements AopInfrastructureBean {

	/** Minimum time without a heartbeat after which the event loop counts as dead. */
	private static final Duration MIN_HEARTBEAT_TIMEOUT = Duration.ofSeconds(10);

	/** Extends the timeout if the probe interval is long. */
	private static final int HEARTBEAT_TIMEOUT_PROBE_INTERVALS = 10;

	private final LocalNode node;

	private final LongSupplier nanoClock;

	public ClusterHealthIndicator(LocalNode node) {
		this(node, System::nanoTime);
	}

	ClusterHealthIndicator(LocalNode node, LongSupplier nanoClock) {
		super("The health of the cluster member could not be read");
		this.node = node;
		this.nanoClock = nanoClock;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		if (this.node.memberlist().isRunning()) {
			addGossipHealth(builder, this.node);
		}
		else {
			builder.down().withDetail("clusterState", ClusterCondition.STOPPED);
		}
		this.node.cluster().ifPresent((cluster) -> addSerfHealth(builder, cluster));
	}

	/**
	 * Adds details of Serf's protocol. A member is down while another node has its name.
	 */
	private static void addSerfHealth(Health.Builder builder, InternalCluster cluster) {
		if (cluster.state() == LifecycleState.NAME_LOST) {
			builder.down();
		}
		builder.withDetail("memberState", cluster.state().text())
			.withDetail("left", cluster.metrics().members(MemberStatus.LEFT))
			.withDetail("nameConflicts", cluster.metrics().count(Counter.NAME_CONFLICTS))
			.withDetail("snapshotErrors", cluster.metrics().count(Counter.SNAPSHOT_ERRORS));
	}

	private void addGossipHealth(Health.Builder builder, LocalNode node) {
		InternalMemberlist memberlist = node.memberlist();
		MemberlistMetrics metrics = memberlist.metrics();
		long now = this.nanoClock.getAsLong();
		// The event loop may have recorded a heartbeat since the clock was read.
		long heartbeatAge = Math.max(0, now - metrics.heartbeatNanoTime());
		LocalNode.Counts counts = node.memberCounts();
		boolean dead = heartbeatAge > heartbeatTimeoutNanos(memberlist.config());
		boolean left = !memberlist.localMember().status().isPresent();
		builder.status(determineStatus(dead || metrics.isAddressLost() || metrics.isUnreachable(), left))
			.withDetail("clusterState",
					(left && !dead) ? ClusterCondition.LEFT
							: determineCondition(dead || metrics.isStalled(), metrics.healthScore(), counts,
									memberlist.config()))
			.withDetail("addressLost", metrics.isAddressLost())
			.withDetail("unreachable", metrics.isUnreachable())
			.withDetail("healthScore", metrics.healthScore())
			.withDetail("alive", counts.unsuspected())
			.withDetail("suspect", counts.suspect())
			.withDetail("failed", counts.failed())
			.withDetail("lastStallMs", Duration.ofNanos(metrics.lastStallNanos()).toMillis())
			.withDetail("heartbeatAgeMs", Duration.ofNanos(heartbeatAge).toMillis())
			.withDetail("pushPullAgeMs", Duration.ofNanos(Math.max(0, now - metrics.lastPushPullNanoTime())).toMillis())
			.withDetail("broadcastQueueDepth", metrics.broadcastQueueDepth())
			.withDetail("eventQueueDepth", metrics.listenerMetrics().depth())
			.withDetail("listenerErrors", metrics.listenerMetrics().errors())
			.withDetail("encrypted", memberlist.isEncrypted());
	}

	private static Status determineStatus(boolean down, boolean left) {
		if (down) {
			return Status.DOWN;
		}
		return left ? Status.OUT_OF_SERVICE : Status.UP;
	}

	private static ClusterCondition determineCondition(boolean stalled, int healthScore, LocalNode.Counts counts,
			MemberlistConfig config) {
		if (stalled) {
			return ClusterCondition.STALLED;
		}
		boolean othersExpected = counts.failed() > 0 || !config.seeds().isEmpty();
		if (counts.present() <= 1 && othersExpected) {
			return ClusterCondition.ISOLATED;
		}
		return (healthScore > 0 || counts.suspect() > 0 || counts.failed() > 0) ? ClusterCondition.DEGRADED
				: ClusterCondition.OK;
	}

	private static long heartbeatTimeoutNanos(MemberlistConfig config) {
		return Math.max(MIN_HEARTBEAT_TIMEOUT.toNanos(),
				config.probe().interval().multipliedBy(HEARTBEAT_TIMEOUT_PROBE_INTERVALS).toNanos());
	}

}
