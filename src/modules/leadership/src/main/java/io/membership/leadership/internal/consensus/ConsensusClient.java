package io.membership.leadership.internal.consensus;

import java.io.IOException;

import io.membership.leadership.Consistency;

/**
 * Sends commands to the leader, whichever voter it is. Thread-safe.
 */
public interface ConsensusClient extends AutoCloseable {

	/**
	 * Sends a command and waits for its answer, for at most a few seconds.
	 * @throws IOException if no leader has answered in time. The command may still be
	 * applied, now or later
	 */
	byte[] submit(byte[] command) throws IOException;

	/**
	 * Performs a read-only query and waits at most a few seconds.
	 * @param consistency the required consistency
	 * @throws IOException if no voter that can provide this consistency responded in time
	 */
	byte[] read(byte[] question, Consistency consistency) throws IOException;

	@Override
	void close();

}
