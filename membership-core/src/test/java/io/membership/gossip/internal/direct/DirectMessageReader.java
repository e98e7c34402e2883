package io.membership.gossip.internal.direct;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.membership.gossip.internal.direct.DirectMessage.Data;
import io.membership.gossip.internal.direct.DirectMessage.Stream;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.runtime.TransportOptions;
import io.membership.simulation.Simulation;
import io.membership.wire.WireException;

/** The direct broadcast of one member that knows one sender, in virtual time. */
final class DirectMessageReader implements DirectNetwork {

	/** The stream of the sender. */
	static final Stream STREAM = new Stream("sender", 7);

	final List<String> delivered = new ArrayList<>();

	/** The addresses to which the member has sent anything. */
	final Set<InetSocketAddress> receivers = new HashSet<>();

	final MemoryBudget.Share memory;

	private final Simulation simulation = new Simulation(1);

	private final InetSocketAddress sender = this.simulation.nextAddress();

	final InetSocketAddress stranger = this.simulation.nextAddress();

	private final NodeRuntime runtime;

	private final DirectBroadcast directBroadcast;

	DirectMessageReader(long memory) {
		try {
			this.runtime = this.simulation.transportFactory()
				.bind(TransportOptions.of(this.simulation.nextAddress(), Duration.ofSeconds(1)))
				.runtime();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		MemoryBudget budget = new MemoryBudget(memory);
		this.memory = budget.share(MemoryBudget.Use.DIRECT);
		this.directBroadcast = new DirectBroadcast("reader", this.runtime, this, budget);
		this.directBroadcast.add(new TestReceiver("sender", this.sender, false, this.runtime.nanoTime()));
		run(Duration.ofSeconds(3));
	}

	/** Makes the stranger a member. */
	void addStranger() {
		this.directBroadcast.add(new TestReceiver("stranger", this.stranger, false, this.runtime.nanoTime()));
	}

	void removeStranger() {
		this.directBroadcast.remove("stranger");
	}

	/** Receives a message of the sender in a packet of its own. */
	void real(long number) {
		receive(this.sender, packet(STREAM, number, "real " + number));
	}

	/** Receives a packet of another node, which may claim anything. */
	void forged(DirectMessage message) {
		forged(DirectMessage.encode(message));
	}

	void forged(byte[] message) {
		receive(this.stranger, message);
	}

	static byte[] packet(Stream stream, long number, String text) {
		return DirectMessage.encode(new Data(stream, number, 0, List.of(text.getBytes(StandardCharsets.UTF_8))));
	}

	private void receive(InetSocketAddress from, byte[] message) {
		this.runtime.execute(() -> {
			try {
				this.directBroadcast.receive(from, message, true);
			}
			catch (WireException ex) {
				// counted by gossip
			}
		});
		run(Duration.ZERO);
	}

	void run(Duration duration) {
		this.simulation.runFor(duration);
	}

	@Override
	public int maxMessageBytes() {
		return 1400;
	}

	@Override
	public void send(Collection<InetSocketAddress> to, byte[] message) {
		this.receivers.addAll(to);
	}

	@Override
	public void deliver(InetSocketAddress from, byte[] message) {
		this.delivered.add(new String(message, StandardCharsets.UTF_8));
	}

	@Override
	public void lost(long count) {
		// the state is exchanged
	}

}
