package io.membership.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.membership.MemberChange;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

import static org.assertj.core.api.Assertions.assertThat;

/** A cluster with the default settings, in which hosts vanish or are cut off. */
final class Outages {

	final SimulatedCluster world;

	private final Random random;

	Outages(int size, long seed) {
		this(size, seed, UnaryOperator.identity());
	}

	Outages(int size, long seed, UnaryOperator<MemberlistConfig> settings) {
		this.random = new Random(seed);
		// compression only costs CPU time here, because packets are filled before it
		this.world = SimulatedCluster.of(size)
			.memberlist()
			.seed(seed)
			.settings((config) -> config.withMemberlist(
					(gossip) -> settings.apply(gossip).withTransport((transport) -> transport.withCompression(false))))
			.start();
		this.world.advance(Duration.ofMillis(10_000 + this.random.nextInt(1000)));
	}

	List<SimulatedMember> pick(int count) {
		List<SimulatedMember> running = new ArrayList<>(this.world.running());
		Collections.shuffle(running, this.random);
		return running.subList(0, count);
	}

	/**
	 * Powers off some hosts, and returns the seconds until all others have reported them.
	 */
	double vanish(int count) {
		for (SimulatedMember member : pick(count)) {
			this.world.simulation().network().silent(member.address(), true);
			member.crash();
		}
		return secondsUntilAgreement();
	}

	/** Cuts off some members for a while, and lets the cluster heal. */
	Heal partition(int count, Duration length) {
		this.world.members().forEach(SimulatedMember::clearEvents);
		List<SimulatedMember> side = pick(count);
		Set<String> names = side.stream().map(SimulatedMember::name).collect(Collectors.toSet());
		this.world.partition(side.toArray(SimulatedMember[]::new));
		this.world.advance(length);
		this.world.heal();
		double seconds = secondsUntilAgreement();
		this.world.advance(Duration.ofSeconds(30));
		return new Heal(seconds,
				this.world.running()
					.stream()
					.flatMap((observer) -> observer.memberEvents()
						.stream()
						.filter((event) -> event.type() == MemberChange.FAILED
								&& names.contains(event.member().name()) == names.contains(observer.name())))
					.count());
	}

	/** Returns how many push/pulls the running members have initiated and finished. */
	long pushPulls() {
		return this.world.running()
			.stream()
			.map((member) -> InternalMemberlist.of(member.memberlist()).metrics())
			.mapToLong((metrics) -> metrics.count(Counter.PUSH_PULLS) + metrics.count(Counter.PUSH_PULLS_FAILED))
			.sum();
	}

	double secondsUntilAgreement() {
		Duration start = this.world.now();
		List<SimulatedMember> running = this.world.running();
		Set<String> names = running.stream().map(SimulatedMember::name).collect(Collectors.toSet());
		while (!running.stream()
			.map((member) -> member.memberlist().gossipMembers())
			.allMatch((view) -> view.size() == names.size()
					&& view.stream().map(Member::name).allMatch(names::contains))) {
			assertThat(this.world.now().minus(start)).as("time until all members agree")
				.isLessThan(Duration.ofMinutes(5));
			this.world.advance(Duration.ofMillis(100));
		}
		return this.world.now().minus(start).toMillis() / 1000.0;
	}

	/**
	 * The outcome of a partition.
	 *
	 * @param seconds the time from its end until all members list each other
	 * @param falseFailures the number of failure events about the observer's own side
	 */
	record Heal(double seconds, long falseFailures) {
	}

}
