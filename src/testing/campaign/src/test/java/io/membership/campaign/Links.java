package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.simulation.LinkConditions;

/** Faults of the network. */
final class Links {

	/** With fewer members, there may be no helper to tell a member from a link. */
	private static final int ENOUGH_HELPERS = 6;

	private Links() {
	}

	static void loss(Hit hit) {
		everywhere(hit, LinkConditions.GOOD.withLoss(0.4 * hit.random.nextDouble()));
	}

	static void latency(Hit hit) {
		everywhere(hit, LinkConditions.GOOD.withLatency(Duration.ofMillis(1), hit.millis(2, 900))
			.withDuplication(0.3 * hit.random.nextDouble()));
	}

	static void corruption(Hit hit) {
		double share = 0.3 * hit.random.nextDouble();
		// without encryption, the checksum of UDP is what finds a changed packet
		everywhere(hit, hit.swarm.scenario.settings().encrypted() ? LinkConditions.GOOD.withCorruption(share)
				: LinkConditions.GOOD.withLoss(share));
	}

	private static void everywhere(Hit hit, LinkConditions conditions) {
		hit.degradeAll();
		hit.network().conditions(conditions);
		hit.undo(() -> hit.network().conditions(LinkConditions.GOOD));
	}

	static void rateLimit(Hit hit) {
		outbound(hit, LinkConditions.GOOD.withPacketsPerSecond(hit.random.nextInt(2, 30)));
	}

	static void smallMtu(Hit hit) {
		outbound(hit, LinkConditions.GOOD.withMaxDatagramBytes(hit.random.nextInt(100, 1000)));
	}

	static void mute(Hit hit) {
		outbound(hit, LinkConditions.GOOD.withPacketsBlocked());
	}

	static void noRoute(Hit hit) {
		outbound(hit, LinkConditions.GOOD.withoutRoute());
	}

	static void outbound(Hit hit, LinkConditions conditions) {
		InetSocketAddress address = hit.victim.address();
		hit.disturbAll();
		hit.network().outbound(address, conditions);
		hit.undo(() -> hit.network().outbound(address, null));
	}

	static void deaf(Hit hit) {
		hit.disturbAll();
		inbound(hit, LinkConditions.GOOD.withPacketsBlocked());
	}

	static void noTcp(Hit hit) {
		inbound(hit, LinkConditions.GOOD.withStreamsBlocked());
	}

	static void inbound(Hit hit, LinkConditions conditions) {
		InetSocketAddress address = hit.victim.address();
		hit.network().inbound(address, conditions);
		hit.undo(() -> hit.network().inbound(address, null));
	}

	/**
	 * Every other partition is short, so that it ends while verdicts are being gossiped.
	 */
	static void partition(Hit whole) {
		Hit hit = whole.random.nextBoolean() ? whole.shortened(whole.millis(4000, 15_000)) : whole;
		List<List<InetSocketAddress>> parts = split(hit, hit.random.nextInt(2, 4));
		hit.separate(parts);
		hit.network().partition(parts);
		hit.undo(() -> hit.network().partition(List.of()));
	}

	static void flappingHalves(Hit hit) {
		List<List<InetSocketAddress>> halves = split(hit, 2);
		Duration period = hit.millis(1000, 8000);
		hit.separate(halves);
		hit.repeat(period.multipliedBy(2), () -> {
			hit.network().partition(halves);
			hit.later(period, () -> hit.network().partition(List.of()));
		});
		hit.undo(() -> hit.network().partition(List.of()));
	}

	static void flappingBridge(Hit hit) {
		List<List<InetSocketAddress>> halves = split(hit, 2);
		List<List<InetSocketAddress>> bridged = new ArrayList<>();
		halves.forEach((half) -> {
			List<InetSocketAddress> more = new ArrayList<>(half);
			more.add(hit.victim.address());
			bridged.add(more);
		});
		Duration period = hit.millis(1000, 10_000);
		hit.separate(halves);
		hit.repeat(period.multipliedBy(2), () -> {
			hit.network().partition(halves);
			hit.later(period, () -> hit.network().partition(bridged));
		});
		hit.undo(() -> hit.network().partition(List.of()));
	}

	static void ring(Hit hit) {
		List<Node> nodes = hit.swarm.nodes();
		List<List<InetSocketAddress>> pairs = new ArrayList<>();
		for (int i = 0; i < Math.min(nodes.size(), Long.SIZE - 2); i++) {
			pairs.add(List.of(nodes.get(i).address(), nodes.get((i + 1) % nodes.size()).address()));
		}
		hit.disturbAll();
		hit.network().partition(pairs);
		hit.undo(() -> hit.network().partition(List.of()));
	}

	private static List<List<InetSocketAddress>> split(Hit hit, int count) {
		List<List<InetSocketAddress>> parts = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			parts.add(new ArrayList<>());
		}
		hit.swarm.nodes().forEach((node) -> parts.get(hit.random.nextInt(count)).add(node.address()));
		return parts;
	}

	static void linkAfterLink(Hit hit) {
		hit.disturbAll();
		hit.repeat(hit.millis(200, 3000), () -> {
			cut(hit, hit.swarm.any(), hit.swarm.any());
		});
	}

	static void oneWay(Hit hit) {
		hit.disturbAll();
		cut(hit, hit.victim, hit.swarm.any());
	}

	static void brokenLink(Hit hit) {
		Node other = hit.swarm.any();
		if (!hit.swarm.hasSingleKind() || hit.swarm.up().size() < ENOUGH_HELPERS
				|| hit.swarm.scenario.settings().preset() == Settings.Preset.LOCAL) {
			hit.disturbAll();
		}
		cut(hit, hit.victim, other);
		cut(hit, other, hit.victim);
	}

	private static void cut(Hit hit, Node from, Node to) {
		InetSocketAddress source = from.address();
		InetSocketAddress target = to.address();
		hit.network().cut(source, target);
		hit.undo(() -> hit.network().restore(source, target));
	}

}
