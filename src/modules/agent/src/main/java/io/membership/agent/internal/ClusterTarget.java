package io.membership.agent.internal;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.membership.ClusterMember;
import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.SerfListener;
import io.membership.cluster.keys.KeyManager;
import io.membership.gossip.JoinResult;
import io.membership.internal.spi.Coordinate;
import io.membership.internal.spi.InternalCluster;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the operations of RPC clients to the local member.
 */
record ClusterTarget(Cluster cluster) implements RpcTarget {

	@Override
	public String name() {
		return this.cluster.config().memberlist().name();
	}

	@Override
	public List<ClusterMember> members() {
		return this.cluster.allMembers();
	}

	@Override
	public Map<String, String> tags() {
		return this.cluster.tags();
	}

	@Override
	public Map<String, String> stats() {
		return SerfStats.of(this.cluster);
	}

	@Override
	public Optional<Coordinate> coordinate(String name) {
		return InternalCluster.of(this.cluster).coordinate(name);
	}

	@Override
	public CompletableFuture<JoinResult> join(Collection<String> addresses, boolean ignoreOld) {
		return this.cluster.join(addresses, ignoreOld);
	}

	@Override
	public CompletableFuture<Void> updateTags(Map<String, String> set, Collection<String> delete) {
		return this.cluster.updateTags(set, delete);
	}

	@Override
	public CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce) {
		return this.cluster.publish(name, payload, coalesce);
	}

	@Override
	public CompletableFuture<@Nullable Void> leave() {
		return this.cluster.leave();
	}

	@Override
	public CompletableFuture<@Nullable Void> forceLeave(String name, boolean prune) {
		return this.cluster.forceLeave(name, prune);
	}

	@Override
	public PendingQuery query(QueryRequest request, QueryListener listener) {
		return this.cluster.query(request, listener);
	}

	@Override
	public Subscription subscribe(SerfListener listener) {
		return this.cluster.subscribe(listener);
	}

	@Override
	public KeyManager keys() {
		return this.cluster.keys();
	}

}
