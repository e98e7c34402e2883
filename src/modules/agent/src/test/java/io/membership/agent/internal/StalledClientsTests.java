package io.membership.agent.internal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StalledClientsTests {

	private static final int LIMIT = 8 * 1024 * 1024;

	private final FakeTarget target = new FakeTarget();

	private final RpcContext context = new RpcContext(this.target, new AgentLog(), TestSession.NO_APPLICATION,
			TestSession.config(null));

	@Test
	void sixtyClientsThatStopReadingAStreamShareOneLimitAndOthersLoseNothing() {
		TestSession reading = monitor();
		List<TestSession> stalled = Stream.generate(this::monitor).limit(60).toList();
		stalled.forEach(StalledClientsTests::stopReading);
		for (int i = 0; i < 300; i++) {
			this.context.log().append(AgentLog.Level.INFO, "x", "y".repeat(1000), Instant.EPOCH);
			reading.channel.runPendingTasks();
			stalled.forEach((session) -> session.channel.runPendingTasks());
		}
		assertThat(reading.bodies(2)).hasSize(300);
		assertThat(stalled.stream().filter(TestSession::isOpen).count() * reading.bytes().length).isBetween(LIMIT / 2L,
				(long) LIMIT);
	}

	@Test
	void theClientsThatHaveLeftALargeReplyUnreadForLongestAreDisconnected() {
		this.target.members = IntStream.range(0, 500)
			.mapToObj((i) -> ClusterMember.of("member-" + i, Map.of("notes", "n".repeat(400))))
			.toList();
		int replyBytes = new TestSession(this.context).handshake().send("members", 2, null).bytes().length;
		List<TestSession> stalled = Stream.generate(() -> new TestSession(this.context).handshake()).limit(60).toList();
		stalled.forEach((session) -> stopReading(session).send("members", 2, null));
		assertThat(stalled).filteredOn(TestSession::isOpen).isEqualTo(stalled.subList(60 - LIMIT / replyBytes, 60));
	}

	private TestSession monitor() {
		return new TestSession(this.context).handshake().send("monitor", 2, Map.of("LogLevel", "info"));
	}

	private static TestSession stopReading(TestSession session) {
		session.channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
			@Override
			public void flush(ChannelHandlerContext handler) {
				// The bytes stay in the channel, as they do when the socket is full.
			}
		});
		return session;
	}

}
