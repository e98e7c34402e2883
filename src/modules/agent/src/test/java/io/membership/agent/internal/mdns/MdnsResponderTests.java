package io.membership.agent.internal.mdns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.gossip.CidrBlock;
import io.membership.testing.Eventually;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which datagrams the responder answers, and how often. Needs no multicast. */
class MdnsResponderTests {

	static final String SERVICE = "_serf_demo.net0._tcp.local";

	private static final String SERVICE_HEX = "0a5f736572665f64656d6f046e657430045f746370056c6f63616c00";

	/** What a real Serf agent, started with {@code -discover=demo.net0}, has asked. */
	static final byte[] SERF_QUERY = HexFormat.of()
		.parseHex("35d1" + "0000" + "0001000000000000" + SERVICE_HEX + "000c0001");

	private static final InetSocketAddress LOCATION = new InetSocketAddress("10.1.0.1", 7946);

	private static final InetSocketAddress LEGACY_QUERIER = new InetSocketAddress("10.1.0.2", 51904);

	private static final InetSocketAddress MULTICAST_QUERIER = new InetSocketAddress("10.1.0.2", 5353);

	private static final String LABEL_HEX = "0d" + "30613031303030312d37393436";

	private static final String HOST_HEX = LABEL_HEX + "056c6f63616c00";

	/** Class IN without the cache-flush bit, and a TTL of ten seconds. */
	private static final String CLASS_AND_TTL = "0001" + "0000000a";

	/** All that follows the owner of the PTR record. */
	private static final String RECORDS_HEX = "000c" + CLASS_AND_TTL + "0010" + LABEL_HEX + "c00c" // PTR
			+ LABEL_HEX + "c00c" + "0021" + CLASS_AND_TTL + "001b" + "000000001f0a" + HOST_HEX // SRV
			+ LABEL_HEX + "c00c" + "0010" + CLASS_AND_TTL + "0001" + "00" // TXT
			+ HOST_HEX + "0001" + CLASS_AND_TTL + "0004" + "0a010001"; // A

	/** The clock's origin is arbitrary, and it overflows during these tests. */
	private long now = Long.MAX_VALUE - Duration.ofMillis(300).toNanos();

	private final MdnsResponder responder = new MdnsResponder(SERVICE, LOCATION, List.of(CidrBlock.parse("10.1.0.1/24"),
			CidrBlock.parse("fd00::1/64"), new CidrBlock(new InetSocketAddress("fe80::1%2", 0).getAddress(), 64)),
			this.now);

	@Test
	void aLegacyQueryIsAnsweredByUnicastWithItsIdAndQuestion() {
		MdnsResponder.Response response = respond(SERF_QUERY, LEGACY_QUERIER);
		assertThat(response.destination()).isEqualTo(LEGACY_QUERIER);
		assertThat(HexFormat.of().formatHex(response.packet().array()))
			.isEqualTo("35d1" + "8400" + "0001000100000003" + SERVICE_HEX + "000c0001" + "c00c" + RECORDS_HEX);
	}

	@Test
	void aQueryFromTheMdnsPortIsAnsweredByMulticastWithoutIdAndQuestion() {
		MdnsResponder.Response response = respond(SERF_QUERY, MULTICAST_QUERIER);
		assertThat(response.destination()).isEqualTo(new InetSocketAddress("224.0.0.251", 5353));
		assertThat(HexFormat.of().formatHex(response.packet().array()))
			.isEqualTo("0000" + "8400" + "0000000100000003" + SERVICE_HEX + RECORDS_HEX);
	}

	@Test
	void theLongestResponseFitsIntoALegacyResolversBuffer() {
		String service = "_serf_" + "a".repeat(57) + "." + "b".repeat(63) + ".cccccc._tcp.local";
		InetSocketAddress location = new InetSocketAddress("fd00::1", 65535);
		byte[] response = DnsMessage.encodeResponse(service, location, new DnsMessage.Question(1, 12, 1));
		assertThat(response).hasSizeLessThanOrEqualTo(512);
		assertThat(DnsMessage.decodeResponse(response, response.length).addresses())
			.extracting(DnsMessage.Address::address)
			.containsExactly(location.getAddress());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			any type                   | 0000 | 00ff0001 | true
			any class                  | 0000 | 000c00ff | true
			the unicast-response bit   | 0000 | 000c8001 | true
			recursion desired          | 0100 | 000c0001 | true
			another type               | 0000 | 00010001 | false
			another class              | 0000 | 000c0003 | false
			a response                 | 8400 | 000c0001 | false
			another opcode             | 2800 | 000c0001 | false
			a response code            | 0003 | 000c0001 | false
			a truncated question       | 0000 | 000c00   | false
			""")
	void onlyAStandardQueryForInstancesIsAnswered(String description, String flags, String typeAndClass,
			boolean answered) {
		byte[] query = HexFormat.of().parseHex("0001" + flags + "0001000000000000" + SERVICE_HEX + typeAndClass);
		assertThat(respond(query, LEGACY_QUERIER) != null).as(description).isEqualTo(answered);
	}

	@ParameterizedTest
	@ValueSource(strings = { "_serf_demo._tcp.local", "x._serf_demo.net0._tcp.local", "_services._dns-sd._udp.local" })
	void aQuestionForAnotherNameIsIgnored(String name) {
		assertThat(respond(DnsMessage.encodeQuestion(1, name), LEGACY_QUERIER)).isNull();
	}

	@Test
	void theQuestionIsFoundBehindAnotherAndInAnyCase() {
		// "local" for an address, then "_SERF_DEMO.net0._tcp" with a pointer to it
		byte[] query = HexFormat.of()
			.parseHex("000100000002000000000000" + "056c6f63616c00" + "00010001"
					+ "0a5f534552465f44454d4f046e657430045f746370c00c" + "000c0001");
		assertThat(respond(query, LEGACY_QUERIER)).isNotNull();
	}

	@ParameterizedTest
	@CsvSource({ "10.1.0.254, true", "fd00::2, true", "fe80::2%2, true", "10.1.1.2, false", "127.0.0.1, false",
			"0.0.0.0, false", "169.254.0.2, false", "fd00:1::2, false", "fe80::2%3, false" })
	@Verifies("bound-mdns-responses")
	void onlyASourceOnTheLinkIsAnswered(String source, boolean answered) {
		for (int port : List.of(5353, 51904)) {
			assertThat(respond(SERF_QUERY, new InetSocketAddress(source, port)) != null).isEqualTo(answered);
		}
	}

	@ParameterizedTest
	@CsvSource({ "0.0.0.0, true", "127.0.0.1, true", "203.0.113.77, false" })
	void onLoopbackOnlyThisHostIsAnswered(String source, boolean answered) throws IOException {
		MdnsResponder local = new MdnsResponder(SERVICE, new InetSocketAddress("127.0.0.1", 7946), List.of(), 0);
		assertThat(local.respond(ByteBuffer.wrap(SERF_QUERY), new InetSocketAddress(source, 51904), 0) != null)
			.isEqualTo(answered);
	}

	@Test
	@Verifies("bound-mdns-responses")
	void atMostOneResponsePerSecondIsMulticast() {
		assertThat(countResponses(100, MULTICAST_QUERIER)).isOne();
		advance(Duration.ofMillis(999));
		assertThat(countResponses(100, MULTICAST_QUERIER)).isZero();
		assertThat(countResponses(1, LEGACY_QUERIER)).isOne();
		advance(Duration.ofMillis(1));
		assertThat(countResponses(100, MULTICAST_QUERIER)).isOne();
	}

	@Test
	@Verifies("bound-mdns-responses")
	void unicastResponsesAreLimitedForAllSourcesTogether() {
		assertThat(countResponses(1000, LEGACY_QUERIER)).isEqualTo(600);
		assertThat(countResponses(1000, new InetSocketAddress("10.1.0.3", 1024))).isZero();
		advance(Duration.ofSeconds(1));
		assertThat(countResponses(1000, LEGACY_QUERIER)).isEqualTo(50);
		advance(Duration.ofDays(1));
		assertThat(countResponses(1000, LEGACY_QUERIER)).isEqualTo(600);
	}

	@Test
	void ignoredDatagramsDoNotUseUpTheLimit() {
		assertThat(countResponses(1000, new InetSocketAddress("192.0.2.1", 1024))).isZero();
		for (int i = 0; i < 1000; i++) {
			respond(MdnsTests.SERF, LEGACY_QUERIER);
		}
		assertThat(countResponses(1000, LEGACY_QUERIER)).isEqualTo(600);
	}

	/**
	 * A member looks up its seeds at startup. If it cannot join, it retries after at
	 * least 100 and 200 ms. Once it has joined, the shortest default interval is 15 s.
	 */
	@Test
	void twoHundredMembersThatStartTogetherAreAllAnswered() {
		for (int delayMillis : List.of(0, 100, 200)) {
			advance(Duration.ofMillis(delayMillis));
			assertThat(countResponses(200, LEGACY_QUERIER)).isEqualTo(200);
		}
		for (int round = 0; round < 40; round++) {
			advance(Duration.ofSeconds(15));
			assertThat(countResponses(200, LEGACY_QUERIER)).isEqualTo(200);
		}
	}

	@Test
	@Verifies("bound-mdns-datagrams")
	void badDatagramsLogNothingAndClosingEndsTheThread() throws IOException {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress(loopback, 0));
		MdnsAnnouncement announcement = MdnsAnnouncement.start(channel,
				new MdnsResponder(SERVICE, LOCATION, List.of(new CidrBlock(loopback, 8)), System.nanoTime()));
		try (announcement;
				RecordedLog log = new RecordedLog(MdnsAnnouncement.class.getPackageName(), Level.INFO);
				DatagramSocket querier = new DatagramSocket(0, loopback)) {
			byte[] unknownType = HexFormat.of()
				.parseHex("000084000000000100000000" + "016100" + "ff000001000000780000");
			byte[] pointerLoop = HexFormat.of().parseHex("000000000001000000000000" + "c00c" + "000c0001");
			for (byte[] packet : List.of(unknownType, pointerLoop, new byte[1], new byte[4000], queryAfterPadding(),
					SERF_QUERY)) {
				querier.send(new DatagramPacket(packet, packet.length, channel.getLocalAddress()));
			}
			DatagramPacket response = new DatagramPacket(new byte[512], 512);
			querier.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
			querier.receive(response);
			assertThat(response.getData()).as("the ID of the last query").startsWith(Arrays.copyOf(SERF_QUERY, 2));
			assertThat(log.messages()).isEmpty();
		}
		Eventually.await("the end of the thread").until(() -> !announcement.isRunning());
		assertThat(channel.isOpen()).isFalse();
	}

	/** A valid query, whose question for the service begins after 1,500 bytes. */
	private static byte[] queryAfterPadding() {
		return HexFormat.of()
			.parseHex("00010000" + "012d000000000000" + "0000010001".repeat(300) + SERVICE_HEX + "000c0001");
	}

	private void advance(Duration time) {
		this.now += time.toNanos();
	}

	private long countResponses(int queries, InetSocketAddress source) {
		return IntStream.range(0, queries).filter((i) -> respond(SERF_QUERY, source) != null).count();
	}

	private MdnsResponder.Response respond(byte[] packet, InetSocketAddress source) {
		try {
			return this.responder.respond(ByteBuffer.wrap(packet), source, this.now);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
