package io.membership.leadership.internal.consensus;

import java.util.List;
import java.util.UUID;

/**
 * The voters that replicate one log.
 *
 * @param id identifies the log
 * @param voters ids of the voters, as far as they are known
 */
public record VoterGroup(UUID id, List<String> voters) {

	public VoterGroup {
		voters = List.copyOf(voters);
	}

}
