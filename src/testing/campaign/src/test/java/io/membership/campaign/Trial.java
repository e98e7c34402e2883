package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.campaign.Scenario.Episode;

/** One cluster, and what must hold in it. */
final class Trial {

	private final CampaignCluster cluster;

	private final Report report;

	private final List<Checker> checkers;

	Trial(Variant variant, Report report, BranchCoverage reached) {
		this.cluster = new CampaignCluster(variant, reached);
		this.report = report;
		this.checkers = new ArrayList<>(List.of(new MemberListChecker(this.cluster), new Tags(this.cluster),
				new Catalogs(this.cluster), new ReplicatedStateChecker(this.cluster),
				new RemoteEventChecker(this.cluster), new BestEffortChecker(this.cluster),
				new EventRepair(this.cluster), new DeliveryAfterHealChecker(this.cluster, MessageKind.EVENT),
				new DeliveryAfterHealChecker(this.cluster, MessageKind.REMOTE_EVENT),
				new AccusationChecker(this.cluster), new EventLists(this.cluster), this.cluster.secrets,
				new Queries(this.cluster), new Memory(this.cluster)));
		if (this.cluster.scenario.agents() > 0) {
			this.checkers.add(new CapabilityChecker(this.cluster));
		}
		if (Fault.EXCEPTIONS.contains(variant.focus())) {
			if (this.cluster.scenario.agents() > 0) {
				throw new IllegalArgumentException(
						variant.focus() + " would replace the filter of the agents; use a positive seed");
			}
			this.cluster.exceptions.decorateTransports();
			this.checkers.add(this.cluster.exceptions);
		}
		this.checkers.forEach(this.cluster::add);
		this.cluster.add(this.cluster.ledger);
		this.cluster.add(new MemberTransitionChecker(this.cluster));
		this.cluster.add(new FalseFailures(this.cluster, report));
	}

	/**
	 * Plays the scenario.
	 * @return the hash of everything that happened
	 * @throws AssertionError if something does not hold; names the seed
	 */
	long play() {
		Scenario scenario = this.cluster.scenario;
		try {
			this.cluster.start();
			settle("start");
			for (Episode episode : scenario.episodes()) {
				this.cluster.suffer(episode);
				this.cluster.heal();
				settle(episode.name());
			}
			crash();
			settle("crash for good");
			this.cluster.awaitLastDelivery();
			settle(new Queues(this.cluster), "crash for good");
			this.cluster.up().forEach(this.cluster::ended);
			return this.cluster.simulation.shapeHash();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError(scenario + "\n" + ex.getMessage(), ex);
		}
	}

	/**
	 * Plays the scenario without the checkers, and returns what applications observed.
	 */
	Outcome measure() {
		this.cluster.ignoreCheckers();
		this.cluster.start();
		Checker presence = new MemberListChecker(this.cluster);
		this.cluster.settle(presence, Checker.LONGEST);
		long quiet = 2 * this.cluster.scenario.settings().pushPull().toNanos();
		for (Episode episode : this.cluster.scenario.episodes()) {
			this.cluster.suffer(episode);
			this.cluster.heal();
			this.cluster.settle(presence, Checker.LONGEST);
			do {
				this.cluster.world.advance(Duration.ofSeconds(5));
			}
			while (Outcome.of(this.cluster.ledger, 0).lost() > 0
					&& this.cluster.now() - this.cluster.ledger.lastDelivery() < quiet);
		}
		return Outcome.of(this.cluster.ledger, this.report.falseFailures());
	}

	/** One member dies, and all others are told. */
	private void crash() {
		Node victim = this.cluster.any();
		this.cluster.disturbances.disturb(victim, this.cluster.now(), Long.MAX_VALUE);
		this.cluster.log("fault", "crash of " + victim + " for good");
		this.cluster.retired().add(victim.name);
		victim.crash();
		settle(new DepartureChecker(this.cluster, victim.name), "crash for good");
	}

	private void settle(String after) {
		this.checkers.forEach((checker) -> settle(checker, after));
	}

	private void settle(Checker checker, String after) {
		boolean strict = this.cluster.scenario.isTypical() && !this.cluster.isHostile();
		Duration time = this.cluster.settle(checker, strict ? checker.limit() : checker.longest());
		this.report.add(checker.toString(), after, this.cluster.scenario, time);
	}

	/** What happened so far, line by line. */
	String timeline() {
		return this.cluster.scenario + "\n" + this.cluster.timeline();
	}

}
