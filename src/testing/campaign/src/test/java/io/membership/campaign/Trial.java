package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.campaign.Scenario.Episode;

/** One swarm, and what must hold in it. */
final class Trial {

	private final Swarm swarm;

	private final Report report;

	private final List<Checker> checkers;

	Trial(Variant variant, Report report, Reached reached) {
		this.swarm = new Swarm(variant, reached);
		this.report = report;
		this.checkers = new ArrayList<>(List.of(new Presence(this.swarm), new Tags(this.swarm),
				new Catalogs(this.swarm), new SharedWords(this.swarm), new Balance(this.swarm),
				new BestEffort(this.swarm), new EventRepair(this.swarm), new LastWord(this.swarm, Way.EVENT),
				new LastWord(this.swarm, Way.REMOTE_EVENT), new Verdicts(this.swarm), new EventLists(this.swarm),
				this.swarm.secrets, new Queries(this.swarm), new Memory(this.swarm)));
		if (Fault.EXCEPTIONS.contains(variant.focus())) {
			this.swarm.exceptions.decorateTransports();
			this.checkers.add(this.swarm.exceptions);
		}
		this.checkers.forEach(this.swarm::add);
		this.swarm.add(this.swarm.ledger);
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
			this.swarm.awaitLastDelivery();
			settle(new Queues(this.swarm), "crash for good");
			this.swarm.up().forEach(this.swarm::ended);
			return this.swarm.simulation.shapeHash();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError(scenario + "\n" + ex.getMessage(), ex);
		}
	}

	/**
	 * Plays the scenario without the checkers, and returns what applications observed.
	 */
	Outcome measure() {
		this.swarm.ignoreCheckers();
		this.swarm.start();
		Checker presence = new Presence(this.swarm);
		this.swarm.settle(presence, Checker.LONGEST);
		long quiet = 2 * this.swarm.scenario.settings().pushPull().toNanos();
		for (Episode episode : this.swarm.scenario.episodes()) {
			this.swarm.suffer(episode);
			this.swarm.heal();
			this.swarm.settle(presence, Checker.LONGEST);
			do {
				this.swarm.world.advance(Duration.ofSeconds(5));
			}
			while (Outcome.of(this.swarm.ledger, 0).lost() > 0
					&& this.swarm.now() - this.swarm.ledger.lastDelivery() < quiet);
		}
		return Outcome.of(this.swarm.ledger, this.report.falseFailures());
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
