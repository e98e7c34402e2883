package io.membership.remedies;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.membership.ClusterMember;

/**
 * An action that isolates or recovers an unhealthy member. {@link Remedies} calls each
 * step on one member of the cluster. Each time a member becomes unhealthy,
 * {@link #isolate} is called at most once, {@link #recover} up to the configured number
 * of attempts, and {@link #undo} until it succeeds.
 * <p>
 * All methods except {@link #name()} and {@link #steps()} are called off the event loop
 * and may block briefly. A step fails if its stage completes exceptionally or does not
 * complete within the {@linkplain RemedyConfig#stepTimeout() timeout}; the remedy is
 * responsible for canceling its work in that case. Treat member names and tags as
 * untrusted input.
 *
 * @since 0.1.0
 */
public interface Remedy {

	/**
	 * Returns the name of this remedy, which must be the same on all members.
	 * @return 1 to 64 letters, digits, dots, hyphens and underscores
	 */
	String name();

	/**
	 * Returns the steps that this remedy supports. Other steps are neither called nor
	 * reported.
	 * @return a constant, non-empty set
	 */
	Set<RemedyStep> steps();

	/**
	 * Returns whether this remedy applies to a member. Called when the member becomes
	 * unhealthy.
	 * @param member the member
	 * @return {@code true} by default
	 */
	default boolean supports(ClusterMember member) {
		return true;
	}

	/**
	 * Stops work from reaching an unhealthy member.
	 * @param member a snapshot of the member at the start of the step
	 * @return a stage that completes when the step is done
	 */
	default CompletionStage<?> isolate(ClusterMember member) {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Recovers an unhealthy member, for example by restarting it.
	 * @param member a snapshot of the member at the start of the step
	 * @return a stage that completes when the action is done; the member may become
	 * healthy later
	 */
	default CompletionStage<?> recover(ClusterMember member) {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Returns a healthy member to service. Retried with back-off if it fails, or if the
	 * outcome is unknown because the acting member failed.
	 * @param member a snapshot of the member at the start of the step
	 * @return a stage that completes when the step is done
	 */
	default CompletionStage<?> undo(ClusterMember member) {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Called on the affected member, if it is reachable, when this remedy is applied to
	 * it and when it is undone. Allows a member to isolate itself.
	 * @param applied whether this remedy now applies to the local member
	 */
	default void appliedLocally(boolean applied) {
	}

}
