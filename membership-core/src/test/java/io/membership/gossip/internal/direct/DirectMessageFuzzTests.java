package io.membership.gossip.internal.direct;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.SafeText;
import io.membership.gossip.internal.direct.DirectMessage.Arc;
import io.membership.gossip.internal.direct.DirectMessage.Copies;
import io.membership.gossip.internal.direct.DirectMessage.Data;
import io.membership.gossip.internal.direct.DirectMessage.Digest;
import io.membership.gossip.internal.direct.DirectMessage.Limits;
import io.membership.gossip.internal.direct.DirectMessage.Nack;
import io.membership.gossip.internal.direct.DirectMessage.Position;
import io.membership.gossip.internal.direct.DirectMessage.Range;
import io.membership.gossip.internal.direct.DirectMessage.Relayed;
import io.membership.testing.Allocations;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import io.membership.wire.WireException;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any node can send anything to the direct broadcast of a member. */
class DirectMessageFuzzTests {

	private static final List<Long> NUMBERS = List.of(0L, 1L, 2L, 50L, 4096L, 4097L, 1L << 32, Long.MAX_VALUE / 2,
			DirectMessage.MAX_NUMBER, Long.MAX_VALUE, Long.MIN_VALUE, -1L);

	static Stream<byte[]> messages() {
		DirectMessage.Stream stream = DirectMessageReader.STREAM;
		return Stream
			.of(new Data(stream, 300, 7, List.of(new byte[3], new byte[0], new byte[200])),
					new Nack("reader", stream, List.of(new Range(5, 1), new Range(300, 40))), new Limits(stream, 5, 9),
					new Digest(List.of(new Position(stream, 1, 700))),
					new Relayed(new Arc(-5, 9), DirectMessageReader.packet(stream, 300, "passed on")),
					new Copies(List.of(new byte[3], new byte[200])))
			.map(DirectMessage::encode);
	}

	@MethodSource("messages")
	@Property
	void anyMessage(byte[] message) {
		long allocated = Allocations.of(() -> {
			try {
				DirectMessage decoded = DirectMessage.decode(message);
				byte[] encoded = DirectMessage.encode(decoded);
				assertThat(DirectMessage.encode(DirectMessage.decode(encoded))).isEqualTo(encoded);
			}
			catch (WireException ex) {
				assertThat(ex.getMessage()).isEqualTo(SafeText.of(ex.getMessage()));
			}
		});
		assertThat(allocated).isLessThan(256L * message.length + 64 * 1024);
	}

	@Property(tries = 400)
	void noForgedMessageKeepsARealOneFromBeingDelivered(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DirectMessageReader reader = new DirectMessageReader(draw.oneOf(List.of(20_000L, 1_000_000L)));
		long first = draw.oneOf(List.of(1L, 2L, 4000L, 1_000_000L));
		int count = draw.between(1, 20);
		List<Long> numbers = draw.shuffled(Stream.iterate(first, (number) -> number + 1).limit(count).toList());
		for (long number : numbers) {
			draw.list(4, () -> forged(draw, first)).forEach(reader::forged);
			reader.real(number);
			reader.run(Duration.ofMillis(draw.between(0, 20)));
			assertThat(reader.memory.used()).isLessThanOrEqualTo(reader.memory.limit());
		}
		reader.run(Duration.ofSeconds(5));
		assertThat(reader.delivered)
			.contains(numbers.stream().map((number) -> "real " + number).toArray(String[]::new));
	}

	private static byte[] forged(Draw draw, long near) {
		DirectMessage.Stream stream = (draw.between(0, 3) > 0) ? DirectMessageReader.STREAM
				: new DirectMessage.Stream(draw.oneOf(List.of("sender", "reader", "unknown")), draw.u32());
		return switch (draw.between(0, 5)) {
			case 0 -> draw.bytes(100);
			case 1 -> DirectMessage.encode(new Data(stream, number(draw, near), draw.between(0, Integer.MAX_VALUE),
					draw.list(5, () -> "forged".getBytes(StandardCharsets.UTF_8))));
			case 2 -> DirectMessage.encode(new Nack("sender", stream,
					draw.list(5, () -> new Range(number(draw, near), draw.between(0, Integer.MAX_VALUE)))));
			case 3 -> DirectMessage.encode(new Limits(stream, number(draw, near), number(draw, near)));
			case 4 -> DirectMessage.encode(new Relayed(new Arc(number(draw, near), number(draw, near)),
					DirectMessageReader.packet(stream, number(draw, near), "forged")));
			default -> DirectMessage
				.encode(new Digest(draw.list(5, () -> new Position(stream, number(draw, near), number(draw, near)))));
		};
	}

	private static long number(Draw draw, long near) {
		return draw.bool() ? draw.oneOf(NUMBERS) : near + draw.between(-30, 30);
	}

}
