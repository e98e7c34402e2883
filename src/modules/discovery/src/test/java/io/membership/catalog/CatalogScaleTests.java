package io.membership.catalog;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.channel.StateChannel;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.internal.AnnouncedTags;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.Tags;
import io.membership.testing.LiveHeap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member joins a cluster of 5,000 members with ten services each, over real sockets and
 * with the default limits of a 512 MB heap. Only the seed is running; it has received the
 * other members and their services as data. Prints the measurements.
 */
@Tag("slow")
class CatalogScaleTests {

	private static final int MEMBERS = 5000;

	private static final long HEAP = 512_000_000L;

	private static final List<String> TEN = IntStream.range(0, 10).mapToObj((i) -> "inventory" + i).toList();

	private final NettyTransportFactory transports = new NettyTransportFactory();

	private final List<Cluster> clusters = new ArrayList<>();

	@AfterEach
	void stop() {
		this.clusters.forEach(Cluster::close);
		this.transports.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void fiftyThousandInstancesFitAndJoiningThemDelaysNoProbe(boolean waitForCatalog) throws Exception {
		Cluster seed = start("seed");
		ServiceDiscovery source = discover(seed);
		long encoded = populate(seed, source);
		long heapBefore = LiveHeap.measure();

		Cluster joiner = start("joiner");
		ServiceDiscovery services = discover(joiner);
		services.catalog().subscribe((event) -> {
		});
		AtomicLong joinerTask = watch(joiner);
		AtomicLong seedTask = watch(seed);
		long start = System.nanoTime();
		result(joiner.join(List.of(Addresses.format(seed.memberlist().localMember().address())), false), "the join");
		if (waitForCatalog) {
			result(services.components().channel().catchUp(Duration.ofMinutes(1)), "the catalog");
		}
		await("the catalog").until(() -> services.catalog().count(HealthStatus.PASSING) == 10 * MEMBERS);
		Duration took = Duration.ofNanos(System.nanoTime() - start);
		Duration blocked = Duration.ofNanos(Math.max(joinerTask.get(), seedTask.get()));
		TEN.forEach((name) -> assertThat(services.catalog().passing(name)).hasSize(MEMBERS));
		long heap = LiveHeap.measure() - heapBefore;
		MemoryBudget.Share memory = InternalCluster.of(joiner).memory().share(MemoryBudget.Use.SERVICES);
		System.out.printf(
				"Joined in %s; longest work on an event loop %s; heap %d bytes, estimated %d of %d; catalog %d bytes, received %d, sent %d%n",
				took, blocked, heap, memory.used(), memory.limit(), encoded,
				services.components().channel().metrics().bytesReceived(),
				services.components().channel().metrics().bytesSent());
		assertThat(InternalCluster.of(joiner).metrics().members(MemberStatus.ALIVE)).isEqualTo(MEMBERS + 2);
		assertThat(services.metrics().omittedInstanceCount()).isZero();
		assertThat(heap).isLessThan(memory.used());
		assertThat(blocked).isLessThan(joiner.config().memberlist().probe().timeout());
		assertThat(services.components().channel().metrics().bytesSent()).as("digests only").isLessThan(encoded / 4);
		assertThat(services.components().channel().metrics().bytesReceived()).isLessThan(5 * encoded);
	}

	private Cluster start(String name) throws IOException {
		MemberlistConfig gossip = MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			// the other members would not answer
			.withProbe((probe) -> probe.withInterval(Duration.ofHours(6)))
			.withLimits((limits) -> limits.withMemory(MemoryBudget.of(0, HEAP).limit()));
		Cluster cluster = InternalCluster.create(ClusterConfig.of(gossip), this.transports);
		cluster.start();
		this.clusters.add(cluster);
		return cluster;
	}

	private static ServiceDiscovery discover(Cluster cluster) {
		ServiceDiscovery services = ServiceDiscovery.create(cluster, CatalogConfig.DEFAULT);
		services.start();
		return services;
	}

	/** Returns the encoded size of the catalog. */
	private static long populate(Cluster seed, ServiceDiscovery services) throws IOException {
		byte[] tags = Tags.encode(Map.of("zone", "eu-central-1a", "role", "application", StateChannel.TAG,
				AnnouncedTags.formatChannelsTag(SyntheticMembers.RUN)), 5);
		try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
			for (int i = 0; i < MEMBERS; i++) {
				// These members are not running, so they must not be asked for the
				// catalog. Without explicit capabilities, the tag would imply channels.
				byte[] alive = MessageCodec.encode(new Message.Alive(1, SyntheticMembers.name(i),
						new byte[] { 127, 0, 0, 1 }, socket.getLocalPort(), tags, new byte[] { 1, 5, 2, 2, 5, 5 },
						Message.Alive.CAPABILITY_RECIPIENT_CHECK, SyntheticMembers.RUN));
				socket.send(new DatagramPacket(alive, alive.length, seed.memberlist().localMember().address()));
				int expected = i + 2;
				if (i % 100 == 99) {
					await("the members")
						.until(() -> InternalCluster.of(seed).metrics().members(MemberStatus.ALIVE) == expected);
				}
			}
		}
		long bytes = 0;
		for (int i = 0; i < MEMBERS; i++) {
			byte[] record = SyntheticMembers.services(i, TEN);
			bytes += record.length;
			InternalCluster.of(seed).runtime().execute(() -> services.components().replica().merge(record));
		}
		// as its periodic exchanges would have
		result(CompletableFuture.supplyAsync(services.components().replica()::digest,
				InternalCluster.of(seed).runtime()::execute), "a digest");
		assertThat(services.catalog().count(HealthStatus.PASSING)).isEqualTo(10 * MEMBERS);
		return bytes;
	}

	/** Tracks the most CPU time that an event loop uses before it runs a due timer. */
	private static AtomicLong watch(Cluster cluster) {
		AtomicLong longest = new AtomicLong();
		InternalCluster.of(cluster).runtime().execute(() -> tick(cluster, longest));
		return longest;
	}

	private static void tick(Cluster cluster, AtomicLong longest) {
		long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
		InternalCluster.of(cluster).runtime().schedule(1_000_000, () -> {
			longest.accumulateAndGet(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before, Math::max);
			tick(cluster, longest);
		});
	}

}
