package io.membership.catalog.internal.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.SafeText;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogMetrics.Counter;
import io.membership.catalog.ServiceEntry;
import io.membership.channel.ChannelMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's copy of the catalog: a record for each member that publishes services.
 * <p>
 * A record holds for one life of its owner: until the owner starts again, with or without
 * a catalog (see {@link ChannelMember#channelsSince()}). Updates of an earlier life are
 * rejected, and so are those about a member that has left. Updates about a member that
 * does not take part as far as this one knows wait for a moment, as they may overtake its
 * alive message.
 * <p>
 * Only records of present members are compared with other replicas, since all replicas
 * should have those. The record of a failed member is kept in case it returns. Event-loop
 * only.
 */
public final class CatalogReplica implements ReplicatedState {

	private static final Logger logger = LoggerFactory.getLogger(CatalogReplica.class);

	/**
	 * An epoch consists of the start time and a random number, which distinguishes starts
	 * within one millisecond.
	 */
	private static final int EPOCH_SHIFT = 16;

	/**
	 * How far the clock of an owner may be ahead of this member's. The latest accepted
	 * epoch moves on with the time, faster than an owner can outbid others, so there is
	 * always a higher one for the owner of a forged update.
	 */
	private static final long MAX_AHEAD_MILLIS = Duration.ofDays(36_500).toMillis();

	/** Time in which a member that was alone learns of all the others. */
	private static final Duration MEETING = Duration.ofSeconds(1);

	/** Time in which all members usually learn of a change. */
	private static final Duration SPREADING = Duration.ofSeconds(2);

	/** Lower than the epoch of any owner. */
	private static final long NO_EPOCH = -1;

	private final String self;

	private final NodeRuntime runtime;

	private final CatalogConfig.Limits limits;

	private final Consumer<Counter> counters;

	private OwnerRecord own;

	private final OwnerRecords records;

	private final Map<String, ChannelMember> members = new HashMap<>();

	private final EarlyUpdates early;

	/** Receives the name of an owner whose services may have changed. */
	private Consumer<String> changed = (owner) -> {
	};

	/** Whether this member will verify that others know its services. */
	private boolean verifying;

	private final OwnBroadcasts broadcasts = new OwnBroadcasts();

	private @Nullable StateChannel channel;

	public CatalogReplica(String self, NodeRuntime runtime, CatalogConfig.Limits limits, MemoryBudget.Share memory,
			Consumer<Counter> counters) {
		this.self = self;
		this.runtime = runtime;
		this.limits = limits;
		this.records = new OwnerRecords(self, limits, memory, counters, runtime::nanoTime);
		this.early = new EarlyUpdates(memory);
		this.counters = counters;
		this.own = new OwnerRecord(self, NO_EPOCH);
	}

	public void whenChanged(Consumer<String> listener) {
		this.changed = listener;
	}

	/**
	 * Starts a new epoch of this member.
	 * @param before the replica of its previous run, whose records continue, if there was
	 * one
	 */
	public void begin(@Nullable CatalogReplica before) {
		// later than any earlier epoch if the clock is right; otherwise the owner notices
		// and outbids it
		long epoch = (this.runtime.wallClock().toEpochMilli() << EPOCH_SHIFT)
				| this.runtime.random().nextInt(1 << EPOCH_SHIFT);
		if (before != null) {
			this.records.takeOver(before.records);
			this.own = before.own;
			this.own.outbid(Math.max(epoch, this.own.epoch()));
		}
		else {
			this.own = new OwnerRecord(this.self, epoch);
		}
		this.records.put(this.own);
	}

	public void channel(StateChannel opened) {
		this.channel = opened;
	}

	public OwnerRecord own() {
		return this.own;
	}

	public @Nullable OwnerRecord record(String owner) {
		return this.records.get(owner);
	}

	@Nullable ChannelMember member(String name) {
		return this.members.get(name);
	}

	Collection<ChannelMember> members() {
		return this.members.values();
	}

	/** Publishes a service of this member. */
	void publish(ServiceEntry entry) {
		tellOwn(entry.service().id(), () -> this.own.put(entry, EntryCodec.encode(entry)));
	}

	/** Withdraws a service of this member. */
	void withdraw(String id) {
		tellOwn(id, () -> this.own.remove(id));
	}

	private void tellOwn(String id, Supplier<OwnerUpdate> work) {
		OwnerUpdate change = this.records.change(this.own, work);
		byte[] whole = encode(this.own.whole());
		if (isSmall(whole)) {
			tell(this.self, whole);
		}
		else {
			tell(this.self + "/" + id, encode(change));
		}
		verifyLater();
		this.changed.accept(this.self);
	}

	/**
	 * Compares with another member after a change: if this member had no connection for a
	 * moment, no member has heard of it.
	 */
	private void verifyLater() {
		if (!this.verifying) {
			this.verifying = true;
			this.runtime.schedule(SPREADING.toNanos(), () -> {
				this.verifying = false;
				if (this.channel != null) {
					this.channel.exchangeSoon();
				}
			});
		}
	}

	@Override
	public byte @Nullable [] merge(byte[] change) {
		OwnerUpdate.decode(change, this.limits, this::refused).forEach(this::merge);
		// new information was passed on, one update per owner
		return null;
	}

	private void refused(WireException problem) {
		if (problem.reason() == WireDrop.TOO_LARGE) {
			this.records.overLimit(String.valueOf(problem.getMessage()));
			return;
		}
		this.counters.accept(Counter.UPDATES_MALFORMED);
		logger.atDebug()
			.addKeyValue("reason", problem.getMessage())
			.log("Rejected a catalog update: {}", problem.getMessage());
	}

	private void merge(OwnerUpdate update) {
		if (update.epoch() > (this.runtime.wallClock().toEpochMilli() + MAX_AHEAD_MILLIS) << EPOCH_SHIFT) {
			refused(new WireException(WireDrop.MALFORMED, "epoch too far in the future"));
			return;
		}
		if (update.owner().equals(this.self)) {
			mergeOwn(update);
			return;
		}
		ChannelMember owner = this.members.get(update.owner());
		if (owner != null && (owner.hasLeft() || isOfEarlierLife(update.epoch(), owner))) {
			this.counters.accept(Counter.UPDATES_REFUSED);
			return;
		}
		if (owner == null || owner.channelsSince() == 0) {
			this.early.add(update, isSmall(encode(update)), this.runtime.nanoTime());
			return;
		}
		OwnerRecord record = this.records.merge(update, this.changed);
		if (record == null) {
			return;
		}
		this.counters.accept(Counter.UPDATES_APPLIED);
		this.changed.accept(update.owner());
		byte[] encoded = encode(update);
		if (isSmall(encoded)) {
			tell(update.isWhole() ? update.owner() : update.owner() + "/" + update.sequence(), encoded);
		}
		if (!record.isComplete() && !record.isFull()) {
			askSoon(update.owner());
		}
	}

	/** Returns whether an epoch began before the present run of its owner. */
	private static boolean isOfEarlierLife(long epoch, ChannelMember owner) {
		return epoch >>> EPOCH_SHIFT < owner.channelsSince();
	}

	/**
	 * Handles an update about this member's own services. If it differs from the local
	 * record and does not precede it, it stems from an earlier life or from a fault; this
	 * member outbids it in either case.
	 */
	private void mergeOwn(OwnerUpdate update) {
		if (!this.own.isContradictedBy(update)) {
			return;
		}
		this.counters.accept(Counter.OWN_OUTBID);
		logger.atInfo()
			.addKeyValue("member", SafeText.of(this.self))
			.log("Other members hold services from an earlier run of this member; publishing the current ones");
		this.own.outbid(update.epoch());
		byte[] whole = encode(this.own.whole());
		tell(this.self, whole);
	}

	@Override
	public byte[] snapshot() {
		List<OwnerUpdate> updates = new ArrayList<>();
		compared().forEach((record) -> updates.add(record.whole()));
		return OwnerUpdate.encode(updates);
	}

	@Override
	public byte[] digest() {
		return CatalogDigest.encode(compared());
	}

	@Override
	public byte @Nullable [] difference(byte[] remoteDigest) {
		Map<String, OwnerRecord.Version> remote;
		try {
			remote = CatalogDigest.decode(remoteDigest);
		}
		catch (WireException ex) {
			refused(ex);
			return null;
		}
		List<OwnerUpdate> updates = new ArrayList<>();
		for (OwnerRecord record : compared()) {
			OwnerUpdate unknown = record.since(remote.getOrDefault(record.owner(), OwnerRecord.Version.NONE));
			if (unknown != null) {
				updates.add(unknown);
			}
		}
		return updates.isEmpty() ? null : OwnerUpdate.encode(updates);
	}

	@Override
	public void memberChanged(ChannelMember member, boolean known) {
		String name = member.name();
		boolean wasAlone = isAlone();
		ChannelMember before = known ? this.members.put(name, member) : this.members.remove(name);
		if (wasAlone && !isAlone()) {
			this.runtime.schedule(MEETING.toNanos(), this::introduce);
		}
		if (name.equals(this.self)) {
			selfChanged(member);
		}
		else if (!known || member.hasLeft()) {
			this.records.remove(name);
		}
		else if (member.channelsSince() == 0 || hasStartedAgain(before, member)) {
			this.records.suspend(name, (before != null) ? before.channelsSince() : 0);
		}
		else {
			this.records.resume(name, member.channelsSince());
		}
		if (known && member.channelsSince() > 0 && this.early.take(name, this::merge)) {
			askSoon(name);
		}
		this.changed.accept(name);
	}

	private boolean isAlone() {
		return this.members.values()
			.stream()
			.noneMatch((other) -> other.isPresent() && other.channelsSince() > 0 && !other.name().equals(this.self));
	}

	/**
	 * Sends the services that this member has published while it was alone. The others
	 * find them by exchanges and gossip what is small, but do not pass on what is large.
	 */
	private void introduce() {
		byte[] whole = encode(this.own.whole());
		if (!isSmall(whole)) {
			tell(this.self, whole);
		}
	}

	private void selfChanged(ChannelMember member) {
		if (member.hasLeft()) {
			// the leave, which reaches all members, ends the services as well
			this.broadcasts.runAll();
		}
		else if (isOfEarlierLife(this.own.epoch(), member)) {
			// the clock was set back after the start
			this.counters.accept(Counter.OWN_OUTBID);
			this.own.outbid(member.channelsSince() << EPOCH_SHIFT);
			tell(this.self, encode(this.own.whole()));
		}
	}

	/** Returns whether the record of a member stems from an earlier life. */
	private boolean hasStartedAgain(@Nullable ChannelMember before, ChannelMember member) {
		OwnerRecord record = this.records.get(member.name());
		boolean clockSetBack = before != null && before.channelsSince() > member.channelsSince();
		return record != null && (clockSetBack || isOfEarlierLife(record.epoch(), member));
	}

	/** Returns the records of present members, by name. */
	private List<OwnerRecord> compared() {
		List<OwnerRecord> present = new ArrayList<>();
		for (OwnerRecord record : this.records.all()) {
			ChannelMember owner = this.members.get(record.owner());
			if (record == this.own || (owner != null && owner.isPresent())) {
				present.add(record);
			}
		}
		return present;
	}

	/**
	 * Compares with the owner of a record that lacks services. Other members may lack
	 * them too.
	 */
	private void askSoon(String owner) {
		if (this.channel != null) {
			this.channel.exchangeSoon(owner);
		}
	}

	private void tell(String key, byte[] encoded) {
		if (this.channel != null) {
			this.broadcasts.began();
			this.channel.broadcast(key, encoded, this.broadcasts::ended);
		}
	}

	/**
	 * Runs a callback when all pending broadcasts have been sent, or this member has
	 * left.
	 */
	public void whenSpread(Runnable then) {
		ChannelMember member = this.members.get(this.self);
		if (member != null && member.hasLeft()) {
			then.run();
		}
		else {
			this.broadcasts.whenSent(then);
		}
	}

	private boolean isSmall(byte[] encoded) {
		return this.channel != null && encoded.length <= this.channel.smallChangeBytes();
	}

	private static byte[] encode(OwnerUpdate update) {
		return OwnerUpdate.encode(List.of(update));
	}

}
