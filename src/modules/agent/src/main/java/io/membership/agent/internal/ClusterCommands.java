package io.membership.agent.internal;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

import io.membership.gossip.JoinResult;
import io.membership.internal.spi.msgpack.StructReader;

/** Commands that change the membership or send events. */
final class ClusterCommands {

	private final RpcContext context;

	ClusterCommands(RpcContext context) {
		this.context = context;
	}

	CompletionStage<RpcReply> publishEvent(StructReader body) throws IOException {
		return RpcReply.fromOutcome(
				this.context.target().publish(body.text("Name"), body.bytesOrEmpty("Payload"), body.bool("Coalesce")));
	}

	CompletionStage<RpcReply> forceLeave(StructReader body) throws IOException {
		return RpcReply.fromOutcome(this.context.target().forceLeave(body.text("Node"), body.bool("Prune")));
	}

	/** A join succeeds if it reaches at least one address. */
	CompletionStage<RpcReply> join(StructReader body) throws IOException {
		List<String> addresses = body.texts("Existing");
		boolean ignoreOld = !body.bool("Replay");
		try {
			return this.context.target().join(addresses, ignoreOld).handle((result, failure) -> {
				if (failure != null) {
					return joinReply(RpcReply.errorMessageOf(failure), 0);
				}
				return joinReply((result.reached() == 0) ? describeJoinFailures(result) : "", result.reached());
			});
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			return joinReply(RpcReply.errorMessageOf(ex), 0).toCompletedStage();
		}
	}

	private static RpcReply joinReply(String error, int reached) {
		return RpcReply.of(error, new IpcWriter().map(1).key("Num").signed(reached));
	}

	/** Formats errors like Serf's go-multierror library. */
	private static String describeJoinFailures(JoinResult result) {
		Map<String, String> failures = new TreeMap<>(result.failures());
		if (failures.isEmpty()) {
			return "";
		}
		StringBuilder text = new StringBuilder(
				(failures.size() == 1) ? "1 error occurred:" : failures.size() + " errors occurred:");
		failures
			.forEach((address, why) -> text.append("\n\t* Failed to join ").append(address).append(": ").append(why));
		return text.append("\n\n").toString();
	}

	/**
	 * Notifies the application of a successful leave, once the reply has been written or
	 * could not be.
	 */
	CompletionStage<RpcReply> leave() {
		return RpcReply.fromOutcome(this.context.target().leave())
			.thenApply((reply) -> reply.error().isEmpty() ? reply.whenSent(this::notifyApplicationOfLeave) : reply);
	}

	/**
	 * Runs on a thread that outlives both the server and the application context.
	 */
	private void notifyApplicationOfLeave() {
		Thread.ofPlatform().daemon(false).name("membership-rpc-left").start(this.context.application()::onMemberLeft);
	}

	CompletionStage<RpcReply> updateTags(StructReader body) throws IOException {
		return RpcReply.fromOutcome(this.context.target().updateTags(body.textMap("Tags"), body.texts("DeleteTags")));
	}

}
