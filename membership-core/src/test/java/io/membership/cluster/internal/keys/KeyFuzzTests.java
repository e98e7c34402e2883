package io.membership.cluster.internal.keys;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.membership.Keyring;
import io.membership.cluster.keys.KeyResult;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.testing.Property;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any bytes as a keyring file, and as a member's answer to a query for keys. */
class KeyFuzzTests {

	private static final String KEY = "8Kg09EgADU2lUQAcUBnbemdg1ZRL3BXMZN7dH13MRPc=";

	private static final byte[] GOOD = SerfCodec.encode(new SerfMessage.KeyResponse(true, "", List.of(KEY), KEY));

	static Stream<byte[]> files() {
		return Stream
			.of("[\"" + KEY + "\"]", "[]",
					"[\n  \"" + KEY + "\",\n  \"HMe3NdsLTchCQK0QpxJkkKKmb+ojtcvtaltAryXzHWk=\"\n]")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	static Stream<byte[]> answers() {
		return Stream.of(GOOD, SerfCodec.encode(new SerfMessage.KeyResponse(false, "no such key", List.of(), "")));
	}

	@MethodSource("files")
	@Property
	void keyringFile(byte[] file) {
		try {
			Keyring.ofBase64(JsonStrings.parse(file));
		}
		catch (IllegalArgumentException ex) {
			assertThat(ex.getMessage()).isNotBlank().doesNotContain(KEY.substring(0, 20));
		}
	}

	@MethodSource("answers")
	@Property
	void noAnswerCorruptsAnotherMembersAnswer(byte[] answer) {
		Map<String, byte[]> payloads = new LinkedHashMap<>();
		payloads.put("odd", answer);
		payloads.put("good", GOOD);
		KeyResult result = KeyAnswers.of(Set.of("odd", "good", "silent"), payloads).toResult();
		assertThat(result.keys()).containsKey(KEY);
		assertThat(result.missing()).containsExactly("silent");
	}

}
