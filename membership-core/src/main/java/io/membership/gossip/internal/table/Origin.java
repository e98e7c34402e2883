package io.membership.gossip.internal.table;

/** Where an update comes from, which decides how the local member passes it on. */
public enum Origin {

	/**
	 * This member is responsible for it: it is broadcast directly, and gossiped to the
	 * members that lack direct broadcast.
	 */
	LOCAL,

	/**
	 * All members that support direct broadcast get it anyway: it is gossiped only to the
	 * others.
	 */
	DIRECT,

	/** It travels by gossip, to all members. */
	GOSSIP

}
