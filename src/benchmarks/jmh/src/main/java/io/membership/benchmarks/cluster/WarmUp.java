package io.membership.benchmarks.cluster;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Lets other clusters join, broadcast and leave before a measurement, so that the JVM has
 * compiled this code, as in an application that has run for a while.
 */
final class WarmUp {

	/** No further cluster starts after this time. */
	private static final Duration TIME = Duration.ofSeconds(10);

	private static final Duration LONGEST_STEP = Duration.ofSeconds(20);

	private static final int BROADCASTS = 50;

	private WarmUp() {
	}

	static void run(ClusterOptions options, Supplier<Peer> peers) throws Exception {
		long end = System.nanoTime() + TIME.toNanos();
		do {
			BenchmarkCluster cluster = new BenchmarkCluster(options, peers.get());
			try {
				cluster.create();
				if (cluster.join()) {
					broadcast(cluster, options.n);
					leave(cluster, options);
				}
			}
			finally {
				cluster.close();
			}
		}
		while (System.nanoTime() - end < 0);
	}

	private static void broadcast(BenchmarkCluster cluster, int members) throws InterruptedException {
		for (int id = 1; id <= BROADCASTS; id++) {
			Sightings sightings = cluster.watchBroadcast(id);
			cluster.member(id % members).send(id, BenchmarkMember.BROADCAST_BYTES);
			sightings.await(LONGEST_STEP);
		}
	}

	private static void leave(BenchmarkCluster cluster, ClusterOptions options) throws Exception {
		for (int index = 1; index <= Math.min(options.leaves, options.n - 2); index++) {
			Sightings sightings = cluster.watchDeparture(index, options.n - index);
			cluster.member(index).leave().get();
			sightings.await(LONGEST_STEP);
			cluster.member(index).down();
		}
	}

}
