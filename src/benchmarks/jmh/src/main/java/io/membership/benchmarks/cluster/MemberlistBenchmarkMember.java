package io.membership.benchmarks.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.Topic;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.internal.runtime.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * A member of the gossip layer alone. It sends its messages on a reliable topic, as
 * remote events do, but without Spring and JSON.
 */
final class MemberlistBenchmarkMember extends MembershipMember implements Topic.Listener {

	private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(20);

	private final InternalMemberlist memberlist;

	/** Confined to the event loop. */
	private @Nullable Topic topic;

	MemberlistBenchmarkMember(Reports cluster, int index, MemberlistConfig config, TransportFactory transports) {
		super(cluster, index, config.name());
		this.memberlist = InternalMemberlist.create(config, Delegates.none().withEvents(this::memberEvent), transports);
	}

	@Override
	Memberlist memberlist() {
		return this.memberlist;
	}

	@Override
	protected void start() throws IOException {
		this.memberlist.start();
		this.memberlist.runtime()
			.execute(() -> this.topic = InternalChannels.of(Channels.of(this.memberlist))
				.topics()
				.open("benchmark", Topic.Kind.MESSAGES, this));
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
		CompletableFuture<Void> sent = new CompletableFuture<>();
		this.memberlist.runtime().execute(() -> {
			if (!Objects.requireNonNull(this.topic).send(message, () -> sent.complete(null))) {
				sent.completeExceptionally(new IllegalStateException("The send queue is full"));
			}
		});
		throttle(sent, message.length);
	}

	@Override
	public void onMessage(Topic.Delivery message) {
		arrived(message.payload());
	}

	@Override
	public void onMessagesLost(String sender, long count) {
		// the benchmark counts the arrivals
	}

	private void memberEvent(MemberlistEvent event) {
		switch (event.type()) {
			case JOINED -> joined();
			case LEFT, FAILED -> gone(event.member().name());
			default -> {
				// neither here nor there
			}
		}
	}

}
