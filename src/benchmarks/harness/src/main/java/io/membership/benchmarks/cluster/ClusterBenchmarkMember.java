package io.membership.benchmarks.cluster;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.TransportFactory;

/** A member as applications have it: a broadcast is a user event. */
final class ClusterBenchmarkMember extends BenchmarkMember {

	private static final int MAILBOX = 100_000;

	private final Cluster member;

	ClusterBenchmarkMember(Reports cluster, int index, MemberlistConfig config, TransportFactory transports) {
		super(cluster, index, config.name());
		this.member = InternalCluster
			.create(ClusterConfig.of(config).withEvents((events) -> events.withQueueCapacity(MAILBOX)), transports);
		this.member.subscribe(this::happened);
	}

	private void happened(SerfEvent event) {
		if (event instanceof SerfEvent.User user) {
			arrived(user.payload());
		}
		else if (event instanceof SerfEvent.MembersChanged change) {
			switch (change.type()) {
				case JOINED -> change.members().forEach((joined) -> joined());
				case LEFT, FAILED -> change.members().forEach((gone) -> gone(gone.name()));
				default -> {
					// neither here nor there
				}
			}
		}
	}

	@Override
	protected String address() {
		return "127.0.0.1:" + memberlist().localMember().address().getPort();
	}

	Memberlist memberlist() {
		return this.member.memberlist();
	}

	@Override
	protected void start() throws IOException {
		this.member.start();
	}

	@Override
	protected CompletableFuture<?> join(String seed) {
		return this.member.join(List.of(seed), true);
	}

	@Override
	protected CompletableFuture<?> leave() {
		return this.member.leave();
	}

	@Override
	protected void shutdown() {
		memberlist().shutdown();
	}

	@Override
	protected void broadcast(long id, byte[] message) {
		throttle(this.member.publish("b", message, false), message.length);
	}

}
