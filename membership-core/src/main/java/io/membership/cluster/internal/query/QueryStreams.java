package io.membership.cluster.internal.query;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.membership.cluster.internal.base.ClusterContext;
import io.membership.gossip.Memberlist;
import org.jspecify.annotations.Nullable;

/**
 * Sends the queries and answers that are too large for a packet, a few at a time to each
 * member, because a member refuses connections beyond its limit for one address. A call
 * takes no connection while its handler runs. Confined to the event loop.
 */
public final class QueryStreams {

	/** The unfinished messages by recipient. Only the first few are being sent. */
	private final Map<InetSocketAddress, List<Transfer>> transfers = new HashMap<>();

	private final Memberlist memberlist;

	private final Executor eventLoop;

	private final int maxStreamsPerRecipient;

	public QueryStreams(ClusterContext context, Memberlist memberlist) {
		this.memberlist = memberlist;
		this.eventLoop = context.runtime()::execute;
		this.maxStreamsPerRecipient = Math.max(1,
				context.config().memberlist().transport().maxInboundStreamsPerAddress() / 4);
	}

	/**
	 * Sends a message when its turn comes.
	 * @return completes when the recipient has read it; canceling it withdraws a message
	 * that is still waiting
	 */
	CompletableFuture<@Nullable Void> send(InetSocketAddress to, byte[] message) {
		List<Transfer> queue = this.transfers.computeIfAbsent(to, (address) -> new ArrayList<>());
		Transfer transfer = new Transfer(message, new CompletableFuture<>());
		queue.add(transfer);
		transfer.sent().whenComplete((sent, failure) -> {
			if (transfer.sent().isCancelled() && queue.indexOf(transfer) >= this.maxStreamsPerRecipient) {
				queue.remove(transfer);
			}
		});
		if (queue.size() <= this.maxStreamsPerRecipient) {
			startTransfer(to, queue, transfer);
		}
		return transfer.sent();
	}

	private void startTransfer(InetSocketAddress to, List<Transfer> queue, Transfer transfer) {
		// asynchronously, because a member that is stopping fails each message
		// immediately
		this.memberlist.sendReliable(to, transfer.message()).whenCompleteAsync((sent, failure) -> {
			queue.remove(transfer);
			if (queue.size() >= this.maxStreamsPerRecipient) {
				startTransfer(to, queue, queue.get(this.maxStreamsPerRecipient - 1));
			}
			this.transfers.remove(to, List.of());
			if (failure != null) {
				transfer.sent().completeExceptionally(failure);
			}
			transfer.sent().complete(null);
		}, this.eventLoop);
	}

	private record Transfer(byte[] message, CompletableFuture<@Nullable Void> sent) {
	}

}
