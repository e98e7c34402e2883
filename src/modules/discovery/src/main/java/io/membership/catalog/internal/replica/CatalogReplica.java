package io.membership.catalog.internal.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.ServiceEntry;
import io.membership.catalog.internal.CatalogMetrics.Counter;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.MemberDetails;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.wire.WireDrop;
import io.membership.internal.wire.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local replica of the catalog, with a record for each member that publishes
 * services.
 * <p>
 * A record is valid only for the run of the member that published it (see
 * {@link MemberDetails#runId()}). Updates from an earlier run, or about a member that has
 * left, are rejected. So are updates about a member that is not known to take part yet;
 * the channel then exchanges states with that member when it appears.
 * <p>
 * Anti-entropy covers only the records of present members, since every replica should
 * have those. The record of a failed member is kept in case it returns. Confined to the
 * event loop.
 */
public final class CatalogReplica implements ReplicatedState {

	private static final Logger logger = LoggerFactory.getLogger(CatalogReplica.class);

	/**
	 * An epoch consists of the start time and a random number, which distinguishes starts
	 * within one millisecond.
	 */
	private static final int EPOCH_SHIFT = 16;

	/**
	 * How far an owner's clock may be ahead of the local one. The highest accepted epoch
	 * advances faster than an owner raises its epoch, so a forged update can always be
	 * superseded.
	 */
	private static final long MAX_AHEAD_MILLIS = Duration.ofDays(36_500).toMillis();

	/** Lower than the epoch of any owner. */
	private static final long NO_EPOCH = -1;

	/** The size of the parts of a difference that the event loop merges in one task. */
	private static final int PART_BYTES = 32 * 1024;

	private final String self;

	private final NodeRuntime runtime;

	private final CatalogConfig.Limits limits;

	private final Consumer<Counter> counters;

	private final Consumer<DropReason> drops;

	private OwnerRecord own;

	private final OwnerRecords records;

	private final Map<String, ClusterMember> members = new HashMap<>();

	/** The other present members that take part in the catalog. */
	private final Set<String> peers = new HashSet<>();

	private final CatalogView view;

	private final CatalogOverflow overflow;

	private @Nullable StateChannel channel;

	public CatalogReplica(String self, NodeRuntime runtime, CatalogConfig.Limits limits, MemoryBudget.Share memory,
			Consumer<Counter> counters, Consumer<DropReason> drops, CatalogView view) {
		this.view = view;
		this.self = self;
		this.runtime = runtime;
		this.limits = limits;
		this.records = new OwnerRecords(self, memory, view);
		this.overflow = new CatalogOverflow(runtime, this.records, this.peers::contains, counters);
		this.counters = counters;
		this.drops = drops;
		this.own = new OwnerRecord(self, NO_EPOCH);
	}

	/**
	 * Starts a new epoch of this member.
	 * @param before the replica of the previous run, if any, whose records are carried
	 * over
	 */
	public void begin(@Nullable CatalogReplica before) {
		// Higher than any earlier epoch unless the clock was set back; refutation handles
		// that
		long epoch = (this.runtime.wallClock().toEpochMilli() << EPOCH_SHIFT)
				| this.runtime.random().nextInt(1 << EPOCH_SHIFT);
		if (before != null) {
			this.records.takeOver(before.records);
		}
		if (before != null && before.own.owner().equals(this.self)) {
			this.own = before.own;
			this.own.supersede(Math.max(epoch, this.own.epoch()));
		}
		else {
			this.own = new OwnerRecord(this.self, epoch);
		}
		this.records.put(this.own);
	}

	public void channel(StateChannel opened) {
		this.channel = opened;
		if (!isAlone()) {
			broadcast(this.own.whole());
		}
	}

	public OwnerRecord own() {
		return this.own;
	}

	public @Nullable OwnerRecord record(String owner) {
		return this.records.get(owner);
	}

	void publish(ServiceEntry entry) {
		changeOwn(() -> this.own.put(entry, EntryCodec.encode(entry)));
	}

	void withdraw(String id) {
		changeOwn(() -> this.own.remove(id));
	}

	private void changeOwn(Supplier<OwnerUpdate> work) {
		broadcast(this.records.change(this.own, work));
		grown(this.self);
	}

	@Override
	public void merge(byte[] change) {
		List<OwnerUpdate> updates = OwnerUpdate.decode(change, this.limits, this::refused);
		updates.forEach((update) -> merge(update, updates.size() == 1));
	}

	@Override
	public List<byte[]> split(byte[] difference) {
		return OwnerUpdate.split(difference, PART_BYTES);
	}

	private void refused(WireException problem) {
		if (problem.reason() == WireDrop.TOO_LARGE) {
			this.overflow.report(String.valueOf(problem.getMessage()));
			return;
		}
		this.drops.accept(GossipDrop.CATALOG_UPDATE_INVALID);
		logger.debug("Rejected a catalog update: {}", problem.getMessage());
	}

	private void merge(OwnerUpdate update, boolean single) {
		if (update.epoch() > (this.runtime.wallClock().toEpochMilli() + MAX_AHEAD_MILLIS) << EPOCH_SHIFT) {
			refused(new WireException(WireDrop.MALFORMED, "epoch too far in the future"));
			return;
		}
		if (update.owner().equals(this.self)) {
			mergeOwn(update);
			return;
		}
		ClusterMember owner = this.members.get(update.owner());
		if (owner != null && (owner.hasLeft() || isFromEarlierRun(update.epoch(), owner))) {
			this.counters.accept(Counter.UPDATES_REFUSED);
			return;
		}
		if (owner == null || !MemberDetails.of(owner).hasRunId()) {
			return;
		}
		OwnerRecord record = Objects.requireNonNullElseGet(this.records.get(update.owner()),
				() -> this.records.put(new OwnerRecord(update.owner(), NO_EPOCH)));
		int omitted = this.records.omitted();
		if (!this.records.change(record, () -> record.merge(update, this.limits.memberBytes()))) {
			return;
		}
		this.counters.accept(Counter.UPDATES_APPLIED);
		if (this.records.omitted() > omitted) {
			this.overflow.report("the services of " + SafeText.of(update.owner()) + " are over the limit of "
					+ this.limits.memberBytes() + " bytes");
		}
		grown(update.owner());
		if (!record.isComplete() && this.channel != null && single) {
			// other members may lack the same entries
			this.channel.exchangeSoon(update.owner());
		}
		else if (!record.isComplete() && this.channel != null) {
			this.channel.exchangeSoon();
		}
	}

	private void grown(String owner) {
		changed(owner);
		int omitted = this.records.omitted();
		this.records.trim(owner, this::changed);
		if (this.records.omitted() > omitted) {
			this.overflow.report("the catalog has reached limits.memory, by default a quarter of the heap");
		}
		this.overflow.watch(this.channel);
	}

	/**
	 * Returns the number of instances that are missing because of a limit. Any thread.
	 */
	public int omitted() {
		return this.records.omitted();
	}

	/** Returns whether an epoch began before the current run of its owner. */
	private static boolean isFromEarlierRun(long epoch, ClusterMember owner) {
		return epoch >>> EPOCH_SHIFT < MemberDetails.of(owner).runId();
	}

	/**
	 * Handles an update about this member's own services. An update that conflicts with
	 * the local record and is not older comes from an earlier run or from a fault, and is
	 * superseded in either case.
	 */
	private void mergeOwn(OwnerUpdate update) {
		if (!this.own.isContradictedBy(update)) {
			return;
		}
		logger.info("Other members hold services from an earlier run of this member; publishing the current ones");
		this.own.supersede(update.epoch());
		broadcast(this.own.whole());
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
		List<OwnerRecord> compared = compared();
		// each peer starts elsewhere, so that full catalogs keep different instances
		Collections.rotate(compared, Arrays.hashCode(remoteDigest));
		long bytes = 0;
		for (OwnerRecord record : compared) {
			OwnerUpdate unknown = record.since(remote.getOrDefault(record.owner(), OwnerRecord.Version.NONE));
			if (unknown != null && bytes < PAGE_BYTES) {
				updates.add(unknown);
				bytes += unknown.size();
			}
		}
		return updates.isEmpty() ? null : OwnerUpdate.encode(updates);
	}

	@Override
	public void memberChanged(ClusterMember member, boolean known) {
		String name = member.name();
		boolean wasAlone = isAlone();
		ClusterMember before = known ? this.members.put(name, member) : this.members.remove(name);
		if (known && member.isPresent() && MemberDetails.of(member).runId() > 0 && !name.equals(this.self)) {
			this.peers.add(name);
		}
		else {
			this.peers.remove(name);
		}
		if (wasAlone && !isAlone()) {
			// what was published in isolation has reached no other member
			broadcast(this.own.whole());
		}
		if (name.equals(this.self)) {
			selfChanged(member);
		}
		else if (!known || member.hasLeft()) {
			this.records.remove(name);
		}
		else if (!MemberDetails.of(member).hasRunId() || hasRestarted(before, member)) {
			this.records.suspend(name, (before != null) ? MemberDetails.of(before).runId() : 0);
		}
		else {
			this.records.resume(name, MemberDetails.of(member).runId());
		}
		changed(name);
	}

	private boolean isAlone() {
		return this.peers.isEmpty();
	}

	private void changed(String owner) {
		ClusterMember member = this.members.get(owner);
		OwnerRecord record = this.records.get(owner);
		boolean visible = member != null || owner.equals(this.self);
		this.view.changed(owner, member, (record != null && visible) ? record.entries() : List.of());
	}

	private void selfChanged(ClusterMember member) {
		if (!member.hasLeft() && isFromEarlierRun(this.own.epoch(), member)) {
			// the clock was set back after the start
			this.own.supersede(MemberDetails.of(member).runId() << EPOCH_SHIFT);
			broadcast(this.own.whole());
		}
	}

	/** Returns whether the record of a member comes from an earlier run. */
	private boolean hasRestarted(@Nullable ClusterMember before, ClusterMember member) {
		OwnerRecord record = this.records.get(member.name());
		boolean clockSetBack = before != null && MemberDetails.of(before).runId() > MemberDetails.of(member).runId();
		return record != null && (clockSetBack || isFromEarlierRun(record.epoch(), member));
	}

	/** Returns the records of present members, sorted by name. */
	private List<OwnerRecord> compared() {
		List<OwnerRecord> present = new ArrayList<>();
		for (OwnerRecord record : this.records.all()) {
			ClusterMember owner = this.members.get(record.owner());
			if (record == this.own || (owner != null && owner.isPresent())) {
				present.add(record);
			}
		}
		return present;
	}

	private void broadcast(OwnerUpdate update) {
		if (this.channel != null) {
			this.channel.broadcast(OwnerUpdate.encode(List.of(update)));
		}
	}

	/** Runs a callback, on any thread, when all members have acknowledged the changes. */
	public void whenSpread(Runnable then) {
		ClusterMember member = this.members.get(this.self);
		if (this.channel == null || (member != null && member.hasLeft())) {
			// the leave reaches all members and removes the services too
			then.run();
		}
		else {
			this.channel.flush().whenComplete((nothing, shutDown) -> then.run());
		}
	}

}
