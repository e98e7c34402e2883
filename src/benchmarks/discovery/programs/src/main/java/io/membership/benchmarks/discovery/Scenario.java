package io.membership.benchmarks.discovery;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.membership.benchmarks.discovery.Deployment.Instance;
import io.membership.benchmarks.discovery.Load.Outcome;
import io.membership.benchmarks.discovery.Results.Delay;

/**
 * One round with one registry: a rolling restart of three callees, a rolling restart of
 * two callers, and then the loss of two callees.
 */
final class Scenario {

	/** An instance is out of rotation when it has received no call for this long. */
	private static final long QUIET_MILLIS = 3000;

	private final Deployment deployment;

	private final Results results;

	private final long limit;

	private final Load load = new Load();

	private final List<Instance> callees = new ArrayList<>();

	private final List<Instance> callers = new ArrayList<>();

	Scenario(Deployment deployment, Results results) {
		this.deployment = deployment;
		this.results = results;
		this.limit = results.registry.limit.toMillis();
	}

	void run() throws IOException, InterruptedException {
		try {
			setUp();
			rollCallees();
			rollCallers();
			killAndUnplug();
		}
		finally {
			this.load.stop();
			this.deployment.remove();
		}
	}

	private void setUp() throws IOException, InterruptedException {
		log("starting");
		this.deployment.startRegistry();
		start("callee", 1, this.callees);
		start("callee", 2, this.callees);
		start("caller", 2, this.callers);
		this.callers.forEach((caller) -> this.load.add(caller.host()));
		this.load.start();
		awaitSteadyState();
	}

	private void start(String name, int count, List<Instance> instances) throws IOException, InterruptedException {
		for (int i = 0; i < count; i++) {
			instances.add(this.deployment.start(name));
		}
		for (Instance instance : instances) {
			instance.awaitReady();
		}
	}

	private void rollCallees() throws IOException, InterruptedException {
		log("rolling restart of the callee");
		long start = System.currentTimeMillis();
		List<Change> started = new ArrayList<>();
		List<Change> stopped = new ArrayList<>();
		for (int i = 0; i < this.callees.size(); i++) {
			Instance replacement = this.deployment.start("callee");
			started.add(new Change(replacement.host(), replacement.awaitReady()));
			Instance old = this.callees.set(i, replacement);
			stopped.add(new Change(old.host(), System.currentTimeMillis()));
			old.stop();
		}
		await(() -> started.stream().noneMatch((change) -> firstCall(change).exceeded())
				&& stopped.stream().noneMatch((change) -> lastCall(change).exceeded()));
		awaitSteadyState();
		started.forEach((change) -> this.results.started.add(firstCall(change)));
		stopped.forEach((change) -> this.results.stopped.add(lastCall(change)));
		this.results.calleeRestart.addAll(outcomesSince(start));
	}

	private void rollCallers() throws IOException, InterruptedException {
		log("rolling restart of the caller");
		long start = System.currentTimeMillis();
		for (int i = 0; i < this.callers.size(); i++) {
			Instance replacement = this.deployment.start("caller");
			replacement.awaitReady();
			this.load.add(replacement.host());
			Instance old = this.callers.set(i, replacement);
			this.load.drain(old.host());
			old.stop();
		}
		awaitSteadyState();
		this.results.callerRestart.addAll(outcomesSince(start));
	}

	private void killAndUnplug() throws IOException, InterruptedException {
		log("killing one callee and unplugging another");
		this.callees.get(0).host().unplug();
		Change unplugged = new Change(this.callees.get(0).host(), System.currentTimeMillis());
		this.callees.get(1).process().destroyForcibly();
		Change killed = new Change(this.callees.get(1).host(), System.currentTimeMillis());
		await(() -> !lastCall(unplugged).exceeded() && !lastCall(killed).exceeded());
		this.results.unplugged.add(lastCall(unplugged));
		this.results.killed.add(lastCall(killed));
		log("started " + this.results.started + ", stopped " + this.results.stopped + ", killed " + this.results.killed
				+ ", unplugged " + this.results.unplugged);
	}

	/** Waits until no call fails, and each caller uses all callees. */
	private void awaitSteadyState() throws InterruptedException {
		long deadline = System.currentTimeMillis() + this.limit;
		while (System.currentTimeMillis() < deadline) {
			long start = System.currentTimeMillis();
			Thread.sleep(QUIET_MILLIS);
			List<Outcome> outcomes = this.load.since(start);
			// A callee that only one of the two callers knows gets a sixth of the calls.
			if (outcomes.stream().noneMatch(Outcome::lost) && this.callees.stream()
				.map((callee) -> callee.host().address())
				.allMatch((address) -> outcomes.stream()
					.filter((outcome) -> outcome.target().equals(address))
					.count() > outcomes.size() / 4)) {
				return;
			}
		}
		outcomesSince(deadline - QUIET_MILLIS);
		throw new IllegalStateException("Calls still fail or skip a callee after " + this.limit + " ms");
	}

	private void await(BooleanSupplier condition) throws InterruptedException {
		long deadline = System.currentTimeMillis() + this.limit + QUIET_MILLIS;
		while (!condition.getAsBoolean() && this.load.completeUntil() < deadline) {
			Thread.sleep(500);
		}
	}

	private Delay firstCall(Change change) {
		LongSummaryStatistics attempts = this.load.attempts(change.host());
		return (attempts.getCount() != 0) ? change.until(attempts.getMin()) : new Delay(this.limit, true);
	}

	private Delay lastCall(Change change) {
		long completeUntil = this.load.completeUntil();
		long last = Math.max(change.time(), this.load.attempts(change.host()).getMax());
		return (completeUntil - last >= QUIET_MILLIS) ? change.until(last) : new Delay(this.limit, true);
	}

	/** Returns the outcomes, and logs why calls were lost. */
	private List<Outcome> outcomesSince(long start) {
		List<Outcome> outcomes = this.load.since(start);
		outcomes.stream()
			.filter(Outcome::lost)
			.collect(
					Collectors.groupingBy((outcome) -> outcome.target() + " " + outcome.error(), Collectors.counting()))
			.forEach((cause, count) -> log("lost " + count + ": " + cause));
		return outcomes;
	}

	private void log(String message) {
		System.err.printf("# %tT %s: %s%n", System.currentTimeMillis(), this.results.registry.id(), message);
		this.results.sampleLoadAverage();
	}

	private record Change(Host host, long time) {

		Delay until(long call) {
			return new Delay(Math.max(0, call - this.time), false);
		}

	}

}
