package io.membership.gossip;

import io.membership.Addresses;
import io.membership.ConfigException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class CidrBlockTests {

	@ParameterizedTest
	@CsvSource({ "10.0.0.0/8, 10.255.0.1, true", "10.0.0.0/8, 11.0.0.1, false", "172.16.0.0/12, 172.31.255.255, true",
			"172.16.0.0/12, 172.32.0.0, false", "10.0.0.0/31, 10.0.0.1, true", "10.0.0.0/31, 10.0.0.2, false",
			"10.0.0.1, 10.0.0.1, true", "10.0.0.1, 10.0.0.0, false", "0.0.0.0/0, 8.8.8.8, true",
			"0.0.0.0/0, ::1, false", "fc00::/7, fd12::1, true", "fc00::/7, fe80::1, false", "::1/128, ::1, true" })
	void aBlockContainsTheAddressesWithItsPrefix(String block, String address, boolean contained) {
		assertThat(CidrBlock.parse(block).contains(Addresses.literal(address))).isEqualTo(contained);
	}

	@ParameterizedTest
	@ValueSource(strings = { "/8", "10.0.0.0/33", "10.0.0.0/-1", "::/129", "10.0.0.0/", "example.com/8" })
	void aMalformedBlockIsRefused(String block) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> CidrBlock.parse(block))
			.withMessageContaining("'" + block + "'");
	}

}
