package io.membership.spring.event;

import java.net.InetSocketAddress;

import io.membership.cluster.SerfEvent;

import org.springframework.context.ApplicationEvent;

/**
 * Published when another node uses this member's name and the cluster has voted on which
 * of the two keeps it. Operators should rename one of them.
 *
 * @since 0.1.0
 */
public final class NameConflictEvent extends ApplicationEvent {

	private final SerfEvent.NameConflict conflict;

	/**
	 * Creates the event.
	 * @param conflict the conflict
	 */
	public NameConflictEvent(SerfEvent.NameConflict conflict) {
		super(conflict);
		this.conflict = conflict;
	}

	/**
	 * Returns the name that both nodes use.
	 * @return this member's name
	 */
	public String getName() {
		return this.conflict.name();
	}

	/**
	 * Returns the address of the other node.
	 * @return its address
	 */
	public InetSocketAddress getOther() {
		return this.conflict.other();
	}

	/**
	 * Returns the number of members that voted.
	 * @return the number of votes
	 */
	public int getVotes() {
		return this.conflict.votes();
	}

	/**
	 * Returns the number of votes for this member.
	 * @return the number of votes
	 */
	public int getVotesForThisMember() {
		return this.conflict.forThisMember();
	}

	/**
	 * Returns whether this member has lost the vote. It then stays out of the cluster
	 * until the other node is gone. The application keeps running, but refuses traffic.
	 * @return whether it lost
	 */
	public boolean isLost() {
		return this.conflict.lost();
	}

	@Override
	public String toString() {
		return "NameConflictEvent[" + (isLost() ? "lost" : "won") + ", votes=" + getVotes() + "]";
	}

}
