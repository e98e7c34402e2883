package io.membership.jobs.rollout;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

/**
 * The members beside a {@link Deployment}: those of other clusters, and the instances of
 * a plain application, which has neither a store nor jobs.
 */
final class Neighbors {

	private static final String PLAIN_APPLICATION = "portal";

	private final Deployment deployment;

	private final SimulatedCluster cluster;

	/** The plain instances that belong to the deployment's cluster. */
	private final List<SimulatedMember> members = new ArrayList<>();

	private int count;

	Neighbors(Deployment deployment) {
		this.deployment = deployment;
		this.cluster = deployment.cluster;
	}

	/** Starts a plain instance with the deployment's seeds. */
	SimulatedMember startPlain(Settings settings) {
		InetSocketAddress address = this.cluster.simulation().nextAddress();
		SimulatedMember member = startPlain(address, settings,
				(config) -> this.deployment.seeds.applyTo(config, address));
		this.deployment.seeds.register(address, member::isRunning);
		if (settings.equals(this.deployment.settings)) {
			this.members.add(member);
		}
		return member;
	}

	/** Starts a plain instance whose only seed belongs to another cluster. */
	void startPlainAtForeignSeed() {
		SimulatedMember foreign = startForeign();
		this.deployment.story.add("the only seed of the next plain instance is " + foreign);
		SimulatedMember member = startPlain(this.cluster.simulation().nextAddress(), this.deployment.settings,
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of(foreign.joinAddress()))));
		this.cluster.simulation().after(Duration.ofSeconds(15), () -> List.of(member, foreign).forEach(this::remove));
	}

	private SimulatedMember startPlain(InetSocketAddress address, Settings settings,
			UnaryOperator<MemberlistConfig> seeds) {
		SimulatedMember member = start(PLAIN_APPLICATION, address, (config) -> seeds.apply(settings.applyTo(config)));
		this.deployment.story.add(member + " starts with " + settings);
		this.deployment.oracle.onPlainStarted(member,
				InternalMemberlist.of(member.memberlist()).onArrival(ArrivalSteps::whenAttempted));
		return member;
	}

	/** Starts the established member of an unrelated application and cluster. */
	SimulatedMember startForeign() {
		return startEstablished("billing", this.deployment.settings.foreign(this.deployment.dice));
	}

	/** Starts a member without seeds, which is immediately the first of its cluster. */
	SimulatedMember startEstablished(String application, Settings settings) {
		return start(application, this.cluster.simulation().nextAddress(), settings::applyTo);
	}

	private SimulatedMember start(String application, InetSocketAddress address,
			UnaryOperator<MemberlistConfig> settings) {
		String name = application + ++this.count;
		SimulatedMember member = this.deployment.kind.usesSerf
				? this.cluster.create(name, address, (config) -> config.withMemberlist(settings)).start()
				: this.cluster.startMemberlist(name, address, settings, Delegates.none());
		InternalMemberlist.of(member.memberlist()).setApplicationName(application);
		return member;
	}

	/** Waits until a member is established, or has failed to find its cluster. */
	void awaitArrival(SimulatedMember member) {
		CompletableFuture<?> decided = InternalMemberlist.of(member.memberlist()).onArrival(ArrivalSteps::whenDecided);
		this.deployment.await(member + " does not end its search", decided::isDone);
	}

	void remove(SimulatedMember member) {
		this.deployment.story.add(member + " is removed");
		this.members.remove(member);
		member.crash();
	}

	List<SimulatedMember> inCluster() {
		return List.copyOf(this.members);
	}

}
