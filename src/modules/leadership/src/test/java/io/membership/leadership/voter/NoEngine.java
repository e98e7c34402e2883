package io.membership.leadership.voter;

import io.membership.leadership.consensus.ConsensusClient;
import io.membership.leadership.consensus.ConsensusEngine;
import io.membership.leadership.consensus.ConsensusVoter;
import io.membership.leadership.consensus.ReplicatedMachine;
import io.membership.leadership.consensus.VoterGroup;

/** For tests that need no voters. */
final class NoEngine implements ConsensusEngine {

	@Override
	public ConsensusVoter startVoter(VoterStart start, ReplicatedMachine machine) {
		throw new UnsupportedOperationException();
	}

	@Override
	public ConsensusClient connect(VoterGroup group) {
		throw new UnsupportedOperationException();
	}

	@Override
	public void close() {
	}

}
