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
 * not from before the receiver's run. {@link RemoteEventChecker} checks that none is
 * missing.
 */
final class Ledger implements Checker {

	/** The name of the ledger's user events and queries. */
	static final String NAME = "ledger";

	private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

	private final CampaignCluster cluster;

	private final List<SentMessage> sent = new ArrayList<>();

	private final Map<Integer, SentMessage> byId = new HashMap<>();

	private final Map<Order, SentMessage> latest = new HashMap<>();

	private final Map<Account, Long> reported = new HashMap<>();

	private int oneByteMessages;

	private long lastDelivery;

	Ledger(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Sends a message.
	 * @param done called when the sender's back pressure admits the next one
	 * @return the message; {@code null} if a remote event has to wait for room
	 */
	@Nullable SentMessage send(MemberRun sender, MessageKind kind, int size, Runnable done) {
		int number = this.sent.size();
		boolean oneByte = size == 1 && this.oneByteMessages < SentMessage.ONE_BYTE_IDS;
		int id = oneByte ? this.oneByteMessages++ : SentMessage.ONE_BYTE_IDS + number;
		SentMessage message = new SentMessage(id, number, kind, sender, size, QUERY_TIMEOUT, this.cluster);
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

	@Nullable SentMessage send(MemberRun sender, MessageKind kind, int size) {
		return send(sender, kind, size, () -> {
		});
	}

	@Override
	public void told(MemberRun at, SerfEvent event) {
		if (event instanceof SerfEvent.User user && user.name().equals(NAME)) {
			SentMessage message = delivered(at, MessageKind.EVENT, user.payload());
			if (message != null) {
				message.lamportTime = Math.max(message.lamportTime, user.time());
			}
		}
		else if (event instanceof SerfEvent.Query asked && asked.query().name().equals(NAME)) {
			delivered(at, MessageKind.QUERY, asked.query().payload());
		}
	}

	@Nullable SentMessage delivered(MemberRun at, MessageKind kind, byte[] payload) {
		SentMessage message = this.byId.get(SentMessage.idOf(payload));
		if (message == null || message.kind != kind || !Arrays.equals(payload, message.payload())) {
			violated(at + " receives a " + kind + " of " + payload.length + " bytes that nobody has sent");
			return null;
		}
		this.lastDelivery = this.cluster.now();
		if (message.received.putIfAbsent(at, this.cluster.now()) != null) {
			violated(at + " receives " + message + " twice");
		}
		if (kind == MessageKind.REMOTE_EVENT) {
			checkOrder(at, message);
			checkRun(at, message);
		}
		return message;
	}

	private void checkOrder(MemberRun at, SentMessage message) {
		if (!message.audience.contains(at)) {
			return;
		}
		SentMessage before = this.latest.put(new Order(message.sender, at), message);
		if (before != null && before.number > message.number) {
			violated(at + " receives " + message + " after " + before);
		}
	}

	private void checkRun(MemberRun at, SentMessage message) {
		if (message.received.values().stream().anyMatch((time) -> time < at.started)) {
			violated(at + " receives " + message + ", which was delivered before its run");
		}
	}

	void violated(String what) {
		if (!this.cluster.isForged()) {
			this.cluster.broken(what);
		}
	}

	void lost(Account account, long count) {
		this.cluster.log(account.receiver().node.name, "has lost " + count + " of " + account);
		this.reported.merge(account, count, Long::sum);
	}

	/** Returns the number of messages that were reported as lost. */
	long reported(Account account) {
		return this.reported.getOrDefault(account, 0L);
	}

	List<SentMessage> sent() {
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
	record Account(String sender, MemberRun receiver) {

		@Override
		public String toString() {
			return "the remote events from " + this.sender + " to " + this.receiver;
		}

	}

	private record Order(MemberRun sender, MemberRun receiver) {
	}

}
