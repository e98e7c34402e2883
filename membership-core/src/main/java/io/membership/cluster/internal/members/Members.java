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
import io.membership.internal.MemberDetails;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.runtime.RecentMap;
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

	private final LeaveTimeout leavings;

	private final ClusterView entries;

	private final IntentBuffer intents;

	private final FormerMembers former;

	/** Recently decoded tags by their metadata, which many members have in common. */
	private final Map<ByteBuffer, AnnouncedTags> recentTags = new RecentMap<>(16);

	public Members(ClusterContext context, ClusterView entries, Retention retention, MemberChanges changes,
			LeaveTimeout leavings, IntentBuffer intents) {
		this.context = context;
		this.entries = entries;
		this.retention = retention;
		this.changes = changes;
		this.leavings = leavings;
		this.intents = intents;
		this.former = new FormerMembers(context.memory().share(MemoryBudget.Use.FORMER_MEMBERS));
	}

	public @Nullable MemberEntry get(String name) {
		return this.entries.get(name);
	}

	public Collection<MemberEntry> all() {
		return this.entries.all();
	}

	public List<MemberEntry> in(MemberStatus state) {
		return this.entries.all().stream().filter((entry) -> entry.state() == state).toList();
	}

	/** Returns the number of members that are alive or leaving. */
	public int presentCount() {
		return (int) this.entries.all().stream().filter(MemberEntry::isPresent).count();
	}

	public int size() {
		return this.entries.size();
	}

	/** Returns whether any member but the local one is alive or leaving. */
	public boolean hasOthers() {
		return this.entries.anyMatch((entry) -> entry.isPresent() && !entry.name().equals(this.context.name()));
	}

	/**
	 * Inherits the members from the previous run. Gossip does the same, and reports only
	 * what has changed since.
	 */
	public void takeOver() {
		this.entries.all().stream().filter((entry) -> !entry.isPresent()).forEach(this.former::add);
	}

	public void joined(Member member) {
		MemberEntry before = this.entries.get(member.name());
		MemberEntry entry = MemberEntry.alive(member, tagsOf(member), (before != null) ? before.statusTime() : 0);
		if (before == null) {
			entry = withEarlyIntent(entry);
		}
		else {
			this.former.remove(member.name());
		}
		changed(entry, MemberChange.JOINED);
	}

	private AnnouncedTags tagsOf(Member member) {
		return this.recentTags.computeIfAbsent(ByteBuffer.wrap(member.metadata()),
				(metadata) -> AnnouncedTags.of(AnnouncedTags.decode(member)));
	}

	private MemberEntry withEarlyIntent(MemberEntry entry) {
		IntentBuffer.Intent intent = this.intents.get(entry.name());
		if (intent == null) {
			return entry;
		}
		this.intents.remove(entry.name());
		boolean leave = intent.type() == IntentBuffer.Type.LEAVE;
		MemberEntry timed = entry.withStatusTime(intent.time(), leave);
		return leave ? leaving(timed) : timed;
	}

	public void gone(Member member) {
		MemberEntry entry = this.entries.get(member.name());
		if (entry == null) {
			return;
		}
		if (!entry.isPresent()) {
			if (member.failureConfirmed()) {
				show(entry.confirmedBy(member));
			}
			return;
		}
		// a member that announced its own departure has not failed, even if that message
		// overtakes its leave intent
		boolean left = entry.state() == MemberStatus.LEAVING || member.status() == MemberStatus.LEFT;
		changed(entry.confirmedBy(member)
			.gone(left ? MemberStatus.LEFT : MemberStatus.FAILED, this.context.now(),
					this.context.runtime().wallClock()),
				left ? MemberChange.LEFT : MemberChange.FAILED);
		remember(entry);
	}

	private void remember(MemberEntry entry) {
		this.former.add(entry);
		for (String surplus = this.former.surplus(); surplus != null; surplus = this.former.surplus()) {
			this.former.remove(surplus);
			forgetGone(surplus);
		}
	}

	/** Reports that gossip suspects a node, or no longer does. */
	public void suspicion(MemberChange type, Member member) {
		MemberEntry entry = this.entries.get(member.name());
		ClusterMember known = (entry != null) ? entry.toMember() : member.toClusterMember();
		this.changes.suspicion(type, MemberDetails.of(known).seenAs(member.status(), member.since()));
	}

	/**
	 * Applies an update reported by gossip. A member that has only opened its first
	 * channel, or closed its last one, does not concern the listeners.
	 */
	public void updated(Member member) {
		MemberEntry before = this.entries.get(member.name());
		if (before == null) {
			return;
		}
		MemberEntry entry = before.withMember(member, tagsOf(member));
		if (onlyChannelsDiffer(before, entry)) {
			show(entry);
		}
		else {
			changed(entry, MemberChange.UPDATED);
		}
	}

	private static boolean onlyChannelsDiffer(MemberEntry before, MemberEntry after) {
		return !before.announced().equals(after.announced()) && before.tags().equals(after.tags())
				&& before.address().equals(after.address())
				&& before.member().versions().equals(after.member().versions());
	}

	/** Marks a live member as leaving and starts its leave timeout. */
	MemberEntry leaving(MemberEntry entry) {
		if (entry.state() != MemberStatus.LEAVING && !entry.name().equals(this.context.name())) {
			this.leavings.begin(entry, (staying) -> show(staying.withState(MemberStatus.ALIVE)));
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
	void reap() {
		long now = this.context.now();
		List<MemberEntry> expired = new ArrayList<>();
		for (MemberEntry entry : this.entries.all()) {
			if (!entry.isPresent() && now - entry.status().goneNanos() > this.retention.timeout(entry).toNanos()) {
				expired.add(entry);
			}
		}
		expired.forEach(this::forget);
		this.intents.expire(now, this.context.config().members().recentIntentTimeout().toNanos());
	}

	/** Removes a failed or left member immediately. Returns whether there was one. */
	public boolean forgetGone(String name) {
		MemberEntry entry = this.entries.get(name);
		if (entry == null || entry.isPresent()) {
			return false;
		}
		forget(entry);
		return true;
	}

	private void forget(MemberEntry entry) {
		this.former.remove(entry.name());
		this.changes.forgotten(this.retention.withReapTime(entry));
		log(entry, MemberChange.REAPED);
	}

	/** Stores a changed entry, and publishes it as an event. */
	void changed(MemberEntry entry, MemberChange type) {
		this.changes.changed(this.retention.withReapTime(entry), type);
		log(entry, type);
	}

	/**
	 * Stores a changed entry. That causes an event only if the member has announced or
	 * withdrawn its leave.
	 */
	void show(MemberEntry entry) {
		MemberEntry before = this.entries.get(entry.name());
		this.changes.show(this.retention.withReapTime(entry));
		if (before != null && before.state() != entry.state()) {
			this.changes.intentChanged(entry.name());
			logger.info("Member {} ({}) {}", SafeText.of(entry.name()), Addresses.format(entry.address()),
					(entry.state() == MemberStatus.LEAVING) ? "is leaving" : "is no longer leaving");
		}
	}

	private static void log(MemberEntry entry, MemberChange type) {
		if (!logger.isInfoEnabled()) {
			return;
		}
		String tags = LoggedTags.of(entry.tags());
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
