package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import io.membership.leadership.internal.consensus.ConsensusVoter;

/** Operations for an operator on the member whose voter leads. Thread-safe. */
public final class VoterOperations {

	private static final Duration TRANSFER = Duration.ofSeconds(5);

	private final VoterRunner runner;

	private final GossipedVoters gossip;

	/**
	 * Creates the operations.
	 * @param runner the voter of this member
	 * @param gossip the voters of the cluster
	 */
	public VoterOperations(VoterRunner runner, GossipedVoters gossip) {
		this.runner = runner;
		this.gossip = gossip;
	}

	/**
	 * Returns the voter of this member.
	 * @return the voter
	 */
	public VoterRunner runner() {
		return this.runner;
	}

	/**
	 * Lets another voter lead the voters.
	 * @param voter id of the voter
	 * @throws IOException if the other one does not take over
	 * @throws IllegalArgumentException if this voter does not lead
	 */
	public void transfer(String voter) throws IOException {
		leading().transfer(voter, TRANSFER);
	}

	/**
	 * Removes a voter that is permanently gone. Removing a live voter is rejected,
	 * because the leader would add it again.
	 * @param voter id of the voter
	 * @throws IOException if a majority does not confirm it
	 * @throws IllegalArgumentException if this voter does not lead, or the other one is
	 * unknown or present
	 */
	public void remove(String voter) throws IOException {
		ConsensusVoter leader = leading();
		List<String> voters = leader.status().voters();
		if (!voters.contains(voter)) {
			throw new IllegalArgumentException("There is no voter '" + voter + "', only " + voters);
		}
		if (this.gossip.isPresent(voter)) {
			throw new IllegalArgumentException("The voter '" + voter
					+ "' is present. Restart its member with membership.leadership.voter=false first");
		}
		leader.change(voters.stream().filter((id) -> !id.equals(voter)).toList());
	}

	private ConsensusVoter leading() {
		return this.runner.voter()
			.filter((voter) -> voter.status().leading())
			.orElseThrow(() -> new IllegalArgumentException(
					"The voter of this member does not lead. Send the request to the member whose voter leads"));
	}

}
