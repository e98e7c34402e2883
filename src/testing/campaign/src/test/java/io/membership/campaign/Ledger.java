package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.cluster.SerfEvent;
import org.jspecify.annotations.Nullable;

/**
 * Records every message that is sent, delivered or reported as lost, and checks each
 * delivery: intact and at most once in a run, and for a remote event also in order and
 * not from before the receiver's run. {@link Balance} checks that none is missing.
 */
final class Ledger implements Checker {

	/** The name of the ledger's user events and queries. */
	static final String NAME = "ledger";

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
	public void told(Life at, SerfEvent event) {
		if (event instanceof SerfEvent.User user && user.name().equals(NAME)) {
			Sent message = delivered(at, Way.EVENT, user.payload());
			if (message != null) {
				message.lamportTime = Math.max(message.lamportTime, user.time());
			}
		}
		else if (event instanceof SerfEvent.Query asked && asked.query().name().equals(NAME)) {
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
		if (way == Way.REMOTE_EVENT) {
			checkOrder(at, message);
			checkRun(at, message);
		}
		return message;
	}

	private void checkOrder(Life at, Sent message) {
		if (!message.audience.contains(at)) {
			return;
		}
		Sent before = this.latest.put(new Order(message.sender, at), message);
		if (before != null && before.number > message.number) {
			violated(at + " receives " + message + " after " + before);
		}
	}

	private void checkRun(Life at, Sent message) {
		if (message.received.values().stream().anyMatch((time) -> time < at.started)) {
			violated(at + " receives " + message + ", which was delivered before its run");
		}
	}

	void violated(String what) {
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
	 * The remote events whose losses are reported together.
	 *
	 * @param sender the name of the sender, in any run
	 * @param receiver the receiver
	 */
	record Account(String sender, Life receiver) {

		@Override
		public String toString() {
			return "the remote events from " + this.sender + " to " + this.receiver;
		}

	}

	private record Order(Life sender, Life receiver) {
	}

}
