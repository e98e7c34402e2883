package io.membership.jobs.rollout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.membership.jobs.rollout.Faults.LinkFault;
import io.membership.jobs.rollout.Instance.Phase;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

/**
 * Generates the life of a {@link Deployment}: a cold start, and then rolling updates
 * while clients write. As in Kubernetes, an old instance is stopped only when its
 * replacement is ready, and a failed start halts the update. The {@link Oracle} judges.
 */
final class Rollout {

	private final Dice dice;

	private final Deployment deployment;

	private final SimulatedCluster cluster;

	private final Story story;

	private final Settings settings;

	private final Faults faults;

	private final Neighbors neighbors;

	private final Clients clients;

	private final int size;

	Rollout(long seed, List<Store.Kind> kinds) {
		this.dice = new Dice(seed);
		this.settings = Settings.random(this.dice);
		this.deployment = new Deployment(seed, this.dice, this.dice.pick(kinds), this.settings,
				this.dice.pick(List.of(Seeds.Source.values())));
		this.cluster = this.deployment.cluster;
		this.story = this.deployment.story;
		this.faults = new Faults(this.deployment);
		this.neighbors = new Neighbors(this.deployment);
		this.clients = new Clients(this.deployment, this.dice.oneIn(3) ? 2 : 0);
		this.size = this.dice.count(this.dice.oneIn(2) ? 2 : 5);
		this.deployment.resolveWith(this.dice.pick(List.of(Resolver.values())), this.dice.pick(Seeds.DOMAINS));
		if (this.dice.oneIn(4)) {
			this.deployment.forwardPorts();
		}
	}

	/** See {@link Deployment#play}. */
	String play() {
		return this.deployment.play(() -> {
			this.clients.writeContinuously();
			coldStart();
			for (int i = 0; i < 2; i++) {
				this.cluster.advance(this.dice.upTo(5_000));
				if (this.dice.oneIn(4)) {
					updateWithMismatchedSettings();
				}
				else if (this.dice.oneIn(6)) {
					this.clients.flushAndCrash(this.dice.pick(this.deployment.ready()));
				}
				update();
			}
		});
	}

	private void coldStart() {
		this.story.add("cold start of " + this.size + " instances");
		if (this.dice.oneIn(4)) {
			SimulatedMember foreign = this.neighbors.startForeign();
			this.story.add(foreign + " stays among the seeds");
			this.deployment.seeds.addForGood(foreign.address());
		}
		if (this.dice.oneIn(6)) {
			this.neighbors.startPlainAtForeignSeed();
		}
		List<Instance> minority = new ArrayList<>();
		this.deployment.oracle.setColdStart(this.deployment.seeds.recognizesMissingNames());
		switch (this.dice.count(8)) {
			case 1 -> this.faults.listStaleSeed();
			case 2 -> listForeignSeed();
			case 3 -> {
				this.deployment.oracle.setColdStart(false);
				this.dice.runOneOf(this.faults::failLookups, this::lockOut);
			}
			// Less than 3 s apart, both sides can end their search at the same time.
			case 4, 5 -> this.cluster.simulation()
				.after(this.dice.between(3_000, 9_000),
						() -> minority.add(this.deployment.start(this.settings.mistyped(this.dice))));
			default -> this.story.add("no fault");
		}
		boolean staggered = this.dice.oneIn(3);
		for (int i = 0; i < this.size; i++) {
			this.deployment.start(this.settings);
			this.cluster.advance(this.dice.upTo(staggered ? 6_000 : 100));
		}
		awaitStarts();
		this.deployment.oracle.setColdStart(false);
		this.clients.write(this.dice.pick(this.deployment.ready()), this.dice.oneIn(2));
		if (!minority.isEmpty()) {
			this.deployment.rollBack(minority);
		}
	}

	private void update() {
		int surge = this.dice.count(this.size);
		List<Instance> old = new ArrayList<>(this.deployment.ready());
		this.story.add("update with a surge of " + surge);
		int updated = 0;
		while (updated < this.size) {
			startWave(Math.min(surge, this.size - updated), this.settings);
			if (this.dice.oneIn(10)) {
				this.cluster.advance(this.dice.upTo(this.dice.oneIn(2) ? 20 : 3_000));
				this.dice.pick(running()).crash();
			}
			else if (!old.isEmpty() && this.faults.haveEnded() && this.dice.oneIn(3)) {
				this.cluster.advance(this.dice.upTo(this.dice.oneIn(2) ? 20 : 3_000));
				this.dice.pick(old).loseHost();
			}
			awaitStarts();
			old.removeIf((instance) -> !instance.is(Phase.READY));
			updated = this.deployment.ready().size() - old.size();
			while (old.size() > this.size - updated) {
				Instance instance = old.remove(this.dice.count(old.size()) - 1);
				this.story.add(instance + " stops after write " + this.clients.write(instance, this.dice.oneIn(2)));
				instance.stop();
			}
			if (!this.dice.oneIn(3)) {
				this.deployment.awaitStops();
			}
		}
		this.deployment.awaitStops();
	}

	private void updateWithMismatchedSettings() {
		Settings mistyped = this.settings.mistyped(this.dice);
		this.story.add("update to " + mistyped);
		int count = this.dice.count(this.size);
		if (this.dice.oneIn(3)) {
			// Only a pause is added. After any other fault, nothing shows that the
			// application runs elsewhere, so the plain member counts as the cluster.
			SimulatedMember plain = this.neighbors.startPlain(mistyped);
			this.neighbors.awaitArrival(plain);
			if (this.dice.oneIn(2) && this.deployment.oracle.in(Phase.STOPPING).isEmpty()) {
				this.faults.pause(readyMembers(), this.faults.withinMinute());
			}
			this.deployment.rollBack(this.deployment.start(count, mistyped));
			this.faults.awaitEnd();
			this.neighbors.remove(plain);
		}
		else {
			this.deployment.rollBack(startWave(count, mistyped));
			this.faults.awaitEnd();
		}
	}

	private List<Instance> startWave(int count, Settings settings) {
		List<Instance> old = this.deployment.ready();
		List<SimulatedMember> established = Stream
			.concat(old.stream().map((instance) -> instance.member), this.neighbors.inCluster().stream())
			.toList();
		boolean disturbsSeeds = !old.isEmpty() && this.dice.oneIn(3);
		if (disturbsSeeds) {
			this.dice.runOneOf(this.faults::listStaleSeed, this::listForeignSeed,
					() -> this.faults.replaceSeeds("nothing", List.of()), this.faults::failLookups,
					this.faults::failLookups);
		}
		List<Instance> wave = this.deployment.start(count, settings);
		List<SimulatedMember> starting = new ArrayList<>(wave.stream().map((instance) -> instance.member).toList());
		boolean correct = settings.equals(this.settings);
		if (correct && this.neighbors.inCluster().isEmpty() && this.dice.oneIn(8)) {
			starting.add(this.neighbors.startPlain(settings));
		}
		// A fault during a handover could outlast the timeout of the leave.
		if (!disturbsSeeds && !old.isEmpty() && this.deployment.oracle.in(Phase.STOPPING).isEmpty()
				&& !this.dice.oneIn(5)) {
			if (correct && this.deployment.forwarding != null && this.dice.oneIn(2)) {
				this.faults.breakAdvertisedAddresses(readyMembers(), this.faults.anyLength());
			}
			else if (old.size() > 1 && this.dice.oneIn(3)) {
				disturbBriefly(starting, List.of(this.dice.pick(old).member));
			}
			else if (this.dice.oneIn(2)) {
				disturbBriefly(starting, established);
			}
			else {
				hideCluster(starting, established, correct);
			}
		}
		return wave;
	}

	private void disturbBriefly(List<SimulatedMember> wave, List<SimulatedMember> old) {
		Runnable disturbLinks = () -> this.faults.disturbLinks(wave, old, this.dice.pick(List.of(LinkFault.values())),
				this.faults.withinGrace());
		this.dice.runOneOf(disturbLinks, disturbLinks, () -> this.faults.pause(old, this.faults.withinGrace()),
				() -> this.faults.slowDownState(old, this.faults.slowState()),
				() -> this.faults.slowDownState(List.of(this.dice.pick(wave)), this.faults.slowState()));
	}

	/**
	 * Affects at least all instances of the application, because a long fault of only
	 * some is a partition. An instance with wrong settings gets no answer to its pings,
	 * so it cannot tell a half-open network from an empty one.
	 */
	private void hideCluster(List<SimulatedMember> wave, List<SimulatedMember> established, boolean correct) {
		if (correct && this.dice.oneIn(2)) {
			this.faults.disturbLinks(wave, established,
					this.dice.pick(List.of(LinkFault.DROPPING_TCP, LinkFault.REJECTING_TCP)), this.faults.anyLength());
		}
		else {
			this.faults.pause(this.dice.oneIn(2) ? established : readyMembers(), this.faults.withinMinute());
		}
	}

	private List<SimulatedMember> readyMembers() {
		return this.deployment.ready().stream().map((instance) -> instance.member).toList();
	}

	private void listForeignSeed() {
		SimulatedMember foreign = this.neighbors.startForeign();
		this.faults.replaceSeeds("a member of another cluster", List.of(foreign.address()));
		this.cluster.simulation().after(Duration.ofSeconds(45), () -> this.neighbors.remove(foreign));
	}

	private void lockOut() {
		SimulatedMember wrong = this.neighbors.startEstablished(Instance.APPLICATION,
				this.settings.mistyped(this.dice));
		this.faults.lockOut(wrong, () -> this.neighbors.remove(wrong));
	}

	/** Also waits for the end of the faults, which could prevent a handover. */
	private void awaitStarts() {
		this.deployment.awaitStarts();
		this.faults.awaitEnd();
	}

	private List<Instance> running() {
		return Stream.concat(this.deployment.ready().stream(), this.deployment.oracle.in(Phase.STARTING).stream())
			.toList();
	}

}
