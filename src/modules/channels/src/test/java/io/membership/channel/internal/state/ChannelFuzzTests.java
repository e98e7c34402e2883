package io.membership.channel.internal.state;

import java.util.stream.Stream;

import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.testing.Allocations;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any bytes as a message of a channel. */
@Tag("ci")
class ChannelFuzzTests {

	static Stream<byte[]> messages() {
		return Stream
			.of(new ChannelMessage.Summary("words", "n1", 5, new byte[16]),
					new ChannelMessage.Digest("words", "n1", 1L << 40, new byte[9]),
					new ChannelMessage.Difference("words", "n1", -1, true, new byte[9], new byte[9]))
			.map((message) -> ChannelMessage.encode(message).body());
	}

	@MethodSource("messages")
	@Property
	void message(byte[] message) {
		assertThat(Allocations.of(() -> {
			try {
				byte[] again = ChannelMessage.encode(ChannelMessage.decode(message)).body();
				assertThat(ChannelMessage.encode(ChannelMessage.decode(again)).body()).isEqualTo(again);
			}
			catch (WireException ex) {
				assertThat(ex.getMessage()).isEqualTo(SafeText.of(ex.getMessage()));
			}
		})).isLessThan(64L * message.length + 64 * 1024);
	}

}
