package io.membership.limits;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.Keyring;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.HostileInput;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StreamCodec;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A stranger floods a member that has a small heap. The member must survive and keep its
 * real peers. {@code -Dmembership.flood.seconds} sets how long each flood lasts.
 * <p>
 * The floods of outsiders use UDP with a key, TCP with a key, and TLS. They send garbage,
 * recorded traffic and unfinished exchanges, and then close, reset, fall silent or keep
 * sending. The live heap must stay under half of the 128 MB, and a join and a large call
 * must succeed afterward.
 */
@Tag("ci")
class FloodTests {

	private static final int SECONDS = Integer.getInteger("membership.flood.seconds", 2);

	private static final String[] ALL = { "first", "poor", "second" };

	@TempDir
	private Path folder;

	private int number;

	@ParameterizedTest
	@EnumSource(Flood.class)
	void aFloodOfPacketsHarmsNeitherTheMemberNorItsPeers(Flood flood) throws IOException {
		String key = (flood == Flood.CIPHERTEXTS) ? Base64.getEncoder().encodeToString(new byte[32]) : "";
		try (SmallProcess poor = new SmallProcess(this.folder, "poor", key);
				Cluster first = start("first", key, poor);
				Cluster second = start("second", key, poor)) {
			awaitProbes(poor);
			flood(flood, poor);
			eventually(() -> allAlive(poor, first, second));
			long heap = poor.usedHeap();
			flood(flood, poor);
			eventually(() -> allAlive(poor, first, second));
			// what waits for an answer is forgotten after a moment
			eventually(() -> assertThat(poor.usedHeap()).isLessThan(heap + 4 * 1024 * 1024));
			assertThat(poor.log()).doesNotContain("OutOfMemoryError");
		}
	}

	/**
	 * Each state is small on the wire and large in memory, and its sender does not read
	 * the answer.
	 */
	@Test
	@Verifies("security-bounded-queues")
	void aFloodOfStatesHarmsNeitherTheMemberNorItsPeers() throws IOException {
		try (SmallProcess poor = new SmallProcess(this.folder, "poor", "");
				Cluster first = start("first", "", poor);
				Cluster second = start("second", "", poor)) {
			awaitProbes(poor);
			byte[] state = state();
			Deque<Socket> open = new ArrayDeque<>();
			long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
			while (System.nanoTime() - end < 0) {
				if (open.size() == 50) {
					open.remove().close();
				}
				Socket socket = new Socket(poor.address().getAddress(), poor.address().getPort());
				open.add(socket);
				try {
					socket.getOutputStream().write(state);
				}
				catch (IOException ex) {
					// refused, as it should be when there are too many
				}
				assertThat(poor.alive()).contains("poor");
			}
			for (Socket socket : open) {
				socket.close();
			}
			eventually(() -> allAlive(poor, first, second));
			assertThat(poor.log()).doesNotContain("OutOfMemoryError");
		}
	}

	@ParameterizedTest
	@CsvSource({ "UDP_WITH_KEY, GARBAGE", "TCP_WITH_KEY, START_OF_AN_EXCHANGE", "TLS, RECORDING" })
	@Verifies("security-outsider-memory")
	void connectionsWithoutAKeyOrACertificateDoNotFillTheHeap(ProtectedSetup setup, ConnectionFlood.Content content)
			throws IOException {
		List<byte[]> inputs = content.inputs(setup);
		try (SmallProcess poor = new SmallProcess(this.folder, "poor", "", "-Dsetup=" + setup, "-Xmx128m",
				"-XX:+ExitOnOutOfMemoryError")) {
			for (ConnectionFlood.Ending ending : ConnectionFlood.Ending.values()) {
				try (ConnectionFlood flood = new ConnectionFlood(poor.address(), inputs, ending)) {
					// Reset connections come one after the other, so they need longer.
					int seconds = (ending == ConnectionFlood.Ending.RESET) ? 3 * SECONDS : SECONDS;
					for (int second = 0; second < seconds; second++) {
						flood.run(Duration.ofSeconds(1));
						assertThat(poor.usedHeap()).as("live heap with %s", ending).isLessThan(64_000_000);
					}
				}
			}
			try (Cluster newcomer = start(setup.config("newcomer"), poor)) {
				awaitLargeCall(newcomer);
				eventually(() -> assertThat(poor.alive()).containsExactly("newcomer", "poor"));
			}
			assertThat(poor.log()).doesNotContain("OutOfMemoryError", "\tat io.netty");
		}
	}

	@Tag("slow")
	@ParameterizedTest
	@MethodSource("setupsAndContents")
	void theSameHoldsForEveryContentInEverySetup(ProtectedSetup setup, ConnectionFlood.Content content)
			throws IOException {
		connectionsWithoutAKeyOrACertificateDoNotFillTheHeap(setup, content);
	}

	@Test
	@Verifies("bound-link-greeting")
	void partialLargeFramesDoNotStopCallsAndGarbageKeepsNoConnectionOpen() throws IOException {
		ProtectedSetup setup = ProtectedSetup.TCP_WITH_KEY;
		List<Socket> sockets = new ArrayList<>();
		try (SmallProcess poor = new SmallProcess(this.folder, "poor", "", "-Dsetup=" + setup, "-Xmx128m");
				Cluster caller = start(setup.config("caller"), poor)) {
			byte[] greeting = {};
			for (int i = 0; i < 50; i++) {
				Socket link = openLink(poor, HostileInput.link());
				sockets.add(link);
				greeting = ConnectionFlood.Content.greeting(link.getInputStream().readNBytes(16));
				link.getOutputStream().write(HostileInput.link(greeting, new byte[1_000_000]), 1, greeting.length + 20);
				assertThat(link.getInputStream().read()).as("the acknowledgment").isOne();
			}
			assertThat(call(caller, new byte[900_000])).hasSize(1);
			for (byte[] refused : List.of(new byte[100], greeting)) {
				try (Socket link = openLink(poor, HostileInput.link(refused))) {
					assertThatExceptionOfType(SocketException.class).as("a reset after the challenge")
						.isThrownBy(() -> link.getInputStream().readNBytes(17));
				}
			}
		}
		finally {
			for (Socket socket : sockets) {
				socket.close();
			}
		}
	}

	@Test
	@Verifies("bound-link-greeting")
	void unfinishedFramesBehindARecordedGreetingDoNotStopCalls() throws IOException {
		ProtectedSetup setup = ProtectedSetup.TCP_WITH_KEY;
		List<Socket> sockets = new ArrayList<>();
		try (SmallProcess poor = new SmallProcess(this.folder, "poor", "", "-Dsetup=" + setup, "-Xmx128m");
				Cluster caller = start(setup.config("caller"), poor)) {
			byte[] recording = HostileInput.link(ConnectionFlood.Content.greeting(), new byte[1_000_000]);
			for (int i = 0; i < 100; i++) {
				sockets.add(openLink(poor, new byte[0]));
				try {
					// Together, they exceed the budget for links.
					sockets.get(i).getOutputStream().write(recording, 0, 100_000);
				}
				catch (SocketException ex) {
					// The member has refused it.
				}
			}
			assertThat(call(caller, new byte[900_000])).hasSize(1);
		}
		finally {
			for (Socket socket : sockets) {
				socket.close();
			}
		}
	}

	private static Socket openLink(SmallProcess target, byte[] link) throws IOException {
		Socket socket = new Socket(target.address().getAddress(), target.address().getPort());
		socket.getOutputStream().write(HostileInput.concat(HostileInput.streamHeader(), link));
		return socket;
	}

	private static void awaitLargeCall(Cluster caller) {
		byte[] payload = new byte[900_000];
		new Random(1).nextBytes(payload);
		eventually(() -> assertThat(call(caller, payload)).extracting(QueryAnswer::payload).containsExactly(payload));
	}

	private static List<QueryAnswer> call(Cluster caller, byte[] payload) {
		QueryRequest call = QueryRequest.of("echo", payload)
			.toNodes(List.of("poor"))
			.withTimeout(Duration.ofSeconds(10));
		return result(caller.query(call, new QueryListener() {
		}).result(), "the call").answers();
	}

	static Stream<Arguments> setupsAndContents() {
		return Stream.of(ProtectedSetup.values())
			.flatMap((setup) -> Stream.of(ConnectionFlood.Content.values())
				.map((content) -> Arguments.of(setup, content)));
	}

	/** A flood can evict members that have not answered a probe yet. */
	private static void awaitProbes(SmallProcess poor) {
		eventually(() -> assertThat(poor.ask("probed").split(" ")).contains("first", "second"));
	}

	private static void allAlive(SmallProcess poor, Cluster first, Cluster second) {
		assertThat(poor.alive()).containsExactly(ALL);
		assertThat(SmallMember.alive(first).split(" ")).containsExactly(ALL);
		assertThat(SmallMember.alive(second).split(" ")).containsExactly(ALL);
	}

	private static byte[] state() {
		List<Message.NodeState> nodes = new ArrayList<>();
		for (int i = 0; i < 5000; i++) {
			nodes.add(new Message.NodeState("forged-" + i, new byte[] { 127, 77, (byte) (i >> 8), (byte) i }, 1,
					new byte[100], 1, 0, new byte[] { 1, 5, 2, 2, 5, 5 }));
		}
		return new StreamCodec(new CodecSettings("", false, Keyring.empty(), true, true, true, 2, 1 << 20, 1 << 20))
			.encodeRequest(new Message.PushPull(true, nodes, new byte[500_000]));
	}

	/** Sends packets as fast as possible, while the member answers questions. */
	private void flood(Flood flood, SmallProcess target) throws IOException {
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
		try (DatagramSocket socket = new DatagramSocket()) {
			while (System.nanoTime() - end < 0) {
				for (int i = 0; i < 2000; i++) {
					byte[] packet = flood.packet(++this.number);
					socket.send(new DatagramPacket(packet, packet.length, target.address()));
				}
				assertThat(target.alive()).contains("poor");
			}
		}
	}

	private static Cluster start(String name, String key, SmallProcess seed) throws IOException {
		return start(SmallMember.config(name, key), seed);
	}

	private static Cluster start(MemberlistConfig config, SmallProcess seed) throws IOException {
		Cluster started = InternalCluster.create(ClusterConfig.of(config), NettyTransportFactory.shared());
		started.start();
		eventually(() -> assertThat(
				result(started.join(List.of(Addresses.format(seed.address())), false), "the join").reached())
			.isEqualTo(1));
		return started;
	}

}
