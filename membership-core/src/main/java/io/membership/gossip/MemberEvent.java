package io.membership.gossip;

/**
 * A membership change. Events for one member are delivered in order; two joins are always
 * separated by a leave or a failure.
 *
 * @param type the kind of change
 * @param member the member after the change
 * @since 0.1.0
 */
public record MemberEvent(Type type, Member member) {

	/** The kind of change. */
	public enum Type {

		/** Became a member, for the first time or again. */
		JOINED,
		/** Its metadata, address or protocol versions changed. */
		UPDATED,
		/** Announced that it leaves. */
		LEFT,
		/** Failed: was suspected and did not refute in time. */
		FAILED,
		/** Did not answer a probe, and has time to refute. */
		SUSPECTED,
		/** Was suspected and has refuted. */
		RECOVERED

	}

}
