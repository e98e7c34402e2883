package io.membership.jobs.rollout;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.membership.gossip.MemberlistConfig;
import io.membership.jobs.rollout.Instance.Phase;
import io.membership.simulation.SimulationException;
import io.membership.simulation.cluster.SimulatedCluster;

/**
 * Starts and stops the instances of one application, and reports them to the
 * {@link Oracle}. Like a supervisor, it restarts an instance whose startup has failed,
 * with the same name and address.
 */
final class Deployment {

	private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

	final SimulatedCluster cluster;

	final Dice dice;

	final Story story;

	final Oracle oracle;

	final Seeds seeds;

	final Store.Kind kind;

	final Settings settings;

	/** The instances whose startup has failed, until they are restarted. */
	private final List<Instance> failed = new ArrayList<>();

	/** Set if the instances advertise other addresses than the seeds list. */
	PortForwarding forwarding;

	private int instanceCount;

	Deployment(long seed, Dice dice, Store.Kind kind, Settings settings, Seeds.Source source) {
		this.cluster = SimulatedCluster.of(0).seed(seed).start();
		this.dice = dice;
		this.story = new Story(this.cluster);
		this.oracle = new Oracle(this.cluster, this.story);
		this.seeds = new Seeds(this.cluster.simulation(), source);
		this.kind = kind;
		this.settings = settings;
		this.story.add(kind + " with " + settings + ", and seeds from " + source);
	}

	/**
	 * Plays a scenario, and then waits for the instances to converge.
	 * @return the story, and a hash of all events
	 * @throws AssertionError with the story, if the oracle objects
	 */
	String play(Runnable scenario) {
		try {
			scenario.run();
			this.oracle.awaitConvergence();
			return this.story.toString() + this.cluster.simulation().shapeHash();
		}
		catch (AssertionError | SimulationException ex) {
			Throwable cause = (ex.getCause() != null) ? ex.getCause() : ex;
			throw new AssertionError("Seed %d: %s%n%s".formatted(this.cluster.seed(), cause.getMessage(),
					Boolean.getBoolean("rollout.timeline") ? this.cluster.timeline() : this.story), cause);
		}
	}

	/** Must be called before the first member starts. */
	void resolveWith(Resolver resolver, String domain) {
		this.story.add("the resolver is " + resolver + ", and host names end with '" + domain + "'");
		this.seeds.resolveWith(resolver, domain);
	}

	/** Must be called before the first member starts. */
	void forwardPorts() {
		this.story.add("the instances advertise forwarded addresses");
		this.forwarding = new PortForwarding(this.cluster.simulation());
	}

	MemberlistConfig applyTo(MemberlistConfig config, InetSocketAddress address) {
		return this.seeds.applyTo((this.forwarding != null) ? this.forwarding.applyTo(config, address) : config,
				address);
	}

	List<Instance> start(int count, Settings settings) {
		return Stream.generate(() -> start(settings)).limit(count).toList();
	}

	Instance start(Settings settings) {
		return start("i" + ++this.instanceCount, this.cluster.simulation().nextAddress(), settings);
	}

	private Instance start(String name, InetSocketAddress address, Settings settings) {
		Instance instance = new Instance(this, name, address, settings);
		this.seeds.register(address, () -> instance.is(Phase.STARTING) || instance.is(Phase.READY));
		Duration timeToOpen = this.dice.oneIn(3) ? this.dice.upTo(3_000) : Duration.ZERO;
		boolean schedulesEarly = this.dice.oneIn(3);
		this.story.add(name + " starts" + (instance.mismatched ? " with " + settings : "")
				+ (schedulesEarly ? ", schedules its jobs" : "")
				+ (timeToOpen.isZero() ? "" : ", and takes " + Story.format(timeToOpen) + " to open its store"));
		this.oracle.onStarted(instance);
		instance.start(timeToOpen, schedulesEarly, () -> restart(instance));
		return instance;
	}

	private void restart(Instance instance) {
		this.failed.add(instance);
		instance.whenGone().thenRun(() -> this.cluster.simulation().after(this.dice.between(1, 5_000), () -> {
			if (this.failed.remove(instance)) {
				start(instance.member.name(), instance.address(), instance.settings);
			}
		}));
	}

	/** Waits until every instance with the right settings is ready. */
	void awaitStarts() {
		await("An instance with the right settings does not serve",
				() -> allMismatched(this.failed) && allMismatched(this.oracle.in(Phase.STARTING)));
	}

	private static boolean allMismatched(List<Instance> instances) {
		return instances.stream().allMatch((instance) -> instance.mismatched);
	}

	/** Waits until instances have failed, and then removes them and their restarts. */
	void rollBack(List<Instance> mismatched) {
		await("An instance neither starts nor fails",
				() -> mismatched.stream().noneMatch((instance) -> instance.is(Phase.STARTING)));
		if (this.dice.oneIn(4)) {
			this.cluster.advance(this.dice.upTo(20_000));
		}
		this.story.add(mismatched + " are removed");
		this.failed.removeIf((instance) -> instance.mismatched);
		this.oracle.in(Phase.STARTING).stream().filter((instance) -> instance.mismatched).forEach(Instance::stop);
		awaitStops();
	}

	void awaitStops() {
		await("An instance does not stop", () -> this.oracle.in(Phase.STOPPING).isEmpty());
	}

	void await(String violation, BooleanSupplier condition) {
		if (!this.cluster.simulation().runUntil(condition, STEP_TIMEOUT)) {
			throw new AssertionError(violation);
		}
	}

	List<Instance> ready() {
		return this.oracle.in(Phase.READY);
	}

}
