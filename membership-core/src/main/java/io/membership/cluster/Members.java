package io.membership.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.channel.StateChannel;
import io.membership.gossip.Member;
import io.membership.gossip.MemberStatus;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NameTable;
import io.membership.wire.Tags;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership as Serf defines it: the members of gossip, refined by intents. Gossip
 * remembers only briefly whether a missing member left or failed. Serf records it with an
 * intent to leave, which the member spreads with a Lamport time before it goes. Failed
 * and left members are remembered for a while, so they can be looked up and reconnected.
 * Confined to the event loop.
 */
final class Members {

	private static final Logger logger = LoggerFactory.getLogger(Members.class);

	private final ClusterContext context;

	private final Retention retention;

	private final MemberChanges changes;

	private final LeavingWatch leavings;

	private final NameTable<MemberEntry> entries = new NameTable<>((entry) -> entry.member.name());

	private final IntentBuffer intents;

	private final FormerMembers former;

	/**
	 * Creates an empty membership.
	 * @param context settings, runtime and metrics of this member
	 * @param retention how long a missing member is remembered
	 * @param changes publishes each change
	 * @param leavings looks after members that are leaving
	 * @param intents the intents of members that have not joined yet
	 */
	Members(ClusterContext context, Retention retention, MemberChanges changes, LeavingWatch leavings,
			IntentBuffer intents) {
		this.context = context;
		this.retention = retention;
		this.changes = changes;
		this.leavings = leavings;
		this.intents = intents;
		this.former = new FormerMembers(context.memory().share(MemoryBudget.Use.FORMER_MEMBERS));
	}

	@Nullable MemberEntry get(String name) {
		return this.entries.get(name);
	}

	Collection<MemberEntry> all() {
		return this.entries.values();
	}

	List<MemberEntry> in(MemberState state) {
		return this.entries.values().stream().filter((entry) -> entry.state == state).toList();
	}

	/** Returns the number of members that are alive or leaving. */
	int presentCount() {
		return (int) this.entries.values().stream().filter((entry) -> entry.state.isPresent()).count();
	}

	/** Returns whether any member but the local one is alive or leaving. */
	boolean hasOthers() {
		return this.entries.values()
			.stream()
			.anyMatch((entry) -> entry.state.isPresent() && !entry.member.name().equals(this.context.name()));
	}

	/**
	 * Takes over the members that this one knew when it was shut down. Gossip does the
	 * same, and reports only what has changed since.
	 */
	void takeOver(Collection<MemberEntry> former) {
		for (MemberEntry entry : former) {
			this.entries.put(entry);
			if (!entry.state.isPresent()) {
				this.former.add(entry);
			}
			if (!entry.member.name().equals(this.context.name())) {
				show(entry);
			}
		}
	}

	/** Applies a join reported by gossip. */
	void joined(Member member) {
		MemberEntry entry = this.entries.get(member.name());
		if (entry == null) {
			entry = new MemberEntry(member, tagsOf(member));
			IntentBuffer.Intent intent = this.intents.get(member.name());
			if (intent != null) {
				this.intents.remove(member.name());
				entry.statusTime(intent.time(), intent.type() == IntentBuffer.Type.LEAVE);
				if (intent.type() == IntentBuffer.Type.LEAVE) {
					leaving(entry);
				}
			}
			this.entries.put(entry);
		}
		else {
			boolean flapped = entry.state == MemberState.FAILED
					&& this.context.now() - entry.goneNanos < this.context.config().members().flapTimeout().toNanos();
			if (flapped) {
				this.context.metrics().increment(ClusterMetrics.Counter.FLAPS);
			}
			entry.present(MemberState.ALIVE);
			this.former.remove(entry);
			refresh(entry, member);
		}
		changed(entry, MemberEventType.JOIN);
	}

	/** Applies a leave or failure reported by gossip. */
	void gone(Member member) {
		MemberEntry entry = this.entries.get(member.name());
		if (entry == null || !entry.state.isPresent()) {
			return;
		}
		// a member that has announced its own end has not failed, even if that news
		// overtakes its intent to leave
		boolean left = entry.state == MemberState.LEAVING || member.status() == MemberStatus.LEFT;
		entry.gone(left ? MemberState.LEFT : MemberState.FAILED, this.context.now(),
				this.context.runtime().wallClock());
		changed(entry, left ? MemberEventType.LEAVE : MemberEventType.FAILED);
		remember(entry);
	}

	private void remember(MemberEntry entry) {
		this.former.add(entry);
		for (MemberEntry surplus = this.former.surplus(); surplus != null; surplus = this.former.surplus()) {
			forget(surplus);
		}
	}

	/** Reports that gossip suspects a node, or no longer does. */
	void suspicion(Member member) {
		MemberEntry entry = this.entries.get(member.name());
		ClusterMember known = (entry != null) ? this.retention.toMember(entry) : ClusterMember.of(member);
		this.changes.suspicion(known.seenAs(member));
	}

	/**
	 * Applies an update reported by gossip. A member that has only opened its first
	 * channel, or closed its last one, does not concern the listeners.
	 */
	void updated(Member member) {
		MemberEntry entry = this.entries.get(member.name());
		if (entry == null) {
			return;
		}
		MemberEntry before = new MemberEntry(entry.member, entry.tags);
		refresh(entry, member);
		if (onlyChannelsDiffer(before, entry)) {
			show(entry);
		}
		else {
			changed(entry, MemberEventType.UPDATE);
		}
	}

	private static boolean onlyChannelsDiffer(MemberEntry before, MemberEntry after) {
		return !before.tags.equals(after.tags) && withoutChannels(before.tags).equals(withoutChannels(after.tags))
				&& before.member.address().equals(after.member.address())
				&& before.member.versions().equals(after.member.versions());
	}

	private static Map<String, String> withoutChannels(Map<String, String> tags) {
		Map<String, String> others = new HashMap<>(tags);
		others.remove(StateChannel.TAG);
		return others;
	}

	/** Marks a present member as leaving. */
	void leaving(MemberEntry entry) {
		boolean already = entry.state == MemberState.LEAVING;
		entry.state = MemberState.LEAVING;
		if (!already && !entry.member.name().equals(this.context.name())) {
			this.leavings.begin(entry, () -> {
				entry.state = MemberState.ALIVE;
				show(entry);
			});
		}
	}

	/** Returns the member states for a push/pull. */
	Map<String, Long> statusTimes() {
		Map<String, Long> times = new LinkedHashMap<>(this.entries.size() * 4 / 3 + 1);
		this.entries.values().forEach((entry) -> times.put(entry.member.name(), entry.statusTime));
		return times;
	}

	/** Forgets members that have been gone long enough, and old intents. */
	void reap() {
		long now = this.context.now();
		List<MemberEntry> expired = new ArrayList<>();
		for (MemberEntry entry : this.entries.values()) {
			if (!entry.state.isPresent() && now - entry.goneNanos > this.retention.timeout(entry).toNanos()) {
				expired.add(entry);
			}
		}
		expired.forEach(this::forget);
		this.intents.expire(now, this.context.config().members().recentIntentTimeout().toNanos());
	}

	/** Forgets a failed or left member at once. Returns whether there was one. */
	boolean forgetGone(String name) {
		MemberEntry entry = this.entries.get(name);
		if (entry == null || entry.state.isPresent()) {
			return false;
		}
		forget(entry);
		return true;
	}

	/** Forgets a member that is gone. */
	void forget(MemberEntry entry) {
		this.entries.remove(entry.member.name());
		this.former.remove(entry);
		this.changes.forgotten(this.retention.toMember(entry));
		log(entry, MemberEventType.REAP);
	}

	private void refresh(MemberEntry entry, Member member) {
		entry.member = member;
		entry.tags = tagsOf(member);
	}

	/** Publishes a change as an event. */
	void changed(MemberEntry entry, MemberEventType type) {
		this.changes.changed(this.retention.toMember(entry), type);
		log(entry, type);
	}

	/** Publishes a change without an event. */
	void show(MemberEntry entry) {
		this.changes.show(this.retention.toMember(entry));
	}

	private static void log(MemberEntry entry, MemberEventType type) {
		if (!logger.isInfoEnabled()) {
			return;
		}
		String tags = LoggedTags.of(withoutChannels(entry.tags));
		logger.atInfo()
			.addKeyValue("member", SafeText.of(entry.member.name()))
			.addKeyValue("address", Addresses.format(entry.member.address()))
			.addKeyValue("event", type.serfName())
			.addKeyValue("tags", tags)
			.log("Member {} ({}) {}, tags {}", SafeText.of(entry.member.name()),
					Addresses.format(entry.member.address()), words(type), tags);
	}

	private static String words(MemberEventType type) {
		return switch (type) {
			case JOIN -> "has joined";
			case LEAVE -> "has left";
			case FAILED -> "has failed";
			case UPDATE -> "has changed";
			case REAP -> "is forgotten";
		};
	}

	private static Map<String, String> tagsOf(Member member) {
		try {
			return SortedTags.copyOf(Tags.decode(member.metadata()));
		}
		catch (WireException ex) {
			logger.atDebug().addKeyValue("member", member).log("Tags of {} cannot be decoded", member);
			return Map.of();
		}
	}

}
