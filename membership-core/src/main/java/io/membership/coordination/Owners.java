package io.membership.coordination;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.membership.Subscription;
import io.membership.cluster.ClusterMember;
import io.membership.cluster.MemberState;

/**
 * Chooses members for work that one of them, or a few, should do. Members with the same
 * view choose the same ones, without asking each other. The choice is advice: after a
 * change two members can take themselves for the owner for some seconds. Use a lock in a
 * database where work must never run twice. Thread-safe, and answers from memory.
 *
 * @since 0.1.0
 */
public final class Owners {

	private final Vantage vantage;

	private final Quorum quorum;

	private final WatchedKeys watched;

	private final Map<String, String> tags;

	Owners(Vantage vantage, Quorum quorum, WatchedKeys watched, Map<String, String> tags) {
		this.vantage = vantage;
		this.quorum = quorum;
		this.watched = watched;
		this.tags = tags;
	}

	/**
	 * Restricts the choice to members with some tags, which only Serf's protocol has.
	 * @param required the tags that an owner must have
	 * @return the same for these members
	 */
	public Owners withTags(Map<String, String> required) {
		return new Owners(this.vantage, this.quorum, this.watched, Map.copyOf(required));
	}

	/**
	 * Returns the owner of a key.
	 * @param key any text, the same on all members
	 * @return the owner; empty if this member has no quorum, or none has the tags
	 */
	public Optional<ClusterMember> owner(String key) {
		return owners(key, 1).stream().findFirst();
	}

	/**
	 * Returns several owners of a key, for example for copies of data.
	 * @param key any text, the same on all members
	 * @param count the number of owners
	 * @return the owners, the first choice first; fewer if there are not so many members,
	 * and none if this member has no quorum
	 */
	public List<ClusterMember> owners(String key, int count) {
		if (count < 0) {
			throw new IllegalArgumentException("The number of owners is " + count + "; use 0 or more");
		}
		return this.quorum.isPresent() ? new OwnedKey(key, this.tags).owners(this.vantage.members(), count) : List.of();
	}

	/**
	 * Returns whether this member owns a key.
	 * @param key any text, the same on all members
	 * @return {@code true} if it is the owner and has a quorum
	 */
	public boolean isOwner(String key) {
		return owner(key).filter(this::isSelf).isPresent();
	}

	/**
	 * Returns the member that has been running for longest, by the clock of each member.
	 * Only members with an open channel tell when they started, and members of the
	 * service catalog have one. The others follow, sorted by name. Does not need a
	 * quorum: two halves of a split cluster have two oldest members.
	 * @return the oldest member that is alive; empty if there is none with the tags
	 */
	public Optional<ClusterMember> oldest() {
		return oldest(this.vantage.members(), this.tags);
	}

	/**
	 * Asks for a {@link CoordinationEvent.OwnerChanged} for the present owner of a key,
	 * if there is one, and for each later change. All subscribers receive these events,
	 * also if the key was watched already.
	 * @param key any text, the same on all members
	 * @return ends the events
	 */
	public Subscription watch(String key) {
		return this.watched.add(new OwnedKey(key, this.tags));
	}

	boolean isSelf(ClusterMember member) {
		return member.name().equals(this.vantage.memberlist().config().name());
	}

	static Optional<ClusterMember> oldest(List<ClusterMember> members, Map<String, String> tags) {
		return members.stream()
			.filter((member) -> member.state() == MemberState.ALIVE
					&& member.tags().entrySet().containsAll(tags.entrySet()))
			.min(Comparator.comparingLong(Owners::start).thenComparing(ClusterMember::name));
	}

	private static long start(ClusterMember member) {
		return (member.channelsSince() > 0) ? member.channelsSince() : Long.MAX_VALUE;
	}

}
