package io.membership.spring.autoconfigure;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;

import io.membership.ConfigException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class BindInterfaceTests {

	private String loopback = "";

	@BeforeEach
	void findLoopback() throws SocketException, UnknownHostException {
		this.loopback = NetworkInterface.getByInetAddress(InetAddress.getByName("127.0.0.1")).getName();
	}

	@Test
	void theIpv4AddressOfTheInterfaceIsBound() {
		assertThat(BindInterface.selectAddress(this.loopback, null).getHostAddress()).isEqualTo("127.0.0.1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.0.0.0", "::" })
	void aWildcardAddressIsIgnoredIfAnInterfaceIsSet(String wildcard) throws UnknownHostException {
		assertThat(BindInterface.selectAddress(this.loopback, InetAddress.getByName(wildcard)).getHostAddress())
			.isEqualTo("127.0.0.1");
	}

	@Test
	void anAddressOfTheInterfaceMayAlsoBeConfigured() throws UnknownHostException {
		InetAddress address = InetAddress.getByName("127.0.0.1");
		assertThat(BindInterface.selectAddress(this.loopback, address)).isEqualTo(address);
	}

	@Test
	void anAddressOfAnotherInterfaceIsRefused() throws UnknownHostException {
		InetAddress address = InetAddress.getByName("192.0.2.7");
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> BindInterface.selectAddress(this.loopback, address))
			.withMessageContaining("bind-interface")
			.withMessageContaining("127.0.0.1")
			.withMessageContaining("membership.bind-address 192.0.2.7");
	}

	@Test
	void anInterfaceThatDoesNotExistIsRefusedWithTheNamesOfThoseThatDo() {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> BindInterface.selectAddress("eth77", null))
			.withMessageContaining("'eth77' is not a network interface of this machine")
			.withMessageContaining(this.loopback);
	}

}
