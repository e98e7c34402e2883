package io.membership.cluster.internal.members;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.internal.AnnouncedTags;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.internal.spi.LruMap;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership as Serf defines it: the members of gossip, refined by intents. Gossip
 * remembers only briefly whether a missing member left or failed; Serf records it through
 * a leave intent, which the member broadcasts with a Lamport time before it goes. Failed
 * and left members are remembered for a while, so they can be looked up and reconnected.
 * Confined to the event loop.
 */
public final class Members {

	private static final Logger logger = LoggerFactory.getLogger(Members.class);

	private final ClusterContext context;

	private final Retention retention;

	private final MemberChanges changes;

	private final LeaveTimeout leaveTimeout;

	private final ClusterView entries;

	private final IntentBuffer earlyIntents;

	private final FormerMembers formerMembers;

	/** Recently decoded tags by their metadata, which many members have in common. */
	private final Map<ByteBuffer, AnnouncedTags> decodedTagsCache = new LruMap<>(16);

	public Members(ClusterContext context, ClusterView entries, Retention retention, MemberChanges changes,
			LeaveTimeout leaveTimeout, IntentBuffer earlyIntents) {
		this.context = context;
		this.entries = entries;
		this.retention = retention;
		this.changes = changes;
		this.leaveTimeout = leaveTimeout;
		this.earlyIntents = earlyIntents;
		this.formerMembers = new FormerMembers(context.memory().share(MemoryBudget.Use.FORMER_MEMBERS));
	}

	public @Nullable MemberEntry get(String name) {
		return this.entries.get(name);
	}

	public Collection<MemberEntry> all() {
		return this.entries.all();
	}

	public List<MemberEntry> withStatus(MemberStatus state) {
		return this.entries.all().stream().filter((entry) -> entry.state() == state).toList();
	}

	/** Returns the number of members that are alive or leaving. */
	public int presentCount() {
		return this.entries.count(MemberStatus.ALIVE) + this.entries.count(MemberStatus.LEAVING);
	}

	public boolean isJoiningLargeCluster() {
		return this.changes.memberlist().isJoiningLargeCluster();
	}

	public int size() {
		return this.entries.size();
	}

	/** Returns whether any member but the local one is alive or leaving. */
	public boolean hasOtherMembers() {
		MemberEntry self = get(this.context.name());
		return presentCount() > ((self != null && self.isPresent()) ? 1 : 0);
	}

	/**
	 * After a restart, resumes the memory accounting for the failed and left members that
	 * the table has kept from the previous run.
	 */
	public void trackFormerMembers() {
		this.entries.all().stream().filter((entry) -> !entry.isPresent()).forEach(this.formerMembers::add);
	}

	public void onJoined(Member member) {
		MemberEntry before = this.entries.get(member.name());
		MemberEntry entry = MemberEntry.alive(member, tagsOf(member), (before != null) ? before.statusTime() : 0);
		if (before == null) {
			entry = withEarlyIntent(entry);
		}
		else {
			this.formerMembers.remove(member.name());
		}
		storeAndPublish(entry, MemberChange.JOINED);
	}

	private AnnouncedTags tagsOf(Member member) {
		return this.decodedTagsCache.computeIfAbsent(ByteBuffer.wrap(member.metadata()),
				(metadata) -> AnnouncedTags.of(AnnouncedTags.decode(member)));
	}

	private MemberEntry withEarlyIntent(MemberEntry entry) {
		IntentBuffer.Intent intent = this.earlyIntents.get(entry.name());
		if (intent == null) {
			return entry;
		}
		this.earlyIntents.remove(entry.name());
		boolean leave = intent.type() == IntentBuffer.Type.LEAVE;
		MemberEntry timed = entry.withIntent(intent.lamportTime(), leave);
		return leave ? markLeaving(timed) : timed;
	}

	public void onLeftOrFailed(Member member) {
		MemberEntry entry = this.entries.get(member.name());
		if (entry == null) {
			return;
		}
		if (!entry.isPresent()) {
			if (member.failureConfirmed()) {
				storeAndPublishIfStateChanged(entry.withFailureConfirmation(member));
			}
			return;
		}
		// The gossip layer's leave message can arrive before Serf's leave intent. Either
		// of them shows that the member has left rather than failed.
		boolean left = entry.state() == MemberStatus.LEAVING || member.status() == MemberStatus.LEFT;
		storeAndPublish(entry.withFailureConfirmation(member)
			.withDeparture(left ? MemberStatus.LEFT : MemberStatus.FAILED, this.context.now(),
					this.context.runtime().wallClock()),
				left ? MemberChange.LEFT : MemberChange.FAILED);
		retainFormerMember(entry);
	}

	private void retainFormerMember(MemberEntry entry) {
		this.formerMembers.add(entry);
		for (String surplus = this.formerMembers.nextToEvict(); surplus != null; surplus = this.formerMembers
			.nextToEvict()) {
			this.formerMembers.remove(surplus);
			reapIfDeparted(surplus);
		}
	}

	/** Reports that gossip suspects a node, or no longer does. */
	public void onSuspicionChanged(MemberChange type, Member member) {
		MemberEntry entry = this.entries.get(member.name());
		if (entry != null) {
			this.changes.publishSuspicionChange(type, entry);
		}
	}

	/** Removes a member for which gossip has no room, without reporting a failure. */
	public void onEvicted(Member member) {
		MemberEntry entry = this.entries.get(member.name());
		if (entry != null) {
			reapMember(entry.withState(member.status()));
		}
	}

	/**
	 * Applies an update reported by gossip. A member that has only opened its first
	 * channel, or closed its last one, does not concern the listeners.
	 */
	public void onUpdated(Member member) {
		MemberEntry before = this.entries.get(member.name());
		if (before == null) {
			return;
		}
		MemberEntry entry = before.withMember(member, tagsOf(member));
		if (onlyChannelsDiffer(before, entry)) {
			storeAndPublishIfStateChanged(entry);
		}
		else {
			storeAndPublish(entry, MemberChange.UPDATED);
		}
	}

	private static boolean onlyChannelsDiffer(MemberEntry before, MemberEntry after) {
		return !before.announcedTags().equals(after.announcedTags()) && before.tags().equals(after.tags())
				&& before.address().equals(after.address())
				&& before.member().versions().equals(after.member().versions());
	}

	/** Marks a live member as leaving and starts its leave timeout. */
	MemberEntry markLeaving(MemberEntry entry) {
		if (entry.state() != MemberStatus.LEAVING && !entry.name().equals(this.context.name())) {
			this.leaveTimeout.schedule(entry,
					(staying) -> storeAndPublishIfStateChanged(staying.withState(MemberStatus.ALIVE)));
		}
		return entry.withState(MemberStatus.LEAVING);
	}

	/** Returns the Lamport time of each member's status for a push/pull. */
	public Map<String, Long> statusTimes() {
		Map<String, Long> times = new LinkedHashMap<>();
		all().forEach((entry) -> times.put(entry.name(), entry.statusTime()));
		return times;
	}

	/** Reaps expired members and old intents. */
	private void reapExpired() {
		long now = this.context.now();
		List<MemberEntry> expired = new ArrayList<>();
		for (MemberEntry entry : this.entries.all()) {
			if (!entry.isPresent()
					&& now - entry.status().departedAtNanos() > this.retention.timeout(entry).toNanos()) {
				expired.add(entry);
			}
		}
		expired.forEach(this::reapMember);
		this.earlyIntents.removeExpired(now, this.context.config().members().recentIntentTimeout().toNanos());
	}

	public void reapPeriodically() {
		this.context.schedule(this.context.config().members().reapInterval(), () -> {
			reapExpired();
			reapPeriodically();
		});
	}

	/** Removes a failed or left member immediately. Returns whether there was one. */
	public boolean reapIfDeparted(String name) {
		MemberEntry entry = this.entries.get(name);
		if (entry == null || entry.isPresent()) {
			return false;
		}
		reapMember(entry);
		return true;
	}

	private void reapMember(MemberEntry entry) {
		this.formerMembers.remove(entry.name());
		this.changes.removeAndPublishReap(this.retention.withReapTime(entry));
		logChange(entry, MemberChange.REAPED);
	}

	/** Stores a changed entry, and publishes it as an event. */
	void storeAndPublish(MemberEntry entry, MemberChange type) {
		this.changes.publishChange(this.retention.withReapTime(entry), type);
		logChange(entry, type);
	}

	/**
	 * Stores a changed entry. That causes an event only if the member has announced or
	 * withdrawn its leave.
	 */
	void storeAndPublishIfStateChanged(MemberEntry entry) {
		MemberEntry before = this.entries.get(entry.name());
		ClusterMember member = this.changes.updateView(this.retention.withReapTime(entry));
		if (before != null && before.state() != entry.state()) {
			this.changes.publishStatusOnlyUpdate(member);
			logger.info("Member {} ({}) {}", SafeText.of(entry.name()), Addresses.format(entry.address()),
					(entry.state() == MemberStatus.LEAVING) ? "is leaving" : "is no longer leaving");
		}
	}

	private void logChange(MemberEntry entry, MemberChange type) {
		if (!logger.isInfoEnabled() || (type == MemberChange.JOINED && isJoiningLargeCluster())) {
			return;
		}
		String tags = LoggedTags.format(entry.tags());
		logger.info("Member {} ({}) {}, tags {}", SafeText.of(entry.name()), Addresses.format(entry.address()),
				describeChange(entry, type), tags);
	}

	private static String describeChange(MemberEntry entry, MemberChange type) {
		return switch (type) {
			case JOINED -> "has joined";
			case LEFT -> "has left";
			case FAILED -> DefaultMember.describeFailure(entry.member());
			case UPDATED -> "has changed";
			case SUSPECTED -> "is suspected";
			case RECOVERED -> "has recovered";
			case REAPED -> "is forgotten";
		};
	}

}
