package io.membership.gossip.internal.address;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

import io.membership.ConfigException;
import io.membership.gossip.FakeNetwork;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.internal.config.DefaultNetworkConfig;
import io.membership.internal.spi.SettingRules;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LocalAddressTests {

	@Test
	void aMemberBoundToAllAddressesIsReachableAtEachOfThem() throws UnknownHostException {
		LocalAddress local = choose(DefaultNetworkConfig.defaults(), "0.0.0.0");
		assertThat(local.isOwnAddress(new InetSocketAddress("127.0.0.1", 7946))).isTrue();
		assertThat(local.isOwnAddress(new InetSocketAddress("127.0.1.1", 7946))).isTrue();
		assertThat(local.isOwnAddress(local.advertised())).isTrue();
		assertThat(local.isOwnAddress(new InetSocketAddress("10.20.30.1", 7946))).isTrue();
		assertThat(local.isOwnAddress(new InetSocketAddress("127.0.0.1", 7947))).isFalse();
		assertThat(local.isOwnAddress(new InetSocketAddress("192.0.2.9", 7946))).isFalse();
	}

	@Test
	void aMemberBoundToOneAddressIsReachableThereAndAtItsAdvertisedAddress() throws UnknownHostException {
		LocalAddress local = choose(DefaultNetworkConfig.defaults()
			.withBindAddress(ip("127.0.0.3"))
			.withAdvertiseAddress(ip("192.0.2.1"))
			.withAdvertisePort(17946), "127.0.0.3");
		assertThat(local.isOwnAddress(new InetSocketAddress("127.0.0.3", 7946))).isTrue();
		assertThat(local.isOwnAddress(new InetSocketAddress("192.0.2.1", 17946))).isTrue();
		assertThat(local.isOwnAddress(new InetSocketAddress("127.0.0.1", 7946))).isFalse();
	}

	@Test
	void theAdvertisedAddressHasAFamilyThatTheSocketSupports() throws UnknownHostException {
		NetworkConfig config = DefaultNetworkConfig.defaults().withBindAddress(ip("0.0.0.0"));
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> SettingRules.check(config.withAdvertiseAddress(ip("fd00::1"))))
			.withMessageContaining("advertise-address")
			.withMessageContaining("IPv6")
			.withMessageContaining("bind-address 0.0.0.0 takes only IPv4");
		assertThatExceptionOfType(ConfigException.class).isThrownBy(
				() -> SettingRules.check(config.withBindAddress(ip("::1")).withAdvertiseAddress(ip("10.0.0.1"))));
		for (String told : List.of("10.0.0.1", "fd00::1")) {
			assertThatCode(() -> SettingRules.check(config.withBindAddress(ip("::")).withAdvertiseAddress(ip(told))))
				.doesNotThrowAnyException();
		}
	}

	private static LocalAddress choose(NetworkConfig config, String bound) throws UnknownHostException {
		return LocalAddress.choose(
				MemberlistConfig.lan("a")
					.withNetwork((defaults) -> config)
					.withEncryption((encryption) -> encryption.withRequired(false)),
				new InetSocketAddress(bound, 7946), new FakeNetwork().link("eth0", 2, "10.20.30.1"), List::of);
	}

	private static InetAddress ip(String text) throws UnknownHostException {
		return InetAddress.getByName(text);
	}

}
