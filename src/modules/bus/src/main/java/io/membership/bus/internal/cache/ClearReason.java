package io.membership.bus.internal.cache;

/** Why a member cleared a cache although the application did not ask for that. */
enum ClearReason {

	/** The key of an eviction could not be encoded or decoded. */
	UNSUPPORTED_KEY,

	/**
	 * Remote events were lost, or evictions were skipped by their sender or this member.
	 */
	MISSED_EVICTIONS,

	/** A member with the same scope joined, left, failed or restarted. */
	MEMBERSHIP_CHANGE,

	/** This member was stopped, paused or suspected. */
	DISCONNECTED

}
