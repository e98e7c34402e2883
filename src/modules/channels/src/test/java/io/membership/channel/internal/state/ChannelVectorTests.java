package io.membership.channel.internal.state;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Stream;

import io.membership.channel.ChannelVectors;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.MessageCodec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** The golden vectors of a channel's exchange. */
class ChannelVectorTests {

	static Stream<Arguments> messages() {
		byte[] digest = "digest".getBytes(StandardCharsets.UTF_8);
		return Stream.of(
				arguments("channel-summary",
						new ChannelMessage.Summary("words", "a", 300,
								HexFormat.of().parseHex("000102030405060708090a0b0c0d0e0f"))),
				arguments("channel-digest", new ChannelMessage.Digest("words", "a", 300, digest)),
				arguments("channel-request", new ChannelMessage.Request("words", "a", 300, true, 299)),
				arguments("channel-request-with-hash",
						new ChannelMessage.Request("words", "a", 300, true, 0,
								HexFormat.of().parseHex("000102030405060708090a0b0c0d0e0f"))),
				arguments("channel-unavailable", new ChannelMessage.Unavailable("words", "a", 300, true, 299)),
				arguments("channel-difference", new ChannelMessage.Difference("words", "a", 300, false, digest,
						"state".getBytes(StandardCharsets.UTF_8))));
	}

	@ParameterizedTest
	@MethodSource("messages")
	void aMessageMatchesItsVector(String name, ChannelMessage expected) throws WireException {
		ChannelMessage decoded = ChannelMessage.decode(((ExtensionMessage) MessageCodec
			.decodeStream(ChannelVectors.bytes(name), 0, ChannelVectors.bytes(name).length)).body());
		assertThat(decoded).usingRecursiveComparison().isEqualTo(expected);
		assertThat(MessageCodec.encodeStream(ChannelMessage.encode(decoded))).isEqualTo(ChannelVectors.bytes(name));
	}

}
