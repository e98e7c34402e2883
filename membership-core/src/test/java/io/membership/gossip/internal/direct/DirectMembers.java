package io.membership.gossip.internal.direct;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.runtime.TransportOptions;
import io.membership.simulation.Simulation;
import io.membership.wire.WireException;

/** The direct broadcast of many members that know each other, in virtual time. */
final class DirectMembers {

	private static final Duration HOP = Duration.ofMillis(1);

	private final Simulation simulation = new Simulation(1);

	private final NodeRuntime runtime;

	private final Map<InetSocketAddress, Member> byAddress = new HashMap<>();

	final List<Member> members = new ArrayList<>();

	DirectMembers(int count) {
		try {
			this.runtime = this.simulation.transportFactory()
				.bind(TransportOptions.of(this.simulation.nextAddress(), Duration.ofSeconds(1)))
				.runtime();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		for (int i = 0; i < count; i++) {
			Member member = new Member("m" + i, this.simulation.nextAddress());
			this.members.add(member);
			this.byAddress.put(member.address, member);
		}
		for (Member member : this.members) {
			this.members.forEach((other) -> member.know(other, false));
		}
		run(Duration.ofSeconds(3));
	}

	void run(Duration duration) {
		this.simulation.runFor(duration);
	}

	/** Runs something on the event loop. */
	void execute(Runnable task) {
		this.runtime.execute(task);
		run(Duration.ZERO);
	}

	/** The members that have not got exactly some messages. */
	List<String> without(String... messages) {
		return this.members.stream()
			.filter((member) -> !member.delivered.equals(List.of(messages)))
			.map((member) -> member.name)
			.toList();
	}

	/** One member. */
	final class Member implements DirectNetwork {

		final String name;

		final InetSocketAddress address;

		final DirectBroadcast directBroadcast;

		final List<String> delivered = new ArrayList<>();

		int packets;

		boolean crashed;

		Member(String name, InetSocketAddress address) {
			this.name = name;
			this.address = address;
			this.directBroadcast = new DirectBroadcast(name, DirectMembers.this.runtime, this,
					new MemoryBudget(10_000_000));
		}

		/** Adds another member, which is new unless it is suspected. */
		void know(Member other, boolean suspect) {
			long now = DirectMembers.this.runtime.nanoTime();
			long since = suspect ? now - Duration.ofHours(1).toNanos() : now;
			this.directBroadcast.add(new TestReceiver(other.name, other.address, suspect, since));
		}

		void publish(String message) {
			this.delivered.add(message);
			execute(() -> this.directBroadcast.send(message.getBytes(StandardCharsets.UTF_8), null));
		}

		/**
		 * Tells another member which messages there are, as gossip does with any packet.
		 */
		void digestTo(Member other) {
			execute(() -> {
				byte[] digest = this.directBroadcast.digest(maxMessageBytes());
				if (digest != null) {
					other.receive(this.address, digest);
				}
			});
		}

		void receive(InetSocketAddress from, byte[] message) {
			if (this.crashed) {
				return;
			}
			try {
				this.directBroadcast.receive(from, message, true);
			}
			catch (WireException ex) {
				throw new AssertionError(ex);
			}
		}

		@Override
		public int maxMessageBytes() {
			return 1400;
		}

		@Override
		public void send(Collection<InetSocketAddress> to, byte[] message) {
			this.packets += to.size();
			Consumer<InetSocketAddress> receiver = (address) -> DirectMembers.this.byAddress.get(address)
				.receive(this.address, message);
			List.copyOf(to)
				.forEach((address) -> DirectMembers.this.runtime.schedule(HOP.toNanos(),
						() -> receiver.accept(address)));
		}

		@Override
		public void deliver(InetSocketAddress from, byte[] message) {
			this.delivered.add(new String(message, StandardCharsets.UTF_8));
		}

		@Override
		public void lost(long count) {
			throw new AssertionError(count + " messages are lost");
		}

	}

}
