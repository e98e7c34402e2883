package io.membership.agent.internal;

import java.io.IOException;
import java.util.Locale;
import java.util.stream.Stream;

import io.membership.Subscription;
import io.membership.internal.spi.msgpack.StructReader;
import org.jspecify.annotations.Nullable;

/** The log stream of a connection; at most one exists. */
final class RpcMonitor {

	private final AgentLog log;

	private final RecordSender recordSender;

	private @Nullable LogStream activeStream;

	RpcMonitor(AgentLog log, RecordSender recordSender) {
		this.log = log;
		this.recordSender = recordSender;
	}

	RpcReply startLogStream(long seq, StructReader body) throws IOException {
		String name = body.text("LogLevel").toUpperCase(Locale.ROOT);
		AgentLog.Level level = parseLevel(name);
		if (level == null) {
			return RpcReply.error("Unknown log level: " + name);
		}
		if (this.activeStream != null) {
			return RpcReply.error("Monitor already exists");
		}
		RecordBuffer buffer = this.recordSender.createBuffer(seq);
		Subscription subscription = this.log.watch(level,
				(line) -> buffer.offer(new IpcWriter().map(1).key("Log").text(line)));
		this.activeStream = new LogStream(seq, subscription, buffer);
		return RpcReply.ok().whenSent(buffer::startSending);
	}

	void stop(long seq) {
		if (this.activeStream != null && this.activeStream.seq() == seq) {
			close();
		}
	}

	void close() {
		if (this.activeStream != null) {
			this.activeStream.subscription().close();
			this.activeStream.buffer().close();
			this.activeStream = null;
		}
	}

	private static AgentLog.@Nullable Level parseLevel(String name) {
		return Stream.of(AgentLog.Level.values()).filter((level) -> level.name().equals(name)).findFirst().orElse(null);
	}

	private record LogStream(long seq, Subscription subscription, RecordBuffer buffer) {
	}

}
