package io.membership.cluster.internal.members;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.cluster.internal.AnnouncedTags;
import io.membership.gossip.Member;
import io.membership.internal.MemberDetails;
import org.jspecify.annotations.Nullable;

/**
 * What this layer adds to a member of gossip. Immutable, so the event loop and readers on
 * other threads share one entry.
 *
 * @param member the member at its latest join, update or confirmed failure
 * @param announced its tags
 * @param status its state, with the details that few members need
 * @param statusTime Lamport time of the latest change of the state, unsigned
 */
public record MemberEntry(Member member, AnnouncedTags announced, Status status, long statusTime) {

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
		return with(this.status.with(state, this.status.leaveTime()), this.statusTime);
	}

	MemberEntry withStatusTime(long time, boolean leave) {
		return with(this.status.with(state(), leave), time);
	}

	MemberEntry gone(MemberStatus state, long now, Instant wallClock) {
		return with(new Status(state, this.status.leaveTime(), now, wallClock, null), this.statusTime);
	}

	/** Returns a copy that records whether gossip has confirmed the failure. */
	MemberEntry confirmedBy(Member failed) {
		return failed.failureConfirmed() ? new MemberEntry(failed, this.announced, this.status, this.statusTime) : this;
	}

	/** Returns a copy with the time at which the member will be reaped. */
	MemberEntry reapedAfter(Duration timeout) {
		Instant gone = this.status.gone();
		return (gone == null) ? this
				: with(new Status(state(), this.status.leaveTime(), this.status.goneNanos(), gone, gone.plus(timeout)),
						this.statusTime);
	}

	private MemberEntry with(Status newStatus, long time) {
		return new MemberEntry(this.member, this.announced, newStatus, time);
	}

	/** Returns the member as readers see it. */
	public MemberDetails toMember() {
		Instant gone = this.status.gone();
		return new MemberDetails(name(), address(), tags(), state(), false, (gone != null) ? gone : this.member.since(),
				this.statusTime, this.member.versions(), this.status.reapAt(), channels(), runId(),
				this.member.failureConfirmed());
	}

	public String name() {
		return this.member.name();
	}

	public InetSocketAddress address() {
		return this.member.address();
	}

	public Map<String, String> tags() {
		return this.announced.own();
	}

	public boolean channels() {
		return this.announced.channels();
	}

	public long runId() {
		return this.announced.runId();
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
	 * @param leaveTime whether the status time is that of a leave
	 * @param goneNanos when the member left or failed, by the event loop's clock
	 * @param gone the same by the wall clock; {@code null} while it is present
	 * @param reapAt when it will be forgotten; {@code null} while it is present
	 */
	public record Status(MemberStatus state, boolean leaveTime, long goneNanos, @Nullable Instant gone,
			@Nullable Instant reapAt) {

		private static final Status ALIVE = new Status(MemberStatus.ALIVE, false, 0, null, null);

		private Status with(MemberStatus newState, boolean leave) {
			return (newState == MemberStatus.ALIVE && !leave) ? ALIVE
					: new Status(newState, leave, this.goneNanos, this.gone, this.reapAt);
		}

	}

}
