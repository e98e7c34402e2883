package io.membership.campaign;

import java.util.Locale;

/** The kinds of broadcast messages that the {@link Ledger} accounts for. */
enum MessageKind {

	/** A user event of Serf. */
	EVENT,

	/** A query of Serf. */
	QUERY,

	/** A message of the channel that carries remote events and evictions. */
	REMOTE_EVENT;

	/** The largest payload of a user event or query that the campaign sends. */
	static final int MAX_SERF_BYTES = 450;

	static final int MAX_BYTES = 1 << 20;

	/** Whether Serf's protocol carries it, by gossip if necessary. */
	boolean isSerf() {
		return this != REMOTE_EVENT;
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', ' ');
	}

}
