package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class KnownAddressesTests {

	private final KnownAddresses addresses = new KnownAddresses();

	@ParameterizedTest
	@CsvSource({ "10.0.0.1, 10.0.0.2, 1", "10.0.0.1, 10.0.0.2, 65535", "fd00::1, fd00::2, 7946" })
	void anotherPortHasAKnownHostButIsNoKnownAddress(String host, String otherHost, int port) {
		this.addresses.add(new InetSocketAddress(host, port));

		InetSocketAddress otherPort = new InetSocketAddress(host, 80);
		assertThat(this.addresses.contains(new InetSocketAddress(host, port))).isTrue();
		assertThat(this.addresses.contains(otherPort)).isFalse();
		assertThat(this.addresses.containsHost(otherPort.getAddress())).isTrue();
		assertThat(this.addresses.containsHost(new InetSocketAddress(otherHost, port).getAddress())).isFalse();
		assertThat(this.addresses.contains(InetSocketAddress.createUnresolved(host, port))).isFalse();
	}

	@Test
	void anAddressIsKnownUntilItsLastNodeIsRemoved() {
		for (int i = 0; i < 200; i++) {
			this.addresses.add(address(i % 100));
		}
		for (int i = 0; i < 150; i++) {
			this.addresses.remove(address(i % 100));
		}

		for (int i = 0; i < 100; i++) {
			assertThat(this.addresses.contains(address(i))).isEqualTo(i >= 50);
			assertThat(this.addresses.containsHost(address(i).getAddress())).isEqualTo(i >= 50);
		}
	}

	private static InetSocketAddress address(int host) {
		return new InetSocketAddress("10.0.0." + host, 7946);
	}

}
