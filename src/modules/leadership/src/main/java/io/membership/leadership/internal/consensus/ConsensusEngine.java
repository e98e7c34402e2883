package io.membership.leadership.internal.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A consensus engine, in which a few voters elect a leader and replicate a log. Define a
 * bean of this type to replace the default. Thread-safe.
 */
public interface ConsensusEngine extends AutoCloseable {

	/**
	 * Starts a voter.
	 * @param start the settings of the voter
	 * @param machine the state that the log changes
	 * @return the running voter
	 * @throws IOException if its port cannot be bound, or its storage cannot be read
	 */
	ConsensusVoter startVoter(VoterStart start, ReplicatedMachine machine) throws IOException;

	/**
	 * Creates a client, which finds the leader among the voters. Does not connect yet.
	 * @param group the voters
	 * @return the client, to be closed
	 */
	ConsensusClient connect(VoterGroup group);

	/** Returns when the certificate chain in use expires; empty without TLS. */
	default Optional<Instant> certificateExpiry() {
		return Optional.empty();
	}

	/** Closes the engine. Its voters and clients must be closed first. */
	@Override
	void close();

	/**
	 * Settings for starting a voter.
	 *
	 * @param id identifies the voter together with its storage: a member that has lost
	 * its storage comes back as another voter
	 * @param group the voters at the first start; empty for a voter that joins a group
	 * and waits until its leader adds it
	 * @param bindHost address to bind to
	 * @param port port to bind to
	 * @param storage directory of the log
	 * @param createLogIfMissing whether to create the log if it is missing. If the voter
	 * has run before, and its log is gone, the start fails
	 */
	record VoterStart(String id, VoterGroup group, String bindHost, int port, Path storage,
			boolean createLogIfMissing) {
	}

}
