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
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.ServiceEntry;
import io.membership.channel.StateChannel;
import io.membership.channel.internal.SizedState;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local replica of the catalog, with a record for each member that publishes
 * services. That member is the owner of the record.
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
public final class CatalogReplica implements SizedState {

	private static final Logger logger = LoggerFactory.getLogger(CatalogReplica.class);

	/**
	 * An epoch consists of the start time and a random number, which distinguishes starts
	 * within one millisecond.
	 */
	private static final int EPOCH_RANDOM_BITS = 16;

	/**
	 * How far an owner's clock may be ahead of the local one. The highest accepted epoch
	 * advances faster than an owner raises its epoch, so a forged update can always be
	 * superseded.
	 */
	private static final long MAX_CLOCK_AHEAD_MILLIS = Duration.ofDays(36_500).toMillis();

	/** A placeholder that is lower than any real epoch. */
	private static final long NO_EPOCH = -1;

	/** The size of the parts of a difference that the event loop merges in one task. */
	private static final int MERGE_CHUNK_BYTES = 32 * 1024;

	private final String localMemberName;

	private final NodeRuntime runtime;

	private final CatalogConfig.Limits limits;

	private final Runnable dropCounter;

	private OwnerRecord localRecord;

	private final OwnerRecords records;

	private final MemoryBudget.Share memory;

	private final Map<String, ClusterMember> members = new HashMap<>();

	/** The other present members that have had channels in their current run. */
	private final Set<String> peers = new HashSet<>();

	private final CatalogView view;

	private final CatalogOverflow overflow;

	private @Nullable StateChannel channel;

	public CatalogReplica(String localMemberName, NodeRuntime runtime, CatalogConfig.Limits limits,
			MemoryBudget.Share memory, Runnable dropCounter, CatalogView view) {
		this.view = view;
		this.localMemberName = localMemberName;
		this.runtime = runtime;
		this.limits = limits;
		this.memory = memory;
		this.records = new OwnerRecords(localMemberName, memory, view);
		this.overflow = new CatalogOverflow(runtime, this.records, this.peers::contains);
		this.dropCounter = dropCounter;
		this.localRecord = new OwnerRecord(localMemberName, NO_EPOCH);
	}

	@Override
	public long usedBytes() {
		return this.memory.used();
	}

	/**
	 * Starts a new epoch of this member.
	 * @param before the replica of the previous run, if any, whose records are carried
	 * over
	 */
	public void startEpoch(@Nullable CatalogReplica before) {
		// If the clock was set back, this epoch may be lower than an earlier one. It is
		// raised later if it predates the run ID (onLocalMemberChanged), or if a peer
		// sends the earlier record (refuteIfConflicting).
		long epoch = (this.runtime.wallClock().toEpochMilli() << EPOCH_RANDOM_BITS)
				| this.runtime.random().nextInt(1 << EPOCH_RANDOM_BITS);
		if (before != null) {
			this.records.moveRecordsFrom(before.records);
		}
		if (before != null && before.localRecord.owner().equals(this.localMemberName)) {
			this.localRecord = before.localRecord;
			this.localRecord.supersedeEpoch(Math.max(epoch, this.localRecord.epoch()));
		}
		else {
			this.localRecord = new OwnerRecord(this.localMemberName, epoch);
		}
		this.records.put(this.localRecord);
	}

	public void attachChannel(StateChannel opened) {
		this.channel = opened;
		if (!isAlone()) {
			broadcastUpdate(this.localRecord.toFullUpdate());
		}
	}

	public OwnerRecord localRecord() {
		return this.localRecord;
	}

	void publishService(ServiceEntry entry) {
		changeLocalRecord(() -> this.localRecord.put(entry, EntryCodec.encode(entry)));
	}

	void withdrawService(String id) {
		changeLocalRecord(() -> this.localRecord.remove(id));
	}

	private void changeLocalRecord(Supplier<OwnerUpdate> work) {
		broadcastUpdate(this.records.modifyRecord(this.localRecord, work));
		updateViewAndEnforceBudget(this.localMemberName);
	}

	@Override
	public void merge(byte[] change) {
		List<OwnerUpdate> updates = OwnerUpdate.decode(change, this.limits, this::onUpdateRejected);
		updates.forEach((update) -> mergeUpdate(update, updates.size() == 1));
	}

	@Override
	public List<byte[]> split(byte[] difference) {
		return OwnerUpdate.split(difference, MERGE_CHUNK_BYTES);
	}

	private void onUpdateRejected(WireException problem) {
		if (problem.isTooLarge()) {
			this.overflow.reportLimitExceeded(String.valueOf(problem.getMessage()));
			return;
		}
		this.dropCounter.run();
		logger.debug("Rejected a catalog update: {}", problem.getMessage());
	}

	private void mergeUpdate(OwnerUpdate update, boolean single) {
		if (update.epoch() > (this.runtime.wallClock().toEpochMilli() + MAX_CLOCK_AHEAD_MILLIS) << EPOCH_RANDOM_BITS) {
			onUpdateRejected(WireException.malformed("its timestamp is more than 100 years ahead"));
			return;
		}
		if (update.owner().equals(this.localMemberName)) {
			refuteIfConflicting(update);
			return;
		}
		ClusterMember owner = this.members.get(update.owner());
		if (owner != null && (owner.hasLeft() || isFromEarlierRun(update.epoch(), owner))) {
			logger.debug("Ignoring services from a past run of member {}", SafeText.of(update.owner()));
			return;
		}
		if (owner == null || !MemberDetails.of(owner).hasRunId()) {
			return;
		}
		OwnerRecord record = Objects.requireNonNullElseGet(this.records.get(update.owner()),
				() -> this.records.put(new OwnerRecord(update.owner(), NO_EPOCH)));
		int omitted = this.records.omittedInstanceCount();
		if (!this.records.modifyRecord(record, () -> record.merge(update, this.limits.memberBytes()))) {
			return;
		}
		if (this.records.omittedInstanceCount() > omitted) {
			this.overflow.reportLimitExceeded("the services of " + SafeText.of(update.owner())
					+ " are over the limit of " + this.limits.memberBytes() + " bytes");
		}
		updateViewAndEnforceBudget(update.owner());
		if (!record.isComplete() && this.channel != null && single) {
			// A single update is usually a broadcast. Other members may have missed the
			// same earlier entries, so ask the member that published them.
			this.channel.exchangeSoon(update.owner());
		}
		else if (!record.isComplete() && this.channel != null) {
			this.channel.exchangeSoon();
		}
	}

	private void updateViewAndEnforceBudget(String owner) {
		updateView(owner);
		int omitted = this.records.omittedInstanceCount();
		this.records.evictUntilWithinBudget(owner, this::updateView);
		if (this.records.omittedInstanceCount() > omitted) {
			this.overflow
				.reportLimitExceeded("the catalog has reached limits.memory, by default a quarter of the heap");
		}
		this.overflow.scheduleRefetchIfNeeded(this.channel);
	}

	/**
	 * Returns the number of instances that are missing because of a limit. Any thread.
	 */
	public int omittedInstanceCount() {
		return this.records.omittedInstanceCount();
	}

	/** Returns whether an epoch began before the current run of its owner. */
	private static boolean isFromEarlierRun(long epoch, ClusterMember owner) {
		return epoch >>> EPOCH_RANDOM_BITS < MemberDetails.of(owner).runId();
	}

	/**
	 * Handles an update about this member's own services. An update that conflicts with
	 * the local record and is not older comes from an earlier run or from a fault, and is
	 * superseded in either case.
	 */
	private void refuteIfConflicting(OwnerUpdate update) {
		if (!this.localRecord.isContradictedBy(update)) {
			return;
		}
		logger.info("Other members hold services from an earlier run of this member; publishing the current ones");
		this.localRecord.supersedeEpoch(update.epoch());
		broadcastUpdate(this.localRecord.toFullUpdate());
	}

	@Override
	public byte[] snapshot() {
		return OwnerUpdate.encode(recordsOfPresentMembers().stream().map(OwnerRecord::toFullUpdate).toList());
	}

	@Override
	public byte[] digest() {
		return CatalogDigest.encode(recordsOfPresentMembers());
	}

	@Override
	public byte @Nullable [] difference(byte[] remoteDigest) {
		Map<String, OwnerRecord.Version> remote;
		try {
			remote = CatalogDigest.decode(remoteDigest);
		}
		catch (WireException ex) {
			onUpdateRejected(ex);
			return null;
		}
		List<OwnerUpdate> updates = new ArrayList<>();
		List<OwnerRecord> compared = recordsOfPresentMembers();
		// Start at a record that depends on the peer's digest. What a peer at its memory
		// limit evicts depends on the order of arrival, so with a fixed order, all such
		// peers would keep the same instances.
		Collections.rotate(compared, Arrays.hashCode(remoteDigest));
		long bytes = 0;
		for (OwnerRecord record : compared) {
			OwnerUpdate unknown = record.updateSince(remote.getOrDefault(record.owner(), OwnerRecord.Version.NONE));
			if (unknown != null && bytes < PAGE_BYTES) {
				updates.add(unknown);
				bytes += unknown.minEncodedSize();
			}
		}
		return updates.isEmpty() ? null : OwnerUpdate.encode(updates);
	}

	@Override
	public void memberChanged(ClusterMember member, boolean known) {
		String name = member.name();
		boolean wasAlone = isAlone();
		ClusterMember before = known ? this.members.put(name, member) : this.members.remove(name);
		if (known && member.isPresent() && MemberDetails.of(member).runId() > 0 && !name.equals(this.localMemberName)) {
			this.peers.add(name);
		}
		else {
			this.peers.remove(name);
		}
		if (wasAlone && !isAlone()) {
			// Services published while this member was alone have reached no peer.
			broadcastUpdate(this.localRecord.toFullUpdate());
		}
		if (name.equals(this.localMemberName)) {
			onLocalMemberChanged(member);
		}
		else if (!known || member.hasLeft()) {
			this.records.remove(name);
		}
		else if (!MemberDetails.of(member).hasRunId() || hasRestarted(before, member)) {
			// The member seems to have restarted, possibly without channels, but that
			// report may be forged. Hide its record rather than remove it, so that the
			// services return as soon as the member refutes the report.
			this.records.suspendRecord(name, (before != null) ? MemberDetails.of(before).runId() : 0);
		}
		else {
			this.records.restoreSuspendedRecord(name, MemberDetails.of(member).runId());
		}
		updateView(name);
	}

	private boolean isAlone() {
		return this.peers.isEmpty();
	}

	private void updateView(String owner) {
		ClusterMember member = this.members.get(owner);
		OwnerRecord record = this.records.get(owner);
		boolean visible = member != null || owner.equals(this.localMemberName);
		this.view.onOwnerChanged(owner, member, (record != null && visible) ? record.entries() : List.of());
	}

	private void onLocalMemberChanged(ClusterMember member) {
		if (!member.hasLeft() && isFromEarlierRun(this.localRecord.epoch(), member)) {
			// The clock was set back after the run started, so the epoch predates the run
			// ID. Raise it, or peers would reject all updates as those of an earlier run.
			this.localRecord.supersedeEpoch(MemberDetails.of(member).runId() << EPOCH_RANDOM_BITS);
			broadcastUpdate(this.localRecord.toFullUpdate());
		}
	}

	/** Returns whether the record of a member comes from an earlier run. */
	private boolean hasRestarted(@Nullable ClusterMember before, ClusterMember member) {
		OwnerRecord record = this.records.get(member.name());
		// A lower run ID means that the member has restarted with its clock set back. The
		// epoch of its old record does not predate that run, so the epoch check alone
		// would keep the old services visible.
		boolean clockSetBack = before != null && MemberDetails.of(before).runId() > MemberDetails.of(member).runId();
		return record != null && (clockSetBack || isFromEarlierRun(record.epoch(), member));
	}

	/** Returns the records of present members, sorted by name. */
	private List<OwnerRecord> recordsOfPresentMembers() {
		List<OwnerRecord> present = new ArrayList<>();
		for (OwnerRecord record : this.records.all()) {
			ClusterMember owner = this.members.get(record.owner());
			if (record == this.localRecord || (owner != null && owner.isPresent())) {
				present.add(record);
			}
		}
		return present;
	}

	private void broadcastUpdate(OwnerUpdate update) {
		if (this.channel != null) {
			this.channel.broadcast(OwnerUpdate.encode(List.of(update)));
		}
	}

	/** Runs a callback, on any thread, once present peers acknowledge the changes. */
	public void whenAcknowledged(Runnable then) {
		ClusterMember member = this.members.get(this.localMemberName);
		if (this.channel == null || (member != null && member.hasLeft())) {
			// There is nothing to wait for. Without a channel, nothing was sent, and a
			// leave removes this member's services on all members anyway.
			then.run();
		}
		else {
			this.channel.flush().whenComplete((nothing, shutDown) -> then.run());
		}
	}

}
