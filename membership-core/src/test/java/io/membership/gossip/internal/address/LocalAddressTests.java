package io.membership.gossip.internal.address;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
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

	@Test
	void aMemberWithSeedsOnOtherHostsWaitsForItsHostToGetAnAddress() throws UnknownHostException {
		assertThat(chooseWithLateAddress(Duration.ofSeconds(10), "10.20.30.2")).isEqualTo(ip("10.20.30.1"));
	}

	@Test
	void aHostWithoutAnAddressDelaysNoOtherMemberAndNoneBeyondTheGracePeriod() throws UnknownHostException {
		assertThat(chooseWithLateAddress(Duration.ofDays(1))).isEqualTo(ip("127.0.0.1"));
		assertThat(chooseWithLateAddress(Duration.ofDays(1), "localhost:7947")).isEqualTo(ip("127.0.0.1"));
		assertThat(chooseWithLateAddress(Duration.ZERO, "10.20.30.2")).isEqualTo(ip("127.0.0.1"));
	}

	@Test
	void theBridgeOfAContainerRuntimeIsNoNetworkUnlessItLeadsToASeed() {
		FakeNetwork network = new FakeNetwork().link("docker0", 2, "172.17.0.1");
		List<InetSocketAddress> seeds = List.of(new InetSocketAddress("172.17.0.2", 7946));
		InetAddress wildcard = FakeNetwork.ip("0.0.0.0");
		assertThat(new AddressPicker(network).hasNetwork(wildcard, seeds)).isFalse();
		assertThat(new AddressPicker(network.route("172.17.0.2", "172.17.0.1")).hasNetwork(wildcard, seeds)).isTrue();
	}

	@Test
	void onlyAMemberThatMustAdvertiseLoopbackIsOffline() throws UnknownHostException {
		NetworkConfig defaults = DefaultNetworkConfig.defaults();
		MemberlistConfig config = MemberlistConfig.lan("a")
			.withEncryption((encryption) -> encryption.withRequired(false));
		assertThat(LocalAddress.choose(config, new InetSocketAddress("0.0.0.0", 7946), new FakeNetwork(), List::of)
			.offline()).isTrue();
		assertThat(LocalAddress.choose(config, new InetSocketAddress("127.0.0.1", 7946), new FakeNetwork(), List::of)
			.offline()).isFalse();
		assertThat(choose(defaults, "0.0.0.0").offline()).isFalse();
		assertThat(choose(defaults.withAdvertiseAddress(ip("127.0.0.1")), "0.0.0.0").offline()).isFalse();
	}

	private static InetAddress chooseWithLateAddress(Duration grace, String... seeds) throws UnknownHostException {
		FakeNetwork network = new FakeNetwork().link("eth0", 2, "10.20.30.1");
		network.failingLookups = 3;
		MemberlistConfig config = MemberlistConfig.lan("a")
			.withEncryption((encryption) -> encryption.withRequired(false))
			.withSeeds((defaults) -> defaults.withAddresses(List.of(seeds)).withGrace(grace));
		return LocalAddress.choose(config, new InetSocketAddress("0.0.0.0", 7946), network, List::of)
			.advertised()
			.getAddress();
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
