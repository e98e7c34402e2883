package io.membership.benchmarks.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.benchmarks.Percentiles;
import io.membership.benchmarks.crowd.CrowdStreams;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.internal.InternalCluster;
import io.membership.gossip.Delegates;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.runtime.TransportFactory;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;

/**
 * Whole push/pull exchanges between two members that agree about a large cluster, and the
 * memory for each member that they know. They probe so rarely that no other member fails.
 */
final class ExchangeBenchmark {

	/** Number of exchanges, times the size of the cluster. */
	private static final int ENTRIES = 1_000_000;

	private static final int MAX_EXCHANGES = 1000;

	private static final int DISCARD_PORT = 9;

	private final ClusterOptions options;

	private final Recorder recorder;

	ExchangeBenchmark(ClusterOptions options, PrintStream out) {
		this.options = options;
		this.recorder = new Recorder(out, MembershipPeer.name(options), options);
	}

	void run() throws Exception {
		record("load1_start", ProcessReadings.load(), "load");
		// a loop for each, as in two processes
		try (NettyTransportFactory factory = new NettyTransportFactory(2)) {
			CountingTransports transports = new CountingTransports(factory);
			Memberlist first = start("a", transports);
			Memberlist second = start("b", transports);
			// an event loop allocates fixed arrays at its first packet
			second.ping(second.localMember()).get();
			int others = this.options.n - 2;
			introduceOthers(first, others);
			double heap = quietHeapKibibytes();
			introduceOthers(second, others);
			record("heap_bytes_per_known_member", 1024 * (quietHeapKibibytes() - heap) / others, "B");

			long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(this.options.settleSeconds);
			do {
				exchange(first, second);
			}
			while (System.nanoTime() - warm < 0);
			measure(first, second, transports);
			if (second.gossipMembers().size() != this.options.n) {
				throw new IllegalStateException(
						"A member knows " + second.gossipMembers().size() + " of " + this.options.n);
			}
		}
	}

	/** Adds the same members as the Go program does. */
	private static void introduceOthers(Memberlist member, int count) throws Exception {
		ProtocolVersions own = member.localMember().versions();
		byte[] versions = { (byte) own.protocolMin(), (byte) own.protocolMax(), (byte) own.protocolCurrent(),
				(byte) own.delegateMin(), (byte) own.delegateMax(), (byte) own.delegateCurrent() };
		CrowdStreams.introduce(member,
				(i) -> new Message.NodeState(String.format(Locale.ROOT, "node-%05d", i),
						new byte[] { 127, 1, (byte) (i >> 8), (byte) i }, DISCARD_PORT, null, 1 + i % 7,
						StatusCodes.toMemberlistCode(MemberStatus.ALIVE), versions,
						Message.Alive.CAPABILITY_RECIPIENT_CHECK, 1),
				count);
	}

	/**
	 * Waits for the exchange that follows a join within 2 s. Its state is no part of the
	 * figure.
	 */
	private static double quietHeapKibibytes() throws InterruptedException {
		TimeUnit.SECONDS.sleep(4);
		return ProcessReadings.liveHeapKibibytes();
	}

	private void measure(Memberlist first, Memberlist second, CountingTransports transports) throws Exception {
		double[] millis = new double[Math.min(MAX_EXCHANGES, ENTRIES / this.options.n)];
		Traffic before = transports.traffic();
		double cpu = ProcessReadings.cpuSeconds();
		Map<Long, Long> allocated = ProcessReadings.allocatedBytes();
		for (int i = 0; i < millis.length; i++) {
			millis[i] = exchange(first, second);
		}
		record("cpu_ms_both_sides", 1000 * (ProcessReadings.cpuSeconds() - cpu) / millis.length, "ms");
		record("alloc_bytes", (double) ProcessReadings.allocatedSince(allocated) / millis.length, "B");
		record("tcp_bytes_both_ways", (double) transports.traffic().since(before).segmentBytes() / millis.length, "B");
		record("exchange_ms_p50", Percentiles.of(millis).at(0.5), "ms");
	}

	private static double exchange(Memberlist with, Memberlist member) throws Exception {
		long start = System.nanoTime();
		JoinResult result = member.join(List.of("127.0.0.1:" + with.localMember().address().getPort())).get();
		if (result.reached() != 1) {
			throw new IllegalStateException("An exchange has failed: " + result);
		}
		return (System.nanoTime() - start) / 1e6;
	}

	private Memberlist start(String name, TransportFactory transports) throws IOException {
		MemberlistConfig config = MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			.withProbe((probe) -> probe.withInterval(Duration.ofDays(1)))
			.withPushPull((pushPull) -> pushPull.withInterval(Duration.ZERO));
		if (this.options.gossipOnly) {
			Memberlist member = InternalMemberlist.create(config, Delegates.none(), transports);
			member.start();
			return member;
		}
		Cluster member = InternalCluster.create(ClusterConfig.of(config), transports);
		member.start();
		return member.memberlist();
	}

	private void record(String metric, double value, String unit) {
		this.recorder.record("pushpull", "", this.options.run, metric, value, unit);
	}

}
