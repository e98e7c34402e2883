package io.membership.cluster.internal.events;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.TraceParent;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.EventDispatcher;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.cluster.internal.config.DefaultEventsConfig;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.MessageTooLargeException;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stamps, deduplicates, relays and delivers user events. An event is delivered once if it
 * is not older than the Lamport buffer, nor clearly older than this member. Lamport times
 * cannot distinguish history from what a member missed in a partition, so a push/pull
 * carries the age of each event. Confined to the event loop.
 */
public final class UserEvents {

	private static final Logger logger = LoggerFactory.getLogger(UserEvents.class);

	/**
	 * The age up to which an event is not history. A member delivers events that were
	 * published up to this long before it started, unless an earlier run may have handled
	 * them, so a member without peers keeps its events for as long.
	 */
	static final Duration RECENT_EVENT_AGE = Duration.ofSeconds(10);

	/** Limits a received age, so that arithmetic in nanoseconds cannot overflow. */
	private static final long MAX_AGE_MILLIS = Duration.ofDays(3650).toMillis();

	private static final long ID_BOUND = 1L << 32;

	private record BufferedEvent(String name, byte @Nullable [] payload, long sentAtNanos, AtomicLong id) {

		SerfMessage.Event toWire(long now) {
			return new SerfMessage.Event(this.name, this.payload, TimeUnit.NANOSECONDS.toMillis(now - this.sentAtNanos),
					this.id.get());
		}

	}

	/**
	 * Identifies an event among those of the same time.
	 *
	 * @param id 0 for the first event with this name and payload, whatever its ID
	 */
	private record Key(String name, ByteBuffer payload, long id) {

	}

	private final ClusterContext context;

	private final Clocks clocks;

	private final Broadcasts broadcasts;

	private final EventDispatcher dispatcher;

	private final BooleanSupplier hasOtherMembers;

	/** Done when this member no longer searches for its cluster. */
	private final CompletableFuture<?> arrival;

	/** The times from {@link #gapCheckStartLtime} on for which an event has arrived. */
	private final NavigableSet<Long> receivedLamportTimes = new TreeSet<>(Long::compareUnsigned);

	/** The first time that has not been checked for a missing event. */
	private long gapCheckStartLtime;

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(1));

	private final LamportBuffer<Key, BufferedEvent> buffer;

	private final long startedAtNanos;

	/** While positive, events are delivered regardless of their age. */
	private int replayRequests;

	/** Whether this member has been in a cluster, in this run or before it. */
	private boolean hasEverJoined;

	/** Whether this member has exchanged its state in this run. */
	private boolean stateExchanged;

	/**
	 * Whether a peer's state has listed this member. In the first state, that reveals a
	 * restart.
	 */
	private boolean knownToPeers;

	public UserEvents(ClusterContext context, Clocks clocks, Broadcasts broadcasts, EventDispatcher dispatcher,
			BooleanSupplier hasOtherMembers, CompletableFuture<?> arrival) {
		this.arrival = arrival;
		this.hasOtherMembers = hasOtherMembers;
		this.context = context;
		this.clocks = clocks;
		this.broadcasts = broadcasts;
		this.dispatcher = dispatcher;
		this.startedAtNanos = context.now();
		// After a restart, the clock continues from the previous run. Earlier Lamport
		// times must not be counted as missed events.
		this.gapCheckStartLtime = clocks.event().time();
		this.buffer = new LamportBuffer<>(clocks.event(), context.config().events().buffer(),
				(event) -> 2 * event.name().length() + WireBytes.orEmpty(event.payload()).length,
				context.memory().share(MemoryBudget.Use.EVENTS));
	}

	/**
	 * Gives an event of this member its time, and sends it to the others.
	 * @param includeSelf whether to deliver it to this member, too
	 * @param finished called when it has been sent and gossiped
	 * @throws IllegalArgumentException if it is too large
	 */
	void send(EventContent content, boolean includeSelf, Runnable finished) {
		SerfMessage.UserEvent plain = createMessage(content);
		SerfMessage.UserEvent fitting = dropTraceUnlessFits(plain);
		byte[] encoded = includeSelf ? encodeAndCheckSize(fitting) : SerfCodec.encode(fitting);
		// The ID does not count toward the size limit, which no receiver checks.
		SerfMessage.UserEvent event = fitting.withId(this.context.runtime().random().nextLong(1, ID_BOUND));
		byte[] identified = SerfCodec.encode(event);
		this.broadcasts.events()
			.originate(this.broadcasts.events().fitsInPacket(identified) ? identified : encoded, finished,
					newNoPeerTimeout());
		this.clocks.event().increment();
		recordIfNew(event);
		if (includeSelf) {
			dispatchEvent(plain);
		}
	}

	/**
	 * Delivers an event of this member to this member only. The others get it with
	 * {@link #send}, once there are any.
	 * @throws IllegalArgumentException if it is too large
	 */
	void deliverLocally(EventContent content) {
		SerfMessage.UserEvent event = createMessage(content);
		encodeAndCheckSize(event);
		this.clocks.event().increment();
		this.receivedLamportTimes.add(event.ltime());
		reportMissedEvents();
		dispatchEvent(event);
	}

	/** Returns whether the broadcast queue is so full that new events should wait. */
	boolean isBacklogged() {
		return this.broadcasts.events().isBacklogged();
	}

	/**
	 * Returns the expiry check for an event that is queued for gossip now. The event
	 * expires if this member has no peers when it {@link #isHistory is history}. Without
	 * this expiry, it would stay queued and reach a member that joins much later as a new
	 * event.
	 */
	private BooleanSupplier newNoPeerTimeout() {
		long queued = this.context.now();
		return () -> isHistory(queued) && !this.hasOtherMembers.getAsBoolean();
	}

	/**
	 * Returns whether an event is too old for a member that joins now. While this member
	 * searches for its cluster, none is, because the others may have been running all
	 * along.
	 */
	boolean isHistory(long publishedAtNanos) {
		return this.arrival.isDone() && this.context.now() - publishedAtNanos >= RECENT_EVENT_AGE.toNanos();
	}

	private SerfMessage.UserEvent createMessage(EventContent content) {
		String span = content.traceParent();
		return new SerfMessage.UserEvent(this.clocks.event().time(), content.name(), content.payload(),
				content.coalesce(), (span != null) ? span : "", 0);
	}

	/** Omits the trace context of an event if it would not fit otherwise. */
	private SerfMessage.UserEvent dropTraceUnlessFits(SerfMessage.UserEvent event) {
		byte[] encoded = SerfCodec.encode(event);
		boolean fits = encoded.length <= this.context.config().events().sizeLimit()
				&& this.broadcasts.events().fitsInPacket(encoded);
		return fits ? event : new SerfMessage.UserEvent(event.ltime(), event.name(), event.payload(), event.coalesce());
	}

	private byte[] encodeAndCheckSize(SerfMessage.UserEvent event) {
		byte[] encoded = SerfCodec.encode(dropTraceUnlessFits(event));
		int limit = this.context.config().events().sizeLimit();
		if (encoded.length > limit) {
			throw new MessageTooLargeException(
					"encoded user event exceeds configured limit of " + limit + " bytes after encoding",
					sizeLimitAdvice(event.name(), encoded.length));
		}
		this.broadcasts.events()
			.requireFitsInPacket(encoded, this.context.config().memberlist().gossip().udpBufferSize());
		return encoded;
	}

	/**
	 * Rejects an event that is too large, so that the caller is notified immediately. Any
	 * thread.
	 */
	public void checkSize(EventContent content) {
		int limit = this.context.config().events().sizeLimit();
		int size = content.name().getBytes(StandardCharsets.UTF_8).length + content.payload().length;
		if (size > limit) {
			throw new MessageTooLargeException(
					"user event exceeds configured limit of " + limit + " bytes before encoding",
					sizeLimitAdvice(content.name(), size));
		}
		encodeAndCheckSize(createMessage(content));
	}

	private static String sizeLimitAdvice(String name, int size) {
		return "'" + SafeText.of(name) + "' has " + size
				+ " bytes. Send less, use a remote event, or raise membership.events.size-limit";
	}

	/**
	 * Handles a received event.
	 * @param message its bytes, which are relayed unchanged if it is new
	 */
	public void receive(SerfMessage.UserEvent event, byte[] message) {
		if (!dropIfOversized(event) && recordIfNew(event)) {
			dispatchEvent(event);
			this.broadcasts.events().relay(message, newNoPeerTimeout());
		}
	}

	/**
	 * Drops an event that exceeds the highest configurable size limit. No legitimate
	 * member sends one, and it would occupy the buffer for a long time.
	 */
	private boolean dropIfOversized(SerfMessage.UserEvent event) {
		boolean oversized = event.name().length()
				+ WireBytes.orEmpty(event.payload()).length > DefaultEventsConfig.MAX_SIZE_LIMIT_BYTES;
		if (oversized) {
			this.context.dropCounter().accept(GossipDrop.SERF_MESSAGE_INVALID);
		}
		return oversized;
	}

	/**
	 * Delivers even the events from before this member's start, until a matching
	 * {@link #endReplay()}. Replays can overlap.
	 */
	public void beginReplay() {
		this.replayRequests++;
	}

	public void endReplay() {
		this.replayRequests--;
	}

	private long sentAtNanos(SerfMessage.UserEvent event) {
		long age = (Long.compareUnsigned(event.ageMillis(), MAX_AGE_MILLIS) < 0) ? event.ageMillis() : MAX_AGE_MILLIS;
		return this.context.now() - TimeUnit.MILLISECONDS.toNanos(age);
	}

	private void dispatchEvent(SerfMessage.UserEvent event) {
		long margin = this.knownToPeers ? 0 : RECENT_EVENT_AGE.toNanos();
		if (this.replayRequests == 0 && this.startedAtNanos - sentAtNanos(event) > margin) {
			// The event predates this member, so it is not delivered. It stays in the
			// buffer because a Serf agent may offer it again without an age, and it would
			// then be delivered as a new event.
			this.dispatcher.snapshot().recordSkippedEvent(event.ltime());
			return;
		}
		this.dispatcher.dispatch(new SerfEvent.User(event.ltime(), event.name(), WireBytes.orEmpty(event.payload()),
				event.coalesce(), TraceParent.validOrNull(event.traceParent())));
	}

	/** Adds an event to the Lamport buffer, and returns whether it is new there. */
	private boolean recordIfNew(SerfMessage.UserEvent event) {
		boolean unseen = this.buffer.offer(event.ltime(), identify(event), new BufferedEvent(event.name(),
				event.payload(), sentAtNanos(event), new AtomicLong(event.id()))) == LamportBuffer.Verdict.NEW;
		if (unseen) {
			this.receivedLamportTimes.add(event.ltime());
		}
		reportMissedEvents();
		return unseen;
	}

	/**
	 * Returns the key of an event. A Serf agent drops the ID in a push/pull, so a copy
	 * without one may be any equal event, and must not count as another. If such a copy
	 * came first, it adopts the next ID that arrives.
	 */
	private Key identify(SerfMessage.UserEvent event) {
		Key key = new Key(event.name(), ByteBuffer.wrap(WireBytes.orEmpty(event.payload())), 0);
		BufferedEvent first = this.buffer.find(event.ltime(), key);
		boolean isFirst = first == null || first.id().compareAndSet(0, event.id()) || first.id().get() == event.id();
		return isFirst ? key : new Key(key.name(), key.payload(), event.id());
	}

	/**
	 * Counts the Lamport times that have become too old for the buffer without an event
	 * having arrived. Such a gap usually means a lost event, but it can also be a time
	 * that a peer used for {@link #deliverLocally} while it was alone.
	 */
	private void reportMissedEvents() {
		long missing = takeMissedCountBefore(this.buffer.oldestAcceptedTime());
		if (missing > 0 && (this.hasEverJoined || this.stateExchanged)) {
			this.context.metrics().add(ClusterMetrics.Counter.EVENTS_TOO_OLD, missing);
			long total = this.context.metrics().count(ClusterMetrics.Counter.EVENTS_TOO_OLD);
			if (this.warningRateLimit.tryAcquire(this.context.now())) {
				logger.warn(
						"User events did not reach this member before they were too old: {} so far. This member was cut off, or others publish faster than the cluster gossips. Raise membership.events.buffer to keep more events",
						total);
			}
		}
	}

	/**
	 * Returns how many unchecked Lamport times before the given one had no event, and
	 * marks them as checked so that they are not counted again.
	 */
	private long takeMissedCountBefore(long time) {
		long missing = (Long.compareUnsigned(time, this.gapCheckStartLtime) > 0) ? time - this.gapCheckStartLtime : 0;
		for (; !this.receivedLamportTimes.isEmpty()
				&& Long.compareUnsigned(this.receivedLamportTimes.first(), time) < 0; this.receivedLamportTimes
					.pollFirst()) {
			missing -= (Long.compareUnsigned(this.receivedLamportTimes.first(), this.gapCheckStartLtime) >= 0) ? 1 : 0;
		}
		this.gapCheckStartLtime = (Long.compareUnsigned(time, this.gapCheckStartLtime) > 0) ? time
				: this.gapCheckStartLtime;
		return missing;
	}

	/**
	 * Returns all buffered events for a push/pull. The list is padded to the buffer size
	 * to match what Serf sends, although receivers skip the empty slots.
	 */
	public List<SerfMessage.@Nullable EventSlot> slotsForPushPull() {
		List<SerfMessage.@Nullable EventSlot> slots = new ArrayList<>(this.context.config().events().buffer());
		long now = this.context.now();
		for (LamportBuffer.Slot<BufferedEvent> slot : this.buffer.slots()) {
			slots.add(new SerfMessage.EventSlot(slot.time(),
					slot.entries().stream().map((event) -> event.toWire(now)).toList()));
		}
		while (slots.size() < this.context.config().events().buffer()) {
			slots.add(null);
		}
		return slots;
	}

	/** Marks all events before a time as old, because they belong to an earlier run. */
	public void ignoreBefore(long time) {
		this.buffer.ignoreBefore(time);
		takeMissedCountBefore(time);
		// The clock starts at 1, so a later time means that an earlier run saw events.
		this.hasEverJoined = Long.compareUnsigned(time, 1) > 0;
	}

	/**
	 * Applies the events of a push/pull. Events that are new to a settled member probably
	 * come from the other side of a partition and are new to its peers too, so they are
	 * gossiped with their age if they all fit into one packet. Nothing is gossiped from
	 * the first state, because the member is only catching up.
	 * @param join whether the push/pull is part of a join. Before the first join,
	 * {@code ignoreOld} applies regardless, because a peer's periodic push/pull may
	 * arrive first
	 * @param ignoreOld whether this member is joining and ignores earlier events, even
	 * recent ones and those without an age
	 */
	public void merge(SerfMessage.PushPull remote, boolean join, boolean ignoreOld) {
		if (ignoreOld && (join || !this.hasEverJoined)) {
			skipEventsBefore(remote.eventLtime());
		}
		else if (!this.hasEverJoined) {
			expectEventsFrom(earliestEventTime(remote));
		}
		this.hasEverJoined |= join;
		this.knownToPeers |= remote.statusLtimes().containsKey(this.context.name());
		reportMissedEvents();
		List<byte[]> newEvents = deliverNewEvents(remote);
		if (this.stateExchanged) {
			this.broadcasts.events().relayIfAllFitInPacket(newEvents, newNoPeerTimeout());
		}
		this.stateExchanged = true;
	}

	/**
	 * Ensures that earlier events are neither delivered nor reported as missed. The
	 * cutoff is saved in the snapshot, so that they are not delivered after a crash and
	 * restart either.
	 */
	private void skipEventsBefore(long time) {
		expectEventsFrom(time);
		if (time != 0 && isPlausible(time)) {
			this.buffer.ignoreBefore(time);
			this.dispatcher.snapshot().recordSkippedEvent(time - 1);
		}
	}

	/**
	 * Excludes earlier Lamport times from the check for missed events. Otherwise, a new
	 * member would report the cluster's history as lost.
	 */
	private void expectEventsFrom(long time) {
		if (isPlausible(time)) {
			takeMissedCountBefore(time);
		}
	}

	private boolean isPlausible(long remoteTime) {
		// StateExchange has already adopted the remote clock, unless it was implausibly
		// far ahead. A time beyond the local clock is therefore not trusted: ignoring
		// everything before it would discard legitimate new events.
		return Long.compareUnsigned(remoteTime, this.clocks.event().time()) <= 0;
	}

	/**
	 * Dispatches the unseen events of a push/pull, and returns them encoded for gossip.
	 */
	private List<byte[]> deliverNewEvents(SerfMessage.PushPull remote) {
		List<byte[]> encoded = new ArrayList<>();
		for (SerfMessage.EventSlot slot : remote.events()) {
			if (slot != null) {
				for (SerfMessage.Event entry : slot.events()) {
					SerfMessage.UserEvent event = new SerfMessage.UserEvent(slot.ltime(), entry.name(), entry.payload(),
							false, "", entry.ageMillis(), entry.id());
					if (!dropIfOversized(event) && recordIfNew(event)) {
						dispatchEvent(event);
						encoded.add(SerfCodec.encode(event));
					}
				}
			}
		}
		return encoded;
	}

	private static long earliestEventTime(SerfMessage.PushPull remote) {
		return remote.events()
			.stream()
			.filter(Objects::nonNull)
			.map(SerfMessage.EventSlot::ltime)
			.min(Long::compareUnsigned)
			.orElse(remote.eventLtime());
	}

}
