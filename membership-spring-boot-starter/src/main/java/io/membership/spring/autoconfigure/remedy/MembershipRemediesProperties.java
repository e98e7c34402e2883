package io.membership.spring.autoconfigure.remedy;

import java.time.Duration;

import io.membership.spring.autoconfigure.properties.PropertyGroups;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code membership.remedies.*} properties: remedies for sick members.
 *
 * @param dryRun Whether steps are only reported. Set it to false on all members when, for
 * some weeks, it has reported the steps that you would have taken yourself.
 * @param isolateAfter How long a member must be sick before it is isolated. Keep it above
 * membership.quorum.grace, so that the smaller part of a split cluster does nothing.
 * @param recoverAfter How long a member must be sick before it is recovered. Raise it if
 * your platform restarts members itself.
 * @param undoAfter How long a member must be well before its isolation is undone. Raise
 * it if members fail again soon after a start.
 * @param stepTimeout How long a step may take. A program that takes longer is killed, and
 * the step has failed. Raise it if your platform needs more time to restart a member;
 * after a step that hangs, the next one starts that much later.
 * @param attempts Number of attempts to recover a member before it is given up and needs
 * an operator. Raise it if attempts often fail by chance; a member with a lasting fault
 * is then restarted more often.
 * @param brakes Limits on remedies.
 * @param drain Whether a sick member takes its services out of rotation, and back when it
 * is well. Requires service discovery.
 * @param program Programs that the acting member runs, with the shell and environment of
 * membership.event-handler.
 * @param http URLs to which the acting member sends a POST request.
 * @since 0.1.0
 */
@ConfigurationProperties("membership.remedies")
public record MembershipRemediesProperties(@DefaultValue("true") boolean dryRun,
		@DefaultValue("1m") Duration isolateAfter, @DefaultValue("2m") Duration recoverAfter,
		@DefaultValue("1m") Duration undoAfter, @DefaultValue("1m") Duration stepTimeout,
		@DefaultValue("3") int attempts, Brakes brakes, @DefaultValue("false") boolean drain, Program program,
		Http http) {

	/** Gives the groups of which no property is set their defaults. */
	public MembershipRemediesProperties {
		brakes = PropertyGroups.orDefaults(brakes, Brakes.class);
		program = PropertyGroups.orDefaults(program, Program.class);
		http = PropertyGroups.orDefaults(http, Http.class);
	}

	/**
	 * Limits on remedies.
	 *
	 * @param maxUnhealthy Percentage of the members that may be sick. If more are,
	 * nothing is done: the cause is then the network or something that all share. One
	 * sick member is never too many. Lower it to act on single failures only; raise it in
	 * a small cluster, where two sick members are already a large share.
	 * @param atOnce Number of members that are treated at the same time. Raise it only if
	 * the others can carry the load without them.
	 * @param burst Number of steps that may follow each other without a wait; after them,
	 * refill sets the pace. Raise it in a large cluster, where several members can fail
	 * at the same time. A wrong remedy then does more harm before it is slowed down.
	 * @param refill Time after which one more step may follow. Lower it in a large
	 * cluster, where failures are more frequent.
	 * @param backOff Time that a member has to become well after an attempt to recover
	 * it; doubled with each further attempt. Raise it if members start slowly, because
	 * the next attempt can restart a member that is still starting. Lower it to try again
	 * sooner.
	 * @param maxBackOff Longest time between two attempts to recover a member. If it
	 * stays well for this time, its attempts are counted from zero again. Lower it if
	 * attempts may follow each other more closely; a member that fails again and again is
	 * then given up later.
	 * @param stormDelay Time without any step after too many members were sick. A member
	 * that has just started, or was unwell itself, also waits for this time before it
	 * acts. Raise it if faults of your network come in waves; sick members then wait
	 * longer for a remedy.
	 */
	public record Brakes(@DefaultValue("30") int maxUnhealthy, @DefaultValue("1") int atOnce,
			@DefaultValue("4") int burst, @DefaultValue("5m") Duration refill, @DefaultValue("5m") Duration backOff,
			@DefaultValue("1h") Duration maxBackOff, @DefaultValue("5m") Duration stormDelay) {

	}

	/**
	 * Programs that the acting member runs.
	 *
	 * @param isolate Program with its arguments that keeps work away from a sick member.
	 * @param recover Program with its arguments that makes a sick member well, for
	 * example by a restart. SERF_REMEDY_MEMBER names the member.
	 * @param undo Program with its arguments that gives work to a member again.
	 */
	public record Program(@Nullable String isolate, @Nullable String recover, @Nullable String undo) {

	}

	/**
	 * URLs to which the acting member sends a POST request.
	 *
	 * @param isolate URL that keeps work away from a sick member.
	 * @param recover URL that makes a sick member well.
	 * @param undo URL that gives work to a member again.
	 * @param token Bearer token of the requests.
	 */
	public record Http(@Nullable String isolate, @Nullable String recover, @Nullable String undo,
			@Nullable String token) {

		/** Shows neither the token nor the URLs, which may contain secrets. */
		@Override
		public String toString() {
			return "Http[hidden]";
		}

	}

}
