package io.membership.agent.internal.mdns;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.testing.Eventually;
import io.membership.testing.JavaCommand;
import io.membership.testing.PrivateNetwork;
import io.membership.testing.ProgramResult;
import io.membership.testing.Requirement;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Checks that the protections of {@link MdnsResponder} are in effect on a real interface:
 * that it gets that interface's subnets, each query's source and a running clock, and
 * that its responses go where it directs them.
 */
@Tag("interop")
class MdnsAnnouncementTests {

	/** The other addresses stand for a host on the link, and one in the next subnet. */
	private static final String SETUP_SCRIPT = "ip link add lan type veth peer name switch"
			+ " && ip address add 10.1.0.1/24 dev lan && ip link set lan up && ip link set switch up"
			+ " && ip address add 10.1.0.2/32 dev lo && ip address add 10.1.1.2/32 dev lo && exec \"$@\"";

	@Test
	@Verifies("bound-mdns-responses")
	void onlyTheSubnetOfTheInterfaceIsAnswered() {
		assertSucceeds("subnet");
	}

	@Test
	@Verifies("bound-mdns-responses")
	void unicastResponsesAreLimited() {
		assertSucceeds("unicast");
	}

	@Test
	void queriesFromTheMdnsPortGetOneMulticastResponsePerSecond() {
		assertSucceeds("multicast");
	}

	private static void assertSucceeds(String scenario) {
		ConditionEvaluationResult possible = Requirement.evaluate(PrivateNetwork.missingRequirement());
		assumeFalse(possible.isDisabled(), () -> possible.getReason().orElse(""));
		List<String> command = new ArrayList<>(List.of("sh", "-c", SETUP_SCRIPT, "sh"));
		command
			.addAll(JavaCommand.of("-cp", System.getProperty("java.class.path"), Scenario.class.getName(), scenario));
		ProgramResult result = PrivateNetwork.run(command);
		assertThat(result.exitCode()).as(result::output).isZero();
	}

	/** Runs in the private network, and exits with 0 if the protection holds. */
	static final class Scenario {

		private static final InetSocketAddress RESPONDER = new InetSocketAddress("10.1.0.1", MdnsLookup.PORT);

		private static final InetSocketAddress GROUP = new InetSocketAddress("224.0.0.251", MdnsLookup.PORT);

		private static final InetSocketAddress ON_LINK = new InetSocketAddress("10.1.0.2", 0);

		private static final int BATCHES = 40;

		/** Fits into the socket buffers. */
		private static final int BATCH_SIZE = 50;

		private static final long START = System.nanoTime();

		private Scenario() {
		}

		public static void main(String[] args) throws IOException {
			MdnsAnnouncement.start(MdnsResponderTests.SERVICE, new InetSocketAddress("10.1.0.1", 7946), null);
			switch (args[0]) {
				case "subnet" -> queryFromAnotherSubnet();
				case "unicast" -> floodFromALegacyPort();
				default -> floodFromTheMdnsPort();
			}
		}

		private static void queryFromAnotherSubnet() throws IOException {
			try (DatagramSocket querier = new DatagramSocket(new InetSocketAddress("10.1.1.2", 0))) {
				sendBatch(querier);
				assertThat(countReceived(querier)).isZero();
			}
		}

		private static void floodFromALegacyPort() throws IOException {
			try (DatagramSocket querier = new DatagramSocket(ON_LINK)) {
				long responses = 0;
				for (int i = 0; i < BATCHES; i++) {
					sendBatch(querier);
					responses += countReceived(querier);
				}
				assertThat(responses).isBetween(550L, 600 + 50 * elapsedSeconds());
			}
		}

		private static void floodFromTheMdnsPort() throws IOException {
			try (MulticastSocket querier = new MulticastSocket(
					new InetSocketAddress(ON_LINK.getAddress(), MdnsLookup.PORT));
					MulticastSocket link = new MulticastSocket(GROUP)) {
				link.joinGroup(GROUP, NetworkInterface.getByName("lan"));
				for (int i = 0; i < BATCHES; i++) {
					sendBatch(querier);
				}
				assertThat(countReceived(querier)).as("unicast responses").isZero();
				assertThat(countReceived(link)).as("multicast responses").isBetween(1L, elapsedSeconds());
			}
		}

		/** Returns when the responder has processed the queries. */
		private static void sendBatch(DatagramSocket querier) throws IOException {
			for (int i = 0; i < BATCH_SIZE; i++) {
				sendQuery(querier);
			}
			try (DatagramSocket last = new DatagramSocket(ON_LINK)) {
				Eventually.await("a response to the last query").until(() -> {
					sendQuery(last);
					return countReceived(last) > 0;
				});
			}
		}

		private static void sendQuery(DatagramSocket querier) throws IOException {
			byte[] query = MdnsResponderTests.SERF_QUERY;
			querier.send(new DatagramPacket(query, query.length, RESPONDER));
		}

		private static long countReceived(DatagramSocket socket) throws IOException {
			socket.setSoTimeout(1);
			long count = 0;
			try {
				while (true) {
					socket.receive(new DatagramPacket(new byte[512], 512));
					count++;
				}
			}
			catch (SocketTimeoutException ex) {
				return count;
			}
		}

		/** Rounds up, so that the limits hold on a machine of any speed. */
		private static long elapsedSeconds() {
			return Duration.ofNanos(System.nanoTime() - START).toSeconds() + 1;
		}

	}

}
