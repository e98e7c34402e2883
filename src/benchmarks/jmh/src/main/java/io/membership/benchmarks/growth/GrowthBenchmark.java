package io.membership.benchmarks.growth;

import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import com.sun.management.OperatingSystemMXBean;
import io.membership.MemberStatus;
import io.membership.benchmarks.Measurement;
import io.membership.gossip.Delegates;
import io.membership.gossip.JoinResult;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

/**
 * Measures clusters of growing size in the simulator, with the profile {@code lan} and a
 * quiet local network. The members speak the protocol of memberlist. Packets, bytes and
 * virtual times do not depend on the machine.
 */
public final class GrowthBenchmark {

	private static final Duration IDLE = Duration.ofMinutes(5);

	private static final int JOINS_AT_A_TIME = 50;

	/** CPU time is free here. A real seed of a large cluster is slower than this. */
	private static final Duration BETWEEN_JOINS = Duration.ofMillis(500);

	private static final Duration LIMIT = Duration.ofMinutes(2);

	private static final Duration SETTLED = Duration.ofSeconds(30);

	private static final Duration STEP = Duration.ofMillis(1);

	private static final String MESSAGE = "64 bytes of text, which is as much as other benchmarks here send";

	private static final OperatingSystemMXBean OS = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

	private final int size;

	private final PrintStream out;

	private final double heapBefore = liveHeap();

	private final SimulatedCluster cluster = SimulatedCluster.of(0).memberlist().start();

	private final List<SimulatedMember> members = new ArrayList<>();

	private GrowthBenchmark(int size, PrintStream out) {
		this.size = size;
		this.out = out;
	}

	/**
	 * Measures a cluster of each size.
	 * @param sizes the numbers of members
	 * @param out receives the records
	 */
	public static void run(String[] sizes, PrintStream out) {
		// loads the classes, which would count as memory of the first members
		new GrowthBenchmark(3, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8))
			.measure();
		for (String size : sizes) {
			new GrowthBenchmark(Integer.parseInt(size), out).measure();
		}
	}

	private void measure() {
		join();
		settle();
		idle();
		update();
		record("heap_per_known_member", (liveHeap() - this.heapBefore) / this.size / this.size, "bytes");
		crash();
	}

	private void join() {
		// Recorded events would count as memory of the members.
		Delegates unrecorded = Delegates.none().withEvents((event) -> {
		});
		for (int i = 0; i < this.size; i++) {
			this.members.add(this.cluster.startMemberlist("member-" + i, this.cluster.simulation().nextAddress(),
					(config) -> config, unrecorded));
		}
		Duration start = this.cluster.now();
		for (int from = 1; from < this.size; from += JOINS_AT_A_TIME) {
			this.cluster.advance(BETWEEN_JOINS);
			start = this.cluster.now();
			List<CompletableFuture<JoinResult>> joins = new ArrayList<>();
			for (SimulatedMember member : this.members.subList(from, Math.min(this.size, from + JOINS_AT_A_TIME))) {
				joins.add(member.join(this.members.get(0)));
			}
			waitUntil(joins, CompletableFuture::isDone);
		}
		waitUntil(this.members, (member) -> member.memberlist().count(MemberStatus.ALIVE) == this.size);
		record("join_ms", millisSince(start), "ms");
	}

	private void settle() {
		this.cluster.advance(SETTLED);
	}

	private void idle() {
		Traffic before = traffic();
		long cpu = OS.getProcessCpuTime();
		this.cluster.advance(IDLE);
		Traffic sent = traffic().since(before);
		double memberSeconds = (double) this.size * IDLE.toSeconds();
		record("idle_packets", sent.packetsSent() / memberSeconds, "per member and s");
		record("idle_packet_bytes", sent.packetBytesSent() / memberSeconds, "per member and s");
		record("idle_stream_bytes", sent.frameBytesSent() / memberSeconds, "per member and s");
		record("idle_cpu_us", (OS.getProcessCpuTime() - cpu) / 1e3 / memberSeconds, "per member and s");
	}

	private void update() {
		Traffic before = traffic();
		this.cluster.advance(SETTLED);
		long idle = traffic().since(before).packetsSent();
		before = traffic();
		Duration start = this.cluster.now();
		SimulatedMember sender = this.members.get(1);
		byte[] metadata = MESSAGE.getBytes(StandardCharsets.UTF_8);
		sender.memberlist().updateMetadata(metadata);
		waitUntil(this.members, (member) -> Arrays
			.equals(member.memberlist().member(sender.name()).orElseThrow().metadata(), metadata));
		record("update_ms", millisSince(start), "ms");
		this.cluster.advance(SETTLED.minus(this.cluster.now().minus(start)));
		record("update_packets", (traffic().since(before).packetsSent() - idle) / (this.size - 1.0), "per delivery");
	}

	private void crash() {
		SimulatedMember victim = this.members.remove(this.size - 1);
		Duration start = this.cluster.now();
		victim.crash();
		waitUntil(this.members, (member) -> member.memberlist().count(MemberStatus.FAILED) == 1);
		record("crash_ms", millisSince(start), "ms");
	}

	private <T> void waitUntil(List<T> all, Predicate<T> condition) {
		Duration end = this.cluster.now().plus(LIMIT);
		List<T> waiting = new ArrayList<>(all);
		while (!waiting.isEmpty()) {
			if (this.cluster.now().compareTo(end) > 0) {
				throw new IllegalStateException(waiting.size() + " of " + this.size + " members are late");
			}
			this.cluster.advance(STEP);
			waiting.removeIf(condition);
		}
	}

	private Traffic traffic() {
		return this.cluster.simulation().network().traffic();
	}

	private double millisSince(Duration start) {
		return this.cluster.now().minus(start).toNanos() / 1e6;
	}

	private static double liveHeap() {
		System.gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

	private void record(String metric, double value, String unit) {
		this.out.println(
				new Measurement(Measurement.IMPL, "growth", "", "lan", this.size, 1, metric, value, unit).toLine());
	}

}
