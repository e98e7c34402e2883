package io.membership.catalog.consul;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** The parts of the Consul backend that need no agent. */
class ConsulConfigTests {

	private final ConsulConfig config = ConsulConfig.of(URI.create("http://127.0.0.1:8500"));

	@Test
	void aTokenIsStrippedAndNotShown() {
		assertThat(this.config.withToken(" s3cret\r\n").token()).isEqualTo("s3cret");
		assertThat(this.config.withToken("\n").token()).isNull();
		assertThat(this.config.withToken("s3cret").toString()).doesNotContain("s3cret");
	}

	@ParameterizedTest
	@ValueSource(strings = { "s3cret\nx", "s3cret\0", "s3cret x", "\ufeffs3cret", "s3cret\u20ac" })
	void aTokenThatCannotBeAHeaderIsRejectedWithoutQuotingIt(String token) {
		assertThatIllegalArgumentException().isThrownBy(() -> this.config.withToken(token))
			.withMessageNotContaining("s3cret")
			.withNoCause();
	}

	@ParameterizedTest
	@ValueSource(strings = { "http://user:s3cret@consul", "http://consul?token=s3cret", "ftp://consul/s3cret" })
	void aUrlThatMayHoldASecretIsRejectedWithoutQuotingIt(String url) {
		assertThatIllegalArgumentException().isThrownBy(() -> ConsulConfig.of(URI.create(url)))
			.withMessageNotContaining("s3cret");
	}

	@Test
	void theTimeToLiveIsThirtySecondsByDefaultAndAtLeastOne() {
		assertThat(this.config.timeToLive()).hasSeconds(30);
		assertThatIllegalArgumentException().isThrownBy(
				() -> new ConsulConfig(this.config.url(), null, this.config.timeout(), Duration.ZERO, Duration.ZERO));
	}

	@Test
	void malformedJsonIsAFailure() {
		for (String text : List.of("", "{", "[1,", "{\"a\":}", "nul", "\"\\u12", "{}x", "[".repeat(100))) {
			assertThatIllegalArgumentException().isThrownBy(() -> Json.parse(text));
		}
		assertThat(Json.write(Json.parse(" {\"a\" : [1, true, null, \"\\u00fc\\n\"], \"b\":{}} ")))
			.isEqualTo("{\"a\":[1,true,null,\"\u00fc\\n\"],\"b\":{}}");
	}

}
