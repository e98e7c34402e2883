package io.membership.catalog;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.membership.MemberStatus;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.catalog.internal.replica.EntryCodec;
import io.membership.catalog.internal.replica.OwnerRecord;
import io.membership.catalog.internal.replica.OwnerUpdate;
import io.membership.channel.StateChannel;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.internal.AnnouncedTags;
import io.membership.cluster.internal.InternalCluster;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.Tags;
import io.membership.jobs.Coordination;
import io.membership.jobs.Owners;
import io.membership.jobs.QuorumConfig;

/**
 * One running member that has received many other members as data. Each of them has nine
 * services that run everywhere, and one that has ten instances.
 */
final class LargeCatalog implements AutoCloseable {

	static final String EVERYWHERE = "service-0";

	static final String SMALL = "small-0";

	private static final long RUN = 1000;

	private static final int SERVICES = 10;

	/** Number of packets that fit into any socket's receive buffer. */
	private static final int BATCH = 50;

	private final InternalCluster cluster;

	private final ServiceDiscovery services;

	private final Coordination coordination;

	/** The record of the member whose services change. */
	private final OwnerRecord changing;

	LargeCatalog(int members) throws IOException, InterruptedException {
		this.cluster = InternalCluster.create(ClusterConfig.of(MemberlistConfig.lan("observer")
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			// the other members would not answer
			.withProbe((probe) -> probe.withInterval(Duration.ofHours(6)))), NettyTransportFactory.shared());
		this.cluster.start();
		this.services = ServiceDiscovery.create(this.cluster, CatalogConfig.DEFAULT);
		this.services.start();
		announce(members);
		for (int i = 0; i < members; i++) {
			OwnerUpdate whole = record(i).toFullUpdate();
			onLoop(() -> merge(whole));
		}
		await(() -> catalog().count(HealthStatus.PASSING) == SERVICES * members);
		this.changing = record(0);
		this.coordination = Coordination.of(this.cluster, QuorumConfig.DEFAULT);
		this.coordination.start();
		await(this.coordination.quorum()::isPresent);
	}

	private void announce(int members) throws IOException, InterruptedException {
		byte[] tags = Tags.encode(Map.of(StateChannel.TAG, AnnouncedTags.formatChannelsTag(RUN)), 5);
		try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
			for (int i = 0; i < members; i++) {
				byte[] alive = MessageCodec.encode(new Message.Alive(1, name(i), new byte[] { 127, 0, 0, 1 },
						socket.getLocalPort(), tags, new byte[] { 1, 5, 2, 2, 5, 5 }));
				socket.send(new DatagramPacket(alive, alive.length, this.cluster.memberlist().localMember().address()));
				int sent = i + 1;
				if (sent % BATCH == 0 || sent == members) {
					await(() -> this.cluster.metrics().members(MemberStatus.ALIVE) > sent);
				}
			}
		}
	}

	ServiceCatalog catalog() {
		return this.services.catalog();
	}

	Owners owners() {
		return this.coordination.owners();
	}

	/** Runs a task on the event loop and waits for it. */
	void onLoop(Runnable task) {
		CompletableFuture.runAsync(task, this.cluster.runtime()::execute).join();
	}

	/** Changes an instance of a service every millisecond from now on. */
	void keepChanging(String service) {
		this.cluster.runtime().execute(() -> {
			change(service);
			this.cluster.runtime().schedule(Duration.ofMillis(1).toNanos(), () -> keepChanging(service));
		});
	}

	/** Encodes, decodes and applies a change of health. Call it on the event loop. */
	void change(String service) {
		HealthStatus health = (this.changing.sequence() % 2 == 0) ? HealthStatus.CRITICAL : HealthStatus.PASSING;
		merge(put(this.changing, 0, service, health));
	}

	private void merge(OwnerUpdate update) {
		Objects.requireNonNull(this.services.components()).replica().merge(OwnerUpdate.encode(List.of(update)));
	}

	private static OwnerRecord record(int member) {
		OwnerRecord record = new OwnerRecord(name(member), RUN << 16);
		for (int i = 0; i < SERVICES - 1; i++) {
			put(record, member, "service-" + i, HealthStatus.PASSING);
		}
		put(record, member, "small-" + member / 10, HealthStatus.PASSING);
		return record;
	}

	private static OwnerUpdate put(OwnerRecord record, int member, String service, HealthStatus health) {
		ServiceEntry entry = new ServiceEntry(new ServiceDefinition(service + "-" + name(member), service,
				"10.9." + (member >> 8) + "." + (member & 0xff), 8080, List.of("http"),
				Map.of("zone", "eu-central-1a", "version", "2.14.0")), health);
		return record.put(entry, EntryCodec.encode(entry));
	}

	private static String name(int member) {
		return "application-7d9f8b6c5-" + member;
	}

	private static void await(BooleanSupplier condition) throws InterruptedException {
		long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - end > 0) {
				throw new IllegalStateException("The member has not accepted the members and their services");
			}
			Thread.sleep(1);
		}
	}

	@Override
	public void close() {
		this.cluster.close();
	}

}
