package io.membership.gossip;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.MemberStatus;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Eventually;

/** Settings and conditions for tests of plain memberlist members in the simulator. */
public final class Memberlists {

	private Memberlists() {
	}

	/** Returns an empty cluster that names its members {@code m0}, {@code m1}, ... */
	public static SimulatedCluster cluster(long seed) {
		return cluster(seed, (config) -> config);
	}

	public static SimulatedCluster cluster(long seed, UnaryOperator<MemberlistConfig> settings) {
		return builder(seed, settings).start();
	}

	public static SimulatedCluster.Builder builder(long seed, UnaryOperator<MemberlistConfig> settings) {
		return SimulatedCluster.of(0)
			.seed(seed)
			.memberlist()
			.names((number) -> "m" + (number - 1))
			.settings((config) -> config.withMemberlist(settings));
	}

	/** Returns settings for real sockets, with a TCP timeout that load does not reach. */
	public static MemberlistConfig onLoopback(String name) {
		return MemberlistConfig.local(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			.withTransport((transport) -> transport.withTcpTimeout(Eventually.TIMEOUT));
	}

	/** Turns off everything but gossip, for hours. */
	public static MemberlistConfig quiet(MemberlistConfig config) {
		return unassisted(config).withProbe((probe) -> probe.withInterval(Duration.ofHours(6)));
	}

	/** Turns off push/pull and reconnects, which leaves probes and gossip. */
	public static MemberlistConfig unassisted(MemberlistConfig config) {
		return config.withPushPull((pushPull) -> pushPull.withInterval(Duration.ZERO))
			.withSeeds((seeds) -> seeds.withRetry((retry) -> retry.withEnabled(false)));
	}

	/** Starts members named {@code m0}, {@code m1}, ... without joining them. */
	public static List<SimulatedMember> startAll(SimulatedCluster cluster, int count) {
		return IntStream.range(0, count).mapToObj((i) -> cluster.start("m" + i)).toList();
	}

	/** Returns the members that an observer considers alive and does not suspect. */
	public static Set<String> unsuspected(SimulatedMember observer) {
		return observer.memberlist()
			.gossipMembers()
			.stream()
			.filter((member) -> member.status() == MemberStatus.ALIVE)
			.map(Member::name)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/** Returns whether all other running members see a member with a status. */
	public static boolean everyoneSees(SimulatedCluster cluster, String name, MemberStatus status) {
		return cluster.running()
			.stream()
			.filter((member) -> !member.name().equals(name))
			.allMatch((member) -> member.statusOf(name) == status);
	}

}
