package io.membership.jobs.rollout;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.gossip.SeedProvider;
import io.membership.jobs.rollout.Instance.Phase;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Network;
import io.membership.simulation.SimulationException;
import io.membership.simulation.cluster.SimulatedCluster;

/**
 * Generates and plays the life of a deployment: a cold start, and then rolling updates
 * while clients write. As in Kubernetes, an old instance is stopped only when its
 * replacement is ready, and a failed start halts the update. The {@link Oracle} judges.
 */
final class Rollout {

	/** The grace period, less the time for one more attempt. */
	private static final int MAX_OUTAGE_MILLIS = 8_000;

	/** Longer than the grace period, which must not end the wait for a state. */
	private static final int MAX_SLOW_STATE_MILLIS = 25_000;

	/** Above the size at which a channel defers a change. */
	private static final int LARGE_WRITE_BYTES = 1_100_000;

	private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

	private final Random random;

	private final SimulatedCluster cluster;

	private final Network network;

	private final BusyApplications applications;

	private final Story story;

	private final Oracle oracle;

	private final Store.Kind kind;

	private final Settings settings;

	private final int size;

	private int largeWritesLeft;

	private int instanceCount;

	private int writeCount;

	/** What new instances find instead of the running ones, until the fault ends. */
	private SeedProvider wrongSeeds;

	private List<String> additionalSeeds = List.of();

	private Duration faultsEnd = Duration.ZERO;

	Rollout(long seed, List<Store.Kind> kinds) {
		this.random = new Random(new SplittableRandom(seed).nextLong());
		this.cluster = SimulatedCluster.of(0).seed(seed).start();
		this.network = this.cluster.simulation().network();
		this.applications = new BusyApplications(this.cluster.simulation());
		this.story = new Story(this.cluster);
		this.oracle = new Oracle(this.cluster, this.story);
		this.kind = pick(kinds);
		this.settings = Settings.random(this.random);
		this.size = 1 + this.random.nextInt(oneIn(2) ? 2 : 5);
		this.largeWritesLeft = oneIn(3) ? 2 : 0;
	}

	/**
	 * Plays the rollout.
	 * @return the story, and a hash of all events
	 * @throws AssertionError with the story, if the oracle objects
	 */
	String play() {
		try {
			this.story.add(this.size + " instances with " + this.kind + ", " + this.settings);
			writeContinuously();
			coldStart();
			for (int i = 0; i < 2; i++) {
				this.cluster.advance(upTo(5_000));
				if (oneIn(4)) {
					updateWithMismatchedSettings();
				}
				else if (oneIn(6)) {
					crashAfterFlush();
				}
				update();
			}
			this.oracle.awaitConvergence();
			return this.story.toString() + this.cluster.simulation().shapeHash();
		}
		catch (AssertionError | SimulationException ex) {
			Throwable cause = (ex.getCause() != null) ? ex.getCause() : ex;
			throw new AssertionError("%s%nReplay with -Drollout.start=%d -Drollout.seeds=1%n%s".formatted(
					cause.getMessage(), this.cluster.seed(),
					Boolean.getBoolean("rollout.timeline") ? this.cluster.timeline() : this.story), cause);
		}
	}

	// The orchestrator

	private void coldStart() {
		if (oneIn(4)) {
			pick(List.<Runnable>of(this::listStaleSeeds, this::listForeignSeed)).run();
		}
		boolean staggered = oneIn(3);
		for (int i = 0; i < this.size; i++) {
			start(this.settings);
			this.cluster.advance(upTo(staggered ? 6_000 : 100));
		}
		awaitStarts();
		write(pick(ready()), oneIn(2));
	}

	private void update() {
		int surge = 1 + this.random.nextInt(this.size);
		List<Instance> old = new ArrayList<>(ready());
		this.story.add("update with a surge of " + surge);
		int updated = 0;
		while (updated < this.size) {
			List<Instance> wave = startWave(Math.min(surge, this.size - updated), this.settings);
			if (oneIn(10)) {
				this.cluster.advance(upTo(oneIn(2) ? 20 : 3_000));
				pick(running()).crash();
			}
			awaitStarts();
			old.removeIf((instance) -> !instance.is(Phase.READY));
			updated += (int) wave.stream().filter((instance) -> instance.is(Phase.READY)).count();
			while (old.size() > this.size - updated) {
				stop(old.remove(this.random.nextInt(old.size())));
			}
			updated = ready().size() - old.size();
			if (!oneIn(3)) {
				awaitStops();
			}
		}
		awaitStops();
	}

	private void updateWithMismatchedSettings() {
		Settings mistyped = this.settings.mistyped(this.random);
		this.story.add("update to " + mistyped);
		startWave(1 + this.random.nextInt(this.size), mistyped);
		awaitStarts();
		awaitStops();
	}

	/** The crash excuses nothing that was flushed, if another instance is ready. */
	private void crashAfterFlush() {
		Instance instance = pick(ready());
		int key = write(instance, true);
		this.story.add(instance + " flushes write " + key);
		boolean flushed = this.cluster.await(instance.store.flush().handle((done, failure) -> failure == null));
		instance.crash();
		if (flushed && this.kind.handsOver && !ready().isEmpty()) {
			this.oracle.onAcknowledged(key);
		}
	}

	private List<Instance> startWave(int count, Settings settings) {
		List<Instance> old = ready();
		if (!old.isEmpty() && oneIn(3)) {
			pick(List.<Runnable>of(this::listStaleSeeds, this::listForeignSeed, this::listNoSeeds,
					this::addForeignSeed))
				.run();
			return Stream.generate(() -> start(settings)).limit(count).toList();
		}
		List<Instance> wave = Stream.generate(() -> start(settings)).limit(count).toList();
		// A fault during a handover could outlast the timeout of the leave.
		if (!old.isEmpty() && this.oracle.in(Phase.STOPPING).isEmpty() && !oneIn(5)) {
			List<Instance> affected = oneIn(3) ? List.of(pick(old)) : old;
			pick(List.<Runnable>of(() -> disturbLinks(wave, affected), () -> disturbLinks(wave, affected),
					() -> pause(affected), () -> slowDownState(affected), () -> slowDownState(List.of(pick(wave)))))
				.run();
		}
		return wave;
	}

	private Instance start(Settings settings) {
		String name = "i" + ++this.instanceCount;
		SeedProvider wrong = this.wrongSeeds;
		SeedProvider seeds = () -> (wrong != null && wrong == this.wrongSeeds) ? wrong.seeds() : currentSeeds();
		Instance instance = new Instance(this.cluster, this.oracle, name, this.kind,
				(config) -> settings.applyTo(config).withSeeds((join) -> join.withProvider(seeds)),
				!settings.equals(this.settings));
		Duration timeToOpen = oneIn(3) ? upTo(3_000) : Duration.ZERO;
		boolean schedulesEarly = oneIn(3);
		this.story.add(name + " starts" + (schedulesEarly ? " with its jobs" : "")
				+ (timeToOpen.isZero() ? "" : ", and takes " + Story.format(timeToOpen) + " to open its store"));
		this.oracle.onStarted(instance);
		instance.start(timeToOpen, schedulesEarly);
		return instance;
	}

	/** Lists the starting instances too, as the headless service of the chart does. */
	private List<String> currentSeeds() {
		return Stream
			.concat(running().stream().map((instance) -> instance.member.joinAddress()), this.additionalSeeds.stream())
			.toList();
	}

	private void stop(Instance instance) {
		this.story.add(instance + " stops after write " + write(instance, oneIn(2)));
		instance.stop();
	}

	/** Also waits for the end of the faults, which could prevent a handover. */
	private void awaitStarts() {
		await("An instance neither starts nor fails", () -> this.oracle.in(Phase.STARTING).isEmpty());
		if (this.faultsEnd.compareTo(this.cluster.now()) > 0) {
			this.cluster.advance(this.faultsEnd.minus(this.cluster.now()));
		}
		this.additionalSeeds = List.of();
	}

	private void awaitStops() {
		await("An instance does not stop", () -> this.oracle.in(Phase.STOPPING).isEmpty());
	}

	private void await(String violation, BooleanSupplier condition) {
		if (!this.cluster.simulation().runUntil(condition, STEP_TIMEOUT)) {
			throw new AssertionError(violation);
		}
	}

	// The clients

	private void writeContinuously() {
		if (!ready().isEmpty()) {
			write(pick(ready()), false);
		}
		this.cluster.simulation().after(upTo(2_000), this::writeContinuously);
	}

	private int write(Instance instance, boolean preferLarge) {
		int key = ++this.writeCount;
		boolean large = preferLarge && this.largeWritesLeft > 0;
		if (large) {
			this.largeWritesLeft--;
			this.story.add("write " + key + " on " + instance + " is large");
		}
		instance.store.write(key, large ? LARGE_WRITE_BYTES : 10);
		if (this.kind.handsOver) {
			this.oracle.onAcknowledged(key);
		}
		return key;
	}

	// The faults

	private void listStaleSeeds() {
		InetSocketAddress stale = this.cluster.simulation().nextAddress();
		boolean silent = oneIn(2);
		this.network.silent(stale, silent);
		replaceSeeds(silent ? "a silent address" : "a closed port", List.of(Addresses.format(stale)));
	}

	private void listForeignSeed() {
		replaceSeeds("a member of another cluster", List.of(startForeignMember()));
	}

	private void listNoSeeds() {
		replaceSeeds("nothing", List.of());
	}

	private void addForeignSeed() {
		this.story.add("the seeds include a member of another cluster");
		this.additionalSeeds = List.of(startForeignMember());
	}

	private String startForeignMember() {
		Settings foreign = this.settings.foreign(this.random);
		return this.cluster.startMemberlist("foreign" + ++this.instanceCount, foreign::applyTo).joinAddress();
	}

	/** New instances find these addresses, and in half of the cases each other. */
	private void replaceSeeds(String description, List<String> addresses) {
		boolean findEachOther = oneIn(2);
		this.wrongSeeds = () -> Stream
			.concat(addresses.stream(),
					this.oracle.in(Phase.STARTING)
						.stream()
						.filter((instance) -> findEachOther)
						.map((instance) -> instance.member.joinAddress()))
			.toList();
		Duration length = beginFault("the seeds list " + description + (findEachOther ? " and the new instances" : ""),
				MAX_OUTAGE_MILLIS);
		this.cluster.simulation().after(length, () -> this.wrongSeeds = null);
	}

	private void disturbLinks(List<Instance> wave, List<Instance> old) {
		LinkFault fault = pick(List.of(LinkFault.values()));
		Duration length = beginFault("the links between " + wave + " and " + old + " are " + fault, MAX_OUTAGE_MILLIS);
		setLinks(wave, old, fault.conditions);
		this.cluster.simulation().after(length, () -> setLinks(wave, old, null));
	}

	private void setLinks(List<Instance> wave, List<Instance> old, LinkConditions conditions) {
		for (Instance one : wave) {
			for (Instance other : old) {
				this.network.link(one.address(), other.address(), conditions);
				this.network.link(other.address(), one.address(), conditions);
			}
		}
	}

	private void pause(List<Instance> old) {
		Duration length = beginFault(old + " pause", MAX_OUTAGE_MILLIS);
		old.forEach((instance) -> instance.member.pause(length));
	}

	private void slowDownState(List<Instance> instances) {
		Duration length = beginFault("the stores of " + instances + " are busy", MAX_SLOW_STATE_MILLIS);
		instances.forEach((instance) -> this.applications.keepBusy(instance, length));
	}

	private Duration beginFault(String description, int maxMillis) {
		Duration length = upTo(maxMillis);
		this.story.add(description + " for " + Story.format(length));
		this.faultsEnd = this.cluster.now().plus(length);
		this.oracle.onDisturbed(length);
		return length;
	}

	private List<Instance> ready() {
		return this.oracle.in(Phase.READY);
	}

	private List<Instance> running() {
		return Stream.concat(ready().stream(), this.oracle.in(Phase.STARTING).stream()).toList();
	}

	private boolean oneIn(int cases) {
		return this.random.nextInt(cases) == 0;
	}

	private Duration upTo(int millis) {
		return Duration.ofMillis(this.random.nextInt(millis));
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	private enum LinkFault {

		CUT(LinkConditions.GOOD.withPacketsBlocked().withStreamsBlocked()),

		WITHOUT_TCP(LinkConditions.GOOD.withStreamsBlocked()),

		WITHOUT_ROUTE(LinkConditions.GOOD.withoutRoute()),

		SLOW(LinkConditions.GOOD.withLatency(Duration.ofMillis(100), Duration.ofMillis(900)));

		private final LinkConditions conditions;

		LinkFault(LinkConditions conditions) {
			this.conditions = conditions;
		}

	}

}
