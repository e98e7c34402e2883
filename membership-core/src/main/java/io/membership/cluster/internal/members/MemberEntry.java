package io.membership.cluster.internal.members;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.cluster.internal.AnnouncedTags;
import io.membership.gossip.Member;
import io.membership.internal.spi.MemberDetails;
import org.jspecify.annotations.Nullable;

/**
 * A member of the gossip layer, together with its tags and Serf's status. Immutable, so
 * the event loop and readers on other threads share one entry.
 *
 * @param member the member at its latest join, update or confirmed failure
 * @param announcedTags its tags
 * @param status its state and, if it has left or failed, when that happened
 * @param statusTime Lamport time of its latest join or leave intent, unsigned
 */
public record MemberEntry(Member member, AnnouncedTags announcedTags, Status status, long statusTime) {

	/** Returns the entry of a member that has joined. */
	static MemberEntry alive(Member member, AnnouncedTags tags, long statusTime) {
		return new MemberEntry(member, tags, Status.ALIVE, statusTime);
	}

	public MemberStatus state() {
		return this.status.state();
	}

	MemberEntry withMember(Member updated, AnnouncedTags tags) {
		return new MemberEntry(updated, tags, this.status, this.statusTime);
	}

	MemberEntry withState(MemberStatus state) {
		return withStatus(this.status.withState(state, this.status.hasLeaveIntent()), this.statusTime);
	}

	MemberEntry withIntent(long time, boolean leave) {
		return withStatus(this.status.withState(state(), leave), time);
	}

	MemberEntry withDeparture(MemberStatus state, long now, Instant wallClock) {
		return withStatus(new Status(state, this.status.hasLeaveIntent(), now, wallClock, null), this.statusTime);
	}

	/** Returns a copy that records whether gossip has confirmed the failure. */
	MemberEntry withFailureConfirmation(Member failed) {
		return failed.failureConfirmed() ? new MemberEntry(failed, this.announcedTags, this.status, this.statusTime)
				: this;
	}

	/** Returns a copy with the time at which the member will be reaped. */
	MemberEntry withReapTimeout(Duration timeout) {
		Instant gone = this.status.departedAt();
		return (gone == null) ? this : withStatus(new Status(state(), this.status.hasLeaveIntent(),
				this.status.departedAtNanos(), gone, gone.plus(timeout)), this.statusTime);
	}

	private MemberEntry withStatus(Status newStatus, long time) {
		return new MemberEntry(this.member, this.announcedTags, newStatus, time);
	}

	/** Returns the member as readers see it. */
	public MemberDetails toMember() {
		Instant gone = this.status.departedAt();
		return new MemberDetails(name(), address(), tags(), state(), false, (gone != null) ? gone : this.member.since(),
				this.statusTime, this.member.versions(), this.status.reapAt(), supportsChannels(), runId(),
				this.member.failureConfirmed());
	}

	public String name() {
		return this.member.name();
	}

	public InetSocketAddress address() {
		return this.member.address();
	}

	public Map<String, String> tags() {
		return this.announcedTags.applicationTags();
	}

	public boolean supportsChannels() {
		return this.announcedTags.supportsChannels();
	}

	public long runId() {
		return this.announcedTags.runId();
	}

	public boolean isPresent() {
		return state().isPresent();
	}

	public boolean hasLeft() {
		return state() == MemberStatus.LEFT;
	}

	public boolean hasFailed() {
		return state() == MemberStatus.FAILED;
	}

	@Override
	public String toString() {
		return toMember().toString();
	}

	/**
	 * The state of a member. Nearly all members share {@link #ALIVE}.
	 *
	 * @param state the state
	 * @param hasLeaveIntent whether the status time is that of a leave
	 * @param departedAtNanos when the member left or failed, by the event loop's clock
	 * @param departedAt the same by the wall clock; {@code null} while it is present
	 * @param reapAt when it will be forgotten; {@code null} while it is present
	 */
	public record Status(MemberStatus state, boolean hasLeaveIntent, long departedAtNanos, @Nullable Instant departedAt,
			@Nullable Instant reapAt) {

		private static final Status ALIVE = new Status(MemberStatus.ALIVE, false, 0, null, null);

		private Status withState(MemberStatus newState, boolean leave) {
			return (newState == MemberStatus.ALIVE && !leave) ? ALIVE
					: new Status(newState, leave, this.departedAtNanos, this.departedAt, this.reapAt);
		}

	}

}
