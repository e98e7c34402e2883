package io.membership.remedies.autoconfigure;

import java.time.Duration;

import io.membership.spring.autoconfigure.properties.PropertyGroups;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the remediation of unhealthy members.
 *
 * @param dryRun Whether to only report steps instead of running them. Set to false on all
 * members once the reported steps have matched your own decisions for a few weeks.
 * @param isolateAfter How long a member must be unhealthy before it is isolated. Keep it
 * above membership.quorum.grace so that the minority side of a partition takes no action.
 * @param recoverAfter How long a member must be unhealthy before it is recovered.
 * Increase it if your platform restarts members itself.
 * @param undoAfter How long a member must be healthy before its isolation is undone.
 * Increase it if members tend to fail again shortly after starting.
 * @param stepTimeout Timeout of a step. A program that exceeds it is killed and the step
 * fails. Increase it if your platform needs longer to restart a member; a hanging step
 * then delays the next one for longer.
 * @param attempts Number of recovery attempts before a member is left to an operator.
 * Increase it if attempts often fail transiently; a permanently broken member is then
 * restarted more often.
 * @param brakes Safety limits.
 * @param drain Whether an unhealthy member takes its services out of rotation until it is
 * healthy again. Requires service discovery.
 * @param program Programs that the acting member runs, with the shell and environment of
 * membership.event-handler. Requires membership-agent.
 * @param http URLs to which the acting member sends a POST request.
 * @since 0.1.0
 */
@ConfigurationProperties("membership.remedies")
public record MembershipRemediesProperties(@DefaultValue("true") boolean dryRun,
		@DefaultValue("1m") Duration isolateAfter, @DefaultValue("2m") Duration recoverAfter,
		@DefaultValue("1m") Duration undoAfter, @DefaultValue("1m") Duration stepTimeout,
		@DefaultValue("3") int attempts, Brakes brakes, @DefaultValue("false") boolean drain, Program program,
		Http http) {

	/** Applies the defaults to groups that have no property set. */
	public MembershipRemediesProperties {
		brakes = PropertyGroups.orDefaults(brakes, Brakes.class);
		program = PropertyGroups.orDefaults(program, Program.class);
		http = PropertyGroups.orDefaults(http, Http.class);
	}

	/**
	 * Safety limits that keep remedies from turning a fault into an outage.
	 *
	 * @param maxUnhealthy Percentage of members that may be unhealthy. Above it,
	 * remediation is suspended because the likely cause is the network or a shared
	 * dependency. One unhealthy member is always allowed. Decrease it to act only on
	 * isolated failures; increase it in a small cluster, where two members are already a
	 * large share.
	 * @param atOnce Maximum number of members remediated concurrently. Increase it only
	 * if the remaining members can carry the load.
	 * @param burst Number of steps allowed without delay before the refill interval
	 * applies. Increase it in a large cluster, where several members can fail together; a
	 * faulty remedy then does more damage before it is throttled.
	 * @param refill Interval at which one more step is allowed. Decrease it in a large
	 * cluster, where failures are more frequent.
	 * @param backOff Time a member has to become healthy after a recovery attempt,
	 * doubled with each attempt. Increase it if members start slowly, so that the next
	 * attempt does not restart a member that is still starting. Decrease it to retry
	 * sooner.
	 * @param maxBackOff Maximum time between recovery attempts. The attempt count of a
	 * member is reset after it has been healthy for this long. Decrease it to retry more
	 * often; a repeatedly failing member is then given up later.
	 * @param stormDelay How long remediation stays suspended after too many members were
	 * unhealthy. A member that has just started or was unhealthy itself also waits this
	 * long before acting. Increase it if network faults come in waves; unhealthy members
	 * then wait longer for a remedy.
	 */
	public record Brakes(@DefaultValue("30") int maxUnhealthy, @DefaultValue("1") int atOnce,
			@DefaultValue("4") int burst, @DefaultValue("5m") Duration refill, @DefaultValue("5m") Duration backOff,
			@DefaultValue("1h") Duration maxBackOff, @DefaultValue("5m") Duration stormDelay) {

	}

	/**
	 * Programs that the acting member runs.
	 *
	 * @param isolate Command line that isolates an unhealthy member.
	 * @param recover Command line that recovers an unhealthy member, for example by
	 * restarting it. SERF_REMEDY_MEMBER contains the member name.
	 * @param undo Command line that returns a member to service.
	 */
	public record Program(@Nullable String isolate, @Nullable String recover, @Nullable String undo) {

	}

	/**
	 * URLs to which the acting member sends a POST request.
	 *
	 * @param isolate URL called to isolate an unhealthy member.
	 * @param recover URL called to recover an unhealthy member.
	 * @param undo URL called to return a member to service.
	 * @param token Bearer token sent with each request.
	 */
	public record Http(@Nullable String isolate, @Nullable String recover, @Nullable String undo,
			@Nullable String token) {

		/** Omits the token and the URLs, which may contain secrets. */
		@Override
		public String toString() {
			return "Http[hidden]";
		}

	}

}
