package io.membership.agent.internal.mdns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** What can be shown of multicast DNS without multicast. */
class MdnsTests {

	/** What a real Serf agent, started with {@code -discover=hx}, has answered. */
	static final byte[] SERF = HexFormat.of()
		.parseHex("000084000000000400000000085f736572665f6878045f746370056c6f63616c00000c0001000000780008036f6e650178"
				+ "c00cc02b0021000100000078000a000a00011d4d02766d00c045000100010000007800047f000001c02b0010000100000078"
				+ "00121153657266202768782720636c7573746572");

	/** What JmDNS, another implementation, has answered. */
	static final byte[] JMDNS = HexFormat.of()
		.parseHex("123484000001000400000000085f736572665f6878045f746370056c6f63616c00000c0001c00c000c000100000e0f0011"
				+ "046a617661047769746804646f7473c00cc0310010000100000e0f00121153657266202768782720636c7573746572"
				+ "c0310021000100000e0f0012000a00011f0a096a6176612d37393436c01ac0720001000100000e0f00047f000001");

	@Test
	void aSerfAgentsAnswerContainsItsAddress() throws IOException {
		DnsMessage answer = DnsMessage.decodeResponse(SERF, SERF.length);
		assertThat(answer.services()).containsExactly(new DnsMessage.Service("one.x._serf_hx._tcp.local", "vm", 7501));
		assertThat(answer.addresses())
			.containsExactly(new DnsMessage.Address("vm", InetAddress.getByName("127.0.0.1")));
	}

	@Test
	void anotherImplementationsAnswerContainsTheSameInformation() throws IOException {
		DnsMessage answer = DnsMessage.decodeResponse(JMDNS, JMDNS.length);
		assertThat(answer.services())
			.containsExactly(new DnsMessage.Service("java.with.dots._serf_hx._tcp.local", "java-7946.local", 7946));
		assertThat(answer.addresses())
			.containsExactly(new DnsMessage.Address("java-7946.local", InetAddress.getByName("127.0.0.1")));
	}

	@Test
	void theQuestionIsTheOneThatSerfAsks() {
		byte[] question = DnsMessage.encodeQuestion(0x1234, "_serf_hx._tcp.local");
		assertThat(HexFormat.of().formatHex(question)).isEqualTo("123400000001000000000000" + "08"
				+ HexFormat.of().formatHex("_serf_hx".getBytes(StandardCharsets.US_ASCII)) + "045f746370056c6f63616c00"
				+ "000c0001");
		assertThat(DnsMessage.decodeResponse(question, question.length).services()).isEmpty();
	}

	@Test
	void malformedBytesAreIgnored() {
		Random random = new Random(5);
		for (int i = 0; i < 50_000; i++) {
			byte[] bytes = (random.nextBoolean() ? SERF : JMDNS).clone();
			for (int j = random.nextInt(4); j >= 0; j--) {
				bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
			}
			int length = random.nextInt(bytes.length + 1);
			assertThatCode(() -> DnsMessage.decodeResponse(bytes, length)).doesNotThrowAnyException();
		}
		byte[] loop = Arrays.copyOf(SERF, 14);
		loop[12] = (byte) 0xc0;
		loop[13] = 12;
		assertThat(DnsMessage.decodeResponse(loop, loop.length).services()).isEmpty();
	}

	@Test
	@Verifies("bound-mdns-seeds")
	void aLookupKeepsAtMost512SeedsBesidesItsOwnAddress() {
		InetAddress sender = InetAddress.getLoopbackAddress();
		InetSocketAddress own = new InetSocketAddress(sender, 1);
		MdnsLookup lookup = new MdnsLookup("_serf_hx._tcp.local");
		Set<InetSocketAddress> found = new LinkedHashSet<>();
		for (int firstPort = 1; firstPort < 900; firstPort += 300) {
			List<DnsMessage.Service> services = IntStream.range(firstPort, firstPort + 300)
				.mapToObj((port) -> new DnsMessage.Service(port + "._serf_hx._tcp.local", "host", port))
				.toList();
			lookup.collectInstances(new DnsMessage(services, List.of()), sender, own, found);
		}
		assertThat(found).hasSize(512).doesNotContain(own);
	}

	@ParameterizedTest
	@CsvSource({ "host, 10.1.0.9, 10.1.0.9", "HOST, fd00::9, fd00::9", "other, 10.1.0.9, 10.1.0.2",
			"host, 0.0.0.0, 10.1.0.2", "host, 224.0.0.251, 10.1.0.2", "host, fe80::9, 10.1.0.2" })
	void theSenderIsTheSeedUnlessItNamesAUsableAddressOfTheHost(String owner, String offered, String seed)
			throws IOException {
		DnsMessage answer = new DnsMessage(
				List.of(new DnsMessage.Service("a._serf_hx._tcp.local", "host", 7946),
						new DnsMessage.Service("b._serf_hx._tcp.local", "host", 0),
						new DnsMessage.Service("c._serf_other._tcp.local", "host", 7947)),
				List.of(new DnsMessage.Address(owner, InetAddress.getByName(offered))));
		Set<InetSocketAddress> found = new LinkedHashSet<>();
		new MdnsLookup("_serf_hx._tcp.local").collectInstances(answer, InetAddress.getByName("10.1.0.2"), null, found);
		assertThat(found).containsExactly(new InetSocketAddress(seed, 7946));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "a..b", ".a", "a.", "a b", "x/y", "\u00e4",
			"aaaaaaaaaabbbbbbbbbbccccccccccddddddddddeeeeeeeeeeffffffff" })
	void aClusterNameThatDoesNotFitIsRefused(String name) {
		assertThatIllegalArgumentException().isThrownBy(() -> new MdnsDiscovery(name, null));
	}

	@Test
	void theDescriptionInWarningsSaysThatOnlyTheSameSubnetIsSearched() {
		try (MdnsDiscovery discovery = new MdnsDiscovery("shop", null)) {
			assertThat(discovery.description()).contains("shop", "same subnet");
		}
	}

	@Test
	void aMissingInterfaceDoesNotFailStartup() {
		try (MdnsDiscovery discovery = new MdnsDiscovery("x", "no-such-0")) {
			discovery.announce("me", new InetSocketAddress("127.0.0.1", 7946));
			assertThatExceptionOfType(IOException.class).isThrownBy(discovery::seeds)
				.withMessage("no network interface 'no-such-0'");
		}
	}

	@Test
	void aFailedAnnouncementWarnsOnceAndIsRetriedUntilClosed() {
		try (RecordedLog log = new RecordedLog(MdnsDiscovery.class.getName())) {
			MdnsDiscovery discovery = new MdnsDiscovery("x", "no-such-0");
			discovery.announce("me", new InetSocketAddress("127.0.0.1", 7946));
			assertThatExceptionOfType(IOException.class).isThrownBy(discovery::seeds);
			discovery.close();
			assertThatExceptionOfType(IOException.class).isThrownBy(discovery::seeds);
			assertThat(log.messagesAt(Level.WARN)).hasSize(1);
			assertThat(log.messagesAt(Level.DEBUG)).hasSize(1);
		}
	}

}
