package io.membership.benchmarks.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

import io.membership.benchmarks.Measurement;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalMemberlist;

/**
 * This library. Each member has its own event loop and worker threads, as it does in an
 * application. In a larger process, all members share them.
 */
final class MembershipPeer implements Peer {

	private static final int MAX_DEDICATED_LOOPS = 30;

	private final ClusterOptions options;

	private final CountingTransports transports;

	private final List<ClusterBenchmarkMember> members = new ArrayList<>();

	MembershipPeer(ClusterOptions options) {
		this.options = options;
		int membersInProcess = options.hosted.isEmpty() ? options.n : options.hosted.size();
		this.transports = new CountingTransports((membersInProcess <= MAX_DEDICATED_LOOPS)
				? (transport) -> new NettyTransportFactory().bind(transport) : new NettyTransportFactory());
	}

	@Override
	public String name() {
		return Measurement.IMPL;
	}

	@Override
	public BenchmarkMember member(Reports cluster, int index) {
		int port = this.options.hosted.isEmpty() ? 0 : HostedMembers.FIRST_PORT + index;
		MemberlistConfig config = preset(String.format(Locale.ROOT, "node-%04d", index))
			.withNetwork((network) -> network.withBindAddress(HostedMembers.host(index)).withBindPort(port));
		ClusterBenchmarkMember member = new ClusterBenchmarkMember(cluster, index, config, this.transports);
		this.members.add(member);
		return member;
	}

	private MemberlistConfig preset(String name) {
		return switch (this.options.config) {
			case "lan" -> MemberlistConfig.lan(name).withEncryption((encryption) -> encryption.withRequired(false));
			case "local" -> MemberlistConfig.local(name).withEncryption((encryption) -> encryption.withRequired(false));
			default -> throw new IllegalArgumentException("Unknown preset: " + this.options.config);
		};
	}

	@Override
	public Traffic traffic() {
		return this.transports.traffic();
	}

	/** How the machine and the network disturbed the members. */
	@Override
	public Map<String, Long> counts() {
		Map<String, Long> counts = new LinkedHashMap<>();
		counts.put("stalls", sum((metrics) -> metrics.count(Counter.STALLS)));
		counts.put("probes_void", sum((metrics) -> metrics.probes(ProbeOutcome.VOID)));
		counts.put("probes_failed", sum((metrics) -> metrics.probes(ProbeOutcome.FAILED)));
		counts.put("accusations_suppressed", sum((metrics) -> metrics.count(Counter.ACCUSATIONS_SUPPRESSED)));
		return counts;
	}

	private long sum(ToLongFunction<MemberlistMetrics> metric) {
		return this.members.stream()
			.mapToLong((member) -> metric.applyAsLong(InternalMemberlist.of(member.memberlist()).metrics()))
			.sum();
	}

}
