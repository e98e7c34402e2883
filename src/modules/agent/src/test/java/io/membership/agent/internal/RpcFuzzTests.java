package io.membership.agent.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.internal.spi.WireException;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A client of the RPC server that sends anything: the session answers or closes. */
class RpcFuzzTests {

	/** The fields of all commands. */
	private static final List<String> FIELDS = List.of("Version", "AuthKey", "Name", "Payload", "Coalesce", "Node",
			"Prune", "Existing", "Replay", "Tags", "DeleteTags", "Status", "Type", "LogLevel", "Stop", "Key",
			"FilterNodes", "FilterTags", "RequestAck", "RelayFactor", "Timeout", "ID");

	static Stream<byte[]> clients() {
		return RecordedConnection.all().map(RecordedConnection::clientBytes);
	}

	@MethodSource("clients")
	@Property(tries = 500)
	void anyClientInput(byte[] bytes) {
		try (TestSession session = new TestSession(new FakeTarget(), TestSession.config(null))) {
			session.send(bytes);
			session.channel.checkException();
			assertThat(session.bytes().length).isLessThan(64 * 1024 + 64 * bytes.length);
		}
	}

	@Property
	void theFramerFindsTheSameValuesHoweverTheInputIsSplit(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		int limit = draw.between(1, 4096);
		byte[] input = draw.bytes(8192);
		List<String> whole = values(input, limit, () -> input.length);
		assertThat(values(input, limit, () -> draw.between(1, 64))).isEqualTo(whole);
	}

	/** Returns what the framer makes of an input that arrives in parts. */
	private static List<String> values(byte[] input, int limit, IntSupplier part) {
		IpcFramer framer = new IpcFramer();
		List<String> values = new ArrayList<>();
		try {
			for (int at = 0; at < input.length;) {
				int length = Math.min(part.getAsInt(), input.length - at);
				System.arraycopy(input, at, framer.ensureWritable(length), framer.writePosition(), length);
				framer.advanceWritePosition(length);
				at += length;
				for (byte[] value = framer.nextValue(limit); value != null; value = framer.nextValue(limit)) {
					assertThat(value).hasSizeBetween(1, limit);
					values.add(HexFormat.of().formatHex(value));
				}
			}
		}
		catch (WireException ex) {
			values.add("refused");
		}
		return values;
	}

	@Property
	void everyCommandTakesAnyBody(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		String command = draw.oneOf(List.of(RpcCommand.values())).name().toLowerCase(Locale.ROOT).replace('_', '-');
		Map<String, Object> body = draw.map(8, () -> draw.oneOf(FIELDS), () -> value(draw, 0));
		FakeTarget target = new FakeTarget();
		target.keys = (call) -> CompletableFuture.failedFuture(new IllegalArgumentException("no such key"));
		try (TestSession session = new TestSession(target, TestSession.config(null))) {
			// a wrong key is answered late
			session.handshake().send(command, 7, body).advance(Duration.ofSeconds(2));
			session.channel.checkException();
			assertThat(!session.isOpen() || session.bySeq().containsKey(7L))
				.as("an answer to %s %s, or the end", command, body)
				.isTrue();
		}
	}

	private static Object value(Draw draw, int depth) {
		return switch (draw.between(0, (depth < 3) ? 5 : 3)) {
			case 0 -> draw.text(64);
			case 1 -> draw.bytes(64);
			case 2 -> draw.between(Long.MIN_VALUE, Long.MAX_VALUE);
			case 3 -> draw.bool();
			case 4 -> draw.list(4, () -> value(draw, depth + 1));
			default -> draw.map(4, () -> draw.text(8), () -> value(draw, depth + 1));
		};
	}

	@MethodSource("clients")
	@Property(tries = 500)
	void anyUnauthenticatedClientInput(byte[] bytes) {
		FakeTarget target = new FakeTarget();
		try (TestSession session = new TestSession(target, TestSession.config("another key"))) {
			session.send(bytes);
			session.channel.checkException();
			assertThat(target.calls).isEmpty();
		}
	}

}
