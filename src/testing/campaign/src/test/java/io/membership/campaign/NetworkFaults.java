package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.simulation.LinkConditions;

/** Faults of the network. */
final class NetworkFaults {

	/** With fewer members, there may be no helper to tell a member from a link. */
	private static final int ENOUGH_HELPERS = 6;

	private NetworkFaults() {
	}

	static void loss(ActiveFault fault) {
		everywhere(fault, LinkConditions.GOOD.withLoss(0.4 * fault.random.nextDouble()));
	}

	static void latency(ActiveFault fault) {
		everywhere(fault, LinkConditions.GOOD.withLatency(Duration.ofMillis(1), fault.millis(2, 900))
			.withDuplication(0.3 * fault.random.nextDouble()));
	}

	static void corruption(ActiveFault fault) {
		double share = 0.3 * fault.random.nextDouble();
		// without encryption, the checksum of UDP is what finds a changed packet
		everywhere(fault, fault.cluster.scenario.settings().encrypted() ? LinkConditions.GOOD.withCorruption(share)
				: LinkConditions.GOOD.withLoss(share));
	}

	private static void everywhere(ActiveFault fault, LinkConditions conditions) {
		fault.degradeAll();
		fault.network().conditions(conditions);
		fault.undo(() -> fault.network().conditions(LinkConditions.GOOD));
	}

	static void rateLimit(ActiveFault fault) {
		outbound(fault, LinkConditions.GOOD.withPacketsPerSecond(fault.random.nextInt(2, 30)));
	}

	static void smallMtu(ActiveFault fault) {
		outbound(fault, LinkConditions.GOOD.withMaxDatagramBytes(fault.random.nextInt(100, 1000)));
	}

	static void mute(ActiveFault fault) {
		outbound(fault, LinkConditions.GOOD.withPacketsBlocked());
	}

	static void noRoute(ActiveFault fault) {
		outbound(fault, LinkConditions.GOOD.withoutRoute());
	}

	static void outbound(ActiveFault fault, LinkConditions conditions) {
		InetSocketAddress address = fault.victim.address();
		fault.disturbAll();
		fault.network().outbound(address, conditions);
		fault.undo(() -> fault.network().outbound(address, null));
	}

	static void deaf(ActiveFault fault) {
		fault.disturbAll();
		inbound(fault, LinkConditions.GOOD.withPacketsBlocked());
	}

	static void noTcp(ActiveFault fault) {
		inbound(fault, LinkConditions.GOOD.withStreamsBlocked());
	}

	static void inbound(ActiveFault fault, LinkConditions conditions) {
		InetSocketAddress address = fault.victim.address();
		fault.network().inbound(address, conditions);
		fault.undo(() -> fault.network().inbound(address, null));
	}

	/**
	 * Every other partition is short, so that it ends while verdicts are being gossiped.
	 */
	static void partition(ActiveFault whole) {
		ActiveFault fault = whole.random.nextBoolean() ? whole.shortened(whole.millis(4000, 15_000)) : whole;
		List<List<InetSocketAddress>> parts = split(fault, fault.random.nextInt(2, 4));
		fault.separate(parts);
		fault.network().partition(parts);
		fault.undo(() -> fault.network().partition(List.of()));
	}

	static void flappingHalves(ActiveFault fault) {
		List<List<InetSocketAddress>> halves = split(fault, 2);
		Duration period = fault.millis(1000, 8000);
		fault.separate(halves);
		fault.repeat(period.multipliedBy(2), () -> {
			fault.network().partition(halves);
			fault.later(period, () -> fault.network().partition(List.of()));
		});
		fault.undo(() -> fault.network().partition(List.of()));
	}

	static void flappingBridge(ActiveFault fault) {
		List<List<InetSocketAddress>> halves = split(fault, 2);
		List<List<InetSocketAddress>> bridged = new ArrayList<>();
		halves.forEach((half) -> {
			List<InetSocketAddress> more = new ArrayList<>(half);
			more.add(fault.victim.address());
			bridged.add(more);
		});
		Duration period = fault.millis(1000, 10_000);
		fault.separate(halves);
		fault.repeat(period.multipliedBy(2), () -> {
			fault.network().partition(halves);
			fault.later(period, () -> fault.network().partition(bridged));
		});
		fault.undo(() -> fault.network().partition(List.of()));
	}

	static void ring(ActiveFault fault) {
		List<Node> nodes = fault.cluster.nodes();
		List<List<InetSocketAddress>> pairs = new ArrayList<>();
		for (int i = 0; i < Math.min(nodes.size(), Long.SIZE - 2); i++) {
			pairs.add(List.of(nodes.get(i).address(), nodes.get((i + 1) % nodes.size()).address()));
		}
		fault.disturbAll();
		fault.network().partition(pairs);
		fault.undo(() -> fault.network().partition(List.of()));
	}

	private static List<List<InetSocketAddress>> split(ActiveFault fault, int count) {
		List<List<InetSocketAddress>> parts = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			parts.add(new ArrayList<>());
		}
		fault.cluster.nodes().forEach((node) -> parts.get(fault.random.nextInt(count)).add(node.address()));
		return parts;
	}

	static void linkAfterLink(ActiveFault fault) {
		fault.disturbAll();
		fault.repeat(fault.millis(200, 3000), () -> {
			cut(fault, fault.cluster.any(), fault.cluster.any());
		});
	}

	static void oneWay(ActiveFault fault) {
		fault.disturbAll();
		cut(fault, fault.victim, fault.cluster.any());
	}

	static void brokenLink(ActiveFault fault) {
		Node other = fault.cluster.any();
		if (!fault.cluster.hasSingleKind() || fault.cluster.up().size() < ENOUGH_HELPERS
				|| fault.cluster.scenario.settings().preset() == Settings.Preset.LOCAL) {
			fault.disturbAll();
		}
		cut(fault, fault.victim, other);
		cut(fault, other, fault.victim);
	}

	private static void cut(ActiveFault fault, Node from, Node to) {
		InetSocketAddress source = from.address();
		InetSocketAddress target = to.address();
		fault.network().cut(source, target);
		fault.undo(() -> fault.network().restore(source, target));
	}

}
