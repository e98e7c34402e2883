package io.membership.gossip.internal.sync;

import java.util.Set;

import io.membership.gossip.ArrivalState;

/**
 * What the evidence of a start proves. A protection can be wrong in two ways, so an
 * unanswered question never counts as "nobody is there", and a refusal stops a member
 * only if it cannot come from an unrelated cluster at a stale address.
 */
enum Verdict {

	SEARCHING(ArrivalState.SEARCHING),

	FETCHING(ArrivalState.FETCHING),

	FOUND(ArrivalState.FOUND),

	FIRST(ArrivalState.FIRST),

	REFUSED(ArrivalState.REFUSED),

	/** A member is running, but has not sent its state. */
	NO_STATE(ArrivalState.FAILED),

	/** A state has arrived, but a delegate has not finished with it. */
	NOT_MERGED(ArrivalState.FAILED),

	/** No source of seeds has answered. */
	NO_SEEDS(ArrivalState.FAILED),

	/** The cluster may be on other hosts, which cannot reach this member. */
	NO_NETWORK(ArrivalState.FAILED);

	/** How far the search has come. */
	enum Phase {

		/** The seeds have not all been tried yet. */
		FIRST_ATTEMPT,

		/** More evidence may still arrive. */
		GRACE,

		/** An attempt with fresh lookups has just ended, after the grace. */
		LAST_ATTEMPT,

		/** The minute has passed. */
		TIMEOUT

	}

	/** A fact that the {@link JoinEvidence} can show. */
	enum Fact {

		/** An earlier instance has this member's name, and no peer can vote on it. */
		NAMESAKE,

		/** The delegates have yet to handle the state of an established member. */
		MERGING,

		/** An established member has admitted this one. */
		ADMITTED,

		/** An established instance of this application has admitted this one. */
		ADMITTED_BY_OWN_APPLICATION,

		/** A delegate of this member merges state. */
		MERGES_STATE,

		/** It has merged an established member's state that was not empty. */
		STATE_MERGED,

		/** An address that seems to be a member has yet to send its state. */
		STATE_OUTSTANDING,

		/** A member answers pings, or is present, but sends no state. */
		MEMBER_WITHOUT_STATE,

		/** A current seed of this application, or of an unknown one, refuses. */
		OWN_APPLICATION_REFUSES,

		/** A current seed of another application refuses. */
		OTHER_APPLICATION_REFUSES,

		/** A current seed has answered without refusing, or is this member itself. */
		SEED_ACCEPTS,

		/** An address holds a connection open, as a paused member or a proxy does. */
		SILENT_CONNECTION,

		/** One of those addresses is a seed, or was. */
		SILENT_SEED,

		/** An address has neither answered nor been pinged yet. */
		UNCHECKED_ADDRESS,

		/** A source of seeds has failed, has only just recovered, or has not answered. */
		SOURCE_FAILED,

		/** A source of seeds has answered. */
		SOURCE_ANSWERED,

		/** This member advertises loopback, but a seed or a peer needs the network. */
		NO_NETWORK

	}

	final ArrivalState state;

	Verdict(ArrivalState state) {
		this.state = state;
	}

	/** Returns the verdict of the first rule that applies. */
	static Verdict of(Set<Fact> facts, Phase phase) {
		boolean timeout = phase == Phase.TIMEOUT;
		if (facts.contains(Fact.NAMESAKE)) {
			return SEARCHING;
		}
		if (facts.contains(Fact.MERGING)) {
			return timeout ? NOT_MERGED : FETCHING;
		}
		// Another application may have been rolled out with the same wrong key.
		if (facts.contains(Fact.ADMITTED_BY_OWN_APPLICATION)
				|| (facts.contains(Fact.ADMITTED) && !facts.contains(Fact.OWN_APPLICATION_REFUSES))) {
			return !awaitsOtherMembers(facts, phase) ? FOUND : timeout ? NO_STATE : FETCHING;
		}
		if (phase == Phase.FIRST_ATTEMPT || phase == Phase.GRACE) {
			return SEARCHING;
		}
		if (facts.contains(Fact.MEMBER_WITHOUT_STATE) && !timeout) {
			return FETCHING;
		}
		if (facts.contains(Fact.OWN_APPLICATION_REFUSES)) {
			return REFUSED;
		}
		if (facts.contains(Fact.NO_NETWORK)) {
			return timeout ? NO_NETWORK : SEARCHING;
		}
		if (facts.contains(Fact.MEMBER_WITHOUT_STATE)) {
			return NO_STATE;
		}
		if (!timeout && (facts.contains(Fact.SOURCE_FAILED) || facts.contains(Fact.SILENT_CONNECTION)
				|| facts.contains(Fact.UNCHECKED_ADDRESS))) {
			return SEARCHING;
		}
		if (facts.contains(Fact.OTHER_APPLICATION_REFUSES) && !facts.contains(Fact.SEED_ACCEPTS)) {
			return REFUSED;
		}
		return (facts.contains(Fact.SOURCE_FAILED) && !facts.contains(Fact.SOURCE_ANSWERED)) ? NO_SEEDS : FIRST;
	}

	/**
	 * Returns whether an admitted member still waits. A delegate gets the state of every
	 * running seed, as in memberlist's join, because each may have changes that it has
	 * not passed on. After the grace, one state is enough.
	 * <p>
	 * A member that only another application has admitted waits for the first attempt,
	 * which may bring a refusal, and for a paused seed, which may be the only instance
	 * that has the state of this application.
	 */
	private static boolean awaitsOtherMembers(Set<Fact> facts, Phase phase) {
		if (!facts.contains(Fact.ADMITTED_BY_OWN_APPLICATION)
				&& (phase == Phase.FIRST_ATTEMPT || (phase != Phase.TIMEOUT && facts.contains(Fact.SILENT_SEED)))) {
			return true;
		}
		boolean mergesState = facts.contains(Fact.MERGES_STATE);
		return switch (phase) {
			case FIRST_ATTEMPT -> mergesState;
			case GRACE -> mergesState && facts.contains(Fact.STATE_OUTSTANDING);
			case LAST_ATTEMPT, TIMEOUT ->
				mergesState && !facts.contains(Fact.STATE_MERGED) && facts.contains(Fact.MEMBER_WITHOUT_STATE);
		};
	}

}
