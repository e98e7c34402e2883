package io.membership.gossip.internal.send;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.gossip.Broadcast;
import io.membership.gossip.Memberlist;
import io.membership.gossip.TransmitLimitedQueue;
import io.membership.gossip.internal.direct.DirectBroadcast;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.runtime.Guarded;
import io.membership.runtime.RateLimit;
import io.membership.wire.Sha256;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the broadcasts of an application that uses the plain memberlist protocol.
 * <p>
 * In memberlist the application relays each message, so a member cannot distinguish a new
 * message from a relayed one. The application therefore originates a message with
 * {@link Memberlist#broadcastDirect} and relays with {@link Memberlist#broadcast}. A
 * relay is skipped if all members received the message by direct broadcast. Confined to
 * the event loop unless stated otherwise.
 */
public final class UserBroadcasts {

	private static final Logger logger = LoggerFactory.getLogger(UserBroadcasts.class);

	/**
	 * How long after receiving a message a broadcast of the same bytes counts as a relay.
	 */
	private static final Duration RELAY_TIME = Duration.ofSeconds(5);

	private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

	/** Maximum number of remembered messages. Relays of older ones are gossiped. */
	private static final int MAX_ARRIVALS = 4096;

	private final NodeContext context;

	private final BroadcastQueues queues;

	private final BroadcastRouter router;

	private final DirectBroadcast directBroadcast;

	private final Executor callbacks;

	/** Gossips messages to the members that direct broadcast does not reach. */
	private final TransmitLimitedQueue toTheRest;

	/** Arrival times of the messages that all members receive, by hash. */
	private final Guarded<Map<ByteBuffer, Long>> arrivals = new Guarded<>(new RecentMap<>(MAX_ARRIVALS));

	private final RateLimit warnings = new RateLimit(Duration.ofMinutes(1));

	private boolean sweeping;

	public UserBroadcasts(NodeContext context, BroadcastQueues queues, BroadcastRouter router,
			DirectBroadcast directBroadcast, Executor callbacks) {
		this.context = context;
		this.queues = queues;
		this.router = router;
		this.directBroadcast = directBroadcast;
		this.callbacks = callbacks;
		this.toTheRest = queues.newUserQueue((member) -> member.status().isPresent() && !router.reaches(member.name()));
	}

	/**
	 * Queues a broadcast for gossip, unless it relays a message that all members have.
	 * Called on an application thread; {@link BroadcastQueues#queued} must follow on the
	 * event loop.
	 */
	public void gossip(byte[] encoded, Broadcast broadcast) {
		ByteBuffer hash = ByteBuffer.wrap(Sha256.of(encoded));
		if (this.arrivals.with((arrived) -> arrived.remove(hash) != null)) {
			invalidate(broadcast);
			finish(QueuedBroadcast.of(encoded, broadcast).finished);
		}
		else {
			this.toTheRest.invalidate(broadcast);
			this.queues.user().queue(encoded, broadcast);
		}
	}

	/**
	 * Drops the queued broadcasts that a new one invalidates. Called on an application
	 * thread.
	 */
	public void invalidate(Broadcast broadcast) {
		this.toTheRest.invalidate(broadcast);
		this.queues.user().invalidate(broadcast);
	}

	/**
	 * Sends a broadcast directly to the members that support it, and gossips it to the
	 * rest.
	 */
	public void broadcastDirect(QueuedBroadcast broadcast) {
		boolean direct = this.router.reachesAny();
		boolean rest = this.router.missesAny();
		Runnable finished = (direct && rest) ? onSecondCall(broadcast.finished) : broadcast.finished;
		if (direct && !this.directBroadcast.send(broadcast.message, () -> finish(finished))) {
			gossipInstead(broadcast);
		}
		else if (rest) {
			this.toTheRest.add(new QueuedBroadcast(broadcast.message, broadcast.name, broadcast.custom, finished));
			sweepLater();
		}
		else if (!direct) {
			finish(finished);
		}
		this.queues.queued();
	}

	private static @Nullable Runnable onSecondCall(@Nullable Runnable callback) {
		if (callback == null) {
			return null;
		}
		AtomicBoolean called = new AtomicBoolean();
		return () -> {
			if (called.getAndSet(true)) {
				callback.run();
			}
		};
	}

	/** Queues it without its name, so it cannot replace a later broadcast. */
	private void gossipInstead(QueuedBroadcast broadcast) {
		this.queues.user().queue(broadcast.message, null, broadcast.finished);
		if (this.warnings.tryAcquire(this.context.now())) {
			logger.atWarn()
				.log("Too many direct broadcasts are pending; new ones fall back to gossip and reach all members only if "
						+ "receivers relay them. Send more slowly, or wait for Broadcast.finished()");
		}
	}

	/**
	 * Records a user message received by direct broadcast, before it is delivered.
	 */
	public void arrived(byte[] encoded) {
		if (this.router.reachesAll()) {
			ByteBuffer hash = ByteBuffer.wrap(Sha256.of(encoded));
			long now = this.context.now();
			this.arrivals.with((arrived) -> arrived.put(hash, now) != null);
			sweepLater();
		}
	}

	private void finish(@Nullable Runnable callback) {
		if (callback != null) {
			this.callbacks.execute(callback);
		}
	}

	private void sweepLater() {
		if (!this.sweeping) {
			this.sweeping = true;
			this.context.pauses().after(SWEEP_INTERVAL.toNanos(), this::sweep);
		}
	}

	/** Expires old arrivals and cancels gossip for members that are gone. */
	private void sweep() {
		this.sweeping = false;
		if (this.toTheRest.size() > 0 && !this.router.missesAny()) {
			this.toTheRest.clear();
			this.queues.queued();
		}
		long now = this.context.now();
		boolean remembers = this.arrivals.with((arrived) -> {
			arrived.values().removeIf((time) -> now - time >= RELAY_TIME.toNanos());
			return !arrived.isEmpty();
		});
		if (remembers || this.toTheRest.size() > 0) {
			sweepLater();
		}
	}

}
