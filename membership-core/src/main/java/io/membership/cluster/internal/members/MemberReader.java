package io.membership.cluster.internal.members;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;

import io.membership.ClusterMember;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.internal.MemberDetails;

/**
 * Builds the {@link ClusterMember members} that callers read, from the tables of both
 * layers. Thread-safe.
 */
public final class MemberReader {

	/**
	 * The members at one moment.
	 *
	 * @param version the version of the view
	 * @param gossipMembers the gossip layer's list, which is replaced on every change
	 * @param members the result
	 */
	private record Snapshot(long version, List<Member> gossipMembers, List<ClusterMember> members) {
	}

	private final ClusterView view;

	private final Memberlist memberlist;

	/** Weak, because the memory budget does not cover it. */
	private volatile WeakReference<Snapshot> cachedSnapshot = new WeakReference<>(null);

	public MemberReader(ClusterView view, Memberlist memberlist) {
		this.view = view;
		this.memberlist = memberlist;
	}

	/**
	 * Returns all members, sorted by name. Callers share a list until a member changes or
	 * the garbage collector runs.
	 */
	@SuppressWarnings("ReferenceEquality")
	public List<ClusterMember> all() {
		// read first: a change while the list is built makes the next caller rebuild it
		long version = this.view.version();
		List<Member> ofGossip = this.memberlist.gossipMembers();
		Snapshot snapshot = this.cachedSnapshot.get();
		if (snapshot == null || snapshot.version() != version || snapshot.gossipMembers() != ofGossip) {
			snapshot = new Snapshot(version, ofGossip,
					this.view.sortedByName().stream().map(this::toMemberWithSuspicion).toList());
			this.cachedSnapshot = new WeakReference<>(snapshot);
		}
		return snapshot.members();
	}

	public Optional<ClusterMember> findByName(String name) {
		return Optional.ofNullable(this.view.get(name)).map(this::toMemberWithSuspicion);
	}

	/** Adds whether gossip suspects the member; Serf has no status for that. */
	private ClusterMember toMemberWithSuspicion(MemberEntry entry) {
		MemberDetails member = entry.toMember();
		return this.memberlist.member(member.name())
			.map((seen) -> member.withSuspicion(seen.status(), seen.since()))
			.orElse(member);
	}

}
