package io.membership.gossip.internal.address;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import io.membership.ConfigException;
import io.membership.gossip.CidrBlock;
import io.membership.gossip.internal.JoinAddress;
import io.membership.testing.Property;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any text where an operator writes an address. */
class AddressFuzzTests {

	static Stream<byte[]> addresses() {
		return Stream.of("10.0.0.1", "host:7946", "name/10.0.0.1:7946", "[fe80::1%eth0]:7946", "::1", "10.0.0.0/8")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("addresses")
	@Property
	void addressToJoin(byte[] text) {
		try {
			JoinAddress address = JoinAddress.parse(new String(text, StandardCharsets.UTF_8), 7946);
			assertThat(address.host()).isNotEmpty();
			assertThat(address.port()).isBetween(1, 65535);
		}
		catch (IllegalArgumentException ex) {
			assertThat(ex.getMessage()).contains("; use ");
		}
	}

	@MethodSource("addresses")
	@Property
	void network(byte[] text) {
		try {
			CidrBlock block = CidrBlock.parse(new String(text, StandardCharsets.UTF_8));
			assertThat(block.contains(block.network())).isTrue();
		}
		catch (ConfigException ex) {
			assertThat(ex.getMessage()).contains("Use CIDR notation");
		}
	}

}
