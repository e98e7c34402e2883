package io.membership.gossip.internal.address;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;

import io.membership.gossip.FakeNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.membership.gossip.FakeNetwork.ip;
import static org.assertj.core.api.Assertions.assertThat;

class AddressPickerTests {

	private static final String ANY4 = "0.0.0.0";

	private static final String ANY6 = "::";

	private final FakeNetwork network = new FakeNetwork();

	@Test
	void aBridgeNewerThanTheDefaultRouteInterfaceIsNotAdvertised() {
		this.network.link("docker0", 3, "172.17.0.1").link("eth0", 2, "10.20.30.1").defaultRoute("10.20.30.1");
		AddressPicker.Choice choice = pick(ANY6);
		assertThat(choice.address()).isEqualTo(ip("10.20.30.1"));
		assertThat(choice.reason()).isEqualTo("eth0, the default route");
	}

	@Test
	void theInterfaceThatLeadsToASeedComesBeforeTheDefaultRoute() {
		this.network.link("eth0", 2, "10.20.30.1")
			.link("eth1", 3, "192.168.7.1")
			.defaultRoute("10.20.30.1")
			.route("192.168.7.9", "192.168.7.1");
		AddressPicker.Choice choice = pick(ANY6, "192.168.7.9");
		assertThat(choice.address()).isEqualTo(ip("192.168.7.1"));
		assertThat(choice.reason()).isEqualTo("eth1, the route to 192.168.7.9:7946");
	}

	@Test
	void aSeedWithoutARouteIsSkipped() {
		this.network.link("eth0", 2, "10.20.30.1").route("10.20.30.9", "10.20.30.1");
		assertThat(pick(ANY6, "203.0.113.5", "10.20.30.9").address()).isEqualTo(ip("10.20.30.1"));
	}

	@Test
	void aLoopbackSeedDoesNotCauseALoopbackAddressToBeAdvertised() {
		this.network.link("lo", 1, "127.0.0.1")
			.link("eth0", 2, "10.20.30.1")
			.defaultRoute("10.20.30.1")
			.route("127.0.1.1", "127.0.0.1");
		assertThat(pick(ANY6, "127.0.1.1").address()).isEqualTo(ip("10.20.30.1"));
	}

	@Test
	void aSeedOnAnotherMachineComesBeforeTheMembersOwnAddresses() {
		this.network.link("eth0", 2, "10.99.0.1")
			.link("eth1", 3, "10.20.30.1")
			.route("10.99.0.1", "10.99.0.1")
			.route("10.20.30.1", "10.20.30.1")
			.route("10.20.30.9", "10.20.30.1");
		AddressPicker.Choice choice = pick(ANY6, "10.99.0.1", "10.20.30.1", "10.20.30.9");
		assertThat(choice.reason()).isEqualTo("eth1, the route to 10.20.30.9:7946");
		assertThat(pick(ANY6, "10.99.0.1").address()).isEqualTo(ip("10.99.0.1"));
	}

	@Test
	void anIpv6SeedSelectsAnIpv6Address() {
		this.network.link("eth0", 2, "10.20.30.1", "fd00:0:0:1::1")
			.defaultRoute("10.20.30.1")
			.route("fd00:0:0:1::9", "fd00:0:0:1::1");
		assertThat(pick(ANY6, "fd00:0:0:1::9").address()).isEqualTo(ip("fd00:0:0:1::1"));
	}

	@Test
	void anIpv4OnlySocketAdvertisesNoIpv6Address() {
		this.network.link("eth0", 2, "fd00:0:0:1::1", "10.20.30.1").route("fd00:0:0:1::9", "fd00:0:0:1::1");
		assertThat(pick(ANY4, "fd00:0:0:1::9").address()).isEqualTo(ip("10.20.30.1"));
	}

	@Test
	void anIpv6OnlyHostAdvertisesItsIpv6Address() {
		this.network.link("lo", 1, "::1", "127.0.0.1")
			.link("eth0", 2, "fe80::1", "fd00:0:0:1::1")
			.route("2001:db8::1", "fd00:0:0:1::1");
		assertThat(pick(ANY6).address()).isEqualTo(ip("fd00:0:0:1::1"));
	}

	@Test
	void withoutAnyRouteAPrivateAddressIsAdvertisedAndABridgeComesLast() {
		this.network.link("docker0", 1, "172.17.0.1")
			.link("br-1f2e3d", 2, "172.18.0.1")
			.link("eth1", 4, "10.9.0.1")
			.link("eth0", 3, "203.0.113.7", "10.20.30.1");
		assertThat(pick(ANY6).address()).isEqualTo(ip("10.20.30.1"));
	}

	@Test
	void aBridgeIsBetterThanLoopback() {
		this.network.link("lo", 1, "127.0.0.1").link("docker0", 2, "172.17.0.1");
		assertThat(pick(ANY6).address()).isEqualTo(ip("172.17.0.1"));
	}

	@Test
	void aHostWithOnlyLoopbackAdvertisesTheIpv4Address() {
		this.network.link("lo", 1, "::1", "127.0.0.1");
		assertThat(pick(ANY4).address()).isEqualTo(ip("127.0.0.1"));
		assertThat(pick(ANY6).address()).isEqualTo(ip("127.0.0.1"));
	}

	@Test
	void thePodsAddressComesFirst() {
		this.network.link("eth0", 2, "10.20.30.1").link("net1", 3, "10.44.0.7").defaultRoute("10.20.30.1");
		this.network.podIp = " 10.44.0.7 ";
		assertThat(pick(ANY6).address()).isEqualTo(ip("10.44.0.7"));
	}

	@Test
	void aPodIpThatIsNotALocalAddressIsIgnored() {
		this.network.link("eth0", 2, "10.20.30.1").defaultRoute("10.20.30.1");
		for (String useless : List.of("", "10.44.0.7", "pod.example", "$(POD_IP)", "127.0.0.1", "0.0.0.0")) {
			this.network.podIp = useless;
			assertThat(pick(ANY6).address()).as(useless).isEqualTo(ip("10.20.30.1"));
		}
	}

	@Test
	void linkLocalAddressesAreNotAdvertised() {
		this.network.link("eth0", 2, "fe80::1", "169.254.3.4")
			.link("eth1", 3, "10.20.30.1")
			.route("fe80::9", "fe80::1");
		assertThat(pick(ANY6, "fe80::9").address()).isEqualTo(ip("10.20.30.1"));
	}

	@Test
	void aUniqueLocalAddressComesBeforeAGlobalOne() {
		this.network.link("eth0", 2, "2001:db8::5", "fd00:0:0:1::1");
		assertThat(pick(ANY6).address()).isEqualTo(ip("fd00:0:0:1::1"));
	}

	@Test
	void theIpv6LoopbackIsTheLastResortExceptForAnIpv4Socket() {
		this.network.link("lo", 1, "fe80::1", "::1");
		assertThat(pick(ANY6).address()).isEqualTo(ip("::1"));
		assertThat(pick(ANY4).address()).isEqualTo(ip("127.0.0.1"));
	}

	@ParameterizedTest
	@CsvSource({ "false, 10.20.30.1", "true, fd00::1" })
	void thePreferredFamilyComesFirstInEachStep(boolean prefersIpv6, String expected) {
		this.network.prefersIpv6 = prefersIpv6;
		this.network.link("eth0", 2, "10.20.30.1", "fd00::1");
		assertThat(pick(ANY6).address()).isEqualTo(ip(expected));
		this.network.defaultRoute("10.20.30.1").route("2001:db8::1", "fd00::1");
		assertThat(pick(ANY6)).isEqualTo(new AddressPicker.Choice(ip(expected), "eth0, the default route"));
		this.network.route("10.20.30.9", "10.20.30.1").route("fd00::9", "fd00::1");
		assertThat(pick(ANY6, "10.20.30.9", "fd00::9").address()).isEqualTo(ip(expected));
	}

	@Test
	void aPreferenceForIpv6YieldsToIpv4SeedsAnIpv4SocketAndThePodsAddress() {
		this.network.prefersIpv6 = true;
		this.network.link("eth0", 2, "10.20.30.1", "fd00::1")
			.route("2001:db8::1", "fd00::1")
			.route("fd00::1", "fd00::1")
			.route("fd00::9", "fd00::1")
			.route("10.20.30.9", "10.20.30.1");
		assertThat(pick(ANY6, "fd00::1", "10.20.30.9").address()).isEqualTo(ip("10.20.30.1"));
		assertThat(pick(ANY4, "fd00::9").address()).isEqualTo(ip("10.20.30.1"));
		this.network.podIp = "10.20.30.1";
		assertThat(pick(ANY6, "fd00::9").address()).isEqualTo(ip("10.20.30.1"));
	}

	private AddressPicker.Choice pick(String bound, String... seeds) {
		return new AddressPicker(this.network).pick(ip(bound),
				Arrays.stream(seeds).map((seed) -> new InetSocketAddress(ip(seed), 7946)).toList());
	}

}
