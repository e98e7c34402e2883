package io.membership.agent.internal;

import java.io.IOException;
import java.util.concurrent.CompletionStage;

import io.membership.internal.spi.msgpack.StructReader;
import io.netty.channel.Channel;

/**
 * Executes the commands of an authenticated client and keeps the state of one connection.
 * Confined to the connection's event loop; never blocks it.
 */
final class RpcCommands {

	private final ClusterCommands clusterCommands;

	private final InfoCommands infoCommands;

	private final KeyCommands keyCommands;

	private final RpcStreams streams;

	private final RpcMonitor monitor;

	private final RpcQueries queries;

	private final RecordSender recordSender;

	RpcCommands(RpcContext context, Channel channel) {
		this.recordSender = new RecordSender(channel, context);
		this.clusterCommands = new ClusterCommands(context);
		this.infoCommands = new InfoCommands(context);
		this.keyCommands = new KeyCommands(context);
		this.streams = new RpcStreams(context, this.recordSender);
		this.monitor = new RpcMonitor(context.log(), this.recordSender);
		this.queries = new RpcQueries(context, this.recordSender);
	}

	/**
	 * Executes a command.
	 * @param command the command; handshake and auth belong to the session
	 * @param seq the sequence number of the request
	 * @param body the body of the request
	 * @return the reply; completes on any thread
	 * @throws IOException if the body is malformed
	 */
	CompletionStage<RpcReply> execute(RpcCommand command, long seq, StructReader body) throws IOException {
		return switch (command) {
			case EVENT -> this.clusterCommands.publishEvent(body);
			case FORCE_LEAVE -> this.clusterCommands.forceLeave(body);
			case JOIN -> this.clusterCommands.join(body);
			case LEAVE -> this.clusterCommands.leave();
			case TAGS -> this.clusterCommands.updateTags(body);
			case MEMBERS -> this.infoCommands.listMembers();
			case MEMBERS_FILTERED -> this.infoCommands.listFilteredMembers(body);
			case STATS -> this.infoCommands.stats();
			case GET_COORDINATE -> this.infoCommands.coordinate(body);
			case INSTALL_KEY -> this.keyCommands.install(body);
			case USE_KEY -> this.keyCommands.use(body);
			case REMOVE_KEY -> this.keyCommands.remove(body);
			case LIST_KEYS -> this.keyCommands.list();
			case STREAM -> this.streams.startEventStream(seq, body).toCompletedStage();
			case MONITOR -> this.monitor.startLogStream(seq, body).toCompletedStage();
			case STOP -> stopStream(body.u64("Stop")).toCompletedStage();
			case QUERY -> this.queries.startQuery(seq, body);
			case RESPOND -> this.streams.respond(body);
			case HANDSHAKE, AUTH -> throw new IllegalArgumentException(command + " must be handled by RpcSession");
		};
	}

	/** Ignores a sequence number that belongs to no subscription. */
	private RpcReply stopStream(long seq) {
		this.monitor.stop(seq);
		this.streams.stop(seq);
		return RpcReply.ok();
	}

	/** Resumes sending when the client reads again. */
	void onWritable() {
		this.recordSender.drain();
	}

	long bufferedBytes() {
		return this.recordSender.bufferedBytes();
	}

	void close() {
		this.streams.close();
		this.monitor.close();
		this.queries.close();
		this.recordSender.closeAll();
	}

}
