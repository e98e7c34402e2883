package io.membership.remedies.observation;

import io.membership.ClusterMember;
import io.membership.remedies.RemedyStep;
import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;

/**
 * The context of an observed remediation step.
 *
 * @since 0.1.0
 */
public final class RemedyObservationContext extends Observation.Context {

	private final String remedy;

	private final RemedyStep step;

	private final ClusterMember member;

	private final @Nullable String cluster;

	/**
	 * Creates the context.
	 * @param remedy name of the remedy
	 * @param step the step
	 * @param member the affected member
	 * @param cluster value of the key {@code cluster}, {@code null} for none
	 */
	public RemedyObservationContext(String remedy, RemedyStep step, ClusterMember member, @Nullable String cluster) {
		this.remedy = remedy;
		this.step = step;
		this.member = member;
		this.cluster = cluster;
	}

	/**
	 * Returns the name of the remedy.
	 * @return the name
	 */
	public String getRemedy() {
		return this.remedy;
	}

	/**
	 * Returns the step being run.
	 * @return the step
	 */
	public RemedyStep getStep() {
		return this.step;
	}

	/**
	 * Returns the affected member.
	 * @return the member, whose name and tags are untrusted input
	 */
	public ClusterMember getMember() {
		return this.member;
	}

	/**
	 * Returns the name of the cluster, as used in meter tags.
	 * @return the name, or {@code null} if the meters have no tag {@code cluster}
	 */
	public @Nullable String getCluster() {
		return this.cluster;
	}

}
