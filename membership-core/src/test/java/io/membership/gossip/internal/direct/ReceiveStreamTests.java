package io.membership.gossip.internal.direct;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import io.membership.gossip.internal.direct.DirectMessage.Data;
import io.membership.gossip.internal.direct.DirectMessage.Stream;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.runtime.TransportOptions;
import io.membership.simulation.Simulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The stream of a sender that answers no request. */
class ReceiveStreamTests {

	private static final Stream STREAM = new Stream("sender", 1);

	private final Simulation simulation = new Simulation(1);

	private final InetSocketAddress sender = this.simulation.nextAddress();

	private final List<Integer> delivered = new ArrayList<>();

	private final NodeRuntime runtime;

	private final ReceiveStream receiveStream;

	private long lost;

	ReceiveStreamTests() throws IOException {
		this.runtime = this.simulation.transportFactory()
			.bind(TransportOptions.of(this.simulation.nextAddress(), Duration.ofSeconds(1)))
			.runtime();
		this.receiveStream = new ReceiveStream("self", this.runtime, new Network(), new Receivers(), STREAM, 1,
				new MemoryBudget(100_000).share(MemoryBudget.Use.DIRECT), this.sender);
	}

	@Test
	void aRecentGapIsNotGivenUpWithAnOldOne() {
		arrive(2, Duration.ofMillis(2300));
		arrive(4, Duration.ofMillis(500));
		assertThat(this.delivered).containsExactly(2);
		arrive(3, Duration.ZERO);
		assertThat(this.delivered).containsExactly(2, 3, 4);
		assertThat(this.lost).isEqualTo(1);
	}

	@Test
	void everyGapIsGivenUpInTheEnd() {
		arrive(2, Duration.ofSeconds(1));
		arrive(4, Duration.ofSeconds(1));
		arrive(6, Duration.ofSeconds(3));
		assertThat(this.delivered).containsExactly(2, 4, 6);
		assertThat(this.lost).isEqualTo(3);
		assertThat(this.receiveStream.isComplete()).isTrue();
	}

	private void arrive(int number, Duration pause) {
		Data data = new Data(STREAM, number, 0, List.of(new byte[] { (byte) number }));
		this.runtime.execute(() -> this.receiveStream.receive(this.sender, data));
		this.simulation.runFor(pause);
	}

	private final class Network implements DirectNetwork {

		@Override
		public int maxMessageBytes() {
			return 1400;
		}

		@Override
		public void send(Collection<InetSocketAddress> to, byte[] message) {
		}

		@Override
		public void deliver(InetSocketAddress from, byte[] message) {
			ReceiveStreamTests.this.delivered.add((int) message[0]);
		}

		@Override
		public void lost(long count) {
			ReceiveStreamTests.this.lost += count;
		}

	}

}
