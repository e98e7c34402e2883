package io.membership.benchmarks.growth;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import io.membership.benchmarks.Measurement;
import io.membership.benchmarks.Percentiles;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceDiscovery;
import io.membership.catalog.ServiceRegistration;
import io.membership.cluster.ClusterEvent;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

/**
 * Measures delivery under faults in the simulator, with Serf's protocol and the profile
 * {@code lan}. Packets and virtual times depend only on the seeds, not on the machine.
 */
public final class DeliveryBenchmark {

	private static final Duration SETTLED = Duration.ofSeconds(20);

	private static final Duration LIMIT = Duration.ofSeconds(60);

	/** A catalog change that takes longer to reach all members is late. */
	private static final Duration LATE = Duration.ofMillis(100);

	private final int runs;

	private final PrintStream out;

	/** The members that have received the latest user event. */
	private final Set<SimulatedMember> arrivals = new HashSet<>();

	private String scenario = "";

	private int size;

	private DeliveryBenchmark(int runs, PrintStream out) {
		this.runs = runs;
		this.out = out;
	}

	/**
	 * Runs all scenarios.
	 * @param args the number of seeds (20), and a cluster size that replaces the sizes of
	 * the scenarios
	 * @param out receives the records
	 */
	public static void run(String[] args, PrintStream out) {
		DeliveryBenchmark benchmark = new DeliveryBenchmark((args.length > 0) ? Integer.parseInt(args[0]) : 20, out);
		int size = (args.length > 1) ? Integer.parseInt(args[1]) : 0;
		benchmark.measure("sender crash", size, (n) -> benchmark.senderCrash(n, false), 10, 30);
		benchmark.measure("sender's host lost", size, (n) -> benchmark.senderCrash(n, true), 10, 30);
		benchmark.measure("1 % loss", size, benchmark::loss, 50);
		benchmark.measure("catalog change", size, benchmark::catalog, 100);
		benchmark.measure("joins at 2 % loss", size, benchmark::joins, 100);
		benchmark.measure("idle", size, benchmark::idle, 10, 100);
	}

	private void measure(String name, int override, IntConsumer work, int... sizes) {
		this.scenario = name;
		for (int n : (override > 0) ? new int[] { override } : sizes) {
			this.size = n;
			work.accept(n);
		}
	}

	/** The sender's last event gets to between one and all but one of the members. */
	private void senderCrash(int n, boolean silent) {
		List<Double> millis = new ArrayList<>();
		int partial = 0;
		for (int seed = 1; seed <= this.runs; seed++) {
			SimulatedCluster cluster = form(n, seed);
			SimulatedMember sender = cluster.member(1 + seed % n);
			List<SimulatedMember> others = new ArrayList<>(cluster.members());
			others.remove(sender);
			int reached = 1 + (seed - 1) * (n - 2) / this.runs;
			others.subList(reached, n - 1)
				.forEach((other) -> cluster.simulation().network().cut(sender.address(), other.address()));
			double start = publish(cluster, sender);
			// before any acknowledgment or retransmission
			cluster.advance(Duration.ofNanos(100_000));
			cluster.simulation().network().silent(sender.address(), silent);
			sender.crash();
			if (cluster.simulation().runUntil(() -> this.arrivals.containsAll(others), LIMIT)) {
				millis.add(now(cluster) - start);
			}
			else if (others.stream().anyMatch(this.arrivals::contains)) {
				partial++;
			}
		}
		record("runs_with_all_members", millis.size(), "of " + this.runs);
		record("runs_with_some_members", partial, "of " + this.runs);
		record("all", millis);
	}

	private void loss(int n) {
		SimulatedCluster cluster = form(n, 1);
		cluster.loss(0.01);
		List<Double> millis = new ArrayList<>();
		for (int i = 0; i < 50 * this.runs; i++) {
			double start = publish(cluster, cluster.member(1 + i % n));
			cluster.await(() -> this.arrivals.size() == n, LIMIT);
			millis.add(now(cluster) - start);
			cluster.advance(Duration.ofMillis(200));
		}
		record("all", millis);
	}

	private void catalog(int n) {
		SimulatedCluster cluster = form(n, 1);
		List<ServiceDiscovery> all = new ArrayList<>();
		for (SimulatedMember member : cluster.members()) {
			ServiceDiscovery services = ServiceDiscovery.create(member.cluster(), CatalogConfig.DEFAULT);
			services.start();
			services.local().register(ServiceRegistration.of(ServiceDefinition.of("web", 80)));
			all.add(services);
		}
		cluster.advance(SETTLED);
		int changes = 10 * this.runs;
		// long enough for all packets that a change causes
		Duration interval = Duration.ofSeconds(1);
		long idle = packets(cluster, interval.multipliedBy(changes));
		long before = packets(cluster);
		int late = 0;
		for (int i = 0; i < changes; i++) {
			int critical = 1 - i % 2;
			all.get(i / 2 % n).local().setHealth("web", (critical == 1) ? HealthStatus.CRITICAL : HealthStatus.PASSING);
			cluster.advance(LATE);
			late += all.stream().allMatch((each) -> each.catalog().passing("web").size() == n - critical) ? 0 : 1;
			cluster.advance(interval.minus(LATE));
		}
		record("packets", (packets(cluster) - before - idle) / (n - 1.0) / changes, "per member and change");
		record("late_changes", late, "of " + changes);
	}

	private void joins(int n) {
		List<Double> millis = new ArrayList<>();
		for (int seed = 1; seed <= this.runs; seed++) {
			SimulatedCluster cluster = SimulatedCluster.of(1).seed(seed).start();
			List<SimulatedMember> joining = IntStream.range(0, n).mapToObj((i) -> cluster.start("new-" + i)).toList();
			cluster.loss(0.02);
			double start = now(cluster);
			joining.forEach((member) -> member.join(cluster.member(1)));
			cluster.poll(() -> "all members agree", cluster::agreed, LIMIT);
			millis.add(now(cluster) - start);
		}
		record("agreed", millis);
	}

	private void idle(int n) {
		SimulatedCluster cluster = form(n, 1);
		cluster.members().forEach((member) -> publish(cluster, member));
		cluster.advance(SETTLED);
		record("idle_packets", (double) packets(cluster, LIMIT) / n / LIMIT.toSeconds(), "per member and s");
	}

	private SimulatedCluster form(int n, long seed) {
		SimulatedCluster cluster = SimulatedCluster.of(n).seed(seed).start();
		cluster.members().forEach((member) -> member.onEvent((event) -> {
			if (event instanceof ClusterEvent.User) {
				this.arrivals.add(member);
			}
		}));
		cluster.advance(SETTLED);
		return cluster;
	}

	private double publish(SimulatedCluster cluster, SimulatedMember sender) {
		this.arrivals.clear();
		sender.cluster().publish("b", new byte[64], false);
		return now(cluster);
	}

	private static long packets(SimulatedCluster cluster, Duration time) {
		long before = packets(cluster);
		cluster.advance(time);
		return packets(cluster) - before;
	}

	private static long packets(SimulatedCluster cluster) {
		return cluster.simulation().network().traffic().packetsSent();
	}

	private static double now(SimulatedCluster cluster) {
		return cluster.now().toNanos() / 1e6;
	}

	private void record(String metric, List<Double> millis) {
		Percentiles sorted = Percentiles.of(millis.stream().mapToDouble(Double::doubleValue).toArray());
		record(metric + "_p50_ms", sorted.at(0.5), "ms");
		record(metric + "_p90_ms", sorted.at(0.9), "ms");
		if (sorted.count() >= 100) {
			record(metric + "_p99_ms", sorted.at(0.99), "ms");
		}
		record(metric + "_max_ms", sorted.at(1), "ms");
	}

	private void record(String metric, double value, String unit) {
		this.out.println(
				new Measurement(Measurement.IMPL, "delivery", this.scenario, "lan", this.size, 1, metric, value, unit)
					.toLine());
	}

}
