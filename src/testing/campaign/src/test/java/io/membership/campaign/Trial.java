package io.membership.campaign;

import java.time.Duration;
import java.util.List;

import io.membership.campaign.Scenario.Episode;

/** One swarm, and what must hold in it. */
final class Trial {

	private final Swarm swarm;

	private final Report report;

	private final List<Checker> checkers;

	Trial(long seed, Report report, Reached reached) {
		this.swarm = new Swarm(seed, reached);
		this.report = report;
		this.checkers = List.of(new Presence(this.swarm), new Tags(this.swarm), new Catalogs(this.swarm),
				new SharedWords(this.swarm), new UserEvents(this.swarm), new Messages(this.swarm),
				new Verdicts(this.swarm), this.swarm.secrets, new Queries(this.swarm), new Memory(this.swarm));
		this.checkers.forEach(this.swarm::add);
		this.swarm.add(new FalseFailures(this.swarm, report));
	}

	/**
	 * Plays the scenario.
	 * @return the hash of everything that happened
	 * @throws AssertionError if something does not hold; names the seed
	 */
	long play() {
		Scenario scenario = this.swarm.scenario;
		try {
			this.swarm.start();
			settle("start");
			for (Episode episode : scenario.episodes()) {
				this.swarm.suffer(episode);
				this.swarm.heal();
				settle(episode.name());
			}
			crash();
			settle("crash for good");
			settle(new Queues(this.swarm), "crash for good");
			this.swarm.up().forEach(this.swarm::ended);
			return this.swarm.simulation.shapeHash();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError(scenario + "\n" + ex.getMessage(), ex);
		}
	}

	/** One member dies, and all others are told. */
	private void crash() {
		Node victim = this.swarm.any();
		this.swarm.disturbances.disturb(victim, this.swarm.now(), Long.MAX_VALUE);
		this.swarm.log("fault", "crash of " + victim + " for good");
		this.swarm.retired().add(victim.name);
		victim.crash();
		settle(new Told(this.swarm, victim.name), "crash for good");
	}

	private void settle(String after) {
		this.checkers.forEach((checker) -> settle(checker, after));
	}

	private void settle(Checker checker, String after) {
		boolean strict = this.swarm.scenario.isTypical() && !this.swarm.isHostile();
		Duration time = this.swarm.settle(checker, strict ? checker.limit() : Checker.LONGEST);
		this.report.add(checker.toString(), after, this.swarm.scenario, time);
	}

	/** What happened so far, line by line. */
	String timeline() {
		return this.swarm.scenario + "\n" + this.swarm.timeline();
	}

}
