package io.membership.remedies;

import java.util.List;

/**
 * A snapshot of remediation in the cluster, as seen by one member.
 *
 * @param dryRun whether steps are only reported
 * @param paused whether an operator has paused all remedies
 * @param actor the name of the acting member; empty while all members are healthy
 * @param members number of members that have not left
 * @param unhealthy number of members that are unhealthy or suspected
 * @param allowed how many members may be unhealthy before remediation is suspended
 * @param remediations the active remediations, ordered by member name
 * @param history up to 100 recent events of the cluster, oldest first
 * @since 0.1.0
 */
public record RemedyStatus(boolean dryRun, boolean paused, String actor, int members, int unhealthy, int allowed,
		List<Remediation> remediations, List<RemedyEvent> history) {

	/** Copies the lists. */
	public RemedyStatus {
		remediations = List.copyOf(remediations);
		history = List.copyOf(history);
	}

	/** Returns the status before the first check. */
	static RemedyStatus unknown(boolean dryRun) {
		return new RemedyStatus(dryRun, false, "", 0, 0, 1, List.of(), List.of());
	}

	/**
	 * The progress of one member's remediation.
	 *
	 * @param member the member name
	 * @param problem why the member is unhealthy; empty if it has recovered
	 * @param phase {@code acting} during a step, {@code waiting} between two, or {@code
	 * given-up}
	 * @param attempts the number of recovery attempts
	 * @param remedies names of the remedies to undo when the member is healthy
	 */
	public record Remediation(String member, String problem, String phase, int attempts, List<String> remedies) {

		/** Copies the names. */
		public Remediation {
			remedies = List.copyOf(remedies);
		}

	}

}
