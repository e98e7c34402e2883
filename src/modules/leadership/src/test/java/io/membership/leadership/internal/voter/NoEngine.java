package io.membership.leadership.internal.voter;

import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.ConsensusEngine;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.consensus.ReplicatedMachine;
import io.membership.leadership.internal.consensus.VoterGroup;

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
