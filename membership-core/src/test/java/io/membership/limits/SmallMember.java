package io.membership.limits;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.Keyring;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics.SuspicionOutcome;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.testing.LiveHeap;

/**
 * A program that is a member of a cluster and answers questions about itself, one line
 * for each.
 */
public final class SmallMember {

	private static final PrintStream ANSWERS = System.out;

	private SmallMember() {
	}

	/**
	 * Runs the member until its input ends. If the system property {@code setup} names a
	 * {@link ProtectedSetup}, it uses that, and echoes queries.
	 * @param arguments its name, and its encryption key or an empty string
	 * @throws IOException if it cannot start
	 */
	public static void main(String[] arguments) throws IOException {
		// for the log
		System.setOut(System.err);
		String setup = System.getProperty("setup");
		MemberlistConfig config = (setup != null) ? ProtectedSetup.valueOf(setup).config(arguments[0])
				: config(arguments[0], arguments[1]);
		Cluster cluster = InternalCluster.create(ClusterConfig.of(config), NettyTransportFactory.shared());
		if (setup != null) {
			cluster.subscribe((event) -> {
				if (event instanceof SerfEvent.Query call) {
					call.query().respond(call.query().payload());
				}
			});
		}
		cluster.start();
		answer(Integer.toString(cluster.memberlist().localMember().address().getPort()));
		BufferedReader questions = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String question = questions.readLine(); question != null; question = questions.readLine()) {
			answer(switch (question) {
				case "alive" -> alive(cluster);
				case "probed" -> probed(cluster);
				case "heap" -> Long.toString(LiveHeap.measure());
				case "collect" -> Integer.toString(collectGarbage(Duration.ofSeconds(10)));
				case "accusations" -> Long.toString(
						InternalMemberlist.of(cluster.memberlist()).metrics().suspicions(SuspicionOutcome.STARTED));
				default -> throw new IllegalArgumentException(question);
			});
		}
		System.exit(0);
	}

	static MemberlistConfig config(String name, String key) {
		Keyring keyring = key.isEmpty() ? Keyring.empty() : Keyring.ofBase64(List.of(key));
		return MemberlistConfig.local(name)
			.withEncryption((encryption) -> encryption.withKeyring(keyring))
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
	}

	/** Returns the real members. Without a key, forged ones are admitted, too. */
	static String alive(Cluster cluster) {
		return cluster.allMembers()
			.stream()
			.filter((member) -> member.status().isEligibleForWork())
			.map(ClusterMember::name)
			.filter((name) -> !name.startsWith("forged-"))
			.sorted()
			.collect(Collectors.joining(" "));
	}

	/** Returns the members whose coordinates have arrived in the answer to a probe. */
	private static String probed(Cluster cluster) {
		return cluster.allMembers()
			.stream()
			.map(ClusterMember::name)
			.filter((name) -> InternalCluster.of(cluster).coordinate(name).isPresent())
			.collect(Collectors.joining(" "));
	}

	private static void answer(String line) {
		ANSWERS.println(line);
		ANSWERS.flush();
	}

	/**
	 * Keeps the garbage collector busy with a heap that is nearly full. Returns the
	 * percentage of the time that it took.
	 */
	private static int collectGarbage(Duration length) {
		List<byte[]> kept = new ArrayList<>();
		Runtime runtime = Runtime.getRuntime();
		while (LiveHeap.measure() < runtime.maxMemory() * 3 / 4) {
			for (int i = 0; i < 20_000; i++) {
				kept.add(new byte[16]);
			}
		}
		long before = collecting();
		long start = System.nanoTime();
		int next = 0;
		while (System.nanoTime() - start < length.toNanos()) {
			// replaces old ones, so that each collection has to look at all
			kept.set(next, new byte[16]);
			next = (next + 7919) % kept.size();
		}
		return (int) (100 * (collecting() - before) / length.toMillis());
	}

	private static long collecting() {
		return ManagementFactory.getGarbageCollectorMXBeans()
			.stream()
			.mapToLong(GarbageCollectorMXBean::getCollectionTime)
			.sum();
	}

}
