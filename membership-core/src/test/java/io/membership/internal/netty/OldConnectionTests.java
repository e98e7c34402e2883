package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import io.membership.PacketProtocol;
import io.membership.testing.PrivateFields;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

@Tag("ci")
class OldConnectionTests extends AllSockets {

	@ParameterizedTest
	@EnumSource
	void anExpiredConnectionIsReplacedAndRestartedAndNewPeersAreReached(Expiry expiry) throws IOException {
		TestNode sender = startNode(TestNode.LOOPBACK);
		TestNode receiver = startNode(TestNode.atReservedPort().bindAddress());
		assertPacketArrives(sender, receiver);
		if (expiry == Expiry.MAXIMUM_AGE) {
			sender.onLoop(() -> connectionsOf(sender).forEach((connection) -> PrivateFields.set(connection,
					"openedAtNanos", System.nanoTime() - Duration.ofMinutes(61).toNanos())));
			assertPacketArrives(sender, receiver);
		}
		else if (expiry == Expiry.IDLE_INBOUND) {
			fireLongTimers(receiver);
		}
		fireLongTimers((expiry == Expiry.IDLE_INBOUND) ? receiver : sender);
		awaitNoConnections(sender);
		assertPacketArrives(sender, receiver);

		receiver.close();
		awaitNoConnections(sender);
		assertPacketArrives(sender, startNode(receiver.address()));
		assertPacketArrives(startNode(TestNode.LOOPBACK), sender);
	}

	private TestNode startNode(InetSocketAddress address) throws IOException {
		return new TestNode(this.factory, TestTls.at(address, TestTls.options(null, PacketProtocol.TCP))).start();
	}

	/** The transport has no virtual time. */
	private static void fireLongTimers(TestNode node) {
		node.onLoop(() -> {
			for (Object timer : List
				.copyOf((Collection<?>) PrivateFields.get(node.transport.runtime(), "timers", "timers"))) {
				long remaining = (long) PrivateFields.get(timer, "deadlineNanos") - System.nanoTime();
				if (remaining > Duration.ofMinutes(5).toNanos()
						&& PrivateFields.get(timer, "task") instanceof Runnable task) {
					((TimerQueue.Timer) timer).cancel();
					task.run();
				}
			}
		});
	}

	private static Collection<?> connectionsOf(TestNode node) {
		return ((Map<?, ?>) PrivateFields.get(node.transport, "packetOutput", "connectionsByPeer")).values();
	}

	private static void awaitNoConnections(TestNode node) {
		eventually(() -> {
			List<Object> open = new ArrayList<>();
			node.onLoop(() -> open.addAll(connectionsOf(node)));
			assertThat(open).isEmpty();
		});
	}

	private static void assertPacketArrives(TestNode sender, TestNode receiver) {
		receiver.packets.clear();
		sender.send(receiver.address(), new byte[1]);
		eventually(() -> assertThat(receiver.packets).hasSize(1));
	}

	enum Expiry {

		IDLE_OUTBOUND, IDLE_INBOUND, MAXIMUM_AGE

	}

}
