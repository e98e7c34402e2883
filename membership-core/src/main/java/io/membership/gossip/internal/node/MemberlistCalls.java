package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.membership.Addresses;
import io.membership.gossip.Broadcast;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.JoinResult;
import io.membership.gossip.internal.config.DefaultMemberlistConfig;
import io.membership.gossip.internal.send.PacketSender;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;

/**
 * Passes calls from the application or the upper layer to the event loop, and completes
 * their results on the caller's executor. Thread-safe.
 */
public final class MemberlistCalls {

	private static final int MAX_STREAM_MESSAGE_BYTES = 20 * 1024 * 1024;

	/** Largest UDP payload, minus the overhead of labels, encryption and CRC. */
	private static final int MAX_PACKET_MESSAGE_BYTES = 65507 - 512;

	private final LoopCalls loopCalls;

	private final Supplier<GossipParts> parts;

	/**
	 * Creates an instance for a member that may not have started yet.
	 * @param loopCalls moves calls to the event loop
	 * @param parts returns the parts of the member; called only after the start
	 */
	MemberlistCalls(LoopCalls loopCalls, Supplier<GossipParts> parts) {
		this.loopCalls = loopCalls;
		this.parts = parts;
	}

	public CompletableFuture<JoinResult> join(Collection<String> addresses) {
		return this.loopCalls.call((result) -> {
			if (parts().self.isLeaving()) {
				result.fail(alreadyLeftException());
			}
			else {
				parts().joiner.join(addresses, (attempt) -> result.complete(attempt.result()));
			}
		});
	}

	CompletableFuture<Void> updateMetadata(byte[] changed) {
		DefaultMemberlistConfig.checkMetadata(changed);
		byte[] copy = changed.clone();
		return this.loopCalls.call((result) -> announceMetadata(copy, result));
	}

	/**
	 * Fetches the metadata from the application and announces it. Fetches are serialized,
	 * so that the latest value wins.
	 */
	CompletableFuture<Void> updateMetadata(Supplier<byte[]> metadataSupplier) {
		return this.loopCalls
			.call((result) -> CompletableFuture.supplyAsync(metadataSupplier, parts().metadataDelegateExecutor)
				.whenComplete((metadata, failure) -> parts().context.runtime().execute(() -> {
					if (failure != null) {
						result.fail(failure);
					}
					else {
						announceMetadata(metadata, result);
					}
				})));
	}

	private void announceMetadata(byte[] metadata, LoopCalls.Result<Void> result) {
		if (parts().self.isLeaving()) {
			result.fail(alreadyLeftException());
		}
		else {
			parts().self.announce(metadata);
			result.complete(null);
		}
	}

	private IllegalStateException alreadyLeftException() {
		return new IllegalStateException("Member '" + parts().context.name()
				+ "' has left the cluster; shut it down and start it again to join");
	}

	CompletableFuture<Void> leave(Duration timeout) {
		return this.loopCalls.call((result) -> {
			parts().leaveAnnouncement.announce(parts().extension::flush, timeout.toNanos(),
					() -> result.complete(null));
			parts().context.pauseDetector()
				.schedule(timeout.toNanos(),
						() -> result.fail(new TimeoutException("the leave was not gossiped within " + timeout)));
		});
	}

	public CompletableFuture<Diagnosis> diagnose() {
		return this.loopCalls.call((result) -> parts().diagnoser.diagnose((diagnosis) -> result.complete(diagnosis)));
	}

	CompletableFuture<Duration> ping(String name, InetSocketAddress address) {
		return this.loopCalls.call((result) -> parts().pinger.ping(name, address,
				(roundTrip) -> result.complete(roundTrip), (cause) -> result.fail(cause)));
	}

	CompletableFuture<Void> sendBestEffort(InetSocketAddress to, String name, byte[] message) {
		if (message.length > MAX_PACKET_MESSAGE_BYTES) {
			throw new IllegalArgumentException("A message of " + message.length + " bytes does not fit into a packet ("
					+ MAX_PACKET_MESSAGE_BYTES + " bytes); send it reliably");
		}
		byte[] encoded = MessageCodec.encode(new Message.User(message.clone()));
		return this.loopCalls.call((result) -> {
			NodeRecord node = parts().table.get(name);
			boolean crc = node != null && node.isAt(to) && PacketSender.supportsCrc(node);
			parts().sender.sendWithoutBroadcasts(to, encoded, crc, (cause) -> result
				.fail(new IOException("Cannot send to " + Addresses.format(to) + ": " + cause.getMessage(), cause)));
			// a write failure is reported before this runs
			parts().context.runtime().execute(() -> result.complete(null));
		});
	}

	CompletableFuture<Void> sendReliable(InetSocketAddress to, byte[] message) {
		if (message.length > MAX_STREAM_MESSAGE_BYTES) {
			throw new IllegalArgumentException("A message of " + message.length + " bytes is over the limit of "
					+ MAX_STREAM_MESSAGE_BYTES + " bytes");
		}
		byte[] copy = message.clone();
		return this.loopCalls.call((result) -> parts().streams.send(to, new Message.User(copy),
				parts().context.config().transport().tcpTimeout(), () -> result.complete(null),
				(cause) -> result.fail(cause)));
	}

	/**
	 * Queues a broadcast on the calling thread, because this can run application code.
	 */
	void broadcast(Broadcast broadcast) {
		byte[] encoded = validateAndEncode(broadcast);
		GossipParts running = parts();
		running.queues.userQueue().queue(encoded, broadcast);
		this.loopCalls.run(running.queues::onBroadcastQueued);
	}

	private byte[] validateAndEncode(Broadcast broadcast) {
		if (!this.loopCalls.isOpen()) {
			throw this.loopCalls.notRunningException();
		}
		byte[] message = broadcast.message();
		if (message.length > maxBroadcastBytes()) {
			throw new IllegalArgumentException("A broadcast of " + message.length + " bytes exceeds the limit of "
					+ maxBroadcastBytes() + " bytes; send it reliably");
		}
		return MessageCodec.encode(new Message.User(message.clone()));
	}

	int maxBroadcastBytes() {
		return parts().sender.maxMessageBytes();
	}

	CompletableFuture<Boolean> forget(String name) {
		return this.loopCalls.call((result) -> {
			NodeRecord node = parts().table.get(name);
			boolean forgotten = node != null && !node.status().isPresent() && !node.isHidden()
					&& !parts().context.isSelf(name);
			if (forgotten && node != null) {
				parts().table.hide(node);
				parts().lostMembers.forget(name);
			}
			result.complete(forgotten);
		});
	}

	void setAckPayload(byte[] payload) {
		byte[] copy = payload.clone();
		this.loopCalls.run(() -> parts().pingResponder.setAckPayload(copy));
	}

	private GossipParts parts() {
		return this.parts.get();
	}

}
