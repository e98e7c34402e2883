package io.membership.gossip.internal;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link JoinAddress}. */
class JoinAddressTests {

	@ParameterizedTest
	@CsvSource({ "fd00::4:7946, [fd00::4]:7946", "::1:8301, [::1]:8301", "a/fd00::4:7946, [fd00::4]:7946",
			"fe80::1%eth0:17946, [fe80::1%eth0]:17946" })
	void anIpv6AddressThatSeemsToEndInAPortGetsAdvice(String seed, String corrected) {
		assertThat(JoinAddress.bracketAdvice(seed)).contains("write [address]:port").endsWith(corrected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "[fd00::4]:7946", "fd00::7946", "fd00::4:1", "fd00::4:794a", "fd00:0:0:0:0:0:4:7946",
			"10.0.0.1:7946", "host:7946", "user:secret@host:7946" })
	void otherSeedsGetNoAdvice(String seed) {
		assertThat(JoinAddress.bracketAdvice(seed)).isNull();
	}

}
