package io.membership.jobs.rollout;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

import io.membership.internal.runtime.Transport;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.Simulation;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;

/**
 * Disturbs a {@link Deployment} for a time. Each fault lasts at most as long as a
 * starting instance can tell it from an empty cluster.
 */
final class Faults {

	/**
	 * For a fault that leaves no trace: the grace, less the time for one more attempt.
	 */
	private static final int WITHIN_GRACE_MILLIS = 8_000;

	/** Longer than the grace, which must not end the wait for a state. */
	private static final int MAX_SLOW_STATE_MILLIS = 25_000;

	/** For a fault that means waiting, but no longer than the minute. */
	private static final int WITHIN_MINUTE_MILLIS = 50_000;

	/** For a fault that fails the startup after the minute. */
	private static final int BEYOND_MINUTE_MILLIS = 80_000;

	/** The time in which a member that has withdrawn is found again. */
	private static final Duration REJOIN_TIME = Duration.ofSeconds(15);

	private final Deployment deployment;

	private final Dice dice;

	private final Simulation simulation;

	private final Network network;

	private final BusyApplications applications;

	private Duration end = Duration.ZERO;

	/** Must be created before the first member starts. */
	Faults(Deployment deployment) {
		this.deployment = deployment;
		this.dice = deployment.dice;
		this.simulation = deployment.cluster.simulation();
		this.network = this.simulation.network();
		this.applications = new BusyApplications(this.simulation);
		InternalSimulation.of(this.simulation).decorateTransports((factory) -> (options) -> {
			Transport transport = this.applications.decorate(factory.bind(options));
			return (deployment.forwarding != null) ? deployment.forwarding.decorate(transport) : transport;
		});
	}

	Duration withinGrace() {
		return this.dice.upTo(WITHIN_GRACE_MILLIS);
	}

	Duration withinMinute() {
		return this.dice.upTo(this.dice.oneIn(3) ? WITHIN_MINUTE_MILLIS : 20_000);
	}

	Duration anyLength() {
		return this.dice.oneIn(5) ? this.dice.between(WITHIN_MINUTE_MILLIS, BEYOND_MINUTE_MILLIS) : withinMinute();
	}

	Duration slowState() {
		return this.dice.upTo(MAX_SLOW_STATE_MILLIS);
	}

	void awaitEnd() {
		if (!haveEnded()) {
			this.simulation.runFor(this.end.minus(this.simulation.now()));
		}
	}

	void listStaleSeed() {
		InetSocketAddress stale = this.simulation.nextAddress();
		boolean silent = this.dice.oneIn(2);
		this.network.silent(stale, silent);
		replaceSeeds(silent ? "a silent address" : "a closed port", List.of(stale));
	}

	/** Hides the running members, and in half of the cases those that start later. */
	void replaceSeeds(String description, List<InetSocketAddress> addresses) {
		boolean listsNew = this.dice.oneIn(2);
		Seeds seeds = this.deployment.seeds;
		seeds.replace(addresses, listsNew);
		Duration length = withinGrace();
		begin("the seeds list " + description + (listsNew ? " and the new instances" : ""), length, seeds::restore);
	}

	void failLookups() {
		Seeds seeds = this.deployment.seeds;
		Duration length = switch (seeds.outage()) {
			case RECOGNIZED -> anyLength();
			case INCONCLUSIVE -> withinMinute();
			case LIKE_A_MISSING_NAME -> withinGrace();
		};
		seeds.setFailing(true);
		begin("the lookups fail", length, () -> seeds.setFailing(false));
		this.deployment.oracle.onWaitImposed(length);
	}

	/** Keeps the instances with the right settings out, until it is removed. */
	void lockOut(SimulatedMember misconfigured, Runnable remove) {
		this.deployment.seeds.register(misconfigured.address(), misconfigured::isRunning);
		Duration length = this.dice.upTo(30_000);
		begin(misconfigured + " is established with wrong settings", length, remove);
		this.deployment.oracle.onLockedOut(length);
	}

	void disturbLinks(List<SimulatedMember> wave, List<SimulatedMember> old, LinkFault fault, Duration length) {
		forEachLink(wave, old, (from, to) -> {
			this.network.link(from, to, fault.conditions);
			if (fault == LinkFault.REJECTING_TCP) {
				this.network.middleboxes().reject(from, to);
			}
		});
		begin("the links between " + wave + " and " + old + " are " + fault, length, () -> {
			forEachLink(wave, old, (from, to) -> this.network.link(from, to, null));
			this.network.middleboxes().clear();
		});
		this.deployment.oracle.onWaitImposed(length);
	}

	/** The members still answer at the addresses that the seeds list. */
	void breakAdvertisedAddresses(List<SimulatedMember> members, Duration length) {
		PortForwarding forwarding = this.deployment.forwarding;
		forwarding.setUnreachable(members.stream().map(SimulatedMember::address).toList());
		this.simulation.after(length, () -> forwarding.setUnreachable(List.of()));
		Duration untilRejoined = length.plus(REJOIN_TIME);
		begin("the advertised addresses of " + members + " are unreachable for " + Story.format(length)
				+ ", which disturbs them", untilRejoined);
		this.deployment.oracle.onWaitImposed(untilRejoined);
		this.deployment.oracle.onPartitioned(untilRejoined);
	}

	boolean haveEnded() {
		return this.end.compareTo(this.simulation.now()) <= 0;
	}

	private static void forEachLink(List<SimulatedMember> wave, List<SimulatedMember> old,
			BiConsumer<InetSocketAddress, InetSocketAddress> action) {
		for (SimulatedMember one : wave) {
			for (SimulatedMember other : old) {
				action.accept(one.address(), other.address());
				action.accept(other.address(), one.address());
			}
		}
	}

	void pause(List<SimulatedMember> members, Duration length) {
		begin(members + " pause", length);
		members.forEach((member) -> member.pause(length));
	}

	void slowDownState(List<SimulatedMember> members, Duration length) {
		begin("the stores of " + members + " are busy", length);
		members.forEach((member) -> this.applications.keepBusy(member.address(), length));
	}

	private void begin(String description, Duration length, Runnable ending) {
		begin(description, length);
		this.simulation.after(length, ending);
	}

	private void begin(String description, Duration length) {
		this.deployment.story.add(description + " for " + Story.format(length));
		this.end = this.simulation.now().plus(length);
		this.deployment.oracle.onDisturbed(length);
	}

	enum LinkFault {

		CUT(LinkConditions.GOOD.withPacketsBlocked().withStreamsBlocked()),

		DROPPING_TCP(LinkConditions.GOOD.withStreamsBlocked()),

		REJECTING_TCP(LinkConditions.GOOD),

		WITHOUT_ROUTE(LinkConditions.GOOD.withoutRoute()),

		SLOW(LinkConditions.GOOD.withLatency(Duration.ofMillis(100), Duration.ofMillis(900)));

		private final LinkConditions conditions;

		LinkFault(LinkConditions conditions) {
			this.conditions = conditions;
		}

	}

}
