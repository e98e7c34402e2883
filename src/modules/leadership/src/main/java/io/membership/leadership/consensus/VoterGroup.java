package io.membership.leadership.consensus;

import java.util.List;
import java.util.UUID;

/**
 * The voters that replicate one log.
 *
 * @param id identifies the log
 * @param voters ids of the voters, as far as they are known
 * @since 0.1.0
 */
public record VoterGroup(UUID id, List<String> voters) {

	/** Copies the voters. */
	public VoterGroup {
		voters = List.copyOf(voters);
	}

}
