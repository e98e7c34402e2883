package io.membership.jobs;

import java.util.function.Supplier;

/**
 * Reports whether this member can reach {@linkplain QuorumConfig#size() enough members}
 * to run jobs and own keys. The result is advisory: after a partition, the minority side
 * takes a few seconds to notice. Thread-safe and non-blocking.
 *
 * @since 0.1.0
 */
public final class Quorum {

	private final Supplier<QuorumStatus> status;

	Quorum(Supplier<QuorumStatus> status) {
		this.status = status;
	}

	/**
	 * Returns the quorum as this member sees it.
	 * @return the current status
	 */
	public QuorumStatus status() {
		return this.status.get();
	}

	/**
	 * Returns whether this member sees a quorum.
	 * @return {@code true} if there is one
	 */
	public boolean isPresent() {
		return status().state() == QuorumState.PRESENT;
	}

	/**
	 * Asserts that this member sees a quorum.
	 * @throws NoQuorumException if there is none
	 */
	public void require() {
		QuorumStatus now = status();
		if (now.state() != QuorumState.PRESENT) {
			throw new NoQuorumException(now);
		}
	}

	@Override
	public String toString() {
		return "Quorum[" + status() + "]";
	}

}
