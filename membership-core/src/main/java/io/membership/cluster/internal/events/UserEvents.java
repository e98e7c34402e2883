package io.membership.cluster.internal.events;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.ClusterEvent;
import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.EventsConfig;
import io.membership.cluster.TraceParent;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.runtime.MemoryBudget;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;
import io.membership.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/**
 * Handles user events: relays them, and delivers each once as long as it is not older
 * than the buffer. Confined to the event loop.
 */
public final class UserEvents {

	/** Identifies an event among those of the same time: name and payload. */
	private record Key(String name, ByteBuffer payload) {

	}

	private final ClusterContext context;

	private final Clocks clocks;

	private final Broadcasts broadcasts;

	private final EventOrder order;

	private final LamportBuffer<Key, SerfMessage.Event> buffer;

	/** Whether this member has been in a cluster, in this run or before it. */
	private boolean joined;

	/** Whether this member has exchanged its state in this run. */
	private boolean settled;

	public UserEvents(ClusterContext context, Clocks clocks, Broadcasts broadcasts, EventOrder order) {
		this.context = context;
		this.clocks = clocks;
		this.broadcasts = broadcasts;
		this.order = order;
		// a restarted member has already seen the earlier events
		this.order.startAt(clocks.event().time());
		this.buffer = new LamportBuffer<>(clocks.event(), context.config().events().buffer(),
				(event) -> 2 * event.name().length() + WireBytes.orEmpty(event.payload()).length,
				context.memory().share(MemoryBudget.Use.EVENTS));
	}

	/**
	 * Gives an event of this member its time, and delivers it to this member.
	 * @return its bytes for the others
	 * @throws IllegalArgumentException if it is too large
	 */
	byte[] release(EventContent content) {
		SerfMessage.UserEvent event = next(content);
		byte[] encoded = encode(event);
		this.clocks.event().increment();
		deliver(event);
		this.clocks.show(this.context.metrics());
		return encoded;
	}

	/**
	 * Delivers an event of this member to this member only. The others get it with
	 * {@link #renew}, once there are any.
	 * @throws IllegalArgumentException if it is too large
	 */
	void deliverHere(EventContent content) {
		SerfMessage.UserEvent event = next(content);
		encode(event);
		this.clocks.event().increment();
		arrived(event, content.payload());
		this.clocks.show(this.context.metrics());
	}

	private SerfMessage.UserEvent next(EventContent content) {
		String span = content.traceParent();
		return new SerfMessage.UserEvent(this.clocks.event().time(), content.name(), content.payload(),
				content.coalesce(), (span != null) ? span : "");
	}

	/** Encodes an event, without its span if the two are too large together. */
	private byte[] encoded(SerfMessage.UserEvent event) {
		byte[] encoded = SerfCodec.encode(event);
		boolean fits = encoded.length <= this.context.config().events().sizeLimit()
				&& this.broadcasts.events().fits(encoded);
		return fits ? encoded : SerfCodec
			.encode(new SerfMessage.UserEvent(event.ltime(), event.name(), event.payload(), event.coalesce()));
	}

	private byte[] encode(SerfMessage.UserEvent event) {
		byte[] encoded = encoded(event);
		int limit = this.context.config().events().sizeLimit();
		if (encoded.length > limit) {
			throw new IllegalArgumentException(
					"encoded user event exceeds configured limit of " + limit + " bytes after encoding");
		}
		this.broadcasts.events().requireRoom(encoded, this.context.config().memberlist().gossip().udpBufferSize());
		return encoded;
	}

	/**
	 * Gives an event of this member a new time, without delivering it to this member
	 * again.
	 * @return its bytes for the others
	 */
	byte[] renew(EventContent content) {
		SerfMessage.UserEvent event = next(content);
		this.clocks.event().increment();
		if (remember(event, content.payload())) {
			this.order.deliveredBefore(event.ltime());
		}
		return encoded(event);
	}

	/**
	 * Rejects an event that is too large before it is encoded, so that the caller is
	 * notified immediately.
	 */
	public static void checkSize(ClusterConfig config, String name, byte[] payload) {
		int limit = config.events().sizeLimit();
		if (name.getBytes(StandardCharsets.UTF_8).length + payload.length > limit) {
			throw new IllegalArgumentException(
					"user event exceeds configured limit of " + limit + " bytes before encoding");
		}
	}

	/**
	 * Handles a received event.
	 * @param message its bytes, which are relayed unchanged if it is new
	 */
	public void receive(SerfMessage.UserEvent event, byte[] message) {
		if (deliver(event)) {
			this.broadcasts.events().queue(message, null);
		}
	}

	/**
	 * Delivers an event unless it is old or was delivered before.
	 * @return whether it is new
	 */
	private boolean deliver(SerfMessage.UserEvent event) {
		byte[] payload = WireBytes.orEmpty(event.payload());
		if (event.name().length() + payload.length > EventsConfig.SANE_SIZE_LIMIT) {
			// no member can be configured to send that much, and the buffer would retain
			// it for a long time
			return false;
		}
		if (!remember(event, payload)) {
			return false;
		}
		arrived(event, payload);
		return true;
	}

	private void arrived(SerfMessage.UserEvent event, byte[] payload) {
		this.context.metrics().increment(ClusterMetrics.Counter.USER_EVENTS);
		if (this.joined || this.settled) {
			this.order.tooOldBefore(this.buffer.floor());
		}
		else {
			// the event has overtaken the state of the seed; earlier ones are not lost
			this.order.startAt(this.buffer.floor());
		}
		this.order.arrived(new ClusterEvent.User(event.ltime(), event.name(), payload, event.coalesce(),
				TraceParent.orNull(event.traceParent())));
	}

	/** Returns whether an event is new. */
	private boolean remember(SerfMessage.UserEvent event, byte[] payload) {
		return this.buffer.offer(event.ltime(), new Key(event.name(), ByteBuffer.wrap(payload)),
				new SerfMessage.Event(event.name(), event.payload())) == LamportBuffer.Verdict.NEW;
	}

	/** Returns the events for a push/pull: always the whole buffer, as Serf expects. */
	public List<SerfMessage.@Nullable EventSlot> slots() {
		List<SerfMessage.@Nullable EventSlot> slots = new ArrayList<>(this.context.config().events().buffer());
		for (LamportBuffer.Slot<SerfMessage.Event> slot : this.buffer.slots()) {
			slots.add(new SerfMessage.EventSlot(slot.time(), slot.entries()));
		}
		while (slots.size() < this.context.config().events().buffer()) {
			slots.add(null);
		}
		return slots;
	}

	/** Marks all events before a time as old, as recorded by a snapshot. */
	public void ignoreBefore(long time) {
		this.buffer.ignoreBefore(time);
		this.order.startAt(time);
		this.joined = Long.compareUnsigned(time, 1) > 0;
	}

	/**
	 * Applies the events of a push/pull. Events that are new to a settled member probably
	 * come from the other side of a partition and are new to its peers too, so a small
	 * number of them is gossiped. A member that has just started is only catching up.
	 * @param join whether the push/pull is part of a join; a peer's periodic push/pull
	 * may arrive first
	 * @param ignoreOld whether this member is joining and ignores earlier events
	 */
	public void merge(SerfMessage.PushPull remote, boolean join, boolean ignoreOld) {
		boolean first = !this.joined;
		boolean ignore = ignoreOld && (join || first);
		long start = ignore ? remote.eventLtime() : earliest(remote);
		// a later time is one that the clock has refused
		if ((ignore || first) && Long.compareUnsigned(start, this.clocks.event().time()) <= 0) {
			this.order.startAt(start);
			if (ignore) {
				this.buffer.ignoreBefore(start);
			}
		}
		this.joined |= join;
		this.order.tooOldBefore(this.buffer.floor());
		List<byte[]> missed = new ArrayList<>();
		for (SerfMessage.EventSlot slot : remote.events()) {
			if (slot != null) {
				for (SerfMessage.Event event : slot.events()) {
					SerfMessage.UserEvent one = new SerfMessage.UserEvent(slot.ltime(), event.name(), event.payload(),
							false);
					if (deliver(one)) {
						missed.add(SerfCodec.encode(one));
					}
				}
			}
		}
		if (this.settled) {
			this.broadcasts.events().queueFew(missed);
		}
		this.settled = true;
	}

	private static long earliest(SerfMessage.PushPull remote) {
		return remote.events()
			.stream()
			.filter(Objects::nonNull)
			.map(SerfMessage.EventSlot::ltime)
			.min(Long::compareUnsigned)
			.orElse(remote.eventLtime());
	}

}
