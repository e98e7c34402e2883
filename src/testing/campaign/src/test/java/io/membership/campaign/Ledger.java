package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.cluster.ClusterEvent;
import org.jspecify.annotations.Nullable;

/**
 * Records every message that is sent, delivered or reported as lost, and checks each
 * delivery: intact, once, in order, not from before the receiver's run, and for a query
 * not after its deadline. {@link Balance} checks that none is missing.
 */
final class Ledger implements Checker {

	/** The name of the ledger's user events and queries. */
	static final String NAME = "ledger";

	/** The time on a healthy network, which does not count toward the age of a query. */
	private static final long TRANSIT_NANOS = 100_000_000L;

	private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

	private final Swarm swarm;

	private final List<Sent> sent = new ArrayList<>();

	private final Map<Integer, Sent> byId = new HashMap<>();

	private final Map<Order, Sent> latest = new HashMap<>();

	private final Map<Account, Long> reported = new HashMap<>();

	private int oneByteMessages;

	private long lastDelivery;

	Ledger(Swarm swarm) {
		this.swarm = swarm;
	}

	/**
	 * Sends a message.
	 * @param done called when the sender's back pressure admits the next one
	 * @return the message; {@code null} if a remote event has to wait for room
	 */
	@Nullable Sent send(Life sender, Way way, int size, Runnable done) {
		int number = this.sent.size();
		boolean oneByte = size == 1 && this.oneByteMessages < Sent.ONE_BYTE_IDS;
		int id = oneByte ? this.oneByteMessages++ : Sent.ONE_BYTE_IDS + number;
		Sent message = new Sent(id, number, way, sender, size, QUERY_TIMEOUT, this.swarm);
		CompletableFuture<?> accepted = sender.send(message);
		if (accepted == null) {
			return null;
		}
		this.sent.add(message);
		this.byId.put(id, message);
		accepted.whenComplete((ok, failure) -> {
			message.refused = failure != null;
			done.run();
		});
		return message;
	}

	@Nullable Sent send(Life sender, Way way, int size) {
		return send(sender, way, size, () -> {
		});
	}

	@Override
	public void told(Life at, ClusterEvent event) {
		if (event instanceof ClusterEvent.User user && user.name().equals(NAME)) {
			Sent message = delivered(at, Way.EVENT, user.payload());
			if (message != null) {
				message.lamportTime = Math.max(message.lamportTime, user.time());
			}
		}
		else if (event instanceof ClusterEvent.Query asked && asked.query().name().equals(NAME)) {
			delivered(at, Way.QUERY, asked.query().payload());
		}
	}

	@Nullable Sent delivered(Life at, Way way, byte[] payload) {
		Sent message = this.byId.get(Sent.idOf(payload));
		if (message == null || message.way != way || !Arrays.equals(payload, message.payload())) {
			violated(at + " receives a " + way + " of " + payload.length + " bytes that nobody has sent");
			return null;
		}
		this.lastDelivery = this.swarm.now();
		if (message.received.putIfAbsent(at, this.swarm.now()) != null) {
			violated(at + " receives " + message + " twice");
		}
		if (at != message.sender && message.isDirectTo(at)) {
			checkOrder(at, message);
			checkAge(at, message);
		}
		return message;
	}

	private void checkOrder(Life at, Sent message) {
		if (!message.audience.contains(at)) {
			return;
		}
		Sent before = this.latest.put(new Order(message.sender, at, message.way), message);
		if (before != null && before.number > message.number && !mayBeOvertaken(at, message)) {
			violated(at + " receives " + message + " after " + before);
		}
	}

	/**
	 * Push/pull delivers user events, too, and gossip does while a member needs it. They
	 * can overtake a stream that is interrupted.
	 */
	private boolean mayBeOvertaken(Life at, Sent message) {
		boolean copies = message.way == Way.EVENT || (message.way == Way.QUERY && this.swarm.scenario.isMixed());
		Disturbances disturbances = this.swarm.disturbances;
		return copies && (disturbances.cutOff(at, message.at) || disturbances.cutOff(message.sender, message.at)
				|| reported(new Account(message.sender.node.name, at, true)) > 0);
	}

	private void checkAge(Life at, Sent message) {
		// Serf replays user events, and its gossip does not carry the age of a query
		if (message.way == Way.EVENT || mayBeOvertaken(at, message)
				|| (message.way == Way.QUERY && this.swarm.scenario.isMixed() && !message.audience.contains(at))) {
			return;
		}
		if (message.received.entrySet()
			.stream()
			.anyMatch((first) -> first.getKey() != message.sender && first.getValue() < at.started)) {
			violated(at + " receives " + message + ", which was delivered before its run");
		}
		long age = this.swarm.now() - message.at;
		// a clock may be 10 % slow
		long limit = message.timeout.toNanos() * 10 / 9 + TRANSIT_NANOS;
		if (message.way == Way.QUERY && age > limit && !this.swarm.disturbances.delayedSince(message.at)) {
			violated(at + " runs " + message + " after its deadline, " + age / 1_000_000 + " ms after it was asked");
		}
	}

	private void violated(String what) {
		if (!this.swarm.isForged()) {
			this.swarm.broken(what);
		}
	}

	void lost(Account account, long count) {
		this.swarm.log(account.receiver().node.name, "has lost " + count + " of " + account);
		this.reported.merge(account, count, Long::sum);
	}

	/** Returns the number of messages that were reported as lost. */
	long reported(Account account) {
		return this.reported.getOrDefault(account, 0L);
	}

	List<Sent> sent() {
		return this.sent;
	}

	long lastDelivery() {
		return this.lastDelivery;
	}

	/**
	 * The messages whose losses are reported together.
	 *
	 * @param sender the name of the sender, in any run
	 * @param receiver the receiver
	 * @param serf whether they are user events and queries, or remote events
	 */
	record Account(String sender, Life receiver, boolean serf) {

		@Override
		public String toString() {
			return "the " + (this.serf ? "events and queries" : "remote events") + " from " + this.sender + " to "
					+ this.receiver;
		}

	}

	private record Order(Life sender, Life receiver, Way way) {
	}

}
