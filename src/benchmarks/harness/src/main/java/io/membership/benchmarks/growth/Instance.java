package io.membership.benchmarks.growth;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

import io.membership.ClusterMember;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.QuorumConfig;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import org.jspecify.annotations.Nullable;

/**
 * One simulated application, which starts and stops its member in the order of the
 * starter and keeps a view of the cluster from its events.
 */
final class Instance {

	private static final String PREFIX = "instance-";

	private static final int SERVICES = 20;

	private static final Duration CATCH_UP = Duration.ofSeconds(10);

	final int number;

	final InetSocketAddress address;

	/** The numbers of the members that are present according to the events. */
	final BitSet view = new BitSet();

	int userEvents;

	boolean hasLeft;

	private final InternalCluster cluster;

	private final BiConsumer<Instance, Integer> onFailure;

	private @Nullable ServiceDiscovery discovery;

	private @Nullable Job job;

	/**
	 * Starts an instance.
	 * @param onFailure receives this instance and the number of each member that it
	 * reports as failed
	 */
	Instance(Simulation simulation, Variant variant, int number, List<String> seeds,
			BiConsumer<Instance, Integer> onFailure) {
		this.number = number;
		this.address = simulation.nextAddress();
		this.onFailure = onFailure;
		MemberlistConfig config = MemberlistConfig.lan(PREFIX + number)
			.withNetwork((network) -> network.withBindAddress(this.address.getAddress())
				.withBindPort(this.address.getPort()))
			.withSeeds((current) -> current.withAddresses(seeds));
		this.cluster = InternalCluster.create(
				ClusterConfig.of(variant.configure(config)).withTags(Map.of("role", service(number))),
				InternalSimulation.of(simulation).transportFactory());
		this.cluster.subscribe(this::received);
		try {
			this.cluster.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		if (variant == Variant.DISCOVERY_AND_JOBS) {
			startModules();
		}
	}

	private void startModules() {
		ServiceDiscovery services = ServiceDiscovery.create(this.cluster, CatalogConfig.DEFAULT);
		this.discovery = services;
		services.start();
		Objects.requireNonNull(services.components())
			.channel()
			.catchUp(CATCH_UP)
			.whenComplete((merged, failure) -> services.local()
				.register(ServiceRegistration.of(ServiceDefinition.of(service(this.number), 8080))));
		Coordination coordination = Coordination.of(this.cluster, QuorumConfig.DEFAULT);
		this.job = coordination.job("report");
		coordination.start();
	}

	private static String service(int number) {
		return "service-" + number % SERVICES;
	}

	private void received(SerfEvent event) {
		if (event instanceof SerfEvent.User) {
			this.userEvents++;
		}
		else if (event instanceof SerfEvent.MembersChanged changed) {
			for (ClusterMember member : changed.members()) {
				int other = numberOf(member.name());
				switch (changed.type()) {
					case JOINED -> this.view.set(other);
					case LEFT -> this.view.clear(other);
					case FAILED -> {
						this.view.clear(other);
						this.onFailure.accept(this, other);
					}
					default -> {
						// does not change who is present
					}
				}
			}
		}
	}

	private static int numberOf(String name) {
		return Integer.parseInt(name, PREFIX.length(), name.length(), 10);
	}

	boolean hasEmptyQueues() {
		return this.cluster.memberlist().metrics().broadcastQueueDepth() == 0;
	}

	void publish() {
		this.cluster.publish("event", new byte[64], false);
	}

	void stop() {
		this.hasLeft = true;
		this.cluster.announceLeave()
			.thenCompose((announced) -> this.cluster.leave())
			.whenComplete((left, failure) -> this.cluster.shutdown());
	}

	/**
	 * Returns whether the catalog, if any, lists exactly these members as passing, apart
	 * from the stale instances that it preserves during a partition.
	 */
	boolean hasCatalogOf(BitSet members) {
		if (this.discovery == null) {
			return true;
		}
		BitSet listed = new BitSet();
		for (int i = 0; i < SERVICES; i++) {
			this.discovery.catalog()
				.passing(service(i))
				.stream()
				.filter((instance) -> !instance.stale())
				.forEach((instance) -> listed.set(numberOf(instance.member())));
		}
		return listed.equals(members);
	}

	Optional<String> jobOwner() {
		return Optional.ofNullable(this.job).flatMap(Job::owner).map(ClusterMember::name);
	}

}
