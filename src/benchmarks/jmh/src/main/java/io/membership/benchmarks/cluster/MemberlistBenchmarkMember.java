package io.membership.benchmarks.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.gossip.Broadcast;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberEvent;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.UserDelegate;
import io.membership.runtime.TransportFactory;

/**
 * A member of the gossip layer alone. Its application sends each broadcast by direct
 * broadcast, so receivers pass nothing on.
 */
final class MemberlistBenchmarkMember extends MembershipMember implements UserDelegate {

	private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(20);

	private final Memberlist memberlist;

	MemberlistBenchmarkMember(Reports cluster, int index, MemberlistConfig config, TransportFactory transports) {
		super(cluster, index, config.name());
		this.memberlist = Memberlist.create(config, Delegates.none().withEvents(this::memberEvent).withUser(this),
				transports);
	}

	@Override
	Memberlist memberlist() {
		return this.memberlist;
	}

	@Override
	protected void start() throws IOException {
		this.memberlist.start();
	}

	@Override
	protected CompletableFuture<?> join(String seed) {
		return this.memberlist.join(List.of(seed));
	}

	@Override
	protected CompletableFuture<?> leave() {
		return this.memberlist.leave(LEAVE_TIMEOUT);
	}

	@Override
	protected void shutdown() {
		this.memberlist.shutdown();
	}

	@Override
	protected void broadcast(long id, byte[] message) {
		throttle(this.memberlist.broadcastDirect(Broadcast.unique(message)), message.length);
	}

	@Override
	public void message(byte[] message) {
		arrived(message);
	}

	private void memberEvent(MemberEvent event) {
		switch (event.type()) {
			case JOINED -> joined();
			case LEFT, FAILED -> gone(event.member().name());
			default -> {
				// neither here nor there
			}
		}
	}

}
