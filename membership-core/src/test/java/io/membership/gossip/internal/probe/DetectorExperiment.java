package io.membership.gossip.internal.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.membership.MemberChange;
import io.membership.gossip.Delegates;
import io.membership.gossip.HoldingTransports;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.Memberlists;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;

/**
 * Lifeguard's interval experiment in virtual time: some members have anomalies again and
 * again, the others have none. Failures that members report of others without anomalies
 * are false positives.
 */
final class DetectorExperiment {

	/** What the members do against false positives. */
	enum Detector {

		SWIM("plain SWIM",
				(config) -> lifeguard(config).withProbe((probe) -> probe.withAwarenessMaxMultiplier(1))
					.withSuspicion((suspicion) -> suspicion.withMaxTimeoutMultiplier(1))),

		LIFEGUARD("Lifeguard", Detector::lifeguard),

		GUARD("Lifeguard and stall guard", (config) -> config);

		final String text;

		final UnaryOperator<MemberlistConfig> settings;

		Detector(String text, UnaryOperator<MemberlistConfig> settings) {
			this.text = text;
			this.settings = settings;
		}

		private static MemberlistConfig lifeguard(MemberlistConfig config) {
			return config.withSuspicion((suspicion) -> suspicion.withStallGuard(false));
		}

	}

	/** What happens to a member with an anomaly. */
	enum Anomaly {

		/** All that it sends and receives waits, as in the paper. */
		HELD,
		/** The whole process is stopped. */
		STOPPED

	}

	/**
	 * One run.
	 *
	 * @param members all members
	 * @param unwell how many of them have anomalies
	 * @param anomaly what happens to them
	 * @param duration how long an anomaly lasts
	 * @param interval how long they are well between two of them
	 * @param seed decides all else
	 */
	record Setup(int members, int unwell, Anomaly anomaly, Duration duration, Duration interval, long seed) {
	}

	/**
	 * What came of one or several runs.
	 *
	 * @param atHealthy false positives that members without anomalies reported
	 * @param atUnwell false positives that members with anomalies reported
	 * @param first seconds until the first healthy member reported an anomaly of the
	 * first round as a failure
	 * @param all seconds until all healthy members did
	 * @param packets packets sent
	 * @param bytes bytes in them
	 */
	record Result(long atHealthy, long atUnwell, List<Double> first, List<Double> all, long packets, long bytes) {

		static final Result NONE = new Result(0, 0, List.of(), List.of(), 0, 0);

		long falsePositives() {
			return this.atHealthy + this.atUnwell;
		}

		Result plus(Result other) {
			return new Result(this.atHealthy + other.atHealthy, this.atUnwell + other.atUnwell,
					joined(this.first, other.first), joined(this.all, other.all), this.packets + other.packets,
					this.bytes + other.bytes);
		}

		private static List<Double> joined(List<Double> one, List<Double> other) {
			List<Double> both = new ArrayList<>(one);
			both.addAll(other);
			return both;
		}

	}

	private static final Duration LENGTH = Duration.ofSeconds(120);

	private final Setup setup;

	private final SimulatedCluster cluster;

	private HoldingTransports transports;

	private final Map<String, List<Double>> reports = new HashMap<>();

	private Duration start = Duration.ZERO;

	private long atHealthy;

	private long atUnwell;

	private DetectorExperiment(Setup setup, Detector detector) {
		this.setup = setup;
		// as in memberlist, members do not look for those that they have declared dead
		this.cluster = Memberlists
			.builder(setup.seed(),
					(config) -> config.withSeeds((seeds) -> seeds.withRetry((retry) -> retry.withEnabled(false))))
			.start();
		InternalSimulation simulation = InternalSimulation.of(this.cluster.simulation());
		this.transports = new HoldingTransports(simulation.transportFactory());
		simulation.decorateTransports((simulated) -> this.transports);
		for (int i = 0; i < setup.members(); i++) {
			int number = i;
			this.cluster.startMemberlist("m" + number, this.cluster.simulation().nextAddress(), detector.settings,
					Delegates.none().withEvents((event) -> event(number, event)));
		}
	}

	static Result run(Setup setup, Detector detector) {
		return new DetectorExperiment(setup, detector).run();
	}

	private void event(int observer, MemberlistEvent event) {
		if (event.type() != MemberChange.FAILED || this.start.isZero()) {
			return;
		}
		String name = event.member().name();
		boolean healthy = observer >= this.setup.unwell();
		if (Integer.parseInt(name.substring(1)) >= this.setup.unwell()) {
			this.atHealthy += healthy ? 1 : 0;
			this.atUnwell += healthy ? 0 : 1;
		}
		else if (healthy) {
			this.reports.computeIfAbsent(name, (key) -> new ArrayList<>())
				.add(this.cluster.now().minus(this.start).toMillis() / 1000.0);
		}
	}

	private Result run() {
		int size = this.setup.members();
		List<SimulatedMember> members = this.cluster.members();
		members.subList(1, size).forEach((member) -> member.join(members.get(0)));
		this.cluster.await("the cluster forms: " + this.setup, this.cluster::agreed, Duration.ofMinutes(3));
		this.cluster.advance(Duration.ofSeconds(15));
		this.start = this.cluster.now();
		long packets = packets();
		long bytes = bytes();
		Duration end = this.start.plus(LENGTH);
		while (this.cluster.now().compareTo(end) < 0) {
			begin();
			this.cluster.advance(this.setup.duration());
			end();
			this.cluster.advance(this.setup.interval());
		}
		this.cluster.advance(Duration.ofSeconds(30));
		List<Double> firsts = new ArrayList<>();
		List<Double> alls = new ArrayList<>();
		int healthy = size - this.setup.unwell();
		for (List<Double> times : this.reports.values()) {
			// later reports are of later anomalies
			firsts.add(times.get(0));
			if (times.size() >= healthy) {
				alls.add(times.get(healthy - 1));
			}
		}
		return new Result(this.atHealthy, this.atUnwell, firsts, alls, packets() - packets, bytes() - bytes);
	}

	private void begin() {
		for (SimulatedMember member : this.cluster.members().subList(0, this.setup.unwell())) {
			if (this.setup.anomaly() == Anomaly.HELD) {
				this.transports.hold(member.address());
			}
			else {
				member.pause(this.setup.duration());
			}
		}
	}

	private void end() {
		if (this.setup.anomaly() == Anomaly.HELD) {
			this.cluster.members()
				.subList(0, this.setup.unwell())
				.forEach((member) -> this.transports.release(member.address()));
		}
	}

	private long packets() {
		return this.cluster.members()
			.stream()
			.mapToLong((member) -> this.cluster.simulation().network().traffic(member.address()).packetsSent())
			.sum();
	}

	private long bytes() {
		return this.cluster.members()
			.stream()
			.mapToLong((member) -> this.cluster.simulation().network().traffic(member.address()).packetBytesSent())
			.sum();
	}

}
